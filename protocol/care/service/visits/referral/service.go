package referral

import (
	"embed"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screen/workqueue"
)

//go:embed screens words
var screens embed.FS

// Kinds of records.
const (
	KindLetter   protocol.Kind = "referral"
	KindSummary  protocol.Kind = "referral-summary"
	KindProgress protocol.Kind = "transfer"
	KindRemark   protocol.Kind = "transfer-remark"
)

// Ports is what other services do for a referral. The roster supplies it.
type Ports struct {
	// Origin gives a consultation's text for a letter, and refuses a doctor who may not refer from it.
	Origin func(r protocol.Reader, who care.Actor, consultation care.ID) (Origin, error)
	// Link adds a signed letter to its consultation.
	Link func(d *care.Deed, consultation care.ID, path string) error
	// Slots lists free slots of a department.
	Slots func(r protocol.Reader, department care.ID) ([]screen.Option, error)
	// Book books one and tells the patient. It replaces the referral's earlier appointment, if that needs rebooking.
	Book func(d *care.Deed, person, slot, earlier care.ID) (care.ID, error)
	// Release cancels an appointment whose time has not begun, and tells the patient the reason.
	Release func(d *care.Deed, appointment care.ID, reason string) error
	// Booking reads an appointment, or the one that it was rescheduled to.
	Booking func(r protocol.Reader, appointment care.ID) (Booking, error)
	// Attended ends the appointment of a patient who was seen on a day (yyyy-mm-dd). It may be nil.
	Attended func(d *care.Deed, appointment care.ID, day string) error
	// Pending gives the text for a letter that a follow-up visit called for, if any. It may be nil.
	Pending func(r protocol.Reader, person care.ID) (Origin, error)
	// Sent is told of each signed letter. It may be nil.
	Sent func(d *care.Deed, person care.ID, recipient string, urgent bool) error

	// Reported gives the allergies that the patient named in a consultation and the chart lacks. Optional.
	Reported func(l *care.Look, consultation care.ID) (string, error)
}

// Origin is the consultation that a referral comes from.
type Origin struct {
	Person                                care.ID
	Diagnosis, Illness, Treatment, Reason string
	Urgent                                bool
}

// Booking is a referral's appointment.
type Booking struct {
	ID, Department care.ID
	Start          time.Time
	Status         screen.Mark
	Stands         bool // the patient is expected, or was seen
	Arrived        bool // the patient has checked in, or was seen
}

var (
	countyDoctor = []care.Role{care.CountyDoctor}
	receivers    = care.Roles(care.CountyDoctor, care.Scheduler)
	staff        = care.Roles(care.Clinicians, care.Scheduler, care.Supervisor)
	resident     = []care.Role{care.Resident}
)

// Service is two-way referral.
func Service(ports Ports) care.Service {
	s := care.Service{
		Name: "referral", Title: "转诊", Screens: screens, Kinds: ports.kinds(), Pages: pages(), Chores: overdue,
		Actions: []care.Action{
			ports.write(), ports.book(), ports.decline(), summarise[struct{}](), ports.remark(), ports.applyWithdrawal(), remind(),
			printLetter(),
		},
		Views: []care.View{
			ports.formView(), ports.sheetView(), listView(), personView(), mineView(), ports.readView(),
			ports.fileView(), ports.browserFileView(),
		},
		Reactions: []care.Reaction{{Name: "referral-withdrawal", Place: care.InCounty, Unread: true, Do: followRemarks}},
		Contributes: []care.Contribution{
			editForms,
			taskTypes,
			chartTimeline, ports.retractable(), care.AfterRetraction(ports.afterRetraction),
			care.Cares(cares),
			commitments, Documents,
			care.ChartLink{Label: "转诊", Icon: "hospital", Path: "/referral/person/"},
			care.HomeQueue{Role: care.CountyDoctor, Replaces: []string{"/referral/list"}, Rows: ports.incomingRows},
			care.WorkCounts{Count: ports.incomingCount, Live: []protocol.Kind{KindProgress}},
		},
	}
	return care.WithDerivation(s, allergyChanges())
}

func (ports Ports) kinds() []care.Kind {
	letter, summary := LetterKind.Kind(), SummaryKind.Kind()
	letter.Signs = []care.Signing{{
		As: "author", Title: "转诊单", Roles: care.Clinicians, Page: sheetPath,
		Lines: signedLines[Letter], May: maySend, Then: ports.send, Next: afterLetter,
	}}
	summary.Signs = []care.Signing{{
		As: "author", Title: "回转小结", Roles: countyDoctor, Page: sheetPath,
		Lines: signedLines[Summary], May: maySignSummary, Then: ports.returnPatient,
		Next: func(care.Actor, *protocol.Head) (string, error) { return "/referral/list", nil },
	}}
	return []care.Kind{
		letter, summary, PrintKind.Kind(), RemarkKind.Kind(),
		ProgressKind.Kind(),
	}
}

const sheetPath = "/referral/sheet/"

// afterLetter leads a county doctor who refers from an online case to their next case. Anybody else has the patient in
// front of them, and goes to the sheet to print it.
func afterLetter(who care.Actor, head *protocol.Head) (string, error) {
	var letter Letter
	if err := head.Decode(&letter); err != nil {
		return "", err
	}
	if who.Role != care.CountyDoctor || letter.Case == "" {
		return "", nil
	}
	return workqueue.DonePath("/consult/workbench"), nil
}

func pages() []care.Page {
	const office = "desk,portal"
	return []care.Page{{
		Path: "/referral/list", Channels: office, View: "referral.list", Template: "referral/list", Title: "转诊",
		Entry: &care.Entry{Icon: "hospital", Label: "转诊", Order: 48}, Live: []protocol.Kind{KindProgress},
	}, {
		Path: "/referral/person/{person}", Channels: office, View: "referral.person", Template: "referral/list", Title: "转诊",
	}, {
		Path: "/referral/new/{person}", Channels: office, View: "referral.form", Template: "referral/form", Title: "开转诊单",
		Back: "/referral/list",
	}, {
		Path: sheetPath + "{referral}", Channels: office, View: "referral.sheet", Template: "referral/sheet", Title: "转诊单",
		Back: "/referral/list", Live: []protocol.Kind{KindProgress, KindRemark, screen.LivePrintJobs},
	}, {
		Path: "/referral", Channels: "kiosk", View: "referral.mine", Template: "referral/mine", Title: "我的转诊",
		Entry: &care.Entry{Icon: "hospital", Label: "我的转诊", Order: 95},
	}, {
		Path: "/referral/read/{referral}", Channels: "kiosk", View: "referral.read", Template: "referral/read",
		Title: "我的转诊", Back: "/referral",
	}}
}

func action(name protocol.ActionName, title string, place care.Place, roles ...care.Role) care.Action {
	return care.Action{Name: name, Title: title, Place: place, Roles: roles, Purpose: care.ForCare, Lane: protocol.Clinical}
}

func view(name protocol.ActionName, roles []care.Role) care.View {
	return care.View{Name: name, Roles: roles, Purpose: care.ForCare, Personal: true}
}

var editForms = care.EditForms{
	{Action: "referral.summarise", Kind: KindSummary},
}
