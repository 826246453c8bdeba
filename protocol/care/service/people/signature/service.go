package signature

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/attestation"
)

//go:embed screens words
var screens embed.FS

// Service is electronic signatures under the records of other services.
func Service(services []care.Service) care.Service {
	t := deskOf(services)
	return care.Service{
		Name: "signature", Title: "电子签名", Screens: screens, Kinds: kinds(), Pages: pages(),
		Actions: []care.Action{
			ask(), approve(), issue(), end(), publish(), t.sign(), attest(), failed(), stamp(), move(), remind(),
			publishCertificate(),
		},
		Views:     []care.View{mine(), lockView(), keys(), oneKey(), t.record(), t.file()},
		Reactions: []care.Reaction{count(), leave(), followHolder()}, Chores: renewals,

		Contributes: []care.Contribution{taskTypes, unsignedNotes, queueSigner, unpublishedCertificates},
	}
}

func pages() []care.Page {
	const office care.Channels = "desk,portal"
	return []care.Page{
		{Path: "/signature/mine", Channels: office, View: "signature.mine", Template: "signature/mine", Title: "我的电子签名", Live: []protocol.Kind{KindKey},
			Entry: &care.Entry{Icon: "pencil", Label: "电子签名", Order: 92}},
		{Path: "/signature/keys", Channels: "portal", View: "signature.keys", Template: "signature/keys", Title: "签名证书", Live: []protocol.Kind{KindKey},
			Entry: &care.Entry{Icon: "pencil", Label: "签名证书", Order: 86}},
		{Path: "/signature/key/{id}", Channels: "portal", View: "signature.key", Template: "signature/key", Title: "签名证书", Back: "/signature/keys"},
		{Path: "/signature/of/{kind}/{id}", Channels: office, View: "signature.record", Template: "signature/record", Title: "电子签名", Live: []protocol.Kind{attestation.KindSignature}},
		{Path: "/signature/file/{signature}", Channels: office, View: "signature.file", Title: "签名文件"},
	}
}
