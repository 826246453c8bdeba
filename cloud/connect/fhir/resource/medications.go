package resource

import (
	"cmp"
	"strings"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/oversight/subscribers"
)

func prescribedLines(p *chart.Prescription) int        { return len(p.Lines) }
func dispensedLines(h *medicationdispense.Handout) int { return len(h.Lines) }

// medicationRequest is one line of a prescription that has been signed.
func medicationRequest(v *view, p *chart.Prescription) Object {
	review, stop := companion[medicationrequest.Review](v, 0), companion[prescription.Stop](v, 1)
	if v.Part >= len(p.Lines) || review.State == "" || v.withholds(v.Record) {
		return nil
	}
	lines, err := prescription.ReadRevision(v.statusReader(v.Merged), v.Record, p, &review, &stop)
	if v.fail(err); err != nil {
		return nil
	}
	reviewed := review.State == medicationrequest.Good || review.State == medicationrequest.Returned
	line, drugs, drug := &lines[v.Part], v.granted(subscribers.GrantDrugs), masked
	if drugs {
		drug = concept(local+"CodeSystem/medicine", string(line.Medicine), line.Name+" "+line.Strength)
	}
	return Object{
		"extension", List{extension("prescription-review", "extension", List{
			subExtension("state", "valueCode", string(review.State)),
			subExtension("signed", "valueDateTime", review.Signed),
			subExtension("pharmacist", "valueReference", v.clinician(review.Reviewer)),
			subExtension("reviewed", "valueDateTime", When(reviewed, review.At)),
			subExtension("cancelled", "valueDateTime", stop.At),
		}), When(drugs && line.Group > 0, extension("infusion-group", "valuePositiveInt", line.Group))},
		"status", string(line.State),
		"statusReason", When(drugs, statusReason(line.Reason)), // a skin test would name the drug
		"intent", "order",
		"medicationCodeableConcept", drug,
		"subject", v.subject(),
		"encounter", v.encounterOf(p.Note),
		"authoredOn", p.At,
		"requester", v.clinician(p.By),
		"groupIdentifier", identifier("prescription", v.IDs.Of("", chart.KindPrescription, v.Record, 0).String()),
		"dosageInstruction", List{When(drugs, dosage(v, line))},
		"dispenseRequest", Object{"validityPeriod", period(p.At, review.Until), "quantity", When(drugs, amount(line, line.Ordered))},
	}
}

func (v *view) withholds(id care.ID) bool {
	withheld, err := prescription.Withheld(v.Reader, id)
	v.fail(err)
	return v.withhold(withheld)
}

func statusReason(reason care.Coded) Object {
	return concept(local+"CodeSystem/medication-status-reason", reason.Code, reason.Label)
}

func amount(line *prescription.LineReading, q prescription.Quantity) Object {
	packSize := extension("pack-size", "valueQuantity", Object{"value", line.PerPack, "unit", line.Piece})
	return Object{"extension", List{When(!line.Herb, packSize)}, "value", q.Value, "unit", q.Unit}
}

// instructions state 适量, for which a Dosage has no element.
func instructions(line *prescription.LineReading) string {
	if line.Unmeasured {
		return strings.TrimSuffix("每次适量；"+line.Heed, "；")
	}
	return line.Heed
}

func dosage(v *view, line *prescription.LineReading) Object {
	f, _ := chart.FrequencyOf(line.Often)
	dose := Object{"value", line.Dose, "unit", line.Unit}
	repeat := Object{
		"boundsDuration", Object{"value", line.Days, "system", ucum, "code", "d"},
		"frequency", f.Times, "period", f.Days, "periodUnit", "d",
	}
	return Object{
		"patientInstruction", v.text(instructions(line)),
		"asNeededBoolean", When(line.AsNeeded, true),
		"timing", Object{"repeat", When(f.Times > 0, repeat), "code", Object{"text", cmp.Or(f.Label, line.Often)}},
		"route", concept(local+"CodeSystem/CV06.00.102", line.Route, care.WordOf(chart.Routes, line.Route)),
		"doseAndRate", List{Object{
			"doseQuantity", When(!line.Unmeasured && line.DoseMin == "", dose),
			"doseRange", When(line.DoseMin != "", Object{"low", Object{"value", line.DoseMin, "unit", line.Unit}, "high", dose}),
			"rateQuantity", When(line.Rate > 0, Object{"value", line.Rate, "unit", "滴/分", "system", ucum, "code", "[drp]/min"}),
		}},
	}
}

// medicationDispense tells a client no patient, place or prescription: each would lead from the drug to its prescriber.
func medicationDispense(v *view, h *medicationdispense.Handout) Object {
	if v.Part >= len(h.Lines) || h.Lines[v.Part].Packs == 0 {
		return nil
	}
	if v.withholds(h.Prescription) {
		return nil
	}
	lines, err := prescription.ReadHandout(v.statusReader(v.Reader), v.Record, h)
	if v.fail(err); err != nil {
		return nil
	}
	line, status := &lines[v.Part], "completed"
	switch {
	case !h.Back.IsZero():
		status = "entered-in-error"
	case line.Net.Value == 0:
		status = "stopped"
	}
	out := Object{
		"extension", List{When(line.Returned.Value > 0, extension("returned", "valueQuantity", amount(line, line.Returned)))},
		"status", status,
		"medicationCodeableConcept", concept(local+"CodeSystem/medicine", string(line.Medicine), line.Name+" "+line.Strength),
		"quantity", amount(line, line.Net),
	}
	if !v.identified() {
		return append(out, "whenHandedOver", h.At.In(care.Zone).Format(time.DateOnly))
	}
	return append(out,
		"subject", v.subject(),
		"performer", List{Object{"actor", v.clinician(h.By)}, Object{"actor", v.institution(h.Place)}},
		"authorizingPrescription", List{v.partReference("MedicationRequest", chart.KindPrescription, h.Prescription, v.Part)},
		"whenHandedOver", h.At)
}
