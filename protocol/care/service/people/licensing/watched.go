package licensing

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// watched tells those who watch over the county who may treat people, where and in what, as it stands now: papers are
// fetched anew when one changes, whatever the span of time.
func watched(r protocol.Reader, _, _ time.Time) ([]care.Account, error) {
	all, err := holders(r)
	if err != nil {
		return nil, err
	}
	columns := func(first string) []string {
		return []string{first, "名称", "证件", "编号", "在哪家机构", "从", "到", "状态"}
	}
	places := care.Account{Name: "institutions", Columns: columns("机构编号"), Current: true}
	people := care.Account{Name: "staff", Columns: columns("工号"), Current: true}
	subjects := care.Account{Name: "subjects", Columns: []string{"机构编号", "名称", "诊疗科目", "从", "到"}, Current: true}
	today := r.Now().In(care.Zone).Format(time.DateOnly)
	for _, h := range all {
		to := &places
		if h.Of == "staff" {
			to = &people
		}
		for i := range h.papers {
			p := &h.papers[i]
			to.Rows = append(to.Rows, []string{string(h.ID), h.name, label(p.Sort), p.Number, string(p.Organisation), p.From, p.Until, paperMark(p, r.Now()).Text})
			for _, s := range p.Subjects {
				if p.Holds(today) {
					subjects.Rows = append(subjects.Rows, []string{string(h.ID), h.name, s, p.From, p.Until})
				}
			}
		}
	}
	return []care.Account{places, people, subjects}, nil
}
