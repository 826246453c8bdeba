package record

import (
	"bytes"
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

// PersonPage is somebody's notes, the newest first.
type PersonPage struct {
	Person care.ID
	Name   string
	Table  screen.Table
}

// Frame leads back to the person.
func (p PersonPage) Frame(c *screen.Chrome) { c.Back = "/identity/person/" + string(p.Person) }

type personInput struct {
	Person care.ID `json:"person"`
	list.Query
}

// Subject implements care.Subjected.
func (in personInput) Subject() care.ID { return in.Person }

const lastNotes = 50 // searched for what a new note copies

func ofPerson() care.View {
	return care.Show(care.View{
		Name: "record.person", Roles: care.Clinicians, Purpose: care.ForCare, Personal: true, Consent: care.ConsentHealth,
	}, func(l *care.Look, in personInput) (PersonPage, error) {
		out := PersonPage{Person: in.Person}
		found, err := care.All(l, chart.VisitNoteKind, chart.VisitNotesByPerson.For(in.Person).NewestFirst())
		if err != nil {
			return out, err
		}
		futureDatedLast(found, l.Now())
		marks, err := problemMarksOf(l, in.Person)
		if err != nil {
			return out, err
		}
		type row = care.Found[chart.Note]
		visited := func(n *row) any {
			return screen.Cell{Text: screen.Stamp(n.Value.At), Href: "/record/note/" + string(n.Ref.ID), Mark: timeMarkOf(&n.Value, l.Now())}
		}
		diagnosis := func(n *row) any {
			return screen.Cell{Text: n.Value.Diagnosis, Recorded: true, Mark: withheldMark(n.Head())}
		}
		inError := func(n *row) any {
			_, diagnoses := marks.divide(l, n.Ref.ID, &n.Value)
			return diagnoses
		}
		// It has no Person, since the audit names the patient.
		out.Table, err = list.List[row]{
			Title: "门诊病历",
			Empty: "暂无病历",
			Hint:  "看完病写一份，本人在自助机上能看到您的意见",
			Path:  "/record/person/" + string(in.Person),
			Rows:  list.Of(found),
			Columns: []list.Column[row]{
				{Label: "就诊时间", Value: visited},
				{Label: "诊断", Value: diagnosis},
				{Label: diagnosesInError, Under: "诊断", Value: inError},
				{Label: "治疗意见和医嘱", Value: func(n *row) any { return n.Value.Plan }},
				{Label: "医生", Value: func(n *row) any { return care.StaffLabel(l, n.Value.By) }},
			},
		}.Show(l, in.Query)
		if err != nil {
			return out, err
		}
		shown := len(out.Table.Rows)
		if in.Export {
			shown = len(found)
		}
		l.Saw(in.Person, shown)
		out.Name, err = nameOf(l, in.Person)
		return out, err
	})
}

// FormPage is an empty note of somebody.
type FormPage struct {
	Person care.ID
	Name   string
	First  screen.Choices
	Fields []screen.Field
}

// Frame leads back to the person's notes.
func (p FormPage) Frame(c *screen.Chrome) { c.Back = "/record/person/" + string(p.Person) }

func form() care.View {
	return care.Show(care.View{
		Name: "record.form", Roles: care.Clinicians, Purpose: care.ForCare, Personal: true,
	}, func(l *care.Look, in care.AboutPerson) (out FormPage, err error) {
		known, err := standing(l, in.Person)
		if err != nil {
			return out, err
		}
		out.Person, out.Fields = in.Person, fields(&known)
		out.First = firstVisitChoice()
		l.Saw(in.Person, 1)
		out.Name, err = nameOf(l, in.Person)
		return out, err
	})
}

func fields(w *Words) []screen.Field {
	var out []screen.Field
	for _, s := range chart.NoteSections {
		f := screen.Field{
			Name:      s.Name,
			Label:     s.Label,
			Hint:      s.Hint,
			Value:     *s.Text(w.Text()),
			Type:      s.Input,
			MaxLength: mostWords,
			Optional:  s.Optional,
		}
		if s.Name == "past" {
			f.Label, f.Hint, f.Optional = "既往史（初诊必填）", "无特殊填“无”", false
		}
		out = append(out, f)
	}
	return out
}

// NotePage is one note with what it said before.
type NotePage struct {
	ID      care.ID
	Person  care.ID
	Name    string
	Facts   screen.Summary
	Why     string // of the last correction
	Before  []screen.Summary
	Receipt screen.Receipt
	Fields  []screen.Field // to correct it; none for who did not write it
	First   bool
	Ended   bool // the patient has died or left the county

	MayContinue bool // the viewer can open the visit

	Printout    Printout
	Certificate *certificate // if the link asked for it
	Coding      bool         // the link asked to add a missing code
	Correcting  bool         // it comes from the visit's page, and asked for the correction form

	DoubtfulTime bool // its author is asked for the true time of the visit

	DroppedCodes string // that the last correction removed and did not replace

	Problems []ProblemRow
	Prompts  []screen.Prompt
	Copied   *screen.Notice // see NoteWarning

	Withheld      bool // specially protected, and so not delivered
	HistoryClosed bool // an earlier version is protected
}

// FirstChoice lets a correction change 初诊 and 复诊.
func (p NotePage) FirstChoice() screen.Choices {
	c := firstVisitChoice()
	c.Options[0].Checked = p.First
	return c
}

// Frame leads back to the person's notes.
func (p NotePage) Frame(c *screen.Chrome) {
	c.Back = "/record/person/" + string(p.Person)
	if p.Certificate != nil {
		c.Title = certificateLabel
	}
}

type noteInput struct {
	Note care.ID `json:"note"`
}

type notePageInput struct {
	noteInput
	Certificate bool `json:"certificate,omitzero"`
	Coding      bool `json:"coding,omitzero"`
	Correct     bool `json:"correct,omitzero"`
}

func one() care.View {
	return care.Show(care.View{Name: "record.note", Roles: care.Clinicians, Purpose: care.ForCare, Personal: true},
		func(l *care.Look, in notePageInput) (NotePage, error) {
			p, err := notePage(l, in.noteInput)
			if err != nil {
				return p, err
			}
			if in.Certificate {
				err = p.addCertificate(l)
				return p, err
			}
			p.Correcting = in.Correct || in.Coding
			if p.Coding = in.Coding && p.Fields != nil; p.Coding {
				p.Fields[len(p.Fields)-1].Value = "补充诊断编码" // the reason
			}
			if err := p.addMedicines(l); err != nil {
				return p, err
			}
			p.Prompts, err = chart.SummaryPrompts(l, p.Person, "/record/note/"+string(in.Note))
			return p, err
		})
}

// openNote reads a note for a page that shows it.
func openNote(l *care.Look, id care.ID) (chart.Note, protocol.Record, error) {
	n, rec, err := find(l, id)
	if needsOpening(err) {
		err = protocol.Refuse("special", "病历已保存，暂不上传。这份资料受特别保护，打开前请写明原因").Offer(protectionPath + string(id))
	}
	if err != nil {
		return n, rec, err
	}
	if n.By != l.Actor.ID { // who wrote it may read it: nothing in it is new to them
		if err := l.NeedConsent(n.Person, care.ConsentHealth); err != nil {
			return n, rec, err
		}
	}
	l.Saw(n.Person, 1)
	return n, rec, nil
}

// noteFacts is noteTable with the allergens that were recognised.
func noteFacts(r protocol.Reader, n *chart.Note) (screen.Summary, error) {
	facts, err := noteTable(r, n, n.At)
	facts.Rows = append(facts.Rows, allergyRows(n.Allergies)...)
	return facts, err
}

// mayContinue is true for the author, and for the other doctors of the station where the note was written.
func mayContinue(l *care.Look, n *chart.Note) bool {
	sameStation := l.Actor.Role == care.Doctor && l.Site() != protocol.County && n.Site == l.Site()
	return n.By == l.Actor.ID || sameStation
}

func notePage(l *care.Look, in noteInput) (NotePage, error) {
	n, rec, err := openNote(l, in.Note)
	if err != nil {
		return NotePage{}, err
	}
	level, err := noteLevel(l, &rec)
	if err != nil {
		return NotePage{}, err
	}
	out := NotePage{ID: in.Note, Person: n.Person, Why: n.Why, First: n.First, Receipt: screen.Receipt{Level: screen.Level(level) + screen.SavedHere}}
	if out.Facts, err = noteFacts(l, &n); err != nil {
		return out, err
	}
	out.MayContinue = mayContinue(l, &n)
	out.DoubtfulTime = hasDoubtfulTime(&n, l.Now())
	if n.By == l.Actor.ID {
		out.Fields = append(fields(wordsOf(&n)), screen.Field{Name: "why", Label: "为什么要改", MaxLength: 200})
		if out.DoubtfulTime {
			out.Fields = append([]screen.Field{visitTimeField}, out.Fields...)
		}
		ending, err := care.PatientEnding(l, n.Person, nil)
		if err != nil {
			return out, err
		}
		out.Ended = ending.Cause != ""
	}
	if out.Name, err = nameOf(l, n.Person); err != nil {
		return out, err
	}
	if out.Printout, err = printout(l, in.Note, &n); err != nil {
		return out, err
	}
	if err := out.addTreatments(l); err != nil {
		return out, err
	}
	if out.Copied, err = warningOn(l, &rec, &n); err != nil {
		return out, err
	}
	if out.Withheld = care.Protected(rec.Head()); !out.Withheld {
		if out.Problems, err = problemRows(l, in.Note, &n); err != nil {
			return out, err
		}
	}
	err = out.history(l, &rec, &n)
	return out, err
}

// history adds what stood there before, the newest first.
func (p *NotePage) history(l *care.Look, rec *protocol.Record, current *chart.Note) error {
	all, err := l.History(rec.Ref)
	if p.HistoryClosed = needsOpening(err); p.HistoryClosed {
		return nil
	}
	for i := 0; i < len(all) && err == nil; i++ {
		var n chart.Note
		if bytes.Equal(all[i].Value, rec.Head().Value) {
			continue
		}
		if err = all[i].Decode(&n); err != nil {
			return err
		}
		if len(p.Before) == 0 {
			p.DroppedCodes = wordsOf(current).droppedCodes(wordsOf(&n))
		}
		var s screen.Summary
		s, err = noteTable(l, &n, later(n.At, n.Changed))
		p.Before = append(p.Before, s)
	}
	return err
}

func later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}

// noteTable is a note as it stands, with when it was written so.
func noteTable(r protocol.Reader, n *chart.Note, at time.Time) (screen.Summary, error) {
	who, err := doctorName(r, n.By)
	when := screen.SummaryRow{Key: "时间", Value: screen.Stamp(at), Mark: &screen.Mark{Kind: screen.Info, Text: wordsOf(n).visitType()}}
	out := screen.Summary{Rows: []screen.SummaryRow{when, {Key: "医生", Value: who}}}
	out.Rows = append(out.Rows, wordsOf(n).rows()...)
	for _, line := range certificateLines(n) {
		out.Rows = append(out.Rows, screen.SummaryRow{Key: line.Label, Value: line.Value, Recorded: true})
	}
	return out, err
}

func (w *Words) rows() (out []screen.SummaryRow) {
	for _, line := range w.Text().Lines() {
		out = append(out, screen.SummaryRow{Key: line.Label, Value: line.Value, Recorded: true})
	}
	return out
}

func doctorName(r protocol.Reader, id care.ID) (string, error) {
	s, err := care.ReadOrNone(r, care.StaffKind, id)
	return cmp.Or(s.Name, string(id)), err
}

func nameOf(r protocol.Reader, id care.ID) (string, error) {
	p, err := care.ReadOrNone(r, care.ResidentKind, id)
	return p.Name, err
}
