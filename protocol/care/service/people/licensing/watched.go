package licensing

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// credentialColumns follow the holder's ID.
var credentialColumns = []care.ClassColumn{
	{Key: "name", Heading: "名称"},
	{Key: "credential", Heading: "证件"},
	{Key: "number", Heading: "编号"},
	{Key: "practice_organisation_id", Heading: "在哪家机构"},
	{Key: "valid_from", Heading: "从"},
	{Key: "valid_until", Heading: "到"},
	{Key: "status", Heading: "状态"},
}

var subjectColumns = []care.ClassColumn{
	{Key: "organisation_id", Heading: "机构编号"},
	{Key: "name", Heading: "名称"},
	{Key: "subject_code", Heading: "诊疗科目"},
	{Key: "valid_from", Heading: "从"},
	{Key: "valid_until", Heading: "到"},
}

// watched tells those who watch over the county who may treat people, where and in what, as it stands now: papers are
// fetched anew when one changes, whatever the span of time.
func watched(r protocol.Reader, _, _ time.Time) ([]care.Account, error) {
	all, err := holders(r)
	if err != nil {
		return nil, err
	}
	columns := func(id care.ClassColumn) []care.ClassColumn {
		return append([]care.ClassColumn{id}, credentialColumns...)
	}
	places := care.NewAccount("institutions", columns(care.ClassColumn{Key: "organisation_id", Heading: "机构编号"}))
	people := care.NewAccount("staff", columns(care.ClassColumn{Key: "staff_id", Heading: "工号"}))
	subjects := care.NewAccount("subjects", subjectColumns)
	places.Current, people.Current, subjects.Current = true, true, true
	today := r.Now().In(care.Zone).Format(time.DateOnly)
	for _, h := range all {
		to := &places
		if h.Of == "staff" {
			to = &people
		}
		if len(h.papers) == 0 { // it can still treat people, and so appear in the other classes
			to.Rows = append(to.Rows, []string{string(h.ID), h.name, "", "", "", "", "", "未登记"})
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
