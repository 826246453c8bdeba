package hospital

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol/care/records/documentreference"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/codec/hl7"
)

// allergyElement is the WS 363 data element 过敏史.
const allergyElement = "DE02.10.022.00"

// allergyEnded reports an IAM that is deleted, erroneous or inactive.
func allergyEnded(s *hl7.Segment) bool {
	return s.Name == "IAM" && (code(s, 6) == "D" || code(s, 17) == "E" || code(s, 17) == "I")
}

// allergyOf reads an AL1 or IAM that has not ended.
func allergyOf(s *hl7.Segment) []documentreference.HospitalFact {
	_, name := coded(s, 3)
	if name == "" || allergyEnded(s) {
		return nil
	}
	reaction := strings.NewReplacer("~", "，", "^", " ").Replace(text(s.Field(5)))
	if code(s, 4) == "SV" {
		reaction = strings.TrimPrefix(reaction+"，严重过敏反应", "，")
	}
	return []documentreference.HospitalFact{{Fact: "allergy", Name: strings.TrimSuffix(name+"（"+reaction+"）", "（）")}}
}

// allergyNotice is what one ADT message says of one allergy record. Without facts, the record has ended.
type allergyNotice struct {
	number string
	record *documentreference.AllergyRecord // nil without IAM-7
	facts  []documentreference.HospitalFact
}

// allergyNotices files rows by IAM-7, or else by the allergen's text, since a code such as "other" stands for several.
// Rows of one record add up, and the summary shows the worst of them.
func allergyNotices(m *hl7.Message) (out []allergyNotice) {
	for _, s := range slices.Concat(m.All("AL1"), m.All("IAM")) {
		_, allergen := coded(s, 3)
		if allergen == "" && !allergyEnded(s) {
			continue
		}
		row := allergyNotice{number: consult.AllergenNumber(allergen)}
		if id := lines(s.Text(7)); s.Name == "IAM" && id != "" {
			authority := cmp.Or(lines(s.At(7, 1, 2, 1)), lines(s.At(7, 1, 3, 1)), m.First("MSH").Text(4))
			row.number = "allergy-record " + authority + "^" + id
			row.record = &documentreference.AllergyRecord{Allergen: allergen, Additional: code(s, 6) == "A"}
		}
		i := slices.IndexFunc(out, func(n allergyNotice) bool { return n.number == row.number })
		if i < 0 {
			i, out = len(out), append(out, row)
		}
		out[i].facts = append(out[i].facts, allergyOf(s)...)
		if row.record != nil && allergyEnded(s) {
			out[i].facts = nil
		}
	}
	// Standing records come first, so that no deletion takes itself for the last. Rows without an identifier come
	// after the deletions, which would otherwise end them.
	rank := func(n allergyNotice) int {
		switch {
		case n.record == nil:
			return 2
		case n.facts == nil:
			return 1
		}
		return 0
	}
	slices.SortStableFunc(out, func(a, b allergyNotice) int { return rank(a) - rank(b) })
	return out
}

// allergiesByPatient reads the AL1 and IAM segments of any message as those of an ADT. Each belongs to the PID before it.
func allergiesByPatient(m *hl7.Message) (out []deed, err error) {
	var header []hl7.Segment
	patients := [][]hl7.Segment{nil} // what precedes the first PID names nobody
	for _, s := range m.Segments {
		switch last := len(patients) - 1; s.Name {
		case "MSH", "EVN":
			header = append(header, s)
		case "PID":
			patients = append(patients, []hl7.Segment{s})
		case "AL1", "IAM":
			patients[last] = append(patients[last], s)
		}
	}
	for _, own := range patients {
		deeds, unidentified := notices(&hl7.Message{Segments: slices.Concat(header, own)}, "A60")
		out, err = append(out, deeds...), gravest(err, unidentified)
	}
	return out, err
}
