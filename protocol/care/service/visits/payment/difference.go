package payment

import (
	"cmp"
	"errors"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/seal"
)

// DifferenceType says what does not add up.
type DifferenceType string

// The types.
const (
	BillOnly      DifferenceType = "bill-only"  // the provider moved money that the books do not have
	BooksOnly     DifferenceType = "books-only" // the reverse
	WrongAmount   DifferenceType = "amount"
	Duplicate     DifferenceType = "duplicate" // billed more than once
	NoBill        DifferenceType = "no-bill"
	Stalled       DifferenceType = "stalled"  // no final result after days
	NoFunds       DifferenceType = "no-funds" // the merchant account cannot cover a refund yet
	RefundDelayed DifferenceType = "refund-delayed"
	RefundFailed  DifferenceType = "refund-failed"
	RefundedTwice DifferenceType = "refunded-twice"
	CashCount     DifferenceType = "cash-count"
	Underpaid     DifferenceType = "underpaid"
	Disputed      DifferenceType = "disputed"

	DiscountReduced DifferenceType = "discount-reduced" // a smaller hand-out or a return has used up some of it
	WithdrawnPaid   DifferenceType = "withdrawn-paid"   // a delivered, paid service was entered in error

	// Only the pass payment.accounts finds these.
	RefundedWithoutReturn DifferenceType = "refunded-without-return"
	StillOwed             DifferenceType = "still-owed"

	// At the national insurance platform.
	InDoubt        DifferenceType = "in-doubt"        // a settlement may stand, and could not be reversed
	LeftRegistered DifferenceType = "left-registered" // a registration may stand; no money is involved
	TotalsDiffer   DifferenceType = "totals"
	UploadFailed   DifferenceType = "upload-failed"
	Restored       DifferenceType = "restored"        // settlements may stand that the backup lacks
	UploadOutdated DifferenceType = "upload-outdated" // an uploaded sale names a settlement that a correction cancelled
	WrongInsured   DifferenceType = "wrong-insured"   // settled under an ID number that is no longer the patient's

	wrongDiagnosis DifferenceType = "wrong-diagnosis" // settled with codes that the note no longer has
)

// The states of a Difference.
const (
	differenceOpen = "open"
	differenceDone = "done"
)

// Difference is an entry in the worklist of finance staff. Each type opens once per number.
type Difference struct {
	Type     DifferenceType    `json:"type"`
	Method   billing.PayMethod `json:"method,omitempty"`
	Number   care.ID           `json:"number"`
	Order    care.ID           `json:"order,omitempty"`
	Day      string            `json:"day,omitempty"`
	Ours     care.Fen          `json:"ours,omitzero"`
	Theirs   care.Fen          `json:"theirs,omitzero"`
	Detail   string            `json:"detail,omitempty"`
	State    string            `json:"state,omitempty"`
	At       time.Time         `json:"at,omitzero"`
	Note     string            `json:"note,omitempty"` // how it was resolved; empty if later records resolved it
	By       care.ID           `json:"by,omitempty"`
	Resolved time.Time         `json:"resolved,omitzero"`

	Entries []DifferingEntry `json:"entries,omitempty"` // of TotalsDiffer

	Rest protocol.Rest `json:",unknown"`
}

var (
	DifferenceKind = care.Declare[Difference](KindDifference, protocol.ClassPersonal, protocol.RetainClinical,
		care.Kind{Decider: care.Finance})
	DifferencesByState = DifferenceKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "at"})
)

// DifferingEntry is a settlement or cancellation on which the insurance platform and the books disagree.
type DifferingEntry struct {
	Settlement string  `json:"settlement,omitempty"` // setl_id
	Visit      string  `json:"visit,omitempty"`      // mdtrt_id
	Message    string  `json:"message,omitempty"`    // msgid
	Result     string  `json:"result"`               // stmt_rslt
	Memo       string  `json:"memo,omitempty"`
	Payment    care.ID `json:"payment,omitempty"` // empty if that day's books have nothing for the visit
}

// DifferenceRef names a difference. The number is hashed because a bill may hold any text.
func DifferenceRef(t DifferenceType, number care.ID) protocol.Ref {
	return DifferenceKind.Ref(care.ID(string(t) + "." + care.PaperCode(seal.Sum([]byte(number)))))
}

// open lists a difference, unless it is listed or a person has resolved it.
func (f Difference) open(d *care.Deed) error {
	old, err := care.ReadOrNone(d, DifferenceKind, DifferenceRef(f.Type, f.Number).ID)
	if err != nil {
		return err
	}
	debtChanged := f.Type == Underpaid && (old.Ours != f.Ours || old.Theirs != f.Theirs)
	comparedAgain := f.Type == TotalsDiffer
	if old.State == differenceOpen && !debtChanged && !comparedAgain || old.Note != "" {
		return nil
	}
	return f.reopen(d)
}

func (f Difference) reopen(d *care.Deed) error {
	f.State, f.At, f.Day = differenceOpen, d.Now(), cmp.Or(f.Day, d.Now().In(care.Zone).Format(time.DateOnly))
	return care.Put(d, DifferenceKind, DifferenceRef(f.Type, f.Number).ID, &f)
}

func (f Difference) close(d *care.Deed, note string) error {
	f.State, f.Note, f.By, f.Resolved = differenceDone, note, d.Actor.ID, d.Now()
	return care.Put(d, DifferenceKind, DifferenceRef(f.Type, f.Number).ID, &f)
}

func clearDifference(d *care.Deed, t DifferenceType, number care.ID) error {
	f, err := care.ReadOrNone(d, DifferenceKind, DifferenceRef(t, number).ID)
	if err != nil || f.State != differenceOpen {
		return err
	}
	return f.close(d, "")
}

// clearBillOnly resolves a bill line that the books have caught up with.
func clearBillOnly(d *care.Deed, number care.ID, booked care.Fen) error {
	f, err := care.ReadOrNone(d, DifferenceKind, DifferenceRef(BillOnly, number).ID)
	if err != nil || f.State != differenceOpen || f.Theirs != booked {
		return err
	}
	return f.close(d, "")
}

// Finding is the input of ActFlag.
type Finding struct {
	Difference Difference `json:"difference"`
	Gone       bool       `json:"gone,omitzero"` // a later bill explains it
}

func flag(d *care.Deed, in Finding) error {
	if in.Gone {
		return clearDifference(d, in.Difference.Type, in.Difference.Number)
	}
	return in.Difference.open(d)
}

// Resolution is the input of payment.resolve.
type Resolution struct {
	Difference care.ID `json:"difference"`
	Note       string  `json:"note"`
	Retry      bool    `json:"retry,omitzero"` // send the refund, upload or reversal; otherwise the system does nothing
}

func (b Books) resolve(d *care.Deed, in Resolution) error {
	f, err := find(d, DifferenceKind, in.Difference)
	if err := cmp.Or(err, checkNote(in.Note, "note")); err != nil {
		return err
	}
	if f.State != differenceOpen {
		return protocol.Refuse("resolved", "这条差异已经处理过了")
	}
	if err := f.close(d, in.Note); err != nil {
		return err
	}
	switch f.Type {
	case UploadFailed:
		return resumeUpload(d, f.Number, in.Retry)
	case Underpaid:
		return b.writeOffRest(d, f.Order, in.Note)
	case WrongInsured, wrongDiagnosis:
		if in.Retry {
			return b.reverseSettlement(d, &f)
		}
	case RefundFailed:
		return b.resolveRefund(d, &f, in)
	}
	return nil
}

func (b Books) resolveRefund(d *care.Deed, f *Difference, in Resolution) error {
	r, err := find(d, billing.RefundKind, f.Number)
	if err == nil && in.Retry {
		var p billing.Payment
		if p, err = find(d, billing.PaymentKind, r.Payment); err == nil {
			err = needConnector(d, &p)
		}
	}
	switch {
	case err != nil:
		return err
	case !in.Retry:
		r.State = billing.RefundManual
	case r.State == billing.RefundRefused:
		r.State = billing.RefundPending
	case r.State == billing.RefundFailed:
		r.State = billing.RefundReplaced
	default:
		return protocol.Refuse("no-retry", "这笔钱已经转出，不能重新退款，请到商户平台处理")
	}
	return errors.Join(putRefund(d, &r), b.settleOrder(d, ByOrder{r.Order}))
}
