package prescription

import (
	"errors"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paper"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// SheetPage is one prescription, for who wrote it, who reviews it, and colleagues.
type SheetPage struct {
	HandedFee string // of Rows[i].Handed

	ID      care.ID
	Person  care.ID
	Name    string
	Mark    screen.Mark
	Receipt screen.Receipt
	Next    *screen.Notice // what happens now
	Facts   screen.Summary
	Rows    []rx.Row
	Said    []rx.Said // about several lines
	Fee     string
	Edit    *Edit
	Papers  []screen.Button
	Collect string // where a doctor chooses for the person; empty: not now
	Sign    string // label of the way to the signature; empty: nothing for the looker to sign
	Return  bool   // the looker may give it back
	Cancel  bool   // or take it back
	Why     screen.Field
	Back    string
	Rewrite string // the order form with its lines, for use once it is cancelled; empty: not offered

	BrowserPapers []screen.Button
	Printed       *screen.Notice // the latest job at the station's printer

	Revised   *screen.Notice // its note has changed
	Unchecked []rx.Said      // checks that could not be made
	Contact   *contactForm   // the doctor has to contact the patient
	RuleSet   []rx.Said      // whose rules were applied
	Known     []safety.FactRow

	Formula   *chart.HerbalFormula
	Treatment string // the page of its skin tests and doses; empty: it has none

	Review *ReviewPage // for a pharmacist who did not write it
}

// Edit is the fields of a prescription's terms, and the way to the order form.
type Edit struct {
	Form    string // the order form, opened on this prescription
	Where   screen.Choices
	Asked   screen.Choices
	Valid   screen.Field
	More    []screen.Field
	Urgent  screen.Choices
	Expects *screen.Choices
}

// Frame leads back to the list that the looker works through.
func (p SheetPage) Frame(c *screen.Chrome) { c.Back = p.Back }

func sheetView(k *safety.Checker) care.View {
	// Level 5 is for the salt of the reviewer's signing key.
	view := care.View{Name: "prescription.sheet", Reads: 5, Roles: care.Signers, Purpose: care.ForCare, Personal: true}
	return care.Show(view, func(l *care.Look, in forms.PrescriptionInput) (SheetPage, error) { return sheetOf(l, k, in) })
}

func sheetOf(l *care.Look, k *safety.Checker, in forms.PrescriptionInput) (SheetPage, error) {
	c, err := rx.Read(l, in.Prescription)
	if err != nil {
		return SheetPage{}, err
	}
	if err := needSheetAccess(l, &c); err != nil {
		return SheetPage{}, err
	}
	l.Saw(c.Person, 1)
	page := SheetPage{ID: c.ID, Person: c.Person, Fee: rx.FeeOf(&c.Prescription).Yuan(), Why: screen.Field{Name: "why", Apart: "-end", Label: "原因", MaxLength: 200}, Back: "/prescription"}
	level, err := care.LevelOf(l, &c.Rec)
	if err != nil {
		return page, err
	}
	page.Receipt = screen.Receipt{Level: screen.Level(level) + screen.SavedHere}
	if err := page.addHeader(l, &c); err != nil {
		return page, err
	}
	check, err := k.Assess(l, &c)
	if err != nil {
		return page, err
	}
	supply, err := rx.ReadSupply(l, &c)
	if err != nil {
		return page, err
	}
	found := check.Found
	if c.State == medicationrequest.Stopped { // nothing is left to warn of
		found = nil
	}
	if err := page.lines(l, &c, safety.WithoutAnsweredTests(found, supply.Holds)); err != nil {
		return page, err
	}
	page.showFulfilment(&supply)
	if err := page.showDaysLeft(l, &c); err != nil {
		return page, err
	}
	page.Formula = c.Formula
	rx.AddDosePerKg(page.Rows, check.ChildWeight(l.Now()))
	if page.RuleSet, err = k.RuleSet(l); err != nil {
		return page, err
	}
	if page.Known, err = safety.FactRows(l, c.Person, &check.Course.Facts); err != nil {
		return page, err
	}
	if l.Actor.Role == care.Pharmacist {
		page.Back = queuePath
	}
	state, err := supply.ReadCode(l)
	if err != nil {
		return page, err
	}
	page.Mark, page.Next = state.Mark(), state.Advice(endReason(&c))
	page.offers(l, &c)
	page.offerRewrite(l, &c)
	if err := page.closeIfEnded(l, &c); err != nil {
		return page, err
	}
	if l.Actor.Role == care.Pharmacist && c.By != l.Actor.ID {
		if err := page.addReview(l, &c, found); err != nil {
			return page, err
		}
	}
	if page.Edit != nil {
		page.Edit.Expects, err = pregnancyChoices(l, &c)
	}
	err = errors.Join(err, offerOffline(l, k, &c, &page), page.showFollowUp(l, &c), page.showSupply(l, &c), page.addPrinting(l, &c))
	return page, err
}

// needSheetAccess demands consent of all but the author, and a doctor who has to contact the patient about the sheet.
func needSheetAccess(l *care.Look, c *rx.Case) error {
	if c.By == l.Actor.ID {
		return nil
	}
	contacts, err := mayContact(l, c, l.Actor)
	if err != nil {
		return err
	}
	if contacts {
		return nil
	}
	return l.NeedConsent(c.Person, care.ConsentHealth)
}

func (p *SheetPage) addHeader(l *care.Look, c *rx.Case) (err error) {
	if p.Name, err = forms.PatientName(l, c.Person); err != nil {
		return err
	}
	if p.Revised, err = rx.NoteNotice(l, c); err != nil {
		return err
	}
	p.Facts, err = headerRows(l, c)
	return err
}

// showDaysLeft tells prescriber and reviewer how long the last supply of each medicine lasts.
func (p *SheetPage) showDaysLeft(l *care.Look, c *rx.Case) error {
	if !slices.Contains([]medicationrequest.State{medicationrequest.Draft, medicationrequest.Second, medicationrequest.Sent, medicationrequest.Returned, medicationrequest.Good}, c.State) {
		return nil
	}
	consented, err := l.MayShow(c.Person, care.ConsentHealth)
	if err != nil {
		return err
	}
	if !consented {
		return nil
	}
	left, err := daysLeft(l, c.Person)
	if err != nil {
		return forms.UnlessRefusal(err)
	}
	for i := range p.Rows {
		if days := left[p.Rows[i].Medicine]; days > 0 {
			p.Rows[i].Said = append(p.Rows[i].Said, supplyRemark(days))
		}
	}
	return nil
}

// offers are what the looker can do now.
func (p *SheetPage) offers(l *care.Look, c *rx.Case) {
	atDesk := l.Actor.Role == care.Doctor && l.Site() != protocol.County
	if atDesk && c.State == medicationrequest.Good {
		p.Collect = "/prescription/places/" + string(c.ID)
	}
	if l.Actor.Role == care.Pharmacist && l.Site() == protocol.County && c.State == medicationrequest.Good {
		p.Collect = "/prescription/counter?code=" + c.Review.Code
	}
	if atDesk && (c.State == medicationrequest.Good || c.State == medicationrequest.Handed) {
		p.Papers = []screen.Button{paper.PrintButton(c.ID)}
	}
	switch {
	case c.By == l.Actor.ID:
		p.Cancel = c.State != medicationrequest.Stopped && c.State != medicationrequest.Handed
		open := c.State == medicationrequest.Draft || c.State == medicationrequest.Returned
		if open || c.State == medicationrequest.Sent || c.State == medicationrequest.Second {
			p.Edit = edit(c)
		}
		switch {
		case open && len(c.Lines) > 0, rx.DispensedUnsigned(c):
			p.Sign = "核对并签名"
		case c.State == medicationrequest.Second:
			p.Sign = "再次签名"
		}
	case l.Actor.Role == care.Pharmacist && (c.State == medicationrequest.Sent || rx.Unreviewed(c)) && needReviewerTitle(l, l.Actor) == nil:
		p.Sign, p.Return = "审核通过并签名", true
	}
}

// closeIfEnded leaves the prescriber only the cancellation once the patient has died or left the county.
func (p *SheetPage) closeIfEnded(r protocol.Reader, c *rx.Case) error {
	if p.Edit == nil {
		return nil
	}
	err := care.NeedLiving(r, c.Person)
	refusal, ended := protocol.AsRefusal(err)
	if !ended {
		return err
	}
	p.Edit, p.Sign = nil, ""
	p.Next = &screen.Notice{Kind: screen.Warn, Title: "这张处方不能再修改或签名", Text: refusal.Words}
	return nil
}

// timeMark marks a prescription that a wrong clock dated in the future.
func timeMark(r protocol.Reader, c *rx.Case) *screen.Mark {
	if !chart.FutureDated(c.At, r.Now()) {
		return nil
	}
	return &screen.Mark{Kind: screen.Warn, Text: "开方时间晚于现在，请作废重开"}
}

func headerRows(r protocol.Reader, c *rx.Case) (screen.Summary, error) {
	who, err := forms.StaffName(r, c.By)
	rows := []screen.SummaryRow{{Key: "日期", Value: screen.Stamp(c.At), Mark: timeMark(r, c)}, {Key: "医生", Value: who}, {Key: "诊断", Value: c.Diagnosis, Recorded: true}, {Key: "诊断代码（ICD-10）", Value: c.Code, Recorded: true}}
	if c.Review.Reviewer != "" && err == nil {
		who, err = forms.StaffName(r, c.Review.Reviewer)
		rows = append(rows, screen.SummaryRow{Key: "审核药师", Value: who})
	}
	if c.Where == Online {
		rows = append(rows, screen.SummaryRow{Key: "接诊方式", Value: "线上接诊"})
	}
	if c.State != medicationrequest.Draft {
		rows = append(rows, screen.SummaryRow{Key: "有效期到", Value: c.Until().AddDate(0, 0, -1).Format(time.DateOnly)})
	}
	rows = append(rows, screen.SummaryRow{Key: "超量或特殊用药的原因", Value: c.Why, Recorded: true})
	rows = append(rows, screen.SummaryRow{Key: "体重（kg）", Value: string(c.Weight)})
	rows = append(rows, screen.SummaryRow{Key: "陪同的监护人", Value: c.Guardian, Recorded: true})
	rows = append(rows, screen.SummaryRow{Key: "陪同的儿科医生", Value: string(c.With)})
	at, failed := rx.PickupPlace(r, c)
	if failed == nil && at != "" {
		var place care.Organisation
		place, failed = care.ReadOrNone(r, care.OrganisationKind, at)
		rows = append(rows, screen.SummaryRow{Key: "取药地点", Value: place.Name})
	}
	err = errors.Join(err, failed)
	return screen.Summary{Rows: slices.DeleteFunc(rows, func(row screen.SummaryRow) bool { return row.Value == "" })}, err
}

// lines are the medicines, with what the judge says beside each.
func (p *SheetPage) lines(r protocol.Reader, c *rx.Case, found []chart.Finding) error {
	for i := range c.Lines {
		row := rx.RowOf(&c.Lines[i])
		row.PackUnit = row.Ordered.Unit
		p.Rows = append(p.Rows, row)
	}
	for _, f := range found {
		onLine := len(f.Lines) == 1 && !f.Unchecked
		if f.SeriousAllergy() && c.Lines[f.Lines[0]].Test == rx.TestBefore {
			p.Rows[f.Lines[0]].Tested = ""
		}
		s, err := safety.AlertOf(r, c, &f, !onLine)
		switch {
		case err != nil:
			return err
		case onLine:
			p.Rows[f.Lines[0]].Said = append(p.Rows[f.Lines[0]].Said, s)
		case f.Unchecked:
			p.Unchecked = append(p.Unchecked, s)
		default:
			p.Said = append(p.Said, s)
		}
	}
	return nil
}

// edit is filled with what the prescription says.
func edit(c *rx.Case) *Edit {
	text := func(name, label, hint, value string) screen.Field {
		return screen.Field{Name: name, Label: label, Hint: hint, Value: value, MaxLength: 200, Optional: true}
	}
	choice := func(name, value, label, now string) screen.Option {
		return screen.Option{Value: value, Label: label, Checked: now == value}
	}
	out := &Edit{
		Form:   formPath(&c.Prescription, c.ID),
		Where:  screen.Choices{Name: "where", Legend: "接诊方式", Options: []screen.Option{choice("where", Here, "线下接诊", c.Where), choice("where", Online, "线上接诊", c.Where)}},
		Asked:  screen.Choices{Name: "asked", Legend: "过敏史", Many: true, Options: []screen.Option{{Value: "true", Label: "今天问过了", Checked: c.Asked}}},
		Urgent: screen.Choices{Name: "urgent", Legend: "急诊", Many: true, Options: []screen.Option{{Value: "true", Label: "急诊处方，一般不超过 3 天", Checked: c.Urgent}}},
		Valid:  screen.Field{Name: "valid", Label: "处方有效期", Hint: "一般当天，最多 3 天", Type: "select", Value: strconv.Itoa(max(c.Valid, 1)), Options: []screen.Option{{Value: "1", Label: "当天"}, {Value: "2", Label: "2 天"}, {Value: "3", Label: "3 天"}}},
		More: []screen.Field{text("why", "超量或特殊用药的原因", "疗程超过 7 天（急诊 3 天）或有严重用药警示时必填", c.PrescriptionTerms.Why),
			text("guardian", "陪同的监护人", "未满 6 岁患儿线上就诊时必填", c.Guardian), text("with", "陪同的儿科医生", "填写工号；未满 6 岁患儿线上就诊时必填", string(c.With))}}
	out.More = slices.Insert(out.More, 0, screen.Field{
		Name: "weight", Label: "体重（kg）", Hint: "用于核对儿童剂量；留空则取最近一次测量值", Type: "number",
		Value: string(c.Weight), Width: 6, Optional: true,
	})
	return out
}
