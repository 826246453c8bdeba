package fleet

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed screens words
var screens embed.FS

// Service is the stations' programs, and the machines' health as far as records show it.
func Service() care.Service {
	recorded := func(r protocol.Reader) ([]Machine, error) { return Stations(r, nil, r.Now()) }
	noReports := func(protocol.Reader) ([]Machine, error) { return nil, nil }
	return service(recorded, noReports, NoAlarmGaps)
}

// NoAlarmGaps stands for the check of the alarm settings where there is no node to make it.
func NoAlarmGaps(protocol.Reader) (AlarmGaps, error) { return AlarmGaps{}, nil }

// OnNode is Service on a node, which also knows what the machines reported, and checks the alarm settings.
func OnNode(source Source, alarms func(protocol.Reader) (AlarmGaps, error)) care.Service {
	return service(source, source, alarms)
}

func service(source, reports Source, alarms func(protocol.Reader) (AlarmGaps, error)) care.Service {
	return care.Service{
		Name: "fleet", Title: "程序升级", Screens: screens, Kinds: kinds(),
		Contributes: []care.Contribution{editForms, taskTypes, healthSummary(source, alarms)},
		Actions: []care.Action{
			publish(), approve(), advance(), redirect(), pause(), resume(), stop(), halt(), report(),
			setAlerting(), raise(), resolve(), notifyDuty(), noteLevel(),
			setSigner(), announceAdministrator(), acknowledge(care.Operator), acknowledge(care.Security),
			returnAnnouncement(),
		},
		Reactions: []care.Reaction{stationFailed(), administratorAppointed(), announcementTaken()},
		Views:     []care.View{who(reports), health(source, alarms), ownSync(), announcements()},
		Pages: []care.Page{{Path: "/fleet", Channels: "portal", View: "fleet.who", Template: "fleet/who", Title: "程序升级",
			Live:  []protocol.Kind{KindRelease, KindRollout, KindSoftware},
			Entry: &care.Entry{Icon: "refresh-cw", Label: "程序升级", Order: 88}},
			{Path: HealthPath, Channels: "portal", View: "fleet.health", Template: "fleet/health", Title: "运行状况",
				Entry: &care.Entry{Icon: "activity", Label: "运行状况", Order: 86}},
			{Path: SyncPath, Channels: "desk", View: "fleet.sync", Template: "fleet/own-sync", Title: "同步状态"},
			{Path: announcementsPath, Channels: "portal", View: "fleet.announcements", Template: "fleet/announcements",
				Title: "管理员通告", Live: []protocol.Kind{KindAnnouncement},
				Entry: &care.Entry{Icon: "list-checks", Label: "管理员通告", Order: 89}},
		},
	}
}

var editForms = care.EditForms{
	{Action: "fleet.set-alerting", Kind: KindAlerting},
}
