package administration

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/internal/feetype"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
)

const (
	KindPerformance = bedside.KindPerformance

	outcomeDone    = "done"
	outcomeNotDone = "not-done"
)

// performance says that Count units of an order were done, or will not be (FHIR Procedure). Only the visit's station
// writes it. It is never changed; a mistake is withdrawn.
type performance struct {
	Person care.ID `json:"person"`
	Note   care.ID `json:"note"`
	ServiceOrder
	Outcome   string        `json:"outcome"`
	Remark    string        `json:"remark,omitempty"`   // a test's result, or why it was not done
	Reading   care.ID       `json:"reading,omitempty"`  // the observation with a glucose result
	Reported  bool          `json:"reported,omitzero"`  // the result is the report with this record's ID
	Protected bool          `json:"protected,omitzero"` // the note was, when this was written
	By        care.ID       `json:"by"`
	Site      protocol.Site `json:"site"`
	At        time.Time     `json:"at"`
	Rest      protocol.Rest `json:",unknown"`
}

var (
	performanceKind = care.Declare[performance](bedside.KindPerformance, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Edits: care.EditedWhole, Decider: care.Doctor})
	_                  = performanceKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
	performancesByNote = performanceKind.Index(protocol.Index{Name: "note", Fields: []string{"note"}, Time: "at"})
)

func (p *performance) write(d *care.Deed, id care.ID) (err error) {
	p.By, p.Site, p.At = d.Actor.ID, d.Site(), d.Now()
	if p.Protected, err = care.LockedRef(d, chart.VisitNoteKind.Ref(p.Note)); err != nil {
		return err
	}
	return care.Put(d, performanceKind, id, p)
}

type performInput struct {
	Note    care.ID `json:"note"`
	Code    string  `json:"code"`
	Number  int     `json:"number"`          // of the unit that the form showed, so that a second tab cannot record it twice
	Count   string  `json:"count,omitempty"` // none: one
	Outcome string  `json:"outcome"`
	Remark  string  `json:"remark,omitempty"`
	bedside.Glucose
}

// record checks the input against its order.
func (in *performInput) record(o *orderProgress) (performance, error) {
	p := performance{Note: in.Note, ServiceOrder: o.ServiceOrder, Outcome: in.Outcome, Remark: strings.TrimSpace(in.Remark)}
	count, _, isNumber := forms.CountAt([]string{cmp.Or(in.Count, "1")}, 0)
	p.Count = count
	done := in.Outcome == outcomeDone
	switch {
	case !o.awaits(in.Number), done && o.TakesReport():
		return p, orderChanged()
	case !done && in.Outcome != outcomeNotDone:
		return p, protocol.Refuse("outcome-missing", "请选择已做或未做")
	case !isNumber || p.Count < 1 || p.Count > o.waiting():
		return p, protocol.Refuse("count-wrong", "数量请写 1 到 %d", o.waiting()).OnField("count")
	case len([]rune(p.Remark)) > MaxRemark:
		return p, forms.TooLong("remark", MaxRemark)
	case !done && p.Remark == "":
		return p, protocol.Refuse("reason-missing", "请写明未做的原因").OnField("remark")
	case in.Glucose != bedside.Glucose{} && (!done || o.Type != feetype.Glucose):
		return p, protocol.Refuse("result-unexpected", "只有已做的血糖测定才填血糖")
	case done && o.isTest() && p.Count > 1:
		return p, protocol.Refuse("count-wrong", "检查结果请逐次记录").OnField("count")
	}
	return p, p.checkRemark(o)
}

// checkRemark refuses a test's value, since nothing assesses a remark.
func (p *performance) checkRemark(o *orderProgress) error {
	if len(prose.NamedValues(p.Remark)) == 0 {
		return nil
	}
	if p.Outcome == outcomeDone && o.MayBeTest() {
		const words = "写在这里的检验数值不会被判读。请按“是化验或检查，录入结果”，把数值填在它的一栏"
		return protocol.Refuse("value-in-text", words).OnField("remark")
	}
	const words = "写在这里的检验数值不会被判读。请删去数值；还没有记录的，请医生用“录入纸质结果”记下"
	return protocol.Refuse("value-in-text", words).OnField("remark")
}

func orderChanged() error {
	return protocol.Refuse("changed", "这一项已有记录或医嘱已改，请核对后再保存")
}

func perform() care.Action {
	a := forms.ClinicalAction("prescription.perform", "记录治疗或检查", performers...)
	a.Place = care.AtStation
	return care.Do(a, func(d *care.Deed, in performInput) error {
		visit, err := localVisit(d, in.Note)
		if err != nil {
			return err
		}
		orders, err := visitOrders(d, in.Note, nil)
		if err != nil {
			return err
		}
		i := slices.IndexFunc(orders, func(o orderProgress) bool { return o.Code == in.Code })
		if i < 0 {
			return orderChanged()
		}
		p, err := in.record(&orders[i])
		if err != nil {
			return err
		}
		id := d.NewID()
		if p.Person = visit.Person; p.Outcome == outcomeNotDone {
			if err := p.write(d, id); err != nil {
				return err
			}
			return takeOffDebt(d, orders[i], &p)
		}
		if err := care.NeedLiving(d, p.Person); err != nil {
			return err
		}
		if p.Type == feetype.Glucose {
			p.Reading = d.NewID()
		}
		if err := p.write(d, id); err != nil {
			return err
		}
		if p.isTest() {
			if err := bedside.ReturnResult(d, "result-"+id, p.Note, performanceKind.Ref(id)); err != nil {
				return err
			}
		}
		if p.Reading == "" {
			return nil
		}
		return glucometer(d.Roster()).File(d, p.Reading, p.Person, in.Glucose)
	})
}

// takeOffDebt returns the fee of declined units on a bill that is still owed, so that nobody collects it. It hands no
// money back. A paid bill waits for the return page, where the cashier does.
func takeOffDebt(d *care.Deed, o orderProgress, declined *performance) error {
	sales, err := billing.SalesOf(d, declined.Note)
	if err != nil {
		return err
	}
	o.Declined += declined.Count
	o.addRefund(sales)
	for i := range sales {
		lines := lastUnits(&sales[i], o.Code, o.refundUnits[sales[i].ID])
		if lines == nil {
			continue
		}
		order, err := billing.InvoiceOf(d, d.Roster(), sales[i].Order)
		if err != nil {
			return err
		}
		if order.Due == 0 {
			continue
		}
		if err := billing.Return(d, &sales[i], lines, "未做", nil); err != nil { // finance reads it, so not the clinical reason
			return err
		}
	}
	return nil
}

func lastUnits(s *billing.NetSale, code string, units int) (out []billing.BillLine) {
	for _, line := range slices.Backward(s.Kept) {
		if n := min(units, quote.UnitsBesideDoses(&line)); line.Code == code && n > 0 {
			line.Fen, line.Quantity = line.Cost(n, 0), n
			out, units = append(out, line), units-n
		}
	}
	return out
}

// localVisit refuses a visit that was withdrawn, or took place elsewhere.
func localVisit(r protocol.Reader, note care.ID) (visit chart.Note, err error) {
	if note.Valid() {
		if visit, err = care.ReadOrNone(r, chart.VisitNoteKind, note); err != nil {
			return visit, err
		}
	}
	if visit.Site != r.Site() {
		return visit, protocol.Refuse("visit-elsewhere", "本站没有这次就诊")
	}
	return visit, nil
}

// glucometer is nil in a roster without vital signs, where newOrder gives no order the type feetype.Glucose.
func glucometer(roster []care.Service) *bedside.Glucometer {
	if all := care.Contributions[bedside.Glucometer](roster); len(all) > 0 {
		return &all[0]
	}
	return nil
}

// voidOwnReading withdraws a glucose with its performance. One of the note's vital signs stays with the note.
func voidOwnReading(d *care.Deed, w *care.Retracting) error {
	var p performance
	if err := w.Record.Head().Decode(&p); err != nil {
		return err
	}
	if p.hasReport() && w.Cause.ID == "" {
		return protocol.Refuse("has-report", "请作废检查报告，这条记录会一并作废").Offer(care.RetractionPath(reportRef(w.About.ID)))
	}
	if p.Reading == "" || p.Reading == p.Note {
		return nil
	}
	return glucometer(d.Roster()).Void(d, p.Reading, w.Reason)
}

// RecordTypedGlucose takes a glucose among a new note's vital signs as the result of an ordered test, and orders one if
// the doctor has not. The plan then lists it, so that a repeat which is ordered later counts as a second test.
func RecordTypedGlucose(d *care.Deed, note care.ID) error {
	meter := glucometer(d.Roster())
	if meter == nil {
		return nil
	}
	typed, err := meter.Read(d, note)
	if typed.Text == "" {
		return err
	}
	schedule, err := OrderSchedule(d)
	if err != nil {
		return err
	}
	plan, err := TreatmentPlanOf(d, note)
	if err != nil {
		return err
	}
	price, ordered := GlucosePrice(schedule.Prices, plan.Items)
	if price == nil {
		return nil
	}
	visit, err := localVisit(d, note)
	if err != nil {
		return err
	}
	p := performance{Person: visit.Person, Note: note, ServiceOrder: newOrder(d, price, 1), Outcome: outcomeDone, Reading: note}
	if !ordered && len(plan.Items) < maxTreatments {
		plan.Items = append(plan.Items, p.ServiceOrder)
		if err := plan.write(d, note, visit.Person); err != nil {
			return err
		}
	}
	return p.write(d, d.NewID())
}

// GlucosePrice is the glucose test among the items, or else the price list's first. It is nil if the list has none.
func GlucosePrice(prices []billing.Price, items []ServiceOrder) (price *billing.Price, ordered bool) {
	for i := range slices.Backward(prices) {
		if feetype.Of(&prices[i]).Code != feetype.Glucose {
			continue
		}
		if price = &prices[i]; OrderedCount(items, price.Code) > 0 {
			return price, true
		}
	}
	return price, false
}
