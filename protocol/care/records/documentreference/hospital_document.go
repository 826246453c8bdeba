// Package documentreference has the record of a hospital's discharge summary or outpatient record (FHIR
// DocumentReference). The consult service extracts its facts and writes it.
package documentreference

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

// KindHospitalDocument is the kind of medical records that the hospital sent. ID: a digest of sender and number.
const KindHospitalDocument protocol.Kind = "consult-document"

// HospitalDocumentKind declares hospital documents.
var (
	HospitalDocumentKind = care.Declare[HospitalDocument](KindHospitalDocument, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Decider: care.Supervisor})
	HospitalDocumentsByPerson = HospitalDocumentKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

// HospitalDocument is a record of a face-to-face encounter.
type HospitalDocument struct {
	Person    care.ID        `json:"person"`
	Type      string         `json:"type"`
	Issuer    string         `json:"issuer"`
	At        time.Time      `json:"at"`
	Changed   time.Time      `json:"changed"`           // orders the versions of one number
	Received  time.Time      `json:"received,omitzero"` // when its facts first arrived
	Diagnosis string         `json:"diagnosis,omitempty"`
	Code      string         `json:"code,omitempty"`
	Text      string         `json:"text,omitempty"`
	Withdrawn bool           `json:"withdrawn,omitzero"` // or replaced; final
	Facts     []HospitalFact `json:"facts,omitempty"`
	Allergy   *AllergyRecord `json:"allergy,omitempty"` // of a notice
	Rest      protocol.Rest  `json:",unknown"`
}

// MedicinesAt puts a document's medicines after whatever was recorded on its day before it arrived, since it may have
// only a date.
func (d *HospitalDocument) MedicinesAt() time.Time {
	year, month, day := d.At.In(care.Zone).Date()
	endOfDay := time.Date(year, month, day, 23, 59, 59, 0, care.Zone)
	switch {
	case d.Received.After(endOfDay):
		return endOfDay
	case d.Received.After(d.At):
		return d.Received
	}
	return d.At
}

// StatesAllergy reports whether a coded fact is an allergy, and no denial such as NKDA.
func (d *HospitalDocument) StatesAllergy() bool {
	holds := func(s summary.Statement) bool { return s.Holds() }
	return slices.ContainsFunc(d.Facts, func(f HospitalFact) bool {
		return f.Fact == summary.Allergy && slices.ContainsFunc(prose.StatedAllergies(f.Name), holds)
	})
}

// VoidContradictedOrders keeps a medicine's directions as text if a coded order and another part of the document
// differ on it. A part that was not read may differ. sent is the facts before they were matched, coded ones first.
func (d *HospitalDocument) VoidContradictedOrders(sent []HospitalFact, coded int) {
	matched := slices.Clone(d.Facts)
	void := func(i int) {
		if matched[i].Dosage.Dose != "" {
			d.Facts[i] = HospitalFact{Fact: summary.Medicine, Name: matched[i].Name, Sentence: sent[i].Passage()}
		}
	}
	for i, order := range matched[:coded] {
		for j, other := range matched {
			bothMedicines := order.Fact == summary.Medicine && other.Fact == summary.Medicine && !other.Allergen
			if !bothMedicines || order.hasDirectionsOf(&other) {
				continue
			}
			// Codes tell two insulins apart, and an ended order from the one that replaces it. Prose does not.
			secondOrder := j < coded && order.Name == other.Name && !order.Stop && !other.Stop
			inProse := j >= coded && order.sharesIngredient(&other)
			if secondOrder || inProse {
				void(i)
				void(j)
			}
		}
	}
}

// LimitTimes keeps a wrong clock at the hospital from outranking its later messages. Those state whole seconds.
func (d *HospitalDocument) LimitTimes(arrival time.Time) {
	for _, t := range []*time.Time{&d.At, &d.Changed} {
		if t.After(arrival) {
			*t = arrival.Truncate(time.Second)
		}
	}
}

// Standing is nil if no diagnosis of a note is left.
func (d *HospitalDocument) Standing(conditions *summary.Summary, ref protocol.Ref) *HospitalDocument {
	if d == nil || ref.Kind != chart.KindVisitNote {
		return d
	}
	if d.Diagnosis, d.Code = prose.StandingDiagnoses(conditions, ref.ID, d.Diagnosis, d.Code); d.Diagnosis == "" {
		return nil
	}
	return d
}

func (d *HospitalDocument) Names(condition care.Coded) bool {
	return strings.Contains(d.Code, condition.Code) || strings.Contains(d.Diagnosis, condition.Label)
}

// AllergyRecord marks a notice that is one of the hospital's allergy records, filed under the hospital's identifier.
type AllergyRecord struct {
	Allergen string `json:"allergen,omitempty"`
	// Additional: it was added as new although the allergen had been reported without an identifier, so that report
	// is another record. In the input it says only that the record is added as new.
	Additional bool `json:"additional,omitzero"`
}

// HospitalFact is a diagnosis, an allergy or a discharge medicine in the hospital's words.
type HospitalFact struct {
	Fact   summary.Fact `json:"fact"`
	Name   string       `json:"name"`
	Code   string       `json:"code,omitempty"`   // ICD-10
	Detail string       `json:"detail,omitempty"` // a medicine's directions, or its dose once Dosage has the rest
	Dosage chart.Dosage `json:"dosage,omitzero"`  // as far as it was certain on receipt
	Stop   bool         `json:"stop,omitzero"`    // of a medicine

	Sentence string `json:"sentence,omitempty"` // the prose that names it, or a coded order that was not read whole
	LongTerm bool   `json:"longTerm,omitzero"`  // the directions say so
	Allergen bool   `json:"allergen,omitzero"`  // a medicine that the prose names only as an allergen
}

// Passage is the hospital's words for a medicine, unless they were coded and read whole.
func (f *HospitalFact) Passage() string {
	if f.Sentence != "" || f.Dosage.Dose != "" {
		return f.Sentence
	}
	return strings.TrimSpace(f.Name + " " + f.Detail)
}

// Medicine gives an order only for directions that were read. Any other medicine is a name with its passage.
func (f *HospitalFact) Medicine(r protocol.Reader, at time.Time) (summary.Statement, error) {
	// A stored course may have a length without a dose, and ends all the same.
	taking := chart.MedicationStatement{Name: f.Name, Dosage: chart.Dosage{Route: f.Dosage.Route, Days: f.Dosage.Days}}
	if f.Dosage.Dose != "" {
		taking.Dosage, taking.Amount = f.Dosage, f.Detail
	}
	s, err := chart.MedicineUse(r, &taking)
	s.Passage, s.Mention, s.OpenEnded = f.Passage(), true, s.Order.LongTerm && !f.LongTerm
	if f.Allergen { // it only questions a medicine in use
		s.Status = summary.Unknown
	}
	if f.Stop {
		s.Status = summary.Stopped
	}
	if taking.Days > 0 {
		s.Until = at.In(care.Zone).AddDate(0, 0, taking.Days).Format(time.DateOnly)
	}
	return s, err
}

func (f *HospitalFact) sharesIngredient(other *HospitalFact) bool {
	ingredients := clinical.Drugs().Lookup(f.Name)
	shared := func(code string) bool { return slices.Contains(ingredients, code) }
	return f.Name == other.Name || slices.ContainsFunc(clinical.Drugs().Lookup(other.Name), shared)
}

// hasDirectionsOf lets one of the two leave out the route.
func (f *HospitalFact) hasDirectionsOf(other *HospitalFact) bool {
	ours, theirs := f.Dosage, other.Dosage
	ours.Route, theirs.Route = cmp.Or(ours.Route, theirs.Route), cmp.Or(theirs.Route, ours.Route)
	return ours == theirs && f.Detail == other.Detail
}
