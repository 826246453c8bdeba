package appointment

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	facts "xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

// A form is asked in three parts: its danger signs on one screen, then its required questions one by one, then one
// page that confirms the patient summary and offers the optional questions.

// chartQuestions are those that the patient summary answers. They match by wording, since a county's own form may
// give the same ID to another question.
var chartQuestions = map[string]facts.Fact{
	"医生说过您有这些慢性病吗？": facts.Condition,
	"现在有没有在吃药？":     facts.Medicine,
	"对什么药或食物过敏吗？":   facts.Allergy,
}

// asCharted is stored for a confirmed chart question. It denies nothing.
const asCharted = "未作补充，请看健康档案"

func (q *Question) dangerSign() bool { return q.Type == YesNo && q.Flag != "" }

func (q *Question) flagged() bool {
	return q.Flag != "" || slices.ContainsFunc(q.Options, func(o Option) bool { return o.Flag != "" })
}

// putDefaults answers the named questions as their screen's main button does. An earlier answer stays.
func (p *Previsit) putDefaults(f *Form, named []string, now time.Time) error {
	for _, q := range f.Questions {
		if _, answered := p.given(q.ID); answered || !slices.Contains(named, q.ID) {
			continue
		}
		a := Answer{Question: q.ID, At: now}
		switch {
		case q.dangerSign():
			a.Value = "no"
		case chartQuestions[q.Text] != "" && !q.flagged():
			a.Value = asCharted
		case !q.Optional:
			return protocol.Refuse("answer-wrong", "请选择或填写一个答案")
		}
		p.put(a)
	}
	return nil
}

// chartedNames lists what a resident's summary holds, without anything protected. It is nil for staff, for a delegate
// and at a station that lacks the chart: they get the questions.
func chartedNames(l *care.Look, person care.ID) (map[facts.Fact][]string, error) {
	decides, err := l.Decides()
	if err != nil {
		return nil, err
	}
	if l.Actor.Role != care.Resident || !decides {
		return nil, nil
	}
	if err := care.NeedChart(l, person); err != nil {
		return nil, unlessRefused(err)
	}
	s, err := chart.ShownSummary(care.WithoutProtected(l), person, facts.Condition, facts.Medicine, facts.Allergy)
	if err != nil {
		return nil, unlessRefused(err)
	}
	names := map[facts.Fact][]string{}
	chronic, _ := s.Problems()
	for _, e := range slices.Concat(chronic, s.Medicines, s.Allergies) {
		if care.Nameable(e.Name) != "" {
			names[e.Fact] = append(names[e.Fact], e.Name)
		}
	}
	return names, nil
}

// askNext fills in the first part that has an unanswered question.
func (p *FormPage) askNext(f *Form, given *Previsit, chart map[facts.Fact][]string) {
	for _, q := range f.Questions {
		if _, answered := given.given(q.ID); !answered && q.dangerSign() {
			p.Signs, p.Also = append(p.Signs, q), append(p.Also, q.ID)
		}
	}
	if len(p.Signs) > 0 {
		return
	}
	for i, q := range f.Questions {
		if _, answered := given.given(q.ID); answered {
			continue
		}
		fact := chartQuestions[q.Text]
		row := screen.SummaryRow{Key: q.Text, Value: "没有填写", Href: p.changeHref(q.ID)}
		switch charted := fact != "" && chart != nil; {
		case q.flagged(), !charted && !q.Optional:
			p.Also, p.Answers.Rows = nil, nil
			p.ask(&q, i, given)
			return
		case len(chart[fact]) > 0:
			row.Value, row.Recorded = strings.Join(chart[fact], "、"), true
		case charted:
			row.Value = "还不清楚，有就按“改”"
		case q.Type == Text && p.Question == nil:
			p.ask(&q, i, given)
			continue
		}
		p.Also, p.Answers.Rows = append(p.Also, q.ID), append(p.Answers.Rows, row)
	}
}

func (p *FormPage) changeHref(question string) string {
	return addQuery(addQuery("/appointment/previsit/"+string(p.ID), "on", p.Read), "q", question)
}
