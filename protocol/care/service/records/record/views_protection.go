package record

import (
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

// ProtectionPage is the review of one note's protection.
type ProtectionPage struct {
	Note, Person care.ID
	Revision     string
	Protected    bool
	Closed       bool   // the clinician must give a reason before reading it
	Terms        string // in it that name a protected disease
	Facts        screen.Summary
	Why          screen.Field
	Decisions    screen.Table
	Searched     bool // Decisions is shown even without rows
}

// Frame leads back to the person's notes.
func (p ProtectionPage) Frame(c *screen.Chrome) { c.Back = "/record/person/" + string(p.Person) }

type protectionPageInput struct {
	noteInput
	list.Query
}

func protectionView() care.View {
	return care.Show(care.View{
		Name: "record.protection", Roles: care.Clinicians, Purpose: care.ForCare, Personal: true,
	}, func(l *care.Look, in protectionPageInput) (out ProtectionPage, err error) {
		n, rec, err := find(l, in.Note)
		if out.Closed = needsOpening(err); out.Closed {
			if rec, err = l.Glance(chart.VisitNoteKind.Ref(in.Note)); err == nil {
				err = rec.Head().Decode(&n)
			}
		}
		if err == nil && n.By != l.Actor.ID {
			err = l.NeedConsent(n.Person, care.ConsentHealth)
		}
		if err != nil {
			return out, err
		}
		l.Saw(n.Person, 1)
		head := rec.Head()
		out.Note, out.Person, out.Revision, out.Protected = in.Note, n.Person, head.Rev.String(), care.Protected(head)
		out.Why = screen.Field{Name: "why", Label: "为什么要看", MaxLength: 200}
		if out.Closed {
			return out, nil
		}
		out.Why.Label, out.Terms = "解除原因", strings.Join(care.SpecialTerms(chart.KindVisitNote, head.Value), ", ")
		if out.Facts, err = noteTable(l, &n, n.At); err != nil {
			return out, err
		}
		out.Searched = in.Search != ""
		q := chart.NoteProtectionsByNote.For(in.Note)
		out.Decisions, err = decisionList(l, protectionPath+string(in.Note), q).Show(l, in.Query)
		return out, err
	})
}

func needsOpening(err error) bool {
	refusal, refused := protocol.AsRefusal(err)
	return refused && refusal.Code == "special"
}

// ProtectionChoice lets the doctor protect a note whatever its wording.
func (FormPage) ProtectionChoice() screen.Choices {
	return screen.Choices{Name: "protected", Legend: "隐私保护级别", Many: true, Options: []screen.Option{{
		Value: "true", Label: "设为特别保护", Note: "涉及艾滋病、性病、精神疾病、结核病或遗传病时勾选；不发送给医院和区域平台",
	}}}
}

// withheldMark stands in a list beside a note that is not delivered.
func withheldMark(head *protocol.Head) *screen.Mark {
	if !care.Protected(head) {
		return nil
	}
	return &screen.Mark{Kind: screen.Warn, Text: "特别保护，暂不上传"}
}

func decisionList(r protocol.Reader, path string, q protocol.Query) list.List[care.Found[chart.NoteProtection]] {
	type row = care.Found[chart.NoteProtection]
	outcome := func(f *row) any {
		c := screen.Cell{Text: "解除特别保护", Note: string(f.Value.Note)}
		if f.Value.Protected {
			c.Text = "设为特别保护"
		}
		return c
	}
	return list.List[row]{
		Name:    "decisions",
		Title:   "特别保护复核记录",
		Path:    path,
		History: true,
		Keep:    func(f *row) bool { return f.Value.Note != "" },
		Rows:    care.Each(r, chart.NoteProtectionKind, q.NewestFirst()),
		Columns: []list.Column[row]{
			{Label: "时间", Value: func(f *row) any { return f.Value.At }},
			{Label: "医生", Value: func(f *row) any { return care.StaffLabel(r, f.Value.By) }},
			{Label: "复核结论", Value: outcome},
			{Label: "解除原因", Value: func(f *row) any { return f.Value.Why }},
		},
	}
}

// WithheldPage lists protected notes, without patient or content.
type WithheldPage struct {
	Table     screen.Table
	Older     string       // the address that searches earlier notes
	Decisions screen.Table // for a supervisor
}

// withheldScan is how many notes one search reads, since the label is not indexed.
const withheldScan = 5000

const withheldPath = "/record/withheld"

type withheldInput struct {
	list.Query
	Before int64 `json:"before,omitzero"` // Unix seconds
}

func withheldView() care.View {
	return care.Show(care.View{
		Name: "record.withheld", Roles: care.Roles(care.Clinicians, care.Supervisor),
		Purpose: care.ForCare, Personal: true,
	}, func(l *care.Look, in withheldInput) (out WithheldPage, err error) {
		found, older, err := withheldNotes(l, in.Before)
		if err != nil {
			return out, err
		}
		notes := list.List[list.Values]{
			Title:   "暂不上传的病历",
			Empty:   "这段时间没有暂不上传的病历",
			Path:    withheldPath,
			Columns: list.Positional([]string{"就诊时间", "医生", "复核结论"}),
			Rows:    list.Mapped(list.Of(found), func(f care.Found[chart.Note]) (list.Values, error) { return withheldRow(l, &f) }),
			History: true,
		}
		if in.Before > 0 {
			notes.Filters = []screen.Field{{Name: "before", Value: strconv.FormatInt(in.Before, 10)}}
		}
		if older > 0 {
			out.Older = withheldPath + "?before=" + strconv.FormatInt(older, 10)
			notes.Warnings = []screen.Notice{{Kind: screen.Info, Text: "已达查找上限，更早的病历尚未查找"}}
		}
		if out.Table, err = notes.Show(l, in.Query); err != nil {
			return out, err
		}
		l.Saw("", len(found))
		if l.Actor.Role == care.Supervisor {
			out.Decisions, err = decisionList(l, withheldPath, chart.AllNoteProtections).Show(l, in.Query)
		}
		return out, err
	})
}

// withheldNotes finds the protected ones among the latest notes before a time, which may be 0. If it leaves notes unread,
// older is the time to continue with. In the county a clinician finds only their own.
func withheldNotes(l *care.Look, before int64) (found []care.Found[chart.Note], older int64, _ error) {
	q := chart.AllVisitNotes.NewestFirst()
	if before > 0 {
		q.To = time.Unix(before, 0)
	}
	seesAll := l.Site() != protocol.County || l.Actor.Role == care.Supervisor
	read, second := 0, int64(0)
	for f, err := range care.Each(l, chart.VisitNoteKind, q) {
		if err != nil {
			return nil, 0, err
		}
		if read >= withheldScan && f.Value.At.Unix() < second {
			return found, second, nil
		}
		read, second = read+1, f.Value.At.Unix()
		if care.Protected(f.Head()) && (seesAll || f.Value.By == l.Actor.ID) {
			found = append(found, f)
		}
	}
	return found, 0, nil
}

func withheldRow(l *care.Look, n *care.Found[chart.Note]) (list.Values, error) {
	q := chart.NoteProtectionsByNote.For(n.Ref.ID).NewestFirst()
	last, _, err := care.One(l, chart.NoteProtectionKind, q)
	mark := screen.Mark{Kind: screen.Warn, Text: "自动标记，待复核"}
	if last.Value.Protected {
		mark = screen.Mark{Kind: screen.Calm, Text: "医生已确认保护"}
	}
	when := screen.Cell{Text: screen.Stamp(n.Value.At)}
	if l.Actor.Role != care.Supervisor {
		when.Href = protectionPath + string(n.Ref.ID)
	}
	return list.Values{Cells: []any{when, care.StaffLabel(l, n.Value.By), mark}}, err
}
