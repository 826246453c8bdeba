// Package alarm is the one channel for danger signs, critical values and the call button. It lists what rings for the
// hosts' banners, escalates what no doctor answers, and records whether an alarm was real. docs/reference/alarms.md has the
// rules.
package alarm

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

//go:embed screens words
var screens embed.FS

// Path is the page that a message to a doctor's phone links to.
const Path = "/alarm"

const settingsPath = Path + "/settings"

var (
	system      = []care.Role{care.System}
	supervisors = []care.Role{care.Supervisor}
)

type service struct {
	types  care.TaskTypes
	others []care.Service
}

// Service builds the channel for the task types of the other services.
func Service(others []care.Service) care.Service {
	s := service{care.TaskTypesOf(others), others}
	s.types[kioskTask.Reason] = kioskTask
	return care.Service{
		Name:    "alarm",
		Title:   "急症警报",
		Screens: screens,
		Kinds: []care.Kind{
			care.AlarmSettingsKind.Kind(),
			contactKind.Kind(),
			care.EscalationKind.Kind(),
			unheardKind.Kind(),
			OutcomeKind.Kind(),
		},
		Actions: []care.Action{
			care.DespiteClockDoubt(care.Do(careAction("alarm.escalate", "警报升级通知", system, care.InCounty), s.escalate)),
			care.Do(careAction(ActAtKiosk, "自助机前疑似急症", system, care.AtStation), atKiosk),
			care.Do(careAction(ActUnheard, "工作台未响铃", system, care.AtStation), s.reportUnheard),
			care.Do(careAction("alarm.await-outcome", "警报待核实", system, care.Everywhere), awaitOutcome),
			care.Do(careAction("alarm.rate", "记录警报是否属实", care.Clinicians, care.Everywhere), rate),
			s.visitedAction(),
			care.Do(settingsAction("alarm.set-timing", "设置警报升级时限"), setTiming),
			care.Do(settingsAction("alarm.set-contact", "设置警报联系人"), setContact),
		},
		Views: []care.View{
			care.Show(care.View{Name: "alarm.board", Roles: system, Purpose: care.ForCare}, s.board),
			care.Show(care.View{
				Name: "alarm.page", Roles: care.Clinicians, Purpose: care.ForOperations, WithoutFactor: true,
			}, showTiming),
			care.Show(care.View{Name: "alarm.review", Reads: 4, Roles: care.Clinicians, Purpose: care.ForOperations}, s.showReview),
			care.Show(care.View{
				Name: "alarm.settings", Roles: supervisors, Purpose: care.ForOperations, Place: care.InCounty,
			}, showSettings),
		},
		Pages: []care.Page{
			{Path: Path, Channels: "desk,portal", View: "alarm.page", Template: "alarm/page", Title: "急症警报"},
			{Path: reviewPath, Channels: "desk,portal", View: "alarm.review", Template: "alarm/review", Title: reviewTitle},
			{
				Path:     settingsPath,
				Channels: "portal",
				View:     "alarm.settings",
				Template: "alarm/settings",
				Title:    "警报值班",
				Entry:    &care.Entry{Icon: "bell-ring", Label: "警报值班", Order: 3},
			},
		},
		Reactions: []care.Reaction{
			{Name: "alarm.arrived", Place: care.InCounty, Unread: true, Do: s.arrived},
			{Name: "alarm.closed", Place: care.Everywhere, Unread: true, Do: s.closed},
		},
		Chores: s.dueSteps,
		Contributes: []care.Contribution{
			editForms, kioskTask, visitCloser,
			chart.SummaryQuestions(s.visitQuestion),
			care.AlarmPhone(ensurePhone),
			care.WorkCounts{Count: s.countReview, HomeOnly: true},
			care.AlarmChannel{
				View:    "alarm.board",
				Kinds:   []protocol.Kind{care.KindTask, care.KindEscalation, KindOutcome},
				Path:    Path,
				AtKiosk: ActAtKiosk,
			},
		},
	}
}

func careAction(name protocol.ActionName, title string, roles []care.Role, place care.Place) care.Action {
	return care.Action{Name: name, Title: title, Roles: roles, Place: place, Purpose: care.ForCare, Lane: protocol.Urgent}
}

func settingsAction(name protocol.ActionName, title string) care.Action {
	return care.Action{
		Name:    name,
		Title:   title,
		Roles:   supervisors,
		Place:   care.InCounty,
		Purpose: care.ForOperations,
		Lane:    protocol.Administrative,
	}
}

var editForms = care.EditForms{
	{Action: "alarm.set-contact", Kind: kindContact},
	{Action: "alarm.set-timing", Kind: care.KindAlarmSettings},
}
