package hospital

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol/care/records/documentreference"
	"xiangyi/protocol/codec/hl7"
)

// Values of ORC-1 (table 0119) and ORC-5 (table 0038). Any other value leaves an order's directions as text.
var (
	// endedOrders are cancelled, discontinued, held, replaced, not accepted or not found.
	endedOrders = []string{"CA", "OC", "CR", "DC", "OD", "DR", "HD", "OH", "HR", "RP", "RU", "RQ", "UA", "ER"}
	// standingOrders are new, accepted, changed, released, a replacement, or scheduled or filled.
	standingOrders = []string{"", "NW", "OK", "XO", "XX", "XR", "RL", "OE", "OR", "RO", "RE", "SC", "A", "IP", "CM"}
)

// documentSegments are no part of an order, wherever they stand.
var documentSegments = []string{"MSH", "SFT", "EVN", "PID", "PD1", "PV1", "PV2", "TXA", "DG1", "AL1", "IAM"}

// pharmacyOrder is one medicine with the segments that bear on it.
type pharmacyOrder struct {
	orc, drug *hl7.Segment // drug is the RXE, or else an RXO
	segments  []*hl7.Segment
}

// pharmacyOrders groups segments as RDE does: those between an ORC and its first RXE belong to each of its RXEs.
func pharmacyOrders(m *hl7.Message) (out []pharmacyOrder) {
	var common pharmacyOrder
	current := &common
	keepRequested := func() {
		if current == &common && common.drug != nil {
			out = append(out, common)
		}
	}
	textBegan, inText := false, false
	for i := range m.Segments {
		s := &m.Segments[i]
		switch s.Name {
		case "ORC":
			keepRequested()
			common, current, inText = pharmacyOrder{orc: s}, &common, false
		case "RXE":
			out = append(out, pharmacyOrder{orc: common.orc, drug: s, segments: slices.Clone(common.segments)})
			current, inText = &out[len(out)-1], false
		case "RXO":
			current.drug, inText = cmp.Or(current.drug, s), false
		case "TQ1", "TQ2", "RXR", "RXC":
			inText = false
		case "TXA":
			inText = true
		case "OBX": // the first one after TXA begins the document's text
			if !textBegan && seenBefore(m, i, "TXA") {
				textBegan, inText = true, true
			}
		}
		inOrder := current.orc != nil || current.drug != nil
		if inOrder && !inText && !slices.Contains(documentSegments, s.Name) {
			current.segments = append(current.segments, s)
		}
	}
	keepRequested()
	return out
}

func seenBefore(m *hl7.Message, index int, name string) bool {
	return slices.ContainsFunc(m.Segments[:index], func(s hl7.Segment) bool { return s.Name == name })
}

// medicinesOf words the pharmacy orders of a discharge summary, but for inpatient ones. Their days count from issued.
func medicinesOf(m *hl7.Message, issued time.Time) (out []documentreference.HospitalFact) {
	for _, o := range pharmacyOrders(m) {
		if code(o.orc, 29) == "I" {
			continue
		}
		field := 2
		if o.drug.Name == "RXO" {
			field = 1
		}
		_, name := coded(o.drug, field)
		fact := documentreference.HospitalFact{Fact: "medicine", Name: name}
		fact.Stop = slices.Contains(endedOrders, code(o.orc, 1)) || slices.Contains(endedOrders, code(o.orc, 5))
		if d := readDirections(o.segments, issued); fact.Stop || len(d.unread) > 0 {
			fact.Sentence = d.whole(name)
		} else {
			fact.Detail = d.read()
		}
		out = append(out, fact)
	}
	// A medicine that is ordered anew is changed, not stopped.
	return slices.DeleteFunc(slices.Clone(out), func(f documentreference.HospitalFact) bool {
		return f.Stop && slices.ContainsFunc(out, func(g documentreference.HospitalFact) bool { return !g.Stop && g.Name == f.Name })
	})
}
