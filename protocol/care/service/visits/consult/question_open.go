package consult

import (
	"slices"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/consultation"
)

// openWith finds the case that forbids a second one of its type with the same doctor; nil if there is none.
func openWith(cases []*consultation.Case, t consultation.Type, doctor care.ID) *consultation.Case {
	at := slices.IndexFunc(cases, func(c *consultation.Case) bool {
		return c.State != consultation.Closed && c.Type == t && c.Doctor == doctor
	})
	if at < 0 {
		return nil
	}
	return cases[at]
}

// showOpen marks the doctor of an open case. A question's form then adds to that case, and the other types lead to it.
func (card *DoctorCard) showOpen(c *consultation.Case) {
	if c == nil {
		return
	}
	card.Status = "正在问这位医生"
	if c.Type != consultation.Question {
		card.Href = c.Path()
	}
}

// takingLine is the note's sentence on the medicines that a request names. It marks those that have ended, and
// keeps them, since the patient may still take them.
func takingLine(l *care.Look, c *consultation.Case, said string, byRelative bool) (string, error) {
	s, err := chart.ShownSummary(l, c.Person, summary.Medicine)
	if err != nil {
		return "", err
	}
	var ended []string
	for _, e := range s.Ended {
		if e.Fact != summary.Medicine || e.Name == "" || !strings.Contains(said, e.Name) {
			continue
		}
		if !slices.ContainsFunc(s.Medicines, func(m summary.Entry) bool { return m.Name == e.Name }) {
			ended = append(ended, e.Name)
		}
	}
	current, atRequest := "自述目前用药：", "提交问诊时自述用药："
	if byRelative {
		current, atRequest = "家属代述目前用药：", "提交问诊时家属代述用药："
	}
	if len(ended) == 0 {
		return current + said, nil
	}
	sorting.Sort(ended)
	return atRequest + said + "。其中医嘱已停用或疗程已结束：" + strings.Join(slices.Compact(ended), "、"), nil
}
