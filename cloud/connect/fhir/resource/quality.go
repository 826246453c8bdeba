package resource

import (
	"cmp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/feedback"
	"xiangyi/protocol/care/service/oversight/safety"
)

// Surveys, complaints and adverse events carry no person and no free text, whatever the client's grants. Only the
// county's own export names who was harmed.

func satisfaction(v *view, s *feedback.Survey) Object {
	var items List
	for _, q := range [][2]string{{"overall", s.Whole}, {"clarity", s.Clear}, {"waiting", s.Wait}} {
		if q[1] != "" {
			answer := Object{"valueCoding", coding(local+"CodeSystem/rating", q[1])}
			items = append(items, Object{"linkId", q[0], "answer", List{answer}})
		}
	}
	if items == nil {
		return nil
	}
	return Object{
		"status", cmp.Or(When(len(items) < 3, "in-progress"), "completed"),
		"subject", v.station(s.Site),
		"authored", s.At.In(care.Zone).Format("2006-01"),
		"item", items,
	}
}

func matters(sort safety.Sort) func(protocol.Value) int {
	return count(func(m *safety.Matter) int {
		if m.Sort == sort {
			return 1
		}
		return 0
	})
}

func handling(v *view, m *safety.Matter) List {
	out := List{extension("organization", "valueReference", v.station(m.Site))}
	for _, s := range m.Steps {
		out = append(out, extension("handling-step", "extension", List{
			subExtension("name", "valueCode", s.Name),
			subExtension("due", "valueDateTime", s.Due),
			subExtension("done", "valueDateTime", s.Done),
		}))
	}
	return out
}

func complaint(v *view, m *safety.Matter) Object {
	return Object{
		"extension", append(handling(v, m), extension("severity", "valueCode", string(m.Severity))),
		"status", cmp.Or(When(m.State == "done", "completed"), "in-progress"),
		"intent", "order",
		"code", concept(local+"CodeSystem/task", "complaint", "投诉"),
		"authoredOn", m.At,
	}
}

func adverseEvent(v *view, m *safety.Matter) Object {
	subject := masked
	if v.identified() && m.Person != "" {
		subject = v.reference("Patient", care.KindResident, m.Person)
	}
	return Object{
		"extension", handling(v, m),
		"actuality", "actual",
		"subject", subject,
		"date", m.Happened,
		"recordedDate", m.At,
		"seriousness", concept(local+"CodeSystem/severity", string(m.Severity), ""),
	}
}
