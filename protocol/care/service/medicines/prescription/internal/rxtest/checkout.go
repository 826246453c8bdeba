package rxtest

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/medicine"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
	"xiangyi/protocol/care/service/operations/conflict"
	"xiangyi/protocol/care/service/visits/payment"
)

// Payable returns a reviewed prescription of two packs at 3.80 yuan, in a county that takes payment.
func Payable(t *testing.T) (*Village, care.ID) {
	var signed care.Kind
	roster := []care.Service{people(&signed), medicine.Service()}
	roster[0].Kinds = append(roster[0].Kinds, care.Kind{KindSpec: protocol.KindSpec{
		Kind: care.KindItem, Class: protocol.ClassPublic, Retention: protocol.RetainClinical,
	}})
	roster = append(roster, prescription.Service(medicine.Judge, roster))
	signed = roster[2].Kinds[0]
	w := caretest.New(t, append(roster, payment.Service(roster))...)
	v := &Village{World: w, T: t, County: w.County(), V01: w.Station("v01"), V02: w.Station("v02")}
	v.County.Do(care.Machine("setup"), "people.settle", nil)
	v.County.Seed(care.ItemRef(billing.PaymentItem), "", &care.Item{State: care.ItemOnline})
	v.County.Do(care.Machine("setup"), payment.ActOffer, payment.Offer{Methods: []billing.PayMethod{billing.PayWeChat}})
	v.Settle()
	id := v.DraftAt(v.V01, Doctor, Granny, OralLine("metformin", "0.5", "tid", 7))
	v.V01.Do(Doctor, "people.sign", SignInput{id, prescription.AsPrescriber})
	v.V01.Refused("order-closed", Doctor, "payment.cash", payment.Cash{Order: care.OrderID(chart.PrescriptionKind.Ref(id)), Shown: 760})
	v.Settle()
	v.County.Do(Pharmacist, "people.sign", SignInput{id, prescription.AsReviewer})
	v.Settle()
	return v, id
}

func (v *Village) Prepay(id care.ID) {
	start := payment.Start{Order: care.OrderID(chart.PrescriptionKind.Ref(id)), Shown: 760, Method: billing.PayWeChat}
	number := v.County.Do(Herself, "payment.start", start).About.ID
	v.County.Do(care.Machine("payment"), payment.ActResult,
		payment.Result{Number: number, Method: billing.PayWeChat, State: billing.PaymentPaid, Fen: 760})
	v.Settle()
}

func (v *Village) ExpectMoney(id care.ID, paid, refunds care.Fen, differences int) {
	v.T.Helper()
	v.Settle()
	v.County.Look(func(r protocol.Reader) error {
		invoice, err := payment.Books{counter.Billing}.Invoice(r, care.OrderID(chart.PrescriptionKind.Ref(id)))
		if err != nil {
			return err
		}
		p, _, err := rx.Find(r, id)
		if err != nil {
			return err
		}
		if bill, unbilled := (payment.Books{counter.VisitBilling}).Invoice(r, BillOrder(p.Note)); unbilled == nil {
			invoice.Paid += bill.Paid // the visit's station sells on the visit's bill
		}
		var sum care.Fen
		for _, refund := range invoice.Refunds {
			sum += refund.Fen
		}
		n, err := care.Tally(r, payment.DifferencesByState.Where("open"))
		if invoice.Paid != paid || sum != refunds || n != differences {
			v.T.Errorf("paid %d, refunds %d, %d differences; want %d, %d, %d", invoice.Paid, sum, n, paid, refunds, differences)
		}
		return err
	})
}

// PrepaidVisit has its medicines, 13.60, paid in cash at the station before they are handed out.
func PrepaidVisit(t *testing.T) (v *Village, note, id care.ID) {
	v = Clinic(t)
	v.County.Seed(care.ItemRef(billing.PaymentItem), "", &care.Item{State: care.ItemOnline})
	note, id = v.Visit()
	v.V01.Do(Doctor, "payment.cash", payment.Cash{Order: care.OrderID(chart.PrescriptionKind.Ref(id)), Shown: 1360})
	return v, note, id
}

type NoteOnly struct {
	Note care.ID `json:"note"`
}

// Clinic is a village whose station charges 10.00 a visit, 2.00 an injection and 0.50 a syringe. Online payment is off.
func Clinic(t *testing.T) *Village {
	var signed care.Kind
	roster := []care.Service{people(&signed), medicine.Service()}
	public := func(k protocol.Kind, indexes ...protocol.Index) care.Kind {
		return care.Kind{KindSpec: protocol.KindSpec{Kind: k, Class: protocol.ClassPublic, Retention: protocol.RetainClinical, Indexes: indexes}}
	}
	roster[0].Kinds = append(roster[0].Kinds, public(care.KindItem), care.RetractionKind.Kind(),
		public(billing.KindPrice, protocol.Index{Name: "place", Fields: []string{"organisation"}}))
	bill := care.View{Name: "people.bill", Roles: care.Clinicians, Purpose: care.ForCare}
	roster[0].Views = append(roster[0].Views, care.Show(bill, func(l *care.Look, in NoteOnly) (*counter.Checkout, error) {
		return counter.CheckoutForm(l, medicine.Judge, Granny, in.Note)
	}))
	roster[0].Views = append(roster[0].Views, prescription.QuoteView("people.quote"))
	bill.Name = "people.state"
	roster[0].Views = append(roster[0].Views, care.Show(bill, func(l *care.Look, in NoteOnly) (prescription.VisitState, error) {
		return prescription.StateOf(l, medicine.Judge, Granny, in.Note)
	}))
	roster = append(roster, prescription.WithStockReport(prescription.Service(medicine.Judge, roster), payment.SyncWarnings))
	signed = roster[2].Kinds[0]
	roster = append(roster, payment.Service(roster))
	w := caretest.New(t, append(roster, conflict.Service(roster), caretest.DisclosureKinds())...)
	v := &Village{World: w, T: t, County: w.County(), V01: w.Station("v01"), V02: w.Station("v02")}
	v.County.Do(care.Machine("setup"), "people.settle", nil)
	v.County.Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{
		Name: "清溪村卫生站", Type: "village", Site: "v01", Visits: []care.VisitPrice{{Code: "fee"}},
	})
	for _, p := range []billing.Price{
		{Code: "fee", Name: "一般诊疗费", Unit: "次", Fen: 1000},
		{Code: "im", Name: "肌肉注射", Unit: "次", Fen: 200},
		{Code: "syringe", Name: "一次性注射器", Unit: "支", Fen: 50},
	} {
		p.Organisation = "v01"
		v.County.Seed(billing.PriceRef("v01", p.Code), "", &p)
	}
	v.Settle()
	return v
}

func (v *Village) Note() care.ID {
	return NoteAt(v.V01, Doctor, Granny)
}

// Visit has a reviewed prescription: 21 tablets of metformin in two packs at 3.80, and a pack of loratadine at 6.00.
func (v *Village) Visit() (note, id care.ID) {
	v.T.Helper()
	note = v.Note()
	id = v.Prescribe(note, OralLine("metformin", "0.5", "tid", 7), OralLine("loratadine", "10", "qd", 3))
	v.V01.Do(Doctor, "people.sign", SignInput{id, prescription.AsPrescriber})
	v.V01.Refused("not-ready", Doctor, counter.ActCheckout, Pay(note, "cash"))
	v.Settle()
	v.County.Do(Pharmacist, "people.sign", SignInput{id, prescription.AsReviewer})
	v.Settle()
	return note, id
}

func Pay(note care.ID, how string) counter.CheckoutInput {
	return counter.CheckoutInput{Note: note, Slip: counter.Slip{Paid: how}}
}

func (v *Village) Bill(note care.ID) *counter.Checkout {
	v.T.Helper()
	return caretest.Show[*counter.Checkout](v.V01, Doctor, "people.bill", NoteOnly{note})
}

func (v *Village) ExpectTill(drawer care.Fen, want billing.Takings) {
	v.T.Helper()
	v.V01.Look(func(r protocol.Reader) error {
		till, err := care.ReadOrNone(r, billing.TillKind, billing.TillRef("v01", Doctor.ID).ID)
		if till.In-till.Out != drawer || till.Takings != want {
			v.T.Errorf("the till has %d and %+v, want %d and %+v", till.In-till.Out, till.Takings, drawer, want)
		}
		return err
	})
}

// ExpectShelf compares metformin at the station with "BATCH:PACKS+PIECES …".
func (v *Village) ExpectShelf(want string) {
	v.T.Helper()
	var got []string
	for _, l := range caretest.Show[stock.LotsPage](v.V01, Doctor, "prescription.lots", LotsInput{"metformin"}).Lots {
		got = append(got, fmt.Sprintf("%s:%d+%d", l.Batch, l.Packs, l.Pieces))
	}
	if strings.Join(got, " ") != want {
		v.T.Errorf("the shelf has %v, want %s", got, want)
	}
}

func BillOrder(note care.ID) care.ID { return care.OrderID(billing.BillKind.Ref(note)) }

func (v *Village) Code(id care.ID) (code string) {
	v.County.Look(func(r protocol.Reader) error {
		c, err := rx.Read(r, id)
		code = c.Review.Code
		return err
	})
	return code
}

// Slip is one pack of the one medicine.
func (v *Village) Slip(id care.ID) counter.Slip {
	return counter.Slip{Code: care.ShowPaperCode(v.Code(id)), Batch: []string{"B2601"}, Packs: []string{"1"}, Paid: "cash"}
}

const ActOffline = "prescription.hand-out-offline"

var Supervisor = caretest.Staff("q01", care.Supervisor)

// SlipBeforeReview answers the notice that metformin was not checked against a creatinine.
func SlipBeforeReview(id care.ID) counter.OfflineSlip {
	return counter.OfflineSlip{Prescription: id, Slip: counter.Slip{Batch: []string{"A"}, Packs: []string{"1"}, Paid: "cash", Verified: "外院肌酐正常"}}
}

func (v *Village) ExpectStatus(id care.ID, want string, queued int) {
	v.T.Helper()
	v.Settle()
	got := caretest.Show[prescription.SheetPage](v.V01, Doctor, "prescription.sheet", forms.PrescriptionInput{Prescription: id}).Mark.Text
	if queue := caretest.Show[prescription.QueuePage](v.County, Pharmacist, "prescription.queue", nil); got != want || len(queue.Rows) != queued {
		v.T.Errorf("%s with %d in the queue, want %s with %d", got, len(queue.Rows), want, queued)
	}
}

// GiveBack returns the packs and pieces of a sale's lines, as the form lists them.
func (v *Village) GiveBack(sale care.ID, packs, pieces []string) {
	v.T.Helper()
	seen := len(v.Sale(sale).Returns)
	v.V01.Do(Doctor, rx.ActReturnSale, counter.SaleReturn{Sale: sale, Seen: seen, Packs: packs, Pieces: pieces, Why: "不用了"})
}
