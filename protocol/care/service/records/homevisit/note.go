package homevisit

import (
	"strings"
	"time"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/offlineform"
	"xiangyi/protocol/care/screen"
)

// KindNote is the kind of Note records.
const KindNote protocol.Kind = "home-visit-note"

const maxNote = 500 // characters

// Note is a doctor's remark on a home visit, or says that the resident was not at home. It is no outpatient note, and
// postpones no follow-up.
type Note struct {
	Person care.ID       `json:"person"`
	Absent bool          `json:"notHome,omitzero"`
	Text   string        `json:"text,omitempty"`
	By     care.ID       `json:"by"`
	At     time.Time     `json:"at"`
	Rest   protocol.Rest `json:",unknown"`
}

var (
	NoteKind = care.Declare[Note](KindNote, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Decider: care.Doctor})
	NotesByPerson = NoteKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

var noteForm = offlineform.Form{
	Name:   "note",
	Title:  "入户备注",
	Order:  30,
	Action: "homevisit.note",
	Groups: []offlineform.Group{{Controls: []offlineform.Control{
		{Field: screen.Field{Name: "text", Label: "入户备注", Type: "textarea", MaxLength: maxNote}},
	}}},
}

var absenceForm = offlineform.Form{Name: "absent", Title: "不在家", Order: 60, Action: "homevisit.absent"}

type noteInput struct {
	care.AboutPerson
	Text string `json:"text"`
}

// Check implements care.Checked.
func (in noteInput) Check() error { return checkText("text", in.Text) }

func checkText(field, text string) error {
	if n := utf8.RuneCountInString(strings.TrimSpace(text)); n == 0 || n > maxNote {
		return protocol.Refuse("bad-text", "请填写，最多 %d 个字", maxNote).OnField(field)
	}
	return nil
}

func writeNote(d *care.Deed, in noteInput) error {
	return Note{Person: in.Person, Text: strings.TrimSpace(in.Text)}.write(d)
}

func writeAbsence(d *care.Deed, in care.AboutPerson) error {
	return Note{Person: in.Person, Absent: true}.write(d)
}

func (n Note) write(d *care.Deed) error {
	known, err := care.Exists(d, care.ResidentKind.Ref(n.Person))
	if err != nil {
		return err
	}
	if !known {
		return protocol.Refuse("no-such-person", "没有找到这位居民，请先登记")
	}
	n.By, n.At = d.Actor.ID, d.Now()
	return care.Put(d, NoteKind, d.NewID(), &n)
}

func timelineItem(_ protocol.Reader, id care.ID, n *Note) (chart.Item, error) {
	item := chart.Item{At: n.At, Title: "不在家", Path: notePath + string(id)}
	if !n.Absent {
		item.Title, item.Recorded = care.Abridge(n.Text), true
	}
	return item, nil
}

type notePageInput struct {
	Note care.ID `json:"note"`
}

// NotePage is one note.
type NotePage struct {
	Note
	DoctorName string
}

func notePage(l *care.Look, in notePageInput) (NotePage, error) {
	n, _, err := care.Read(l, NoteKind, in.Note)
	if err != nil {
		return NotePage{}, err
	}
	l.Saw(n.Person, 1)
	return NotePage{n, care.StaffLabel(l, n.By)}, nil
}
