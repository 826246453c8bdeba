package media

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/records/attachment"
)

//go:embed screens words
var screens embed.FS

// Service is photos of a resident's record.
func Service() care.Service {
	return care.Service{
		Name: "media", Title: "照片", Screens: screens, Pages: pages(),
		Kinds:   []care.Kind{attachment.MediaKind.Kind(), UploadKind.Kind()},
		Actions: []care.Action{add(), hold(), withdraw()},
		Views:   []care.View{ofPerson(), one(), picture()},

		Contributes: []care.Contribution{retractable, bedside.Photos{Attach: Attach, Attached: Attached}},
	}
}

func pages() []care.Page {
	const office care.Channels = "desk,portal"
	return []care.Page{
		{Path: "/media/person/{person}", Channels: office, View: "media.person", Template: "media/person", Title: "临床照片"},
		{Path: "/media/item/{media}", Channels: office, View: "media.item", Template: "media/item", Title: "照片详情", Live: []protocol.Kind{attachment.KindMedia}},
		{Path: "/media/picture/{media}", Channels: office, View: "media.picture", Title: "照片"}, // the bytes themselves
	}
}
