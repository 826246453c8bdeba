package record

import (
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

// FindingsPage is what colleagues found in the looker's notes, and the next note that the looker may judge.
type FindingsPage struct {
	Judge JudgePage
	Sent  care.ID // the note whose form comes back refused
	Open  []Finding
	Done  screen.Table
}

// Finding is one that waits for an answer.
type Finding struct {
	Note    care.ID
	Written string
	Due     string
	Late    bool
	Missing []string
	Words   string
	Form    screen.Field
}

// A page is shown again with what was typed, and must not be judged for it: these are both forms' fields, unchecked.
type judging Judgement

type findingsInput struct {
	judging
	list.Query
}

func findings() care.View {
	v := care.View{Name: "record.findings", Roles: care.Clinicians, Purpose: care.ForCare, Personal: true}
	return care.Show(v, func(l *care.Look, in findingsInput) (out FindingsPage, err error) {
		out.Sent = in.Note
		if l.Actor.Role == care.CountyDoctor && l.Site() == protocol.County {
			if out.Judge, err = nextToJudge(l, in.judging); err != nil {
				return out, err
			}
		}
		found, err := care.All(l, ReviewKind, ReviewsByBy.For(l.Actor.ID).NewestFirst())
		if err != nil {
			return out, err
		}
		var closed []list.Values
		for i := range found {
			v, id := &found[i].Value, found[i].Ref.ID
			switch v.State {
			case Wanting:
				f := Finding{Note: id, Written: screen.Stamp(v.At), Due: screen.Stamp(v.Due), Late: l.Now().After(v.Due), Words: v.Words,
					Form: screen.Field{Name: "words", Apart: string(id), Label: "改了什么，或者为什么不用改", Type: "textarea", MaxLength: mostWords}}
				if in.Note == id {
					f.Form.Value = in.Words
				}
				for _, name := range v.Missing {
					f.Missing = append(f.Missing, labelOf(name))
				}
				out.Open = append(out.Open, f)
				l.Offers(v.Person)
			case Good, Answered:
				mark := screen.Mark{Kind: screen.Good, Text: "写得好"}
				if v.State == Answered {
					mark.Text = "已答复"
				}
				note := screen.Cell{Text: screen.Stamp(v.At), Href: "/record/note/" + string(id)}
				closed = append(closed, list.Values{Person: v.Person, Cells: []any{note, mark, v.Answer}})
			}
		}
		if len(closed) == 0 && (len(out.Open) > 0 || out.Judge.Note != "") {
			return out, nil
		}
		out.Done, err = list.List[list.Values]{
			Title:   "历史抽查",
			Empty:   "尚未抽到您的病历",
			Hint:    "每周抽查各医生的部分病历，由其他科室医生评审",
			Path:    "/record/findings",
			Columns: list.Positional([]string{"病历", "结果", "您的答复"}),
			Rows:    list.Of(closed),
			Person:  (*list.Values).Patient,
		}.Show(l, in.Query)
		return out, err
	})
}

// JudgePage is the next note to read, without names: the judge knows neither whose it is nor who wrote it.
type JudgePage struct {
	Note   care.ID
	Facts  screen.Summary
	Points screen.Choices
	Words  screen.Field
	More   int
}

func nextToJudge(l *care.Look, in judging) (out JudgePage, _ error) {
	found, err := care.All(l, ReviewKind, ReviewsByState.Where(Drawn))
	for i := 0; i < len(found) && err == nil; i++ {
		var may bool
		if may, err = mayJudge(l, l.Actor.ID, found[i].Value.By); !may || err != nil {
			continue
		}
		if out.Note != "" {
			out.More++
			continue
		}
		err = out.show(l, found[i].Ref.ID)
		if _, shut := protocol.AsRefusal(err); shut {
			err = nil // it speaks of a special disease since it was drawn
		}
	}
	out.Points = screen.Choices{Name: "missing", Legend: "缺陷项", Hint: "都做到了就不选", Many: true}
	for _, p := range points {
		out.Points.Options = append(out.Points.Options, screen.Option{Value: p.name, Label: p.asks})
	}
	out.Words = screen.Field{Name: "words", Label: "整改意见", Hint: "写给医生看，不写姓名", Type: "textarea", MaxLength: mostWords, Optional: true}
	if in.Note == out.Note {
		out.Words.Value = in.Words
	}
	return out, err
}

func (p *JudgePage) show(l *care.Look, note care.ID) error {
	n, _, err := find(l, note)
	if err != nil {
		return err
	}
	person, err := care.ReadOrNone(l, care.ResidentKind, n.Person)
	if err != nil {
		return err
	}
	l.Offers(n.Person) // the page must not open with their name
	p.Note = note
	p.Facts.Rows = []screen.SummaryRow{{Key: "病人", Value: sexes[person.Sex]}, {Key: "初复诊", Value: wordsOf(&n).visitType()}}
	if age := person.Age(n.At); age >= 0 {
		p.Facts.Rows = append(p.Facts.Rows, screen.SummaryRow{Key: "年龄", Value: fmt.Sprint(age)})
	}
	p.Facts.Rows = append(p.Facts.Rows, wordsOf(&n).rows()...)
	return nil
}

var sexes = map[string]string{"1": "男", "2": "女"}
