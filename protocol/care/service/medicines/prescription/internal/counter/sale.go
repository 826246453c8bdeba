package counter

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/visitmove"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
)

// unbooked is only read: it is the Paid of a stored hand-out that was paid by phone, perhaps outside the system.
const unbooked = "telephone"

// payments are the values of Handout.Paid.
var payments = []care.Coded{
	{Code: billing.SoldCash, Label: "现金"},
	{Code: billing.SoldQR, Label: "收款码"},
	{Code: billing.SoldInsurance, Label: "医保"},
	{Code: billing.SoldTerminal, Label: "医保终端已结算"},
	{Code: billing.SoldOnAccount, Label: "记账"},
	{Code: billing.SoldFree, Label: "免费"},
	{Code: unbooked, Label: "手机支付"},
	{Code: Prepaid, Label: "已在系统缴费"},
}

// tender reads how the form pays.
func (in *Slip) tender() (billing.Tender, error) {
	t := billing.Tender{
		Paid:       in.Paid,
		Amount:     in.Amount,
		Cover:      in.Cover,
		Settlement: in.Settlement,
		Reason:     in.Reason,
		Authorised: in.Authorised,
		Later:      in.Later,
		Estimate:   in.Estimate,
	}
	if in.SelfPay {
		t.Estimate = ""
	}
	atTerminal := in.Paid == billing.SoldTerminal
	switch {
	case in.Copay != "" && !atTerminal:
		return t, protocol.Refuse("method-unclear", "请点“医保终端已结算”，或先清空自付金额").OnField("copay")
	case atTerminal:
		return in.withCopay(t)
	case in.Insure == InsureAsk:
	case in.Insure == InsureLater || in.Insure == InsureOrder:
		t = billing.Tender{Paid: billing.SoldInsurance, Amount: t.Amount, Authorised: true, Later: in.Insure == InsureLater}
	case in.Insure != "" || t.Paid == unbooked || care.CodedLabel(payments, t.Paid) == "":
		return t, protocol.Refuse("paid-missing", "请写明怎么付的钱").OnField("paid")
	}
	return t, nil
}

// withCopay takes the resident's share of a terminal settlement from its own fields.
func (in *Slip) withCopay(t billing.Tender) (billing.Tender, error) {
	if t.Amount != "" {
		return t, protocol.Refuse("method-unclear", "请清空这一项，把居民付的钱填在“自付金额”里").OnField("amount")
	}
	t.Amount, t.Copay = in.Copay, true
	if in.CopayQR {
		t.Paid, t.Cover = billing.SoldQR, billing.SoldTerminal
	}
	return t, nil
}

func notAuthorised() error {
	return protocol.Refuse("not-authorised", "请先取得居民同意，再办医保结算").OnField("authorised")
}

// keepsBooks reports whether the roster has the service that owns tills and payments.
func keepsBooks(d *care.Deed) bool {
	return slices.ContainsFunc(d.Roster(), func(s care.Service) bool { return s.Name == billing.PaymentItem })
}

// VisitBilling makes a visit's bill payable.
var VisitBilling = billing.Billable{Kind: billing.KindBill, Charge: billCharge, Recent: billsOf}

// billCharge leads on to the pickup while the bill's latest sale is an advance.
func billCharge(r protocol.Reader, id care.ID) (billing.Charge, error) {
	c, err := billing.BillCharge(r, id)
	if err != nil || len(c.Sales) == 0 {
		return c, err
	}
	last, err := care.ReadOrNone(r, billing.SaleKind, c.Sales[len(c.Sales)-1])
	if last.Advance {
		c.Path = paths.Resident(last.Prescription)
	}
	return c, err
}

// billsOf has no time limit, because a debt has none.
func billsOf(r protocol.Reader, person care.ID) ([]care.ID, error) {
	return care.IDs(r, billing.BillsByPerson.For(person).NewestFirst())
}

// debts tells finance staff of a bill that a patient who died or moved away has not paid.
var debts = care.Commitments{
	Kind: billing.KindBill, Label: "门诊欠款", OfPatient: care.Indexed(billing.BillsByPerson),
	Open: func(r protocol.Reader, visit care.ID) (*care.Commitment, error) {
		c, err := billing.BillCharge(r, visit)
		if errors.Is(err, protocol.ErrNotFound) {
			return nil, nil
		}
		if err != nil {
			return nil, err
		}
		v, err := billing.ReadInvoice(r, c)
		if err != nil || v.Due == 0 {
			return nil, err
		}
		return &care.Commitment{Person: c.Person, Path: billing.OrderPath(v.ID), Settle: func(care.Ending) care.Settlement {
			return care.Settlement{To: care.Finance, Words: "居民已不在本站管理，还有门诊费用没有结清"}
		}}, nil
	},
}

const withdrawnBillWords = "病历已作废，这次就诊的收费还在。请退药退费"

func withdrawnBillTask(visit care.ID) care.ID { return "bill-withdrawn-" + visit }

// withdrawnBills has the doctor settle a visit that was charged and then withdrawn. Money and medicine really
// changed hands, so only a move reverses anything by itself.
var withdrawnBills = care.Derivation{
	Kind:            care.KindTask,
	Source:          billing.KindBill,
	By:              "about.id",
	Inputs:          []protocol.Kind{chart.KindVisitNote},
	Immediate:       true, // the patient may still be at the counter of an offline station
	IgnoresIdentity: true,
	Action:          forms.ClinicalAction("prescription.reconcile-bill", "跟进已作废病历的收费"),
	Reconcile:       flagWithdrawnBill,
}

func flagWithdrawnBill(d *care.Deed, visit care.ID) error {
	withdrawn, err := care.Retracted(d, chart.VisitNoteKind.Ref(visit))
	if err != nil {
		return err
	}
	if !withdrawn {
		return nil
	}
	bill, err := care.ReadOrNone(d, billing.BillKind, visit)
	if err != nil {
		return err
	}
	moves, err := visitmove.Of(d, visit)
	if err != nil {
		return err
	}
	beingMoved := slices.ContainsFunc(moves, func(m *visitmove.Move) bool { return m.Pending(billing.KindSale) })
	if bill.Fen == 0 || beingMoved {
		return nil
	}
	return care.Task{
		Reason: "bill-withdrawn", For: care.Doctor, Site: bill.Site, About: billing.BillKind.Ref(visit), Person: bill.Person,
		Path: paths.Sale(bill.Sales[0]), Words: withdrawnBillWords, Fen: bill.Fen,
	}.Open(d, withdrawnBillTask(visit))
}
