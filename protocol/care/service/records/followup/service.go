package followup

import (
	"cmp"
	"embed"
	"reflect"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
)

//go:embed screens words
var screens embed.FS

// Ports is what other services do for a follow-up. The roster supplies it.
type Ports struct {
	// Readings gives the latest measurements and height of a day.
	Readings func(r protocol.Reader, person care.ID, day string) (Findings, error)
	// Origins gives the time, place and source of today's measurements. It may be nil.
	Origins func(r protocol.Reader, person care.ID) ([]care.Told, error)
	// FileReadings adds a visit's typed measurements to the patient's vital signs, and VoidReadings withdraws them.
	FileReadings func(d *care.Deed, visit care.ID, v *Visit) error
	VoidReadings func(d *care.Deed, visit care.ID, reason string) error
	// Revealed reports whether the viewer has just asked for a resident's whole telephone number.
	Revealed func(l *care.Look, person care.ID) (bool, error)
	// HasImportedCondition reports whether any imported list gave a resident a condition. It may no longer count.
	HasImportedCondition func(r protocol.Reader, person care.ID) (bool, error)
}

const (
	listPath   = "/followup"
	personPath = "/followup/person/"
	visitPath  = "/followup/visit/"
	formPath   = "/followup/new/"
)

// Service is chronic-disease follow-up.
func Service(ports Ports) care.Service {
	doctor, managers := care.Roles(care.Doctor), care.Roles(care.Clinicians, care.Supervisor)
	action := func(name protocol.ActionName, title string, consent care.ConsentPurpose) care.Action {
		return care.Action{Name: name, Title: title, Roles: doctor, Purpose: care.ForCare, Lane: protocol.Clinical, Consent: consent}
	}
	view := func(name protocol.ActionName, roles []care.Role, consent care.ConsentPurpose) care.View {
		return care.View{Name: name, Roles: roles, Purpose: care.ForCare, Personal: true, Consent: consent}
	}
	return care.Service{
		Name: "followup", Title: "慢病随访", Screens: screens, Pages: pages(),
		Contributes: append(append(contributions(), editForms, taskTypes, Documents), ports.retractables()...),
		Kinds:       []care.Kind{EnrolmentKind.Kind(), VisitKind.Kind(), CallKind.Kind()},
		Actions: []care.Action{
			care.Do(action("followup.enrol", "纳入慢病管理", care.ConsentHealth), enrol),
			care.Do(action("followup.end", "终止管理", ""), end),
			care.Do(action("followup.contact", "记录催访结果", care.ConsentHealth), recordCall),
			care.Do(action("followup.visit", "保存随访", care.ConsentHealth), ports.recordVisit),
			care.Do(action("followup.void", "作废随访记录", ""), ports.void),
			care.Do(action("followup.resolve", "记录转诊处理情况", ""), resolve),
		},
		Reactions: []care.Reaction{followMoves},
		Views: []care.View{
			care.Show(view("followup.list", doctor, ""), ports.listPage),
			care.Show(view("followup.list-file", doctor, ""), ports.listFile),
			care.Show(view("followup.proposed", doctor, ""), ports.proposedPage),
			care.Show(view("followup.person", care.Clinicians, care.ConsentHealth), personPage),
			care.Show(view("followup.form", doctor, care.ConsentHealth), ports.formPage),
			care.Show(view("followup.result", care.Clinicians, ""), visitPage),
			care.Show(view("followup.sheet", care.Clinicians, care.ConsentHealth), sheetPage),
			care.Show(view("followup.sheet-file", care.Clinicians, care.ConsentHealth), sheetFile),
			care.Show(view("followup.rates", managers, ""), ratesPage),
			care.Show(view("followup.rates-file", managers, ""), ratesFile),
		},
	}
}

// mergeEnrolments takes the earlier day if two sites enrol one patient alike.
var mergeEnrolments = merge.Decoded(func(x, y *Enrolment) (*Enrolment, bool) {
	if cmp.Or(cmp.Compare(y.Since, x.Since), y.At.Compare(x.At)) < 0 {
		x, y = y, x
	}
	defaultDay := y.Since == dayOf(y.At) // a day that was typed is the doctor's to compare
	y.Since, y.By, y.At = x.Since, x.By, x.At
	return x, defaultDay && reflect.DeepEqual(x, y)
})

var (
	EnrolmentKind = care.Declare[Enrolment](KindEnrolment, protocol.ClassHealth, protocol.RetainClinical, care.Kind{
		Subject: "person",
		Edits:   care.MergeRules{Together: [][]string{{"ended", "endReason"}}},
		Merge:   mergeEnrolments,
		Decider: care.Doctor,
		Stands:  true,
	})
	EnrolmentsByPerson = EnrolmentKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "since"})
	AllEnrolments      = EnrolmentKind.Index(protocol.Index{Name: "all", Time: "since"})
)

func pages() []care.Page {
	all := []care.Page{
		{Path: listPath, View: "followup.list", Template: "followup/list", Title: "慢病随访",
			Entry: &care.Entry{Icon: "calendar-check", Label: "慢病随访", Order: 32}},
		{Path: "/followup/rates", View: "followup.rates", Template: "followup/rates", Title: "慢病控制率",
			Entry: &care.Entry{Icon: "chart-line", Label: "慢病控制率", Order: 76}},
		{Path: proposedPath, View: "followup.proposed", Template: "followup/proposed", Title: "建议纳入随访", Back: listPath},
		{Path: personPath + "{person}", View: "followup.person", Template: "followup/person", Title: "慢病管理"},
		{Path: formPath + "{person}", View: "followup.form", Template: "followup/form", Title: "录入随访", Back: listPath},
		{Path: visitPath + "{visit}", View: "followup.result", Template: "followup/result", Title: "随访结果"},
		{Path: "/followup/sheet/{person}", View: "followup.sheet", Template: "followup/sheet", Title: "随访服务记录表"},
		{Path: "/followup/sheet/{person}/file", View: "followup.sheet-file", Title: "随访服务记录表"},
		{Path: "/followup/file", View: "followup.list-file", Title: "慢病随访"},
		{Path: "/followup/rates/file", View: "followup.rates-file", Title: "慢病控制率"},
	}
	for i := range all {
		all[i].Channels = "desk,portal"
	}
	return all
}

var editForms = care.EditForms{
	{Action: "followup.enrol", Kind: KindEnrolment},
}
