package resource

import (
	"cmp"
	"html"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/service/records/followup"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/clinical/diagnosis"
)

func encounter(v *view, status, class, typ string, by care.ID, rest ...any) Object {
	return append(Object{
		"status", status,
		"class", coding(terminology+"v3-ActCode", class),
		"type", List{concept(local+"CodeSystem/encounter-type", typ, "")},
		"subject", v.subject(),
		"participant", List{Object{"individual", v.clinician(by)}},
	}, rest...)
}

// online reports whether a note concludes an online consultation, whose ID and Encounter it then shares.
func (v *view) online(note care.ID) bool {
	_, err := v.Reader.Heads(consultation.CaseKind.Ref(note))
	v.fail(err)
	return err == nil
}

func (v *view) encounterOf(note care.ID) Object {
	if v.online(note) {
		return v.reference("Encounter", consultation.KindCase, note)
	}
	return v.reference("Encounter", chart.KindVisitNote, note)
}

func visitEncounter(v *view, n *chart.Note) Object {
	if v.online(v.Record) {
		return nil
	}
	typ := "return-visit"
	if n.First {
		typ = "first-visit"
	}
	return encounter(v, "finished", "AMB", typ, n.By, "period", Object{"start", n.At}, "serviceProvider", v.station(n.Site))
}

func composition(v *view, n *chart.Note) Object {
	var sections List
	add := func(title, text string, code Object) {
		if text = strings.TrimSpace(v.text(text)); text != "" {
			text = strings.ReplaceAll(html.EscapeString(text), "\n", "<br/>")
			div := `<div xmlns="http://www.w3.org/1999/xhtml">` + text + "</div>"
			sections = append(sections, Object{"title", title, "code", code, "text", Object{"status", "additional", "div", div}})
		}
	}
	for _, s := range chart.NoteSections {
		add(s.Label, *s.Text(&n.NoteText), concept(loinc, s.LOINC.Code, ""))
	}
	add("更正原因", n.Why, nil)
	return Object{
		"extension", List{extension("corrected", "valueDateTime", n.Changed)},
		"status", noteStatus(v, n),
		"type", concept(loinc, "34108-1", "门诊病历"),
		"subject", v.subject(),
		"encounter", v.encounterOf(v.Record),
		"date", n.At,
		"author", List{v.clinician(n.By)},
		"title", "门诊病历",
		"section", sections,
	}
}

func noteStatus(v *view, n *chart.Note) string {
	signer, err := disclosure.Signer(v.statusReader(v.Reader), chart.VisitNoteKind.Ref(v.Record), v.value)
	v.fail(err)
	switch {
	case signer.ID == "":
		return "preliminary"
	case !n.Changed.IsZero():
		return "amended"
	}
	return "final"
}

func diagnoses(n *chart.Note) int { return len(diagnosis.Split(n.Diagnosis, n.Code)) }

var enteredInError = concept(terminology+"condition-ver-status", "entered-in-error", "")

func visitCondition(v *view, n *chart.Note) Object {
	all, err := record.Diagnoses(v.statusReader(v.Reader), v.Record, n)
	if v.fail(err); v.Part >= len(all) {
		return nil
	}
	d, code := all[v.Part], absent("unknown")
	if d.Code != "" {
		code = Object{"coding", List{coding(icd10, d.Code)}}
	}
	return Object{
		"verificationStatus", When(d.InError, enteredInError),
		"category", List{concept(terminology+"condition-category", "encounter-diagnosis", "")},
		"code", append(code, "text", v.text(d.Name)),
		"subject", v.subject(),
		"encounter", v.encounterOf(v.Record),
		"recordedDate", n.At,
		"recorder", v.clinician(n.By),
	}
}

var (
	chronicCodes    = map[string]string{followup.Hypertension: "I10", followup.Diabetes: "E11"}
	followUpClasses = map[string]string{"home": "HH", "phone": "VR"}
)

func chronicCondition(v *view, e *followup.Enrolment) Object {
	wrong := e.EndReason == "error"
	return Object{
		"extension", List{extension("management-period", "valuePeriod", Object{"start", e.Since, "end", e.Ended})},
		"clinicalStatus", When(!wrong, concept(terminology+"condition-clinical", "active", "")),
		"verificationStatus", When(wrong, enteredInError),
		"category", List{concept(terminology+"condition-category", "problem-list-item", "")},
		"code", concept(icd10, chronicCodes[e.Condition], ""),
		"subject", v.subject(),
		"recordedDate", e.At,
		"recorder", v.clinician(e.By),
	}
}

func followUpEncounter(v *view, f *followup.Visit) Object {
	status := "finished"
	if f.Voided != "" {
		status = "entered-in-error"
	}
	var reasons List
	for _, o := range f.Outcomes {
		reasons = append(reasons, concept(icd10, chronicCodes[o.Condition], ""))
	}
	return encounter(v, status, cmp.Or(followUpClasses[f.Mode], "AMB"), "follow-up", f.By,
		"period", Object{"start", f.Date}, "reasonCode", reasons, "serviceProvider", v.station(f.Site))
}
