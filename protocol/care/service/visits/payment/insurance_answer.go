package payment

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// Restriction says whether the fund pays for an item only under a stated indication, as the platform last answered.
// Stations hold these, so that a doctor can confirm the indication before the first estimate, or without an uplink.
type Restriction struct {
	Code    string        `json:"code"` // national
	Applies bool          `json:"applies,omitzero"`
	Rest    protocol.Rest `json:",unknown"`
}

var RestrictionKind = care.Declare[Restriction](KindRestriction, protocol.ClassPublic, protocol.RetainClinical,
	care.Kind{Decider: care.Finance})

func restrictionID(code string) care.ID { return care.ID(digest(code)) }

// maxRestrictions leaves room in a Change for the claim's own writes. Any more are stored with a later answer.
const maxRestrictions = 40

func recordAnswer(d *care.Deed, p *billing.Payment, in ClaimStep) error {
	if in.Answer == nil {
		return nil
	}
	var scopes []protocol.Scope
	if p.Site != protocol.County {
		scopes = append(scopes, protocol.SiteScope(p.Site))
	}
	in.Answer.Person, in.Answer.SentAs = p.Person, in.Claim.SentAs
	if in.Answer.Queried.IsZero() { // a later registration replaces the answer, which may be the only list of covers
		earlier, err := care.ReadOrNone(d, billing.ClaimAnswerKind, p.Number)
		if err != nil {
			return err
		}
		in.Answer.Covers, in.Answer.Queried, in.Answer.SentAs = earlier.Covers, earlier.Queried, earlier.SentAs
	}
	if err := put(d, billing.ClaimAnswerKind, p.Number, p.Person, in.Answer, scopes...); err != nil {
		return err
	}
	var written []string
	for _, next := range in.Restrictions {
		known, err := care.ReadOrNone(d, RestrictionKind, restrictionID(next.Code))
		if err != nil {
			return err
		}
		if known.Applies == next.Applies || len(written) == maxRestrictions || slices.Contains(written, next.Code) {
			continue
		}
		known.Code, known.Applies, written = next.Code, next.Applies, append(written, next.Code)
		if err := put(d, RestrictionKind, restrictionID(next.Code), "", &known, protocol.CatalogueScope); err != nil {
			return err
		}
	}
	return nil
}

// restrictedLines leaves out the herbs of a formula, which the connector declares as such.
func restrictedLines(r protocol.Reader, lines []billing.BillLine) (out []billing.BillLine, _ error) {
	for _, line := range lines {
		anotherHerb := func(l billing.BillLine) bool { return l.Type == billing.LineHerb && l.Code != line.Code }
		inFormula := line.Type == billing.LineHerb && slices.ContainsFunc(lines, anotherHerb)
		if inFormula || slices.ContainsFunc(out, func(l billing.BillLine) bool { return l.Code == line.Code }) {
			continue
		}
		code, err := ItemCode(r, billing.ChargeItem{Type: line.Type, Code: line.Code})
		if err != nil {
			return nil, err
		}
		restriction, err := care.ReadOrNone(r, RestrictionKind, restrictionID(code))
		if err != nil {
			return nil, err
		}
		if restriction.Applies {
			out = append(out, line)
		}
	}
	return out, nil
}

// coverAnswers finds the answers that list a person's chronic covers, oldest first.
func coverAnswers(person care.ID) protocol.Query {
	return billing.ClaimAnswersByQueried.For(person)
}

// latestCovers is empty if the newest list was asked for under an ID number that is no longer the person's.
func latestCovers(r protocol.Reader, person care.ID) ([]care.Found[billing.ClaimAnswer], error) {
	q := coverAnswers(person)
	q.Latest = true
	found, _, err := care.First(r, billing.ClaimAnswerKind, q, 1) // the newest answer replaces the others
	if err != nil {
		return nil, err
	}
	if len(found) == 0 {
		return nil, nil
	}
	wrong, err := aboutAnother(r, &found[0].Value)
	if err != nil {
		return nil, err
	}
	if wrong {
		return nil, nil
	}
	return found, nil
}

func aboutAnother(r protocol.Reader, a *billing.ClaimAnswer) (bool, error) {
	former, err := a.SentAs.Mistaken(care.Unmasked(r), a.Person) // the former identity is not shown
	return former != nil, err
}

// NeedsCovers reports whether the answer to a payment should list the person's chronic covers. After an estimate the
// doctor chooses among them, and for an order without terms the county does. Any other claim asks until one has had an
// answer, since the doctor may have to correct its cover.
func NeedsCovers(r protocol.Reader, p *billing.Payment) (bool, error) {
	if p.EstimateOf != "" {
		return true, nil
	}
	stated, err := care.Exists(r, billing.ClaimTermsKind.Ref(p.Order))
	if err != nil {
		return false, err
	}
	if !stated {
		return true, nil
	}
	return coversUnknown(r, p.Person)
}

// knownCovers are a person's chronic covers as the platform last listed them.
func knownCovers(r protocol.Reader, person care.ID) ([]billing.ChronicCover, error) {
	found, err := latestCovers(r, person)
	if err != nil || len(found) == 0 {
		return nil, err
	}
	withheld := func(c billing.ChronicCover) bool { return c.Name == care.Withheld }
	return slices.DeleteFunc(found[0].Value.Covers, withheld), nil
}
