package bridge

import (
	"errors"
	"slices"
	"time"

	"xiangyi/cloud/connect/payment/provider"
)

// message is the one JSON object of the contract. Each operation uses some of its fields.
type message struct {
	Number    string    `json:"number,omitzero"`
	Refund    string    `json:"refund,omitzero"`
	Reference string    `json:"reference,omitzero"`
	State     string    `json:"state,omitzero"`
	Fen       int64     `json:"fen,omitzero"`
	UsedFen   int64     `json:"usedFen,omitzero"`
	At        time.Time `json:"at,omitzero"`
	Expires   time.Time `json:"expires,omitzero"`
	Due       time.Time `json:"due,omitzero"`
	Subject   string    `json:"subject,omitzero"`
	URL       string    `json:"url,omitzero"`
	NotifyURL string    `json:"notifyUrl,omitzero"`
	ReturnURL string    `json:"returnUrl,omitzero"`
	Token     string    `json:"token,omitzero"`
	Payer     payer     `json:"payer,omitzero"`
	Visit     visit     `json:"visit,omitzero"`
	Items     []item    `json:"items,omitzero"`
	Split     split     `json:"split,omitzero"`
	Date      string    `json:"date,omitzero"`
	Lines     []message `json:"lines,omitzero"`
	Refusal   string    `json:"refusal,omitzero"`
	Reason    string    `json:"reason,omitzero"`
}

type payer struct {
	Name     string `json:"name"`
	IDNumber string `json:"idNumber"`
}

type item struct {
	Code     string `json:"code"`
	Name     string `json:"name"`
	Quantity int64  `json:"quantity"`
	Fen      int64  `json:"fen"`

	NationalCode string `json:"nationalCode,omitzero"`
	Pieces       int64  `json:"pieces,omitzero"`
	PerPack      int64  `json:"perPack,omitzero"`
}

type visit struct {
	ID          string    `json:"id,omitzero"`
	At          time.Time `json:"at,omitzero"`
	Institution coded     `json:"institution,omitzero"`
	Doctor      coded     `json:"doctor,omitzero"`
	Cover       coded     `json:"cover,omitzero"`
	Diagnoses   []coded   `json:"diagnoses,omitzero"`
}

type coded struct {
	Code string `json:"code,omitzero"`
	Name string `json:"name"`
}

type split struct {
	Fund    int64 `json:"fund"`
	Account int64 `json:"account"`
	Cash    int64 `json:"cash"`
	Borne   int64 `json:"institution"`
}

// of checks that the parts divide total.
func (s split) of(total int64) (provider.Split, error) {
	if min(s.Fund, s.Account, s.Cash, s.Borne) < 0 || max(s.Fund, s.Account, s.Cash, s.Borne) > total ||
		s.Fund+s.Account+s.Cash+s.Borne != total {
		return provider.Split{}, errors.New("insurance split does not add up to the total")
	}
	return provider.Split(s), nil
}

// known returns state if it is one of the list, and otherwise the zero value, which means unknown.
func known[S ~string](state string, list ...S) S {
	if slices.Contains(list, S(state)) {
		return S(state)
	}
	return ""
}

func (m message) refund() provider.RefundResult {
	state := known(m.State, provider.RefundNotFound, provider.RefundPending, provider.RefundDone, provider.RefundFailed,
		provider.RefundAbnormal)
	return provider.RefundResult{Number: m.Refund, Trade: m.Number, State: state, Reference: m.Reference, Fen: m.Fen, At: m.At}
}

func (m message) creditLine() provider.CreditLine {
	state := known(m.State, provider.CreditPending, provider.CreditOpen, provider.CreditDeclined, provider.CreditDue,
		provider.CreditOverdue, provider.CreditRepaid)
	return provider.CreditLine{State: state, Token: m.Token, URL: m.URL, LimitFen: m.Fen, UsedFen: m.UsedFen, Due: m.Due}
}
