package bedside

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
)

// KindPerformance records that an order of a visit was carried out. A test's record has the ID of its report.
const KindPerformance protocol.Kind = "treatment-record"

// EntryPath is the result form. Its query is a Target.
const EntryPath = "/report/enter"

// The next steps of a visit whose result is awaited, and whose result is back.
const (
	EnterResult = "录入检查结果"
	ReadResult  = "查看结果"
)

// Target names what a result answers: one unit of a visit's order, or a booked order.
type Target struct {
	Note   care.ID `json:"note,omitempty"`
	Code   string  `json:"code,omitempty"`
	Number int     `json:"number,omitzero"`
	Order  care.ID `json:"order,omitempty"`
}

// Test is an order that waits for its result.
type Test struct {
	Person, Organisation care.ID
	Doctor               care.ID // of the visit
	Name, Type           string  // see package feetype
	Category             string  // of the report; empty: by Type
	Collected            time.Time
	Back                 string // the order's page

	Fulfil func(d *care.Deed, report care.ID) error
}

// Requester is the contribution of a service whose orders take a result by the form.
type Requester struct {
	care.Contribution // nil; it only marks the type

	// Find gives nil for another service's target, and refuses one that who cannot answer now.
	Find func(r protocol.Reader, who care.Actor, t Target) (*Test, error)
}

// Reports is the contribution that shows a report on its visit or its order.
type Reports struct {
	care.Contribution // nil; it only marks the type

	Read func(l *care.Look, report care.ID) (screen.Cell, error)
	// Row gives a clinician any report's title and its results. It has no cells if they cannot read the report here.
	Row func(l *care.Look, report care.ID) (screen.Row, error)
}

// ResultText words one result of Reports or of a Glucometer, with its assessment.
func ResultText(c screen.Cell) string {
	text := strings.Join(strings.Fields(c.Label+" "+c.Text+" "+c.Note), " ")
	if c.Mark == nil {
		return text
	}
	mark, _, _ := strings.Cut(c.Mark.Text, "||")
	return text + "（" + mark + "）"
}

// Photos is the contribution that stores and replicates pictures. held says that the county has the bytes.
type Photos struct {
	care.Contribution // nil; it only marks the type

	Attach   func(d *care.Deed, person care.ID, blob care.Blob) (care.ID, error)
	Attached func(r protocol.Reader, id care.ID) (blob care.Blob, held bool, err error)
}

// ResultTask brings a result back to the doctor who ordered it.
var ResultTask = care.TaskType{
	Reason:       "test-result",
	Label:        "结果已出",
	For:          care.Roles(care.Doctor),
	Paths:        []string{"/visit/note/{note}"},
	Within:       24 * time.Hour,
	ClosedByHand: true,
}

// ReturnResult opens a ResultTask, unless the visit's doctor has entered the result.
func ReturnResult(d *care.Deed, task, note care.ID, result protocol.Ref) error {
	visit, _, err := care.Read(d, chart.VisitNoteKind, note)
	if err != nil {
		return err
	}
	if visit.By == d.Actor.ID {
		return nil
	}
	return ResultTask.Open(d, task, care.Task{
		Site: visit.Site, Staff: visit.By, Person: visit.Person, About: result,
		Words: "您开的检查有了新结果，请查看", Path: "/visit/note/" + string(note),
	})
}

// OpenTasks lists a role's open tasks about a result.
func OpenTasks(r protocol.Reader, role care.Role, result care.ID) ([]care.Found[care.Task], error) {
	all, err := care.All(r, care.TaskKind, care.TasksByAbout.For(result))
	other := func(t care.Found[care.Task]) bool { return t.Value.State != "open" || t.Value.For != role }
	return slices.DeleteFunc(all, other), err
}
