package stations

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed screens words
var screens embed.FS

// Service is who may be a station.
func Service() care.Service {
	return care.Service{
		Name: "stations", Title: "站点管理", Screens: screens, Kinds: []care.Kind{admissionKind, authorityKind, revocationKind, unlockKind},
		Actions: []care.Action{invite(), replace(), admit(), renew(), revoke(), revokeAgain(), retire(), clearFollows(), found(),
			checkIn(), grantUnlock(), refuseUnlock(), allowUnlock(), restoreRevocation()},
		Views:       []care.View{listView(), one()},
		Chores:      chores,
		Reactions:   []care.Reaction{watchRevocations()},
		Contributes: []care.Contribution{replacementTask, copiedDiskTask},
		Pages: []care.Page{
			{Path: "/stations", Channels: "portal", View: "stations.list", Template: "stations/list", Title: "站点管理",
				Live:  []protocol.Kind{care.KindAdmission, kindUnlock},
				Entry: &care.Entry{Group: care.MenuSystem, Icon: "house", Label: "站点管理", Order: 87}},
			{Path: "/stations/{site}", Channels: "portal", View: "stations.one", Template: "stations/one", Title: "站点", Back: "/stations",
				Live: []protocol.Kind{care.KindAdmission, kindUnlock}},
		},
	}
}

var admissionKind = care.Kind{Record: care.Admission{}, Edits: care.MergeRules{Whole: true},
	KindSpec: protocol.KindSpec{Kind: care.KindAdmission, Class: protocol.ClassInternal, Retention: protocol.RetainAudit,
		Indexes: []protocol.Index{{Name: "all", Time: "at"}, {Name: "code", Fields: []string{"code.name"}}, {Name: "box", Fields: []string{"box"}},
			{Name: "before", Fields: []string{"before[]"}}, {Name: "standing", Fields: []string{"standing"}}}}, Decider: care.Operator}

var authorityKind = care.Kind{Record: Authorities{}, KindSpec: protocol.KindSpec{Kind: KindAuthority, Class: protocol.ClassInternal, Retention: protocol.RetainAudit}, Decider: care.Operator}
