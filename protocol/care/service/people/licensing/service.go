package licensing

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed screens words
var screens embed.FS

// Service is the papers of doctors and organisations.
func Service() care.Service {
	return care.Service{
		Name: "dossier", Watched: watched, Title: "资质档案", Screens: screens, Chores: chores,
		Contributes: []care.Contribution{taskTypes},
		Kinds: []care.Kind{
			care.DossierKind.Kind(),
			care.DossierPolicyKind.Kind(),
		},
		Actions: []care.Action{add(), end(), require(), remind()},
		Views:   []care.View{listView(), one()},
		Pages: []care.Page{
			{Path: "/dossier", Channels: "portal", View: "dossier.list", Template: "dossier/list", Title: "资质档案", Live: []protocol.Kind{care.KindDossier},
				Entry: &care.Entry{Icon: "clipboard-check", Label: "资质档案", Order: 72}},
			{Path: "/dossier/{of}/{id}", Channels: "portal", View: "dossier.one", Template: "dossier/one", Title: "资质档案", Back: "/dossier"},
		},
	}
}
