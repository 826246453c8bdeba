package consult

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/documentreference"
	"xiangyi/protocol/seal"
)

// AllergenNumber is the number of the notice for an allergen that is reported without an identifier.
func AllergenNumber(allergen string) string { return "allergy " + allergen }

// noticeNumber is keyed, since a number can name an allergen.
func noticeNumber(r protocol.Reader, person care.ID, number string) string {
	return string(r.PersonID(HospitalNotice, seal.Sum([]byte(string(person)+" "+number)).String()))
}

// fileAllergyRecord files one record. When it stops asserting an allergen, a report without an identifier ends too,
// unless it may stand for another record.
func fileAllergyRecord(d *care.Deed, source, number string, doc documentreference.HospitalDocument) error {
	ref := documentRef(source, number)
	old, err := readDocument(d, ref)
	if err != nil {
		return err
	}
	if doc.Changed.Before(old.Changed) {
		return nil
	}
	record, stands := *doc.Allergy, len(doc.Facts) > 0
	before := cmp.Or(old.Allergy, &record)
	allergen := before.Allergen
	unidentifiedNumber := noticeNumber(d, doc.Person, AllergenNumber(allergen))
	unidentified, err := readDocument(d, documentRef(source, unidentifiedNumber))
	if err != nil {
		return err
	}
	reported := len(unidentified.Facts) > 0
	record.Additional = before.Additional && reported
	doc.Allergy = &record
	if err := fileDocument(d, source, number, doc); err != nil {
		return err
	}
	endedBefore := old.Allergy != nil && len(old.Facts) == 0
	stillAsserts := stands && record.Allergen == allergen
	if !reported || record.Additional || endedBefore || stillAsserts {
		return nil
	}
	found, err := care.RecordsOf(d, documentreference.HospitalDocumentKind, doc.Person)
	if err != nil {
		return err
	}
	asserts := func(f care.Found[documentreference.HospitalDocument]) bool {
		return f.Ref != ref && f.Value.Allergy != nil && f.Value.Allergy.Allergen == allergen && len(f.Value.Facts) > 0
	}
	if slices.ContainsFunc(found, asserts) {
		return nil
	}
	doc.Allergy, doc.Facts = nil, nil
	return fileDocument(d, source, unidentifiedNumber, doc)
}
