package prescription

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/internal/reception"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// adviceCard is a handover above the order form.
type adviceCard struct {
	*handover.Advice
	Rows   []adviceRow
	Filled bool // the form adopts it
}

type adviceRow struct {
	Words   string
	Remarks []rx.Said
}

// addAdvice lists the handovers that await the village doctor.
func (f *OrderForm) addAdvice(l *care.Look, person care.ID) error {
	if err := care.NeedChart(l, person); err != nil {
		return forms.UnlessRefusal(err)
	}
	var all []handover.Advice
	for _, source := range care.Contributions[handover.Source](l.Roster()) {
		pending, err := source.Pending(l, person)
		if err != nil {
			return err
		}
		all = append(all, pending...)
	}
	reported, err := hospitalReports(l, person, all)
	if len(reported.Lines) > 0 {
		all = append(all, reported)
	}
	for i := range all {
		card := adviceCard{Advice: &all[i]}
		for _, line := range card.Lines {
			card.Rows = append(card.Rows, adviceRow{Words: line.Words})
		}
		f.Advice = append(f.Advice, card)
	}
	return err
}

const hospitalAdvice = "hospital"

// hospitalReports makes advice of what a hospital has reported beyond the others, as in a message of its own system.
func hospitalReports(l *care.Look, person care.ID, others []handover.Advice) (handover.Advice, error) {
	a := handover.Advice{ID: hospitalAdvice, Title: "医院记载的用药", Path: handover.VisitPath(person, hospitalAdvice), Discharge: true}
	a.Note = chart.NoteText{Complaint: "上级医院诊治后随访", Illness: "核对上级医院的诊断和用药", Findings: handover.SeeHospital}
	s, err := chart.ShownSummary(care.WithoutProtected(l), person, summary.Medicine, summary.Condition)
	var latest protocol.Ref
	for _, e := range s.Medicines {
		reports := slices.DeleteFunc(e.Orders(), func(o *summary.Statement) bool { return o.Reporter != summary.ByHospital })
		action := handover.Start
		if e.ReportedStop != nil {
			stop := e.Decide(summary.Stopped, "")
			stop.Source, stop.At = e.ReportedStop.Source, e.ReportedStop.At
			reports, action = []*summary.Statement{&stop}, handover.Stop
		}
		if len(reports) == 0 && e.Questioned != nil {
			reports = append(reports, e.Questioned)
		}
		if len(reports) == 0 || slices.ContainsFunc(others, func(b handover.Advice) bool { return b.ID == reports[0].Source.ID }) {
			continue
		}
		a.Lines = append(a.Lines, hospitalLine(action, &e, reports[0]))
		if reports[0].At.After(a.At) {
			a.At, latest = reports[0].At, reports[0].Source
		}
	}
	for _, e := range s.Conditions {
		if e.Reporter == summary.ByHospital {
			a.Note.Diagnosis = strings.TrimPrefix(a.Note.Diagnosis+"；"+e.Name, "；")
		}
	}
	if latest.IsZero() {
		return a, err
	}
	document, err := care.ReadOrNone(l, care.As[care.Narrative](latest.Kind), latest.ID)
	a.Original = document.Text
	return a, forms.UnlessRefusal(err)
}

// hospitalLine quotes a report's sentence, and says why the form may not tick it.
func hospitalLine(action handover.Action, e *summary.Entry, report *summary.Statement) handover.Line {
	line := adviceLine(action, report)
	repeatsLongTerm := !e.Reported() && e.Order.LongTerm && e.Order.Equal(report.Order)
	switch {
	case action == handover.Stop: // it may be a pause
		line.Doubt = "没有带入：请对照原文，在下面勾“停用”或“仍在用”"
	case report.OnlyNamed() || report.Key != e.Key || slices.ContainsFunc(e.Holding(), handover.LacksDirections):
		line.Words, line.Doubt = e.Title(), "没有带入：请按原文在下面决定是否在用"
	case report.Until != "" && (report.OpenEnded || repeatsLongTerm):
		line.Doubt = "没有带入：原文写了天数。长期用的请勾“采纳”，到期就停的请在患者摘要里调整"
	case report.OpenEnded:
		line.Words += "原文未写疗程，采纳后按长期用药。"
	}
	if report.Passage != "" {
		line.Words += "「" + report.Passage + "」"
	}
	return line
}

// AdoptPending is Adopt for one of the form's own handovers. It gives the note that goes with it.
func (f *OrderForm) AdoptPending(l *care.Look, person, id care.ID) (chart.NoteText, error) {
	at := slices.IndexFunc(f.Advice, func(c adviceCard) bool { return c.ID == id && c.Discharge })
	if at < 0 {
		return chart.NoteText{}, protocol.Refuse("not-pending", "这份意见已经处理过了").Offer("/visit/new/" + string(person))
	}
	a := f.Advice[at].Advice
	if err := f.Adopt(l, person, a); err != nil {
		return chart.NoteText{}, err
	}
	return a.Proposed(l, person)
}

// Adopt fills the form with the lines of advice that are still open. It says so of each that it leaves out.
func (f *OrderForm) Adopt(l *care.Look, person care.ID, a *handover.Advice) error {
	outcomes, err := a.Outcomes(l, person)
	if err != nil {
		return err
	}
	s, err := formMedicines(l, person)
	if err != nil {
		return err
	}
	arrival, err := reception.Of(l, person)
	if err != nil {
		return err
	}
	f.Unattended = !arrival.Attends()
	card := adviceCard{Advice: a, Filled: true}
	var rows []handover.Line
	for i := range a.Lines {
		line, said := &a.Lines[i], rx.Said{Kind: screen.Info, Words: "已带入"}
		decides := a.Discharge || line.Action != handover.Start
		lasting, err := forChronicUse(l, line.Name, line.Order)
		if err != nil {
			return err
		}
		switch {
		case line.Doubt != "":
			said = rx.Said{Kind: screen.Warn, Words: line.Doubt}
		case outcomes[i] != handover.Open:
			said = rx.Said{Kind: screen.Calm, Words: string(outcomes[i])}
		case line.Action == handover.Start && line.Order.Days == 0 && !lasting:
			said = rx.Said{Kind: screen.Warn, Words: "没有带入：不知道要用几天。长期用的请勾“采纳”，已用完的勾“停用”"}
		case decides && f.Current.choose(line, line.EntryIn(&s)):
		case decides:
			said = rx.Said{Kind: screen.Warn, Words: "没有带入：疗程已过，或在用药品已有变动"}
		case line.Order.Medicine == "":
			said = rx.Said{Kind: screen.Warn, Words: "没有带入：不在药品目录里。居民买到后请登记外院用药"}
		case line.Order.Route == rx.Intravenous: // a row without a rate would be a push
			said = rx.Said{Kind: screen.Warn, Words: "没有带入：静脉用药请在“输液”里开"}
		case len(rows) == rx.MaxLines:
			said = rx.Said{Kind: screen.Warn, Words: "没有带入：一张处方最多 5 种药。签名后再采纳一次"}
		default:
			rows = append(rows, *line)
			f.takeCourse(line)
		}
		lacking, err := lackingHere(l, line)
		if err != nil {
			return err
		}
		if at := slices.IndexFunc(f.RareFields, isValidity); len(lacking) > 0 { // it takes a journey to collect
			f.RareFields[at].Value = strconv.Itoa(rx.MaxValidDays)
		}
		card.Rows = append(card.Rows, adviceRow{line.Words, append([]rx.Said{said}, lacking...)})
	}
	f.Advice = append(slices.DeleteFunc(f.Advice, func(c adviceCard) bool { return c.ID == a.ID }), card)
	return f.fillRows(l, rows, rx.MaxLines)
}

// takeCourse gives the specialist's stated course as the reason that a line of over a week needs.
func (f *OrderForm) takeCourse(line *handover.Line) {
	at := slices.IndexFunc(f.Fields, func(f screen.Field) bool { return f.Name == forms.OrderField+"why" })
	if at >= 0 && line.Order.Days > rx.UsualDays {
		f.Fields[at].Value = safety.AdvisedReason
	}
}

// AdvisedReason is what takeCourse fills in. The form's script clears it when an alert needs the doctor's own.
func (*OrderForm) AdvisedReason() string { return safety.AdvisedReason }

func isValidity(f screen.Field) bool { return f.Name == forms.OrderField+"valid" }

// lackingHere marks a new medicine that the viewer's station does not have, and says who had it.
func lackingHere(l *care.Look, line *handover.Line) ([]rx.Said, error) {
	if unmatched := line.Order.Medicine == "" && line.Order.Days == 0; unmatched || line.Action != handover.Start {
		return nil, nil
	}
	station, err := stock.Employer(l, l.Actor.ID)
	if err != nil {
		return nil, err
	}
	p, err := stock.FindPharmacy(l, station)
	if err != nil {
		return nil, forms.UnlessRefusal(err)
	}
	has, known, err := supplyAt(l, p, line.Order)
	if has {
		return nil, err
	}
	here, elsewhere := rx.Said{Kind: screen.Warn, Words: "本站没有此药"}, rx.Said{Kind: screen.Info, Words: "哪里有药，请问上级医院"}
	if !known {
		here.Words = "本站没有此药的库存记录"
	}
	if line.Stocked != "" {
		elsewhere.Words, elsewhere.Args = "当时有药：%s", []any{line.Stocked}
	}
	return []rx.Said{here, elsewhere}, err
}

// choose ticks what a line says of a medicine in use. It reports false if the form has no such choice.
func (c *currentMedicines) choose(line *handover.Line, e summary.Entry) bool {
	at := slices.IndexFunc(c.Rows, func(row currentRow) bool { return row.Handle == e.Handle() })
	if at < 0 {
		return false
	}
	row := &c.Rows[at]
	if line.Action == handover.Stop {
		row.Stopped, row.Why.Value = true, line.Detail
		return true
	}
	if row.Stopped { // another product of the same substance takes its place
		row.Stopped, row.Why.Value = false, ""
	}
	orders := e.Orders()
	if n := slices.IndexFunc(orders, line.Agrees); n >= 0 && !row.Orders[n].Undirected {
		row.Orders[n].Keep, row.Orders[n].Kept = cmp.Or(row.Orders[n].Keep, "仍在用"), true
		return true
	}
	for n, s := range orders {
		o := &row.Orders[n]
		hasDoseFields := o.Fields != nil && !o.Undirected
		if line.Action == handover.Change && s.Order.Medicine == line.Order.Medicine && hasDoseFields {
			to := chart.DosageOf(line.Order)
			o.Fields[0].Value, o.Fields[1].Value = typedDose(&to), to.FrequencyChoice()
			o.Adjusted, row.Why.Value = true, line.Detail
			return true
		}
	}
	return false
}

// AdoptsAdvice reports whether the order was filled from an opinion or a discharge summary.
func (o Order) AdoptsAdvice() bool { return o.Adopts.Valid() }

// tellAdopted lets the source of the advice know of the note.
func (o *Order) tellAdopted(d *care.Deed, note care.ID) error {
	if !o.Adopts.Valid() {
		return nil
	}
	visit, err := draftFrom(d, note)
	if err != nil {
		return err
	}
	for _, source := range care.Contributions[handover.Source](d.Roster()) {
		if source.Adopted == nil {
			continue
		}
		if err := source.Adopted(d, visit.Person, o.Adopts, note); err != nil {
			return err
		}
	}
	return nil
}
