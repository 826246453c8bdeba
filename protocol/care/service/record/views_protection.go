package record

import (
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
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
}

// Frame leads back to the person's notes.
func (p ProtectionPage) Frame(c *screen.Chrome) { c.Back = "/record/person/" + string(p.Person) }

func protectionView() care.View {
	return care.Show(care.View{
		Name: "record.protection", Roles: care.Clinicians, Purpose: care.ForCare, Personal: true,
	}, func(l *care.Look, in noteInput) (out ProtectionPage, err error) {
		n, rec, err := find(l, in.Note)
		if out.Closed = needsOpening(err); out.Closed {
			if rec, err = l.Glance(Ref(in.Note)); err == nil {
				err = protocol.Decode(rec.Head().Value, &n)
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
		out.Why.Label, out.Terms = "解除原因", strings.Join(care.SpecialTerms(Kind, head.Value), ", ")
		if out.Facts, err = noteTable(l, &n, n.At); err != nil {
			return out, err
		}
		out.Decisions, err = decisionTable(l, "note", string(in.Note))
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

// maxDecisions is how many of the latest decisions a table shows.
const maxDecisions = 200

func decisionTable(r protocol.Reader, index string, match ...string) (screen.Table, error) {
	t := screen.Table{Caption: "特别保护复核记录", Columns: []screen.Column{
		{Label: "时间"}, {Label: "医生"}, {Label: "复核结论"}, {Label: "解除原因"},
	}}
	q := protocol.Query{Kind: KindProtection, Index: index, Match: match, Latest: true}
	found, more, err := care.First[Protection](r, q, maxDecisions)
	t.Capped = more
	for _, f := range found {
		who, err := doctorName(r, f.Value.By)
		if err != nil {
			return t, err
		}
		outcome := screen.Cell{Text: "解除特别保护", Note: string(f.Value.Note)}
		if f.Value.Protected {
			outcome.Text = "设为特别保护"
		}
		cells := []screen.Cell{{Text: screen.Stamp(f.Value.At)}, {Text: who}, outcome, {Text: f.Value.Why, Recorded: true}}
		t.Rows = append(t.Rows, screen.Row{Cells: cells})
	}
	return t, err
}

// WithheldPage lists protected notes, without patient or content.
type WithheldPage struct {
	Table     screen.Table
	Older     string       // path of the next page
	Decisions screen.Table // for a supervisor
}

// The label is not indexed, so a page ends after reading so many notes or finding so many rows.
const (
	withheldScan = 5000
	withheldRows = 100
)

func withheldView() care.View {
	type input struct {
		Before int64 `json:"before,omitzero"` // Unix seconds
	}
	return care.Show(care.View{
		Name: "record.withheld", Roles: care.Roles(care.Clinicians, care.Supervisor),
		Purpose: care.ForCare, Personal: true,
	}, func(l *care.Look, in input) (out WithheldPage, err error) {
		out.Table = screen.Table{
			Caption: "暂不上传的病历",
			Columns: []screen.Column{{Label: "就诊时间"}, {Label: "医生"}, {Label: "复核结论"}},
			Empty:   &screen.Empty{Icon: "shield-check", Title: "这段时间没有暂不上传的病历"},
		}
		q := protocol.Query{Kind: Kind, Index: "all", Latest: true}
		if in.Before > 0 {
			q.To = time.Unix(in.Before, 0)
		}
		read, second := 0, int64(0)
		for f, err := range care.Each[chart.Visit](l, q) {
			rec, n := f.Record, f.Value
			if err != nil {
				return out, err
			}
			if full := read >= withheldScan || len(out.Table.Rows) >= withheldRows; full && n.At.Unix() < second {
				out.Older = "/record/withheld?before=" + strconv.FormatInt(second, 10)
				break
			}
			read, second = read+1, n.At.Unix()
			if err := out.add(l, rec.Head(), &n); err != nil {
				return out, err
			}
		}
		l.Saw("", len(out.Table.Rows))
		if l.Actor.Role == care.Supervisor {
			out.Decisions, err = decisionTable(l, "all")
		}
		return out, err
	})
}

// add lists a protected note. In the county a clinician sees only their own.
func (p *WithheldPage) add(l *care.Look, head *protocol.Head, n *chart.Visit) error {
	supervisor := l.Actor.Role == care.Supervisor
	if !care.Protected(head) || l.Site() == protocol.County && !supervisor && n.By != l.Actor.ID {
		return nil
	}
	who, err := doctorName(l, n.By)
	if err != nil {
		return err
	}
	q := protocol.Query{Kind: KindProtection, Index: "note", Match: []string{string(head.Ref.ID)}, Latest: true}
	last, _, err := care.One[Protection](l, q)
	mark := screen.Mark{Kind: screen.Warn, Text: "自动标记，待复核"}
	if last.Value.Protected {
		mark = screen.Mark{Kind: screen.Calm, Text: "医生已确认保护"}
	}
	when := screen.Cell{Text: screen.Stamp(n.At)}
	if !supervisor {
		when.Href = protectionPath + string(head.Ref.ID)
	}
	p.Table.Rows = append(p.Table.Rows, screen.Row{Cells: []screen.Cell{when, {Text: who}, {Mark: &mark}}})
	return err
}
