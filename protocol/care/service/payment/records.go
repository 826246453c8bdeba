package payment

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// The kinds beside those that the kit names.
const (
	KindSettings    protocol.Kind = "pay-settings"
	KindMandate     protocol.Kind = "pay-mandate"
	KindToken       protocol.Kind = "pay-token"
	KindStatement   protocol.Kind = "pay-statement"
	KindDifference  protocol.Kind = "pay-difference"
	KindClose       protocol.Kind = "till-close"
	KindPrint       protocol.Kind = "pay-print"
	KindClaim       protocol.Kind = "insurance-claim"
	KindFiling      protocol.Kind = "insurance-filing"
	KindRestriction protocol.Kind = "insurance-restriction"
	KindUpload      protocol.Kind = "insurance-upload"
	KindMapping     protocol.Kind = "insurance-code"
	KindDiagnoses   protocol.Kind = "insurance-icd10"
)

// Settings tells every site which providers the county is connected to.
type Settings struct {
	Methods  []billing.PayMethod `json:"methods"`
	National bool                `json:"national,omitzero"` // the national insurance interface; in Methods, insurance is the bridge
	Rest     protocol.Rest       `json:",unknown"`
}

// SettingsRef names the only Settings.
var SettingsRef = protocol.Ref{Kind: KindSettings, ID: "county"}

func kinds() []care.Kind {
	by := func(name, time string, fields ...string) protocol.Index {
		return protocol.Index{Name: name, Fields: fields, Time: time}
	}
	kind := func(k protocol.Kind, record any, class protocol.Class, indexes ...protocol.Index) care.Kind {
		spec := protocol.KindSpec{Kind: k, Class: class, Retention: protocol.RetainClinical, Indexes: indexes}
		return care.Kind{KindSpec: spec, Record: record, Decider: care.Finance}
	}
	const personal, internal = protocol.ClassPersonal, protocol.ClassInternal
	all, person, order := by("all", "at"), by("person", "at", "person"), by("order", "at", "order")
	active, settled := by("active", "at", "method", "active"), by("settled", "settled", "method")
	shift, method := by("shift", "at", "shift"), by("method", "at", "method")
	undated := protocol.Index{Name: "undated", Fields: []string{"active", "undated"}, Prefix: true}
	return []care.Kind{
		kind(billing.KindOrder, billing.Order{}, personal, all, by("number", "", "number"), by("review", "review")),
		kind(billing.KindPayment, billing.Payment{}, personal, person, order, active, settled, shift, method),
		kind(billing.KindRefund, billing.Refund{}, personal, order, active, settled, shift),
		billing.TillKind.WithMergeHistory(mergeTills),
		kind(KindClose, Close{}, personal, all, by("cashier", "at", "site", "by")),
		kind(billing.KindDebt, billing.Debt{}, personal, by("open", "at", "site", "open")),
		kind(KindSettings, Settings{}, protocol.ClassPublic),
		kind(KindMandate, Mandate{}, personal, person, active, method),
		kind(KindToken, Token{}, protocol.ClassSensitive),
		billing.PayInstructionKind,
		kind(KindStatement, Statement{}, internal, by("all", "day"), by("again", "day", "method", "again")),
		kind(kindDayTotal, dayTotal{}, internal),
		kind(kindMonthEntry, monthEntry{}, internal, by("keys", "at", "keys[]")),
		kind(kindMonthTotal, monthTotal{}, internal, by("month", "", "month")),
		kind(kindTally, tallyTotal{}, internal, by("report", "", "report")),
		kind(kindMonthCheckpoint, monthCheckpoint{}, internal),
		kind(kindStationSync, stationSync{}, internal, by("all", "")),
		kind(KindDifference, Difference{}, personal, by("state", "at", "state")),
		kind(KindPrint, Print{}, personal),
		kind(KindClaim, Claim{}, personal, by("settled", "settled"), by("cancelled", "cancelled")),
		kind(billing.KindClaimTerms, billing.ClaimTerms{}, protocol.ClassHealth),
		kind(billing.KindClaimAnswer, billing.ClaimAnswer{}, protocol.ClassHealth, by("queried", "queried", "person")),
		kind(KindRestriction, Restriction{}, protocol.ClassPublic),
		kind(KindFiling, Filing{}, internal, by("active", "at", "active")),
		kind(KindUpload, Upload{}, personal, by("active", "at", "active"), undated),
		kind(billing.KindEstimate, billing.EstimateRequest{}, protocol.ClassHealth),
		kind(KindMapping, Mapping{}, protocol.ClassPublic),
		kind(KindDiagnoses, DiagnosisCategory{}, protocol.ClassPublic, by("all", "")),
	}
}

func ref(kind protocol.Kind, id care.ID) protocol.Ref { return protocol.Ref{Kind: kind, ID: id} }

func notFound() error { return protocol.Refuse("not-found", "没有找到这条缴费记录") }

// find reads a record that an input names.
func find[T any](r protocol.Reader, kind protocol.Kind, id care.ID) (T, error) {
	v, _, err := care.Read[T](r, ref(kind, id))
	if !id.Valid() || errors.Is(err, protocol.ErrNotFound) {
		err = notFound()
	}
	return v, err
}

func put(d *care.Deed, at protocol.Ref, person care.ID, record any, scopes ...protocol.Scope) error {
	_, err := care.Write(d, protocol.Draft{Ref: at, Subject: person, Scopes: scopes}, record)
	return err
}

func putPayment(d *care.Deed, p *billing.Payment, scopes ...protocol.Scope) error {
	p.Active = p.State != billing.PaymentRequested && p.State != billing.PaymentPaid && p.State != billing.PaymentClosed
	if !p.Open() {
		p.URL = ""
	}
	return put(d, ref(billing.KindPayment, p.Number), p.Person, p, scopes...)
}

func putRefund(d *care.Deed, r *billing.Refund, scopes ...protocol.Scope) error {
	r.Active = r.State == billing.RefundPending
	return put(d, ref(billing.KindRefund, r.Number), r.Person, r, scopes...)
}

// each visits every match of a query, a page at a time.
func each[T any](r protocol.Reader, q protocol.Query, visit func(care.ID, *T) error) error {
	const pageSize = 500
	for after := ""; ; {
		found, next, err := care.List[T](r, q, pageSize, after)
		if err != nil {
			return err
		}
		for i := range found {
			if err := visit(found[i].Ref.ID, &found[i].Value); err != nil {
				return err
			}
		}
		if after = next; after == "" {
			return nil
		}
	}
}
