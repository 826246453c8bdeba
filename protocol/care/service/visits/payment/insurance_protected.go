package payment

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/clinical"
)

// InClaim reports whether a note's n-th valid diagnosis goes into a claim under one of the covers.
func InClaim(n int, code string, covers ...billing.ChronicCover) bool {
	ofCover := slices.ContainsFunc(covers, func(cover billing.ChronicCover) bool {
		names := func(term string) bool { return clinical.CodeDiscloses(code, term) }
		return isForAny(cover, code) || slices.ContainsFunc(clinical.ProtectedTerms(cover.Name, false), names)
	})
	return disclosure.InClaim(code, n == 0, ofCover)
}

// sentCodes are those of a note's codes that a claim can carry.
func sentCodes(written string, covers ...billing.ChronicCover) (sent []string) {
	codes, _ := clinical.ParseICD10(written)
	for n, code := range codes {
		if InClaim(n, code, covers...) {
			sent = append(sent, code)
		}
	}
	return sent
}

// claimsProtected reports whether an order's claim would carry a protected diagnosis. It is false while the visit's note
// is not at this site.
func claimsProtected(l *care.Look, v *billing.Invoice) (bool, error) {
	if v.Visit == "" {
		return false, nil
	}
	r := care.Unmasked(l)
	note, err := care.ReadOrNone(r, chart.VisitNoteKind, v.Visit)
	if err != nil {
		return false, unlessRefused(err)
	}
	if !disclosure.ProtectedCode(note.Code) {
		return false, nil
	}
	codes, err := chart.ClaimedCodes(r, l.Roster(), v.Visit, note.Code)
	if err != nil {
		return true, unlessRefused(err)
	}
	terms, err := care.ReadOrNone(r, billing.ClaimTermsKind, v.ID)
	if err != nil {
		return true, unlessRefused(err)
	}
	return slices.ContainsFunc(sentCodes(codes, terms.Cover), disclosure.ProtectedCode), nil
}

func unlessRefused(err error) error {
	if _, refused := protocol.AsRefusal(err); refused {
		return nil
	}
	return err
}
