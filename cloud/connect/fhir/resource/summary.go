package resource

import (
	"slices"
	"sync"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/documentreference"
)

// The types that show the patient summary as it is now. A resource is one allergen or product of one resident record.
const allergyType, medicineType = "AllergyIntolerance", "MedicationStatement"

// SummaryChanges maps each of those types that a write can change to the allergens or products that it names.
func SummaryChanges(w *protocol.Write) map[string][]string {
	field := func(name string) string { text, _ := w.Value.Text(name); return text }
	out := map[string][]string{}
	allergySource := slices.Contains(allergyKinds(), w.Ref.Kind)
	stated := w.Ref.Kind == care.KindStatement
	if stated && field("fact") == "allergy" || allergySource && !stated {
		out[allergyType] = chart.AllergyKeys(w)
	}
	if stated && field("fact") == "medicine" || w.Ref.Kind == chart.KindMedicationStatement {
		out[medicineType] = []string{field("name")}
	}
	revised := len(w.Parents) > 0 && (w.Ref.Kind == chart.KindPrescription || allergySource)
	if revised || slices.Contains([]protocol.Kind{care.KindRetraction, care.KindSame, documentreference.KindHospitalDocument}, w.Ref.Kind) {
		return map[string][]string{allergyType: out[allergyType], medicineType: out[medicineType]}
	}
	return out
}

// allergyKinds is read on first use, when every service has registered its sources.
var allergyKinds = sync.OnceValue(func() []protocol.Kind { return chart.SummaryKinds("allergy") })

// Entry stands for an allergen or product in the index, which holds no content.
func (k IDs) Entry(person care.ID, name string) care.ID {
	return care.ID(k.Of(name, "", person, 0).String())
}

// summaryCache is the last summary that was read, since a patient's entries are rendered one after another.
type summaryCache struct {
	person  care.ID
	fact    chart.SummaryFact
	entries []chart.SummaryEntry
}

func (r *Renderer) summaryEntries(person care.ID, fact chart.SummaryFact) ([]chart.SummaryEntry, error) {
	if r.summary.person == person && r.summary.fact == fact {
		return r.summary.entries, nil
	}
	read := chart.ShownSummary
	if r.identified() {
		read = chart.SummaryOf
	}
	s, err := read(r.Merged, person, fact)
	if err != nil {
		return nil, err
	}
	r.summary = summaryCache{person, fact, s.Entries()}
	return r.summary.entries, nil
}

// entryName is what Entry takes for an allergen, condition or product.
func entryName(fact chart.SummaryFact, e *chart.SummaryEntry) string {
	if fact == "medicine" {
		return e.Name
	}
	return e.Key
}

// fromSummary renders the first entry that the version names and that is not withheld.
func fromSummary(fact chart.SummaryFact, render func(*view, *chart.SummaryEntry) Object) func(*view) Object {
	return func(v *view) Object {
		entries, err := v.summaryEntries(v.Subject, fact)
		v.fail(err)
		for i := range entries {
			e := &entries[i]
			if v.IDs.Entry(v.Subject, entryName(fact, e)) != v.Record {
				continue
			}
			for _, statement := range e.Current {
				v.restricted = v.restricted || statement.Protected
			}
			if out := render(v, e); out != nil {
				return out
			}
		}
		return nil
	}
}

func allergyIntolerance(v *view, e *chart.SummaryEntry) Object {
	state, verification := "active", "confirmed"
	switch {
	case e.Status == "entered-in-error":
		state, verification = "", "entered-in-error"
	case !e.Holds():
		state, verification = "inactive", "refuted"
	case e.Reported() || e.Status == "suspected":
		verification = "unconfirmed"
	}
	return Object{
		"clinicalStatus", concept(terminology+"allergyintolerance-clinical", state, ""),
		"verificationStatus", concept(terminology+"allergyintolerance-verification", verification, ""),
		"criticality", When(e.Severe, "high"),
		"code", concept(local+"CodeSystem/substance", e.Code, v.redact(e.Name)),
		"patient", v.subject(),
		"recordedDate", e.At,
		"reaction", List{Object{"manifestation", List{Object{"text", v.text(e.Reactions())}}}},
	}
}

func medicationStatement(v *view, e *chart.SummaryEntry) Object {
	if e.Order.Prescription != "" && v.withholds(e.Order.Prescription) {
		return nil
	}
	status := string(e.Status)
	if e.Holds() && (e.Disputed || e.Reported()) {
		status = "unknown"
	}
	var dosages List
	for _, o := range e.Orders() {
		text := o.Title() + " " + o.Order.Amount + " " + chart.DosageOf(o.Order).FrequencyLabel()
		route := concept(local+"CodeSystem/CV06.00.102", o.Order.Route, "")
		dosages = append(dosages, When(o.Reported() == e.Reported(), Object{"text", v.redact(text), "route", route}))
	}
	return Object{
		"status", status,
		"medicationCodeableConcept", concept(local+"CodeSystem/medicine", string(e.Order.Medicine), v.redact(e.Title())),
		"subject", v.subject(),
		"effectivePeriod", Object{"end", When(!e.Order.LongTerm && status != "stopped", e.Until)},
		"dateAsserted", e.At,
		"dosage", dosages,
	}
}
