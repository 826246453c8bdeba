package prescription

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// RenewalFormForDays is the order form of an online renewal whose note is not saved yet. wanted are the entries of the
// medication list that the patient asked for. One that was prescribed here is ticked, and any other fills a row. Each
// has the dose that the patient takes now. The patient asks for so many days, unless that is zero. They shorten any
// line, and lengthen only a long-term one. The checks of a long supply apply as if the doctor had typed them.
func RenewalFormForDays(l *care.Look, person care.ID, wanted []chart.MedicationStatement, days int) (*OrderForm, error) {
	f := &OrderForm{Remote: true}
	current := rx.Case{Prescription: chart.Prescription{Person: person, PrescriptionTerms: rx.OnlineTerms}}
	if err := f.fill(l, &current, &rx.Case{Prescription: chart.Prescription{Formula: newFormula()}}); err != nil {
		return nil, err
	}
	who, err := care.ReadOrNone(l, care.ResidentKind, person)
	if err != nil {
		return nil, err
	}
	for i := range f.Renew {
		if f.Renew[i].HomeStock, _, err = stockAt(l, who.Home, f.Renew[i].Medicine, f.Renew[i].Days); err != nil {
			return nil, err
		}
		f.Renew[i].Repeat = repeatWarning(f.Renew[i].Source, l.Now(), false) // the open renewal is this one
	}
	s, err := chart.SummaryOf(l, person, summary.Medicine)
	if err != nil {
		return nil, err
	}
	supply, err := askedSupply(l, &s, days)
	if err != nil {
		return nil, err
	}
	changed := f.fillDays(wanted, supply)
	var lines []chart.PrescriptionLine
	for i := range wanted {
		t := &wanted[i]
		at := slices.IndexFunc(f.Renew, func(r Renewable) bool { return r.Medicine == t.Medicine })
		// The form's days hold for every ticked line, so one that they must not lengthen fills a row instead.
		lengthened := changed && at >= 0 && supply.of(t.Medicine, f.Renew[at].Days) < days && !rx.SingleDose(f.Renew[at].Dosage.Often)
		if at >= 0 && f.Renew[at].Source.ID != "" && !lengthened {
			f.Renew[at].Requested = true
			continue
		}
		use, err := chart.MedicineUse(l, t)
		if err != nil {
			return nil, err
		}
		if e, _ := s.Find(summary.Medicine, use.Key); e.Status == summary.Stopped || e.Disputed {
			const words = "居民申请续开的%s已停用或医嘱不一致，没有带入"
			f.Current.Declined = append(f.Current.Declined, rx.Said{Kind: screen.Warn, Words: words, Args: []any{t.Name}})
			continue
		}
		line := chart.PrescriptionLine{Dosage: t.Dosage, Name: t.Name}
		if at >= 0 {
			line.Dosage = f.Renew[at].Dosage
			f.Current.withdraw(&f.Renew[at])
		}
		line.Days = min(supply.of(t.Medicine, cmp.Or(line.Days, usualLongDays)), rx.MaxDays)
		lines = append(lines, line)
	}
	return f, f.addLines(l, lines)
}

// wantedSupply is the days that a patient asks for, with the medicines that they may lengthen.
type wantedSupply struct {
	days     int
	longTerm []care.ID
}

func askedSupply(r protocol.Reader, s *summary.Summary, days int) (wantedSupply, error) {
	w := wantedSupply{days: days}
	for _, e := range s.Medicines {
		if days == 0 || !e.Order.LongTerm {
			continue
		}
		m, _, err := chart.FindMedicine(r, e.Order.Medicine)
		if err != nil {
			return w, err
		}
		if safety.AllowsLongSupply(&m) {
			w.longTerm = append(w.longTerm, e.Order.Medicine)
		}
	}
	return w, nil
}

// of gives the days to propose for a medicine that was last prescribed for so many.
func (w wantedSupply) of(medicine care.ID, last int) int {
	if slices.Contains(w.longTerm, medicine) {
		return w.days
	}
	return min(last, cmp.Or(w.days, last))
}

// fillDays fills in the days of the ticked lines if they change a wanted one, and reports whether it did.
func (f *OrderForm) fillDays(wanted []chart.MedicationStatement, supply wantedSupply) bool {
	changes := func(r Renewable) bool {
		isWanted := slices.ContainsFunc(wanted, func(t chart.MedicationStatement) bool { return t.Medicine == r.Medicine })
		return isWanted && r.Source.ID != "" && supply.of(r.Medicine, r.Days) != r.Days
	}
	if !slices.ContainsFunc(f.Renew, changes) {
		return false
	}
	f.Days.Value = strconv.Itoa(supply.days)
	return true
}

// withdraw takes away the tick box of a line that already fills a row.
func (c *currentMedicines) withdraw(line *Renewable) {
	for _, row := range c.Rows {
		for i := range row.Orders {
			if row.Orders[i].Renewal == line {
				row.Orders[i].Renewal = nil
			}
		}
	}
}

// StockReason is the reason that a form may prefill. The form's script clears it when the order needs another.
func (*OrderForm) StockReason() string { return safety.LongTermReason }

// LongTermReason is what Renewal prefills as the reason, or empty.
func (f *OrderForm) LongTermReason() string {
	if slices.ContainsFunc(f.Renew, prescribedLongTerm) {
		return safety.LongTermReason
	}
	return ""
}

func prescribedLongTerm(r Renewable) bool { return r.Days > rx.UsualDays && r.Source.ID != "" }

// Renewal prefills the reason for a long supply, and returns the diagnosis of the latest long-term prescription, or
// else of the latest one. It ticks no line.
func (f *OrderForm) Renewal() (diagnosis, code string) {
	for i := range f.Fields {
		if f.Fields[i].Name == forms.OrderField+"why" {
			f.Fields[i].Value = f.LongTermReason()
		}
	}
	if len(f.Renew) == 0 {
		return "", ""
	}
	at := slices.IndexFunc(f.Renew, prescribedLongTerm)
	source := f.Renew[max(at, 0)].Source
	return source.Diagnosis, source.Code
}

// firstRenewedGroup is above the groups that visit-orders.js gives the form's rows and bags in a quote.
const firstRenewedGroup = 200

func addQuotes(r protocol.Reader, f *OrderForm) error {
	f.Quotes = map[string]string{}
	groups := map[string]int{}
	for i := range f.Renew {
		was := &f.Renew[i]
		if bag := was.Bag(); bag != "" {
			groups[bag] = cmp.Or(groups[bag], firstRenewedGroup+i)
		}
		dosage := was.Dosage
		dosage.Route = rx.RouteChoice(&was.Row.PrescriptionLine)
		p, err := Propose(r, dosage, was.Unit, groups[was.Bag()], 0)
		if err != nil {
			return err
		}
		f.Quotes[was.Key] = p.Values
		if was.Pieces == 0 {
			f.Quotes[was.Key] += "&packs=" + forms.CountText(was.Packs)
			continue
		}
		m, _, err := chart.FindMedicine(r, was.Medicine)
		if err != nil {
			return err
		}
		f.Quotes[was.Key] += "&" + url.Values{quantityField: {was.typedPieces(&m)}}.Encode()
		if was.Test == rx.TestBefore {
			f.Quotes[was.Key] += "&skinTest=true"
		}
	}
	return nil
}
