package rx

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
)

// HandedOut prices what has gone out of each line, before any return. It is nil if nothing has, or exactly what was signed.
func (b *Balance) HandedOut() (out []billing.BillLine) {
	differs := false
	for i := range b.Lines {
		l := &b.Lines[i]
		ordered := OrderedLine(&l.PrescriptionLine)
		out, differs = append(out, ProductOf(&l.PrescriptionLine).Line(0, l.Handed)), differs || l.Handed != l.PiecesOf(&ordered)
	}
	if arrived := b.First.Person != ""; !arrived || !differs {
		return nil
	}
	return out
}

// ShowHanded adds returns and a partial hand-over to a page's rows, and gives the price of the latter.
func (f *Fulfilment) ShowHanded(rows []Row) (fee string) {
	if f.State != medicationrequest.Handed {
		return ""
	}
	b := f.Balance
	for i := range b.Lines {
		if l := &b.Lines[i]; l.Returned > 0 {
			rows[i].Returned = new(ProductOf(&l.PrescriptionLine).Line(0, l.Returned))
		}
	}
	handed := b.HandedOut()
	for i := range handed {
		rows[i].Handed = &handed[i]
	}
	if handed == nil {
		return ""
	}
	return (&billing.Sale{Lines: handed}).Total().Yuan()
}

// AddDosePerKg adds each row's dose per kilogram.
func AddDosePerKg(rows []Row, kg float64) {
	for i := range rows {
		r := &rows[i]
		mg, _ := chart.DoseAmounts(r.Dose, r.Unit, r.Strength)
		if mg == 0 || kg == 0 || r.Unmeasured {
			continue
		}
		perKg := func(doses float64) string {
			return r.FormatDose(func(dose protocol.Decimal) string {
				mg, _ := chart.DoseAmounts(dose, r.Unit, r.Strength)
				return chart.ShortNumber(mg * doses / kg)
			})
		}
		r.Kg, r.PerKg = chart.ShortNumber(kg), perKg(1)
		if n := r.DosesADay(); n > 1 {
			r.PerKgDay = perKg(n)
		}
	}
}

// Said is a finding beside a line, or about several.
type Said struct {
	Kind  screen.Kind
	Code  protocol.Code // of the finding, if it is one
	Words string        // zh-CN
	Args  []any
	With  string // what they take already

	Serious bool // the doctor must give a reason
	Note    bool // a rule's advice, which pages fold into one line

	Rule, Citation string
	Basis          []Basis

	Remarks []Said      // on the medicines in use and the reports that it rests on
	Stops   []StopOffer // only on the prescriber's visit page

	Replaceable []string // the summary's keys of the medicines in use for which its line can stand in
}

// In fills in Words in the page's language.
func (s Said) In(page interface{ T(string, ...any) string }) Said {
	s.Words, s.Args = page.T(s.Words, s.Args...), nil
	s.Remarks = slices.Clone(s.Remarks)
	for i := range s.Remarks {
		s.Remarks[i] = s.Remarks[i].In(page)
	}
	return s
}

// Basis is a record on which an alert rests.
type Basis struct {
	Label string // zh-CN
	Day   string
	Path  string // empty: the viewer has no page for it
}

// StopOffer is a button that stops a medicine in use.
type StopOffer struct{ Handle, Name string }

// Row is one line as pages show it. Words of its own are put together by the template, in the page's language.
type Row struct {
	chart.PrescriptionLine
	How, Often string // zh-CN
	Amount     string // a dose in the person's own words, 1 片, where they read it
	Tested     string
	Total      string
	PackUnit   string // zh-CN; set on a SheetPage, and with Lots
	Said       []Said
	InDoubt    bool // see Reconciliation.HospitalDoubt; the resident then reads no directions

	Ordered  billing.BillLine  // the signed quantity
	Handed   *billing.BillLine // what has gone out, if the prescription was not handed out as signed
	Returned *billing.BillLine // what the patient has brought back, if anything

	Equivalent, DailyLimit string // a liquid's dose in its other unit; the most in a day, if taken when needed
	Kg, PerKg, PerKgDay    string // for a child: the weight, and mg/kg in a dose and in a day

	Lots  []medicationdispense.Lot // in stock, and good for the whole course
	Batch string                   // proposed from them
	Short bool
}

// In leaves out the person's own words where another language is read: pieces of medicines have Chinese names only.
func (r Row) In(lang screen.Lang) Row {
	if lang != screen.Chinese {
		r.Amount = ""
	}
	return r
}

// RowOf prepares a line for a page.
func RowOf(l *chart.PrescriptionLine) Row {
	row := Row{
		PrescriptionLine: *l,
		How:              RouteLabel(l),
		Often:            l.FrequencyLabel(),
		Tested:           care.WordOf(SkinTestChoices, l.Test),
		Total:            LineFee(l).Yuan(),
		Ordered:          OrderedLine(l),
		Equivalent:       l.EquivalentDose(),
		DailyLimit:       DailyLimit(l),
	}
	row.Heed = OwnInstructions(l)
	return row
}
