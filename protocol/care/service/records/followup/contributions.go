package followup

import (
	"time"

	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/clinical/diagnosis"
)

func contributions() []care.Contribution {
	return []care.Contribution{
		commitments,
		offlineForm(),
		chart.SummaryQuestions(proposalQuestions),
		parts.ControlTargets(controlTargets),
		care.ChartLink{Label: "慢病随访", Icon: "calendar-check", Path: personPath},
		chart.PanelItems{Panel: chart.PanelDue, Items: dueItems, VisitDays: 14},
		chart.TimelineSource{Label: "慢病随访", Icon: "calendar-check", Kind: KindVisit, Item: timelineItem},
		care.SignOfLife{Last: lastMet, Question: "这位居民 %s 还有面对面随访。请核对姓名和日期；确实无误，请勾选后再登记"},
		// It reads every enrolled patient, which is too slow for the menu of each page.
		care.WorkCounts{Count: workCounts, Live: []protocol.Kind{KindEnrolment, KindVisit, KindCall}, HomeOnly: true},
	}
}

// lastMet is the day of the latest face-to-face visit.
func lastMet(r protocol.Reader, person care.ID) (time.Time, error) {
	p := patient{id: person, today: dayOf(r.Now())}
	err := p.loadVisits(r)
	for _, v := range p.visits {
		if v.Value.faceToFace() {
			return parseDay(v.Value.Date), err
		}
	}
	return time.Time{}, err
}

func dueItems(r protocol.Reader, person care.ID) ([]chart.Item, error) {
	p, err := loadPatient(r, person, dayOf(r.Now()))
	if err != nil || len(p.enrolments) == 0 {
		return nil, err
	}
	return []chart.Item{
		{At: parseDay(p.nextDue()), Title: "慢病随访", Path: formPath + string(person)},
		{At: parseDay(p.examinationDue()), Title: "慢病年度体检", Path: personPath + string(person)},
	}, nil
}

// registerAdapter reads an enrolment as a condition of the patient summary. Leaving a register does not cure it.
var registerAdapter = care.StatementAdapter{
	Facts: []summary.Fact{summary.Condition},
	Kinds: []protocol.Kind{KindEnrolment},
	Read:  registeredConditions,
}

func registeredConditions(r protocol.Reader, person care.ID, _ []summary.Fact) (out []summary.Statement, _ error) {
	found, err := care.RecordsOf(r, EnrolmentKind, person)
	for _, f := range found {
		e := &f.Value
		s := prose.Condition(diagnosis.Entry{Name: Label("condition", e.Condition)})
		s.ID = summary.DerivedID(f.Ref.ID, e.At.UTC().Format(time.RFC3339)) // enrolling anew is news
		s.Person, s.Source, s.By, s.At, s.Void = e.Person, f.Ref, e.By, parseDay(e.Since), e.EndReason == "error"
		out = append(out, s)
	}
	return out, err
}

func timelineItem(_ protocol.Reader, rec *protocol.Record) (chart.Item, error) {
	var v Visit
	var into any = &v
	if care.Protected(rec.Head()) { // masked numbers do not decode
		into = &struct {
			Date *string `json:"date"`
		}{&v.Date}
	}
	if err := rec.Head().Decode(into); err != nil {
		return chart.Item{}, err
	}
	item := chart.Item{At: parseDay(v.Date), Title: "慢病随访", Detail: v.Readings(), Path: visitPath + string(rec.Ref.ID)}
	item.DateOnly = true
	other := slices.IndexFunc(v.Outcomes, func(o Outcome) bool { return o.Class != Controlled })
	switch {
	case v.Voided != "":
		item.Detail, item.Status = "", "已作废"
	case len(v.Refer) > 0:
		item.Status, item.Level = "需转诊", chart.LevelCritical
	case other >= 0:
		item.Status, item.Level = Label("class", v.Outcomes[other].Class), chart.LevelWarning
	case len(v.Outcomes) > 0:
		item.Status = Label("class", Controlled)
	}
	return item, nil
}
