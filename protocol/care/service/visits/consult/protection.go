package consult

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/documentreference"
)

// hasProtectedRecords looks at a person's notes, reports and hospital documents, and at the conditions and medicines of
// their summary.
func hasProtectedRecords(r protocol.Reader, person care.ID) (bool, error) {
	r = care.Unmasked(r)
	for _, kind := range []protocol.Kind{chart.KindVisitNote, reportKind, documentreference.KindHospitalDocument} {
		for rec, err := range care.Every(r, care.ByPerson(kind).For(person)) {
			if err != nil {
				return false, err
			}
			if care.Locked(&rec) {
				return true, nil
			}
		}
	}
	s, err := chart.SummaryOf(r, person, summary.Condition, summary.Medicine)
	protected := func(e summary.Entry) bool { return e.Protected }
	return slices.ContainsFunc(slices.Concat(s.Conditions, s.Medicines), protected), err
}

// needOpeningOfMedia refuses the photos and recordings of a case with a protected document to whoever has not opened
// that. They cannot be screened, so they are protected and released with it.
func needOpeningOfMedia(r protocol.Reader, c *consultation.Case, who care.Actor) error {
	for _, kind := range []protocol.Kind{chart.KindVisitNote, KindInvitation, KindOpinion, KindInterpretation} {
		rec, err := care.Unmasked(r).Get(c.PartRef(kind))
		if errors.Is(err, protocol.ErrNotFound) {
			continue
		}
		if err != nil {
			return err
		}
		if care.Locked(&rec) {
			return care.NeedOpening(r, who, care.StrictestHead(&rec))
		}
	}
	return nil
}

// fileOf gives an entry's photo or voice message, and whether the county has its bytes.
func fileOf(r protocol.Reader, c *consultation.Case, who care.Actor, chart Chart, e *Entry) (_ care.Blob, held bool, _ error) {
	private, err := e.privateFile(r, who)
	if err != nil {
		return care.Blob{}, false, err
	}
	if private {
		return care.Blob{}, false, protocol.Refuse("patient-only", "这份照片或录音只有本人能看")
	}
	if e.Label != labelConsentPaper { // the minutes show it to every participant
		if err := needOpeningOfMedia(r, c, who); err != nil {
			return care.Blob{}, false, err
		}
	}
	return chart.Attached(r, e.Media)
}
