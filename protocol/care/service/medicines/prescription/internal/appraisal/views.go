package appraisal

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/codec/table"
)

// AppraisalsPage is the next prescription to score, without names, and the figures of a period.
type AppraisalsPage struct {
	ID       care.ID // empty: none waits
	Waiting  int
	Facts    screen.Summary
	Rows     []rx.Row
	Formula  *chart.HerbalFormula
	Criteria screen.Choices
	Words    screen.Field

	Doctors, Faults, Findings screen.Table // the first names no medicine
}

// typedVerdict is a refused form, which is shown again without its check.
type typedVerdict Verdict

type appraisalsInput struct {
	typedVerdict
	list.Sampled
}

func appraisalsIn(r protocol.Reader, state string) ([]care.Found[Appraisal], error) {
	return care.All(r, AppraisalKind, AppraisalsByState.Where(state))
}

func appraisalsView() care.View {
	v := care.View{
		Name: "prescription.appraisals", Place: care.InCounty, Roles: appraisers, Purpose: care.ForCare, Personal: true,
	}
	return care.Show(v, func(l *care.Look, in appraisalsInput) (out AppraisalsPage, _ error) {
		if err := needAppraiser(l, l.Actor); err != nil {
			return out, err
		}
		waiting, err := appraisalsIn(l, sampled)
		if err != nil {
			return out, err
		}
		out.Waiting = len(waiting)
		for i := 0; i < len(waiting) && out.ID == "" && !in.Export; i++ {
			if waiting[i].Value.By == l.Actor.ID {
				continue
			}
			err := out.show(l, waiting[i].Ref.ID)
			if _, protectedSince := protocol.AsRefusal(err); err != nil && !protectedSince {
				return out, err
			}
		}
		out.Criteria = screen.Choices{Name: "missing", Legend: "存在的问题", Hint: "合理处方不用选；每项扣 20 分", Many: true}
		for _, c := range criteria {
			option := screen.Option{Value: c.Code, Label: c.Label, Checked: slices.Contains(in.Missing, c.Code)}
			out.Criteria.Options = append(out.Criteria.Options, option)
		}
		out.Words = screen.Field{Name: "words", Label: "整改意见", Hint: "选了问题时必填，不写姓名", Type: "textarea", MaxLength: administration.MaxRemark}
		err = out.figures(l, in.Sampled)
		return out, err
	})
}

func (p *AppraisalsPage) show(l *care.Look, id care.ID) error {
	written, _, err := rx.Find(l, id)
	if err != nil {
		return err
	}
	who, err := care.ReadOrNone(l, care.ResidentKind, written.Person)
	if err != nil {
		return err
	}
	l.Offers(written.Person) // the page must not open with their name
	p.ID, p.Formula = id, written.Formula
	p.Facts.Rows = slices.DeleteFunc([]screen.SummaryRow{
		{Key: "性别", Value: care.SexWord(who.Sex)}, {Key: "年龄", Value: written.Age}, {Key: "体重（kg）", Value: string(written.Weight)},
		{Key: "诊断", Value: written.Diagnosis, Recorded: true}, {Key: "超量或特殊用药的原因", Value: written.Why, Recorded: true},
	}, func(row screen.SummaryRow) bool { return row.Value == "" })
	for i := range written.Lines {
		p.Rows = append(p.Rows, rx.RowOf(&written.Lines[i]))
	}
	return nil
}

// appraisalTally is one doctor's.
type appraisalTally struct{ signed, sampled, scored, rational, points int }

func (p *AppraisalsPage) figures(l *care.Look, in list.Sampled) error {
	q, month, err := in.Period(AllSamples, l.Now())
	if err != nil {
		return err
	}
	samples, err := care.All(l, SampleKind, q)
	if err != nil {
		return err
	}
	appraisals, err := care.All(l, AppraisalKind, AllAppraisals.Since(q.From).Before(q.To))
	if err != nil {
		return err
	}
	by, faults := map[care.ID]appraisalTally{}, map[string]int{}
	for _, s := range samples {
		t := by[s.Value.By]
		t.signed += s.Value.Signed
		by[s.Value.By] = t
	}
	delete(by, "")
	for i := range appraisals {
		a := &appraisals[i].Value
		t := by[a.By]
		if t.sampled++; a.State != sampled {
			t.scored, t.points = t.scored+1, t.points+a.Score()
		}
		if a.State == rational {
			t.rational++
		}
		for _, code := range a.Missing {
			faults[code]++
		}
		by[a.By] = t
	}
	var rows []list.Values
	for _, id := range sorting.Sorted(maps.Keys(by)) {
		var mean, rate any
		t := by[id]
		if t.scored > 0 {
			mean, rate = t.points/t.scored, table.Percent(100*float64(t.rational)/float64(t.scored))
		}
		rows = append(rows, list.Values{Cells: []any{care.StaffLabel(l, id), t.signed, t.sampled, t.scored, t.rational, mean, rate}})
	}
	labels := []string{"医生", "处方数", "抽查数", "已点评", "合理处方", "平均分", "合理率"}
	p.Doctors, err = list.List[list.Values]{
		Title: "处方点评", Empty: "尚未抽到处方", Hint: "每周一抽查两周前的处方",
		Path: appraisalsPath, Filters: month,
		Columns: list.Positional(labels, labels[1:5]...), Rows: list.Of(rows),
	}.Show(l, in.Query)
	if err != nil {
		return err
	}
	p.Faults = screen.Table{Caption: "常见问题", Columns: forms.Columns("存在的问题", "处方数")}
	for _, c := range criteria {
		if n := faults[c.Code]; n > 0 {
			p.Faults.Rows = append(p.Faults.Rows, screen.Row{Cells: []screen.Cell{{Text: c.Label}, {Text: strconv.Itoa(n)}}})
		}
	}
	return p.listFindings(l, in, appraisals)
}

// listFindings lists every unanswered finding, however old, and then the answers of the period.
func (p *AppraisalsPage) listFindings(l *care.Look, in list.Sampled, recent []care.Found[Appraisal]) error {
	open, err := appraisalsIn(l, faulted)
	if err != nil {
		return err
	}
	recent = slices.DeleteFunc(recent, func(f care.Found[Appraisal]) bool { return f.Value.State != answered })
	slices.Reverse(recent)
	var warnings []screen.Notice
	if in.Month != "" && len(open) > 0 {
		warnings = []screen.Notice{{Kind: screen.Info, Title: "未答复的整改不限月份，全部列出"}}
	}
	p.Findings, err = list.List[list.Values]{
		Name: "findings", Title: "整改情况", Empty: "没有需要整改的处方", Path: appraisalsPath, Warnings: warnings,
		Filters: []screen.Field{{Name: "month", Value: in.Month}}, Person: (*list.Values).Patient,
		Columns: list.Positional([]string{"医生", "整改意见", "答复", "状态"}),
		Rows: list.Mapped(list.Of(append(open, recent...)), func(f care.Found[Appraisal]) (list.Values, error) {
			a := &f.Value
			return list.Values{Person: a.Person, Cells: []any{care.StaffLabel(l, a.By), a.Words, a.Answer, a.mark(l.Now())}}, nil
		}),
	}.Show(l, in.Query)
	return err
}

func (a *Appraisal) mark(now time.Time) screen.Mark {
	switch {
	case a.State == rational:
		return screen.Mark{Kind: screen.Good, Text: "合理处方"}
	case a.State == answered:
		return screen.Mark{Kind: screen.Good, Text: "已答复"}
	case now.After(a.Due):
		return screen.Mark{Kind: screen.Bad, Text: "超过期限"}
	}
	return screen.Mark{Kind: screen.Warn, Text: "等开方医生答复"}
}

// FindingsPage is what appraisers found in the viewer's prescriptions.
type FindingsPage struct {
	Open []AppraisalFinding
	Done screen.Table
}

// AppraisalFinding waits for an answer.
type AppraisalFinding struct {
	ID     care.ID
	Mark   screen.Mark
	Due    string
	Score  int
	Faults []string
	Words  string
	Answer screen.Field
}

// typedReason is a refused form, which is shown again without its check.
type typedReason forms.Reason

type findingsInput struct {
	typedReason
	list.Query
}

func findingsView() care.View {
	v := care.View{Name: "prescription.findings", Roles: care.Clinicians, Purpose: care.ForCare, Personal: true}
	return care.Show(v, func(l *care.Look, in findingsInput) (out FindingsPage, err error) {
		var all []care.Found[Appraisal]
		for _, state := range []string{faulted, answered, rational} {
			found, err := care.All(l, AppraisalKind, AppraisalsByBy.Where(string(l.Actor.ID), state))
			if err != nil {
				return out, err
			}
			all = append(all, found...)
		}
		sorting.SortStableFunc(all, func(a, b care.Found[Appraisal]) int {
			return cmp.Or(b.Value.Judged.Compare(a.Value.Judged), cmp.Compare(a.Ref.ID, b.Ref.ID))
		})
		var closed []care.Found[Appraisal]
		for _, f := range all {
			if f.Value.State != faulted {
				closed = append(closed, f)
				continue
			}
			out.Open = append(out.Open, f.Value.finding(f.Ref.ID, f.Value.mark(l.Now()), in.typedReason))
			l.Offers(f.Value.Person)
		}
		out.Done, err = closedFindings(closed, l.Now()).Show(l, in.Query)
		return out, err
	})
}

func closedFindings(closed []care.Found[Appraisal], now time.Time) list.List[care.Found[Appraisal]] {
	type row = care.Found[Appraisal]
	return list.List[row]{
		Title:  "历史抽查",
		Empty:  "没有已办结的点评",
		Hint:   "每周一抽查两周前的处方",
		Path:   FindingsPath,
		Rows:   list.Of(closed),
		Person: func(a *row) care.ID { return a.Value.Person },
		Columns: []list.Column[row]{
			{Label: "处方", Value: func(a *row) any { return a.Value.Judged }, Link: func(a *row) string { return paths.Sheet(a.Ref.ID) }},
			{Label: "得分", Value: func(a *row) any { return a.Value.Score() }},
			{Label: "答复", Value: func(a *row) any { return a.Value.Answer }},
			{Label: "状态", Value: func(a *row) any { return a.Value.mark(now) }},
		},
	}
}

func (a *Appraisal) finding(id care.ID, mark screen.Mark, typed typedReason) AppraisalFinding {
	f := AppraisalFinding{
		ID: id, Mark: mark, Due: screen.Stamp(a.Due), Score: a.Score(), Words: a.Words,
		Answer: screen.Field{Name: "why", Apart: string(id), Label: "改了什么，或者为什么不用改", Type: "textarea", MaxLength: administration.MaxRemark},
	}
	if typed.Prescription == id {
		f.Answer.Value = typed.Why
	}
	for _, code := range a.Missing {
		f.Faults = append(f.Faults, care.WordOf(criteria, code))
	}
	return f
}

// appraisalCounts shows supervisors what waits for a score or an answer, and prescribers what waits for theirs.
func appraisalCounts(l *care.Look) ([]care.Count, error) {
	q := AppraisalsByBy.Where(string(l.Actor.ID), faulted)
	counts := []care.Count{{Label: "待答复的处方点评", Icon: "clipboard-check", Path: FindingsPath}}
	queries := []protocol.Query{q}
	switch {
	case l.Actor.Role == care.Supervisor && l.Site() == protocol.County:
		counts = []care.Count{
			{Label: "待点评处方", Icon: "clipboard-check", Path: appraisalsPath},
			{Label: "待答复的处方点评", Icon: "clipboard-check", Path: appraisalsPath, Figure: true}, // the prescribers' work
		}
		queries = []protocol.Query{
			AppraisalsByState.Where(sampled),
			AppraisalsByState.Where(faulted),
		}
	case l.Actor.Role != care.CountyDoctor: // a village doctor gets a task
		return nil, nil
	}
	for i := range counts {
		var err error
		if counts[i].Count, err = care.Tally(l, queries[i]); err != nil {
			return nil, err
		}
	}
	return counts, nil
}
