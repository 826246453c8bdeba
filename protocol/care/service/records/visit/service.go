// Package visit is a doctor's day: today's patients and the outpatient register, the page that takes a visit from the
// note to the hand-over, order sets, and the county's ICD-10 list. The page's forms post to the actions of the record,
// prescription and signature services, so all their rules apply.
package visit

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/dayclose"
	"xiangyi/protocol/care/internal/reception"
	"xiangyi/protocol/care/screen"
)

//go:embed screens words
var screens embed.FS

// Ports are the parts of the page that other services own.
type Ports struct {
	NoteForm func(l *care.Look, person care.ID) ([]screen.Field, []screen.Choices, error)
	Note     func(l *care.Look, id care.ID) (person care.ID, content screen.Summary, err error)
	Warning  func(l *care.Look, note care.ID) (*screen.Notice, error)
	Held     func(l *care.Look, person care.ID) (screen.Table, error) // items that are not filed yet
	Readings func(r protocol.Reader, person care.ID) (string, error)
	Orders   func(l *care.Look, person, note care.ID, start FormStart) (Orders, error)
	Signing  func(l *care.Look, refs ...protocol.Ref) (any, error) // a signature.Batch
	Sections func(l *care.Look, person, note care.ID) (Sections, error)

	Vitals     []screen.Field
	Quote      func(name protocol.ActionName) care.View // prices a line that is being typed
	Patients   func(l *care.Look, text string) ([]care.Suggestion, error)
	Measured   func(r protocol.Reader) ([]Arrival, error) // at this station, today
	Progress   func(l *care.Look, person, note care.ID) (Progress, error)
	SetLines   func(r protocol.Reader, person, note care.ID) ([]SetLine, error)
	Propose    func(r protocol.Reader, line SetLine) (any, error) // a prescription.Proposal
	SharedSets func(r protocol.Reader) ([]SharedSet, error)
	SetFormula func(r protocol.Reader, person, note care.ID) (*SetFormula, error)
	Monitor    Monitor
}

// Sections are the parts of a saved visit that follow its prescription. Each may be nil.
type Sections struct {
	Checkout  any // a prescription.Checkout
	Treatment any // a prescription.Treatment
	Notice    *screen.Notice
	Closing   any // a consult.Closing, if the visit is an online case that is still open

	Tests       *screen.Table // ordered from a hospital on the visit's day
	Referrals   *screen.Table // of that day
	Teleconsult bool          // the viewer can ask for one
}

// FormStart is the part of a link that says what the order form opens with. See prescription.FormStart.
type FormStart struct {
	Edit care.ID `json:"edit,omitempty"`
	Copy care.ID `json:"copy,omitempty"`
}

// Orders is a prescription.OrderForm.
type Orders interface {
	Records() []protocol.Ref
	Renewal() (diagnosis, code string)
}

// Service is the visit page.
func Service(p Ports) care.Service {
	const office care.Channels = "desk,portal"
	diagnoses := new(indexCache)
	s := care.Service{
		Name: "visit", Title: "门诊接诊", Screens: screens,
		Kinds:   []care.Kind{listKind.Kind(), partKind.Kind(), setKind.Kind(), reception.ArrivalKind.Kind()},
		Actions: []care.Action{uploadPart(), publishList(), p.saveSet(), deleteSet()},
		Chores:  unsavedChores,
		Views: []care.View{
			p.form("visit.new", false), p.form("visit.renew", true), p.review(), diagnoses.search(), listView(),
			p.patients(),
			care.Show(registerView("visit.register"), p.register), care.Show(registerView("visit.register-file"), p.registerFile),
		},
		Pages: []care.Page{
			{Path: "/visit/new/{person}", Channels: office, View: "visit.new", Template: "visit/form", Title: "门诊接诊"},
			{Path: "/visit/renew/{person}", Channels: office, View: "visit.renew", Template: "visit/form", Title: "门诊续方"},
			{
				Path: "/visit/note/{note}", Channels: office, View: "visit.review", Template: "visit/review", Title: "门诊接诊",
				Live: []protocol.Kind{
					billing.KindBill, chart.KindSkinTest, "treatment-record", "service-request", "report", "media", screen.LiveReceipts,
				},
			},
			{
				Path: "/visit/register", Channels: "desk", View: "visit.register", Template: "visit/register", Title: "门诊日志",
				Entry: &care.Entry{Icon: "clipboard-list", Label: "门诊日志", Order: 39},
			},
			{Path: "/visit/register/file", Channels: "desk", View: "visit.register-file", Title: "门诊日志"},
			{Path: "/visit/patients", Channels: "desk", View: "visit.patients", Title: "患者检索"},
			{Path: "/visit/diagnoses", Channels: office, View: "visit.diagnoses", Title: "诊断目录"},
			{
				Path: ListPath, Channels: "portal", View: "visit.icd10", Template: "visit/icd10", Title: "诊断目录",
				Entry: &care.Entry{Icon: "book-open", Label: "诊断目录", Order: 78},
			},
		},
		Contributes: []care.Contribution{
			unsavedTask,
			chart.Action{Label: "门诊接诊", Icon: "stethoscope", Path: "/visit/new/"},
			chart.Action{Label: "门诊续方", Icon: "pill", Path: "/visit/renew/"},
			chart.DiagnosisList(diagnoses.current),
		},
	}
	if p.Progress != nil {
		s.Contributes = append(s.Contributes, chart.DayPatients(p.dayPatients), dayclose.Uncharged{Count: p.countUncharged})
	}
	s.Actions, s.Views = append(s.Actions, p.queueActions()...), append(s.Views, p.queueViews()...)
	s.Pages = append(s.Pages, queuePages()...)
	if p.Quote != nil {
		s.Views = append(s.Views, p.Quote("visit.quote"))
		s.Pages = append(s.Pages, care.Page{Path: "/visit/quote", Channels: office, View: "visit.quote", Title: "药品"})
	}
	return s
}
