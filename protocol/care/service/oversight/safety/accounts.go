package safety

import (
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// accounts tells an auditor what went wrong with its deadlines, and which findings are open whenever they came.
func accounts(r protocol.Reader, from, to time.Time) ([]care.Account, error) {
	all, err := care.All(r, MatterKind, AllMatters.Since(from).Before(to))
	if err != nil {
		return nil, err
	}
	events := matterRows(all)
	events.Name, events.Title = "incidents", "安全事件、投诉和期限"
	open, err := openMatters(r)
	if err != nil {
		return nil, err
	}
	open = slices.DeleteFunc(open, func(m care.Found[Matter]) bool { return m.Value.Sort != Finding })
	findings := matterRows(open)
	findings.Name, findings.Title = "findings", "没有办完的隐患和整改"
	return []care.Account{events, findings}, nil
}

var matterColumns = []care.ClassColumn{
	{Key: "case_id", Heading: "编号"},
	{Key: "category", Heading: "哪一类"},
	{Key: "severity", Heading: "严重程度"},
	{Key: "site", Heading: "站点"},
	{Key: "reported_at", Heading: "上报时间"},
	{Key: "people_affected", Heading: "涉及人数"},
	{Key: "step", Heading: "步骤"},
	{Key: "due_at", Heading: "期限"},
	{Key: "done_at", Heading: "办理时间"},
}

// matterRows is a row for each step: no names, and no words that people wrote.
func matterRows(all []care.Found[Matter]) care.Account {
	out := care.NewAccount("", matterColumns)
	for _, m := range all {
		c, _ := courseOf(m.Value.Sort)
		for _, s := range m.Value.Steps {
			out.Rows = append(out.Rows, []string{string(m.Ref.ID), c.label, severityLabel(m.Value.Severity), string(m.Value.Site), screen.Stamp(m.Value.At), strconv.Itoa(m.Value.People),
				stepLabel(c, s.Name), screen.Stamp(s.Due), care.AccountTime(s.Done)})
		}
	}
	return out
}

// watched tells those who watch over the county of complaints and adverse events, with their deadlines.
func watched(r protocol.Reader, from, to time.Time) ([]care.Account, error) {
	all, err := care.All(r, MatterKind, AllMatters.Since(from).Before(to))
	of := func(name string, sort Sort) care.Account {
		out := matterRows(slices.DeleteFunc(slices.Clone(all), func(m care.Found[Matter]) bool { return m.Value.Sort != sort }))
		out.Name = name
		return out
	}
	return []care.Account{of("complaints", Complaint), of("events", Adverse)}, err
}
