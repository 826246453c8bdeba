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
		Name: "stations", Title: "站点管理", Screens: screens,
		Kinds: []care.Kind{care.AdmissionKind.Kind(), AuthorityKind.Kind(), revocationKind.Kind(), unlockKind.Kind(), diagnosticsKind.Kind()},
		Actions: []care.Action{invite(), replace(), admit(), renew(), revoke(), revokeAgain(), retire(), clearFollows(), found(),
			checkIn(), grantUnlock(), refuseUnlock(), allowUnlock(), restoreRevocation(),
			askDiagnostics(), answerDiagnostics(), holdDiagnostics()},
		Views:       []care.View{listView(), one(), bundleView()},
		Chores:      chores,
		Reactions:   []care.Reaction{watchRevocations()},
		Contributes: []care.Contribution{replacementTask, copiedDiskTask},
		Pages: []care.Page{
			{Path: "/stations", Channels: "portal", View: "stations.list", Template: "stations/list", Title: "站点管理",
				Live:  []protocol.Kind{care.KindAdmission, kindUnlock},
				Entry: &care.Entry{Icon: "house", Label: "站点管理", Order: 87}},
			{Path: "/stations/{site}", Channels: "portal", View: "stations.one", Template: "stations/one", Title: "站点", Back: "/stations",
				Live: []protocol.Kind{care.KindAdmission, kindUnlock, KindDiagnostics}},
			{Path: "/stations/{site}/diagnostics.zip", Channels: "portal", View: "stations.diagnostics", Title: "下载诊断包"},
		},
	}
}

var AuthorityKind = care.Declare[Authorities](KindAuthority, protocol.ClassInternal, protocol.RetainAudit,
	care.Kind{Decider: care.Operator})
