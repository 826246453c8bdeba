package payment

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/disclosure"
)

// Offer is the input of ActOffer.
type Offer struct {
	Methods  []billing.PayMethod `json:"methods"`
	National bool                `json:"national,omitzero"`
}

func offer(d *care.Deed, in Offer) error {
	s := Settings{Methods: in.Methods, National: in.National}
	return put(d, SettingsKind, SettingsRef.ID, "", &s, protocol.CatalogueScope)
}

// The providers that receive a resident's name and identity number, as the register of partners names them. The
// others get only a number and an amount.
const (
	Insurer         = disclosure.Insurer
	Lender  care.ID = "payment.credit"
)

var partners = map[billing.PayMethod]care.Partner{
	billing.PayInsurance: {Name: Insurer, Title: "医保结算"},
	billing.PayCredit:    {Name: Lender, Title: "信用就医"},
}

// MayUse refuses a method that is not configured, or whose provider may not be given personal data now.
func MayUse(r protocol.Reader, m billing.PayMethod) error {
	if err := needMethod(r, m); err != nil || partners[m].Name == "" {
		return err
	}
	return care.MayGive(r, partners[m].Name)
}

func recipients(r protocol.Reader) (out []care.Partner, err error) {
	s, err := care.ReadOrNone(r, SettingsKind, SettingsRef.ID)
	for _, m := range s.Methods {
		if p, ok := partners[m]; ok {
			out = append(out, p)
		}
	}
	if s.National && !slices.Contains(s.Methods, billing.PayInsurance) {
		out = append(out, partners[billing.PayInsurance])
	}
	return out, err
}

// disclosures lists the requests for which an insurer or lender may have received a resident's identity.
func disclosures(r protocol.Reader, from, to time.Time) (out []care.Share, err error) {
	list := func(byMethod protocol.Query, m billing.PayMethod, what string) error {
		q := byMethod.Where(string(m)).Since(from).Before(to)
		found, err := care.All(r, care.As[billing.Payment](q.Kind), q) // a Mandate has the same person and time
		for _, f := range found {
			if p := f.Value; p.Cause != CauseUnavailable {
				out = append(out, care.Share{At: p.At, To: partners[m].Title, What: what, Person: p.Person, Purpose: care.ForPayment})
			}
		}
		return err
	}
	err = errors.Join(
		list(billing.PaymentsByMethod, billing.PayInsurance, "姓名、证件号、诊断和费用明细"),
		list(MandatesByMethod, billing.PayCredit, "姓名和证件号"),
	)
	return out, err
}
