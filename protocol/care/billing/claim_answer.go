package billing

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// KindClaimAnswer is the kind of a ClaimAnswer. The payment service owns it.
const KindClaimAnswer protocol.Kind = "insurance-answer"

// ClaimAnswer is what the insurer said about an estimate or claim beside its amounts. It is apart from the Payment
// because it is health data. Only the county writes it. ID: the payment's number.
type ClaimAnswer struct {
	Person  care.ID        `json:"person"`
	Family  care.Fen       `json:"family,omitzero"` // the part of Payment.Personal that a relative's account pays
	Lines   []LineVerdict  `json:"lines,omitempty"`
	Notes   []ClaimNote    `json:"notes,omitempty"`
	Covers  []ChronicCover `json:"covers,omitempty"`
	Queried time.Time      `json:"queried,omitzero"` // when the insurer listed Covers; zero if it did not
	Rest    protocol.Rest  `json:",unknown"`

	SentAs care.SentIdentity `json:"sentAs,omitzero"` // whose Covers these are
}

var (
	ClaimAnswerKind = care.Declare[ClaimAnswer](KindClaimAnswer, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Decider: care.Finance})
	ClaimAnswersByQueried = ClaimAnswerKind.Index(protocol.Index{Name: "queried", Fields: []string{"person"}, Time: "queried"})
)

// LineVerdict is the insurer's answer about one fee line.
type LineVerdict struct {
	Code       string   `json:"code"`                // own code
	Restricted bool     `json:"restricted,omitzero"` // the fund pays for it only under a stated indication
	Indicated  bool     `json:"indicated,omitzero"`  // the claim said that the indication is met
	Excluded   care.Fen `json:"excluded,omitzero"`   // wholly self-paid
	OverLimit  care.Fen `json:"overLimit,omitzero"`  // above the price limit
	PaidFirst  care.Fen `json:"paidFirst,omitzero"`  // paid by the patient before the fund's rate applies
	Memo       string   `json:"memo,omitempty"`
}

// ClaimNoteType says what a ClaimNote is about.
type ClaimNoteType string

// The types.
const (
	ClaimWarning      ClaimNoteType = "warning"
	ClaimEntitled     ClaimNoteType = "entitled"
	ClaimNotEntitled  ClaimNoteType = "not-entitled" // Text: the insurer's reason
	ClaimOtherClinic  ClaimNoteType = "other-clinic" // Text: the chosen clinics
	ClaimNoClinic     ClaimNoteType = "no-clinic"
	ClaimQueryFailed  ClaimNoteType = "query-failed"  // Text: the transaction, and why
	ClaimCoverUnknown ClaimNoteType = "cover-unknown" // the query of chronic covers failed; Text: as above
)

var claimNoteWords = map[ClaimNoteType]string{
	ClaimWarning:      "医保提示",
	ClaimEntitled:     "医保待遇正常，可能未达起付线或限额已用完",
	ClaimNotEntitled:  "现在不能享受医保待遇",
	ClaimOtherClinic:  "门诊选点不在本机构",
	ClaimNoClinic:     "没有查到门诊选点",
	ClaimQueryFailed:  "医保查询未成功",
	ClaimCoverUnknown: "慢特病备案情况未知，不代表没有备案",
}

// ClaimNote is a statement of the insurer about the visit or the person.
type ClaimNote struct {
	Type ClaimNoteType `json:"type"`
	Text string        `json:"text,omitempty"`
}

// ClaimRemark is one line of a ClaimAnswer on a page.
type ClaimRemark struct {
	Name    string // of the item
	Words   string // zh-CN, translated
	Amounts []screen.SummaryRow
	Text    string // the insurer's own words
}

// Remarks lists all but the lines that are covered in full. names has the items that the viewer may read, by own code.
// Any other line is unnamed and loses its memo, which may name it.
func (a *ClaimAnswer) Remarks(names map[string]string) (out []ClaimRemark) {
	if a.Family > 0 {
		family := screen.SummaryRow{Key: "个人账户中家庭共济（元）", Value: a.Family.Yuan()}
		out = append(out, ClaimRemark{Amounts: []screen.SummaryRow{family}})
	}
	for _, l := range a.Lines {
		remark := l.remark()
		if remark.Name = names[l.Code]; remark.Name == "" {
			remark.Text = ""
		}
		if remark.Words != "" || remark.Text != "" || len(remark.Amounts) > 0 {
			out = append(out, remark)
		}
	}
	for _, n := range a.Notes {
		out = append(out, ClaimRemark{Words: claimNoteWords[n.Type], Text: n.Text})
	}
	return out
}

func (l LineVerdict) remark() ClaimRemark {
	out := ClaimRemark{Text: l.Memo}
	switch {
	case l.Restricted && l.Indicated:
		out.Words = "限定支付，按符合条件申报"
	case l.Restricted:
		out.Words = "限定支付，医生未确认符合条件"
	}
	add := func(key string, fen care.Fen) {
		if fen > 0 {
			out.Amounts = append(out.Amounts, screen.SummaryRow{Key: key, Value: fen.Yuan()})
		}
	}
	add("全自费（元）", l.Excluded)
	add("超限价自费（元）", l.OverLimit)
	add("先行自付（元）", l.PaidFirst)
	return out
}
