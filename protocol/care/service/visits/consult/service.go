package consult

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/records/consultation"
)

//go:embed screens words
var screens embed.FS

// Kinds of records.
const (
	KindEntry          protocol.Kind = "consult-entry"
	KindReceipt        protocol.Kind = "consult-receipt"
	KindInterpretation protocol.Kind = "consult-interpretation"
	KindDuty           protocol.Kind = "consult-duty"
)

// Service is online consultation.
func Service(chart Chart) care.Service {
	s := care.Service{Name: "consult", Title: "网上问诊", Screens: screens}
	all := append(serviceParts(chart), casePages(chart), staffPages(), questions(chart), interpretations(chart), retractions(),
		delegation(), separations())
	for _, p := range all {
		s.Kinds = append(s.Kinds, p.Kinds...)
		s.Actions = append(s.Actions, p.Actions...)
		s.Views = append(s.Views, p.Views...)
		s.Pages = append(s.Pages, p.Pages...)
		s.Reactions = append(s.Reactions, p.Reactions...)
		s.Contributes = append(s.Contributes, p.Contributes...)
	}
	entrustable(&s)
	s.Chores = func(r protocol.Reader) (due []care.Request, err error) {
		for i := 0; i < len(all) && err == nil; i++ {
			if all[i].Chores != nil {
				var more []care.Request
				more, err = all[i].Chores(r)
				due = append(due, more...)
			}
		}
		return due, err
	}
	return s
}

func core(chart Chart) care.Service {
	s := care.Service{
		Kinds: []care.Kind{
			consultation.CaseKind.Kind(),
			EntryKind.Kind(),
			ReceiptKind.Kind(),
			consultation.StopKind.Kind(),
			DutyKind.Kind(),
		},
		Actions: []care.Action{
			sendAction(chart), readAction(), cancelAction(), alarmHandledAction(), advanceAction(), dutyAction(),
			deliverAction(),
			acceptAction(), declineAction(), handOverAction(), terminateAction(), noteAction(chart, noOrder),
			closeAction(chart),
		},
		Reactions: []care.Reaction{
			{Name: "consult-advance", Place: care.InCounty, Unread: true, Do: followChanges},
			{Name: "consult-deliver", Place: care.InCounty, Unread: true, Do: followEntries},
		},
		Chores:      overdueCases,
		Contributes: []care.Contribution{editForms, taskTypes, chartTimeline, care.Cares(cares), billing.Billable{Kind: consultation.KindCase, Charge: caseCharge, Recent: unpaidCases}},
	}
	s.Contributes = append(s.Contributes, care.TaskCloser{Action: "consult.alarm-handled", Reasons: []string{care.AlarmReason}})
	s.Contributes = append(s.Contributes, doubtReader, heldFiler)
	return care.WithTimedRules(s, dischargeTask)
}

// careAction declares an action in the clinical lane.
func careAction(name protocol.ActionName, title string, place care.Place, roles []care.Role) care.Action {
	return care.Action{Name: name, Title: title, Place: place, Roles: roles, Purpose: care.ForCare, Lane: protocol.Clinical}
}

// careView declares a view of patients' data.
func careView(name protocol.ActionName, place care.Place, roles []care.Role) care.View {
	return care.View{Name: name, Place: place, Roles: roles, Purpose: care.ForCare, Personal: true}
}

var editForms = care.EditForms{
	{Action: "consult.schedule", Kind: KindSchedule},
	{Action: "consult.duty", Kind: KindDuty},
	{Action: "consult.opinion", Kind: KindOpinion},
}
