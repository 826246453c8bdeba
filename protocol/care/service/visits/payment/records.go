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

var SettingsKind = care.Declare[Settings](KindSettings, protocol.ClassPublic, protocol.RetainClinical,
	care.Kind{Decider: care.Finance})

// SettingsRef names the only Settings.
var SettingsRef = protocol.Ref{Kind: KindSettings, ID: "county"}

func kinds() []care.Kind {
	return []care.Kind{
		billing.OrderKind.Kind(),
		billing.PaymentKind.Kind(),
		billing.RefundKind.Kind(),
		billing.TillKind.Kind().WithMergeHistory(mergeTills),
		CloseKind.Kind(),
		billing.DebtKind.Kind(),
		SettingsKind.Kind(),
		MandateKind.Kind(),
		TokenKind.Kind(),
		billing.PayInstructionKind.Kind(),
		StatementKind.Kind(),
		dayTotalKind.Kind(),
		monthEntryKind.Kind(),
		monthTotalKind.Kind(),
		tallyKind.Kind(),
		monthCheckpointKind.Kind(),
		stationSyncKind.Kind(),
		DifferenceKind.Kind(),
		PrintKind.Kind(),
		ClaimKind.Kind(),
		billing.ClaimTermsKind.Kind(),
		billing.ClaimAnswerKind.Kind(),
		RestrictionKind.Kind(),
		FilingKind.Kind(),
		UploadKind.Kind(),
		billing.EstimateKind.Kind(),
		MappingKind.Kind(),
		DiagnosesKind.Kind(),
	}
}

func notFound() error { return protocol.Refuse("not-found", "没有找到这条缴费记录") }

// find reads a record that an input names.
func find[T any](r protocol.Reader, c care.Collection[T], id care.ID) (T, error) {
	v, _, err := care.Read(r, c, id)
	if !id.Valid() || errors.Is(err, protocol.ErrNotFound) {
		err = notFound()
	}
	return v, err
}

// put writes a revision that names its subject, or "" for nobody, and its scopes.
func put[T any](d *care.Deed, c care.Collection[T], id, person care.ID, record *T, scopes ...protocol.Scope) error {
	_, err := care.Write(d, c, protocol.Draft{Ref: c.Ref(id), Subject: person, Scopes: scopes}, record)
	return err
}

func putPayment(d *care.Deed, p *billing.Payment, scopes ...protocol.Scope) error {
	p.Active = p.State != billing.PaymentRequested && p.State != billing.PaymentPaid && p.State != billing.PaymentClosed
	if !p.Open() {
		p.URL = ""
	}
	return put(d, billing.PaymentKind, p.Number, p.Person, p, scopes...)
}

func putRefund(d *care.Deed, r *billing.Refund, scopes ...protocol.Scope) error {
	r.Active = r.State == billing.RefundPending
	return put(d, billing.RefundKind, r.Number, r.Person, r, scopes...)
}

// each visits every match of a query, a page at a time.
func each[T any](r protocol.Reader, c care.Collection[T], q protocol.Query, visit func(care.ID, *T) error) error {
	const pageSize = 500
	for after := ""; ; {
		found, next, err := care.List(r, c, q, pageSize, after)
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
