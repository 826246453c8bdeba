package prescription_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/medicationdispense"
	. "xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paper"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	"xiangyi/protocol/codec/pinyin"
)

func expectFees(v *Village, note care.ID, want string) {
	v.T.Helper()
	var got []string
	page := v.Bill(note)
	for _, l := range page.Extras {
		got = append(got, fmt.Sprint(l.Code, "×", l.Quantity))
	}
	if text := strings.Join(append(got, page.Due().Yuan()), " "); text != want {
		v.T.Errorf("the checkout proposes %q, want %q", text, want)
	}
}

func paperOf(v *Village, id care.ID) parts.Sheet {
	v.T.Helper()
	return caretest.Show[parts.Sheet](v.V01, care.Machine("printing"), File, map[string]any{"prescription": id})
}

func signedText(v *Village, id care.ID) string {
	v.T.Helper()
	c := v.CaseOf(id)
	signed, err := paper.SignedLines(c.Rec.Head().Value)
	if err != nil {
		v.T.Fatal(err)
	}
	return fmt.Sprint(signed)
}

func TestALineHasOneQuantityAndPrice(t *testing.T) {
	injection := func(dose protocol.Decimal, often string, days int, quantity string) Entry {
		e := OralLine("ampoule", dose, often, days)
		e.Route, e.Quantity = rx.Intramuscular, quantity
		return e
	}
	bottle := OralLine("vitamin-c", "0.1", "tid", 2)
	bottle.Quantity = "1盒"
	for _, tc := range []struct {
		name            string
		entry           Entry
		quantity, price string
	}{
		{"one ampoule", injection("10", "st", 1, ""), "1 支", "1.50"},
		{"one ampoule typed", injection("10", "st", 1, "1"), "1 支", "1.50"},
		{"more than a box", injection("20", "qd", 6, ""), "1 盒 2 支", "18.00"},
		{"six tablets of a hundred", OralLine("vitamin-c", "0.1", "tid", 2), "6 片", "0.12"},
		{"the whole bottle typed", bottle, "1 盒", "2.00"},
		{"an ordinary pack", OralLine("metformin", "0.5", "tid", 2), "1 盒", "3.80"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			v := Clinic(t)
			v.County.Seed(chart.MedicineKind.Ref("ampoule"), "", &Ampoules)
			v.Settle()
			tc.entry.Heed = "饭后"
			note, id := v.Approved(tc.entry)
			if row := paperOf(v, id).Rows[0]; row[2] != tc.quantity || row[3] != tc.price || !strings.HasSuffix(row[1], "天；饭后") {
				t.Errorf("the paper has %v", row)
			}
			if text := signedText(v, id); !strings.Contains(text, "× "+tc.quantity+"；") {
				t.Errorf("the signature covers %s", text)
			}
			v.ExpectPage("prescription/sheet", caretest.Show[SheetPage](v.V01, Doctor, "prescription.sheet", forms.PrescriptionInput{Prescription: id}), tc.quantity)
			v.ExpectPage("prescription/read", caretest.Show[ReadPage](v.V01, Herself, "prescription.read", forms.PrescriptionInput{Prescription: id}), tc.quantity+" · "+tc.price)
			sale := v.V01.Do(Doctor, counter.ActCheckout, Pay(note, "cash")).About.ID
			if got := v.Sale(sale).Lines[0].Fen.Yuan(); got != tc.price {
				t.Errorf("%s is booked", got)
			}
		})
	}
}

func TestASplitLineDoesNotGoOutAsAWholePack(t *testing.T) {
	v := Clinic(t)
	_, id := v.Approved(OralLine("vitamin-c", "0.1", "tid", 2))
	v.V01.Do(Herself, Choose, Wanted{id, "v01"})
	v.V01.Refused("packs-wrong", Doctor, counter.ActHandOut, PacksSlip(v.Code(id), "1"))
	v.ExpectTill(0, billing.Takings{})
}

func TestAnotherStationProposesASplitPack(t *testing.T) {
	v := Clinic(t)
	_, id := v.Approved(OralLine("vitamin-c", "0.1", "tid", 2))
	v.V01.Do(Herself, Choose, Wanted{id, "v02"})
	v.Settle()
	form := caretest.Show[CounterPage](v.V02, Colleague, "prescription.counter", counter.Question{Code: v.Code(id)}).Checkout
	if l := form.Medicines[0]; l.Quantity != 0 || l.Pieces != 6 || form.Due() != 12 {
		t.Errorf("the other station proposes %+v", l)
	}
}

func TestLoosePiecesFillASplitLine(t *testing.T) {
	v := Clinic(t)
	lot := medicationdispense.Lot{Batch: "A", Expires: rx.DayOf(v.Now().AddDate(1, 0, 0)), Packs: 1}
	v.V01.Do(Doctor, "prescription.stock-in", StockIn{Place: "v01", Medicine: "vitamin-c", Lot: lot})
	note, _ := v.Approved(OralLine("vitamin-c", "0.1", "tid", 2))
	v.V01.Do(Doctor, counter.ActCheckout, Pay(note, "cash"))
	_, id := v.Approved(OralLine("vitamin-c", "0.1", "tid", 2))
	v.V01.Do(Herself, Choose, Wanted{id, "v01"}) // refused if the opened bottle did not count
}

func TestBookingRefusesAnotherQuote(t *testing.T) {
	v := Clinic(t)
	note, _ := v.Injections(3)
	form, counted := v.FormOf(note), v.Bill(note).Counted
	form.Set("quote", AnswerOf[counter.Requote](v, counter.ViewRequote, counter.RequoteInput{Action: counter.ActCheckout, Form: form.Encode()}).Digest)
	form.Set("pieces", "3")
	_, err := v.Submit(counter.ActCheckout, form)
	if no, refused := protocol.AsRefusal(err); !refused || no.Code != "amount-changed" {
		t.Fatalf("a stale digest gives %v", err)
	}
	q := AnswerOf[counter.Requote](v, counter.ViewRequote, counter.RequoteInput{Action: counter.ActCheckout, Form: form.Encode(), Counted: counted, Recount: true})
	if q.Total != "22.00" { // 10.00 + 3 × (1.50 + 2.00 + 0.50)
		t.Errorf("the quote is %+v", q)
	}
	form["count"], form["quote"] = q.Counts, []string{q.Digest}
	v.MustSubmit(counter.ActCheckout, form)
	v.ExpectTill(2200, billing.Takings{Cash: 2200})
}

func TestTheVisitFeeIncludesInjectionsOnlyByTheCountysPolicy(t *testing.T) {
	v := Clinic(t)
	note, _ := v.Injections(1)
	expectFees(v, note, "im×1 syringe×1 14.00")
	listed := v.UpgradePreview(administration.InjectionFeesPass.Name)
	if len(listed) != 2 || listed[0].Note != "清溪村卫生站: 肌肉注射" || listed[1].Request.Name != administration.ActFeePolicy {
		t.Errorf("upgrade check lists %+v", listed)
	}
	v.FinishUpgrade()
	expectFees(v, note, "im×1 syringe×1 14.00")
	if listed := v.UpgradePreview(administration.InjectionFeesPass.Name); len(listed) != 0 {
		t.Errorf("the county still has no policy: %+v", listed)
	}
	v.County.Run(NationalFeePolicy())
	operator := caretest.Staff("o01", care.Operator)
	v.ExpectPage("prescription/fee-rules", caretest.Show[administration.FeePolicyPage](v.County, operator, "prescription.fee-rules", nil), `value="true" checked`)
	v.Settle()
	expectFees(v, note, "syringe×1 12.00")
	v.FinishUpgrade() // keeps a stored policy
	expectFees(v, note, "syringe×1 12.00")
	v.County.Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "清溪村卫生站", Type: "village", Site: "v01"})
	v.Settle()
	expectFees(v, note, "im×1 syringe×1 4.00") // no visit fee
}

func TestASourceIsChargedOrWaivedOnce(t *testing.T) {
	for _, tc := range []struct {
		name           string
		counts         []string // of injections and syringes on the first of two days
		next           string   // on the second day
		syringeSources string
	}{
		{"as proposed", []string{"1", "1"}, "im×1 syringe×1 4.00", "dose"},
		{"a second syringe", []string{"1", "2"}, "im×1 syringe×1 4.00", "dose extra"},
		{"both days in advance", []string{"2", "2"}, "1.50", "dose advance"},
		{"the injection waived", []string{"0", "1"}, "im×1 syringe×1 4.00", "dose"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			v := Clinic(t)
			note, id := v.Injections(2)
			form := v.FormOf(note)
			form["count"] = tc.counts
			sale := v.MustSubmit(counter.ActCheckout, form)
			sold := v.Sale(sale).Lines
			if got := strings.Join(sold[len(sold)-1].Sources, " "); got != strings.Replace(tc.syringeSources, "dose", "dose/"+string(id)+"/0/1", 1) {
				t.Errorf("the syringes are for %s", got)
			}
			v.V01.Do(Doctor, "prescription.take-back", counter.Mistake{Handout: sale, Why: "拿错了"})
			expectFees(v, note, "0.00")
			v.MustSubmit(counter.ActCheckout, v.FormOf(note))
			v.GiveDose(id, "ampoule", 1)
			v.Advance(Day)
			expectFees(v, note, tc.next)
		})
	}
}

func TestAFreeHandOutStaysFreeAfterItIsTakenBack(t *testing.T) {
	v := Clinic(t)
	note, _ := v.Injections(1)
	form := v.FormOf(note)
	form.Set("paid", "free")
	v.V01.Do(Doctor, "prescription.take-back", counter.Mistake{Handout: v.MustSubmit(counter.ActCheckout, form), Why: "拿错了"})
	expectFees(v, note, "0.00")
	v.ExpectPage("prescription/checkout", v.Bill(note), "原已免费，发药")
	form = v.FormOf(note)
	if _, err := v.Submit(counter.ActCheckout, form); err == nil {
		t.Error("cash was booked for a page that showed 0.00")
	}
	form.Set("paid", "free")
	v.MustSubmit(counter.ActCheckout, form)
	v.ExpectTill(0, billing.Takings{Free: 1400})
}

func TestARenewedDripIsQuotedAsADrip(t *testing.T) {
	v := Clinic(t)
	form := OrderForm{}
	for id, name := range map[care.ID]string{"fluid": "示例甲", "additive": "示例乙"} {
		m := Ampoules
		m.Generic, m.Routes, m.Keys = name, []string{rx.Intravenous}, pinyin.Index(name)
		v.County.Seed(chart.MedicineKind.Ref(id), "", &m)
		l := rx.NewLine(&m, chart.Dosage{Medicine: id, Dose: "10", Route: rx.Intravenous, Often: "qd", Days: 3})
		l.Group, l.Rate, l.Packs, l.Pieces = 1, 40, 1, 3
		form.Renew = append(form.Renew, Renewable{Row: rx.RowOf(&l), Key: string(id), Source: &rx.Case{ID: "earlier"}})
	}
	v.Settle()
	v.V01.Look(func(r protocol.Reader) error { return AddQuotes(r, &form) })
	quoted := func(lines ...string) OrderQuote {
		return AnswerOf[OrderQuote](v, "people.quote", OrderInput{Order: true, Lines: strings.Join(lines, "\n")})
	}
	typed := url.Values{"dose": {"10"}, "route": {rx.RouteDrip}, "often": {"qd"}, "days": {"3"}, "group": {"100"}}.Encode()
	got := quoted(form.Quotes["fluid"], form.Quotes["additive"])
	want := quoted(typed+"&medicine=示例甲", typed+"&medicine=示例乙")
	if got.Unpriced || got.Total != want.Total || got.Fees["syringe"] != "" {
		t.Errorf("the renewal is quoted as %+v, a typed drip as %+v", got, want)
	}
}
