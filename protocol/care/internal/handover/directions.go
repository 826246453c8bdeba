package handover

import (
	"slices"

	"xiangyi/protocol/care/internal/summary"
)

// DoseUnits are the units of a dose of a medicine that the catalogue lacks.
var DoseUnits = []string{"mg", "g", "μg", "ml", "IU", "片", "粒", "袋"}

// LacksDirections reports a hospital's medicine whose dose or frequency was not read. A doctor who adopts it must state
// both, and its duration.
func LacksDirections(s *summary.Statement) bool {
	noFrequency := s.Order.Often == "" && !s.Order.AsNeeded
	return s.Mention && s.Holds() && (s.Order.Dose == "" || noFrequency)
}

// LacksDose reports an order that does not say how much to take.
func LacksDose(o summary.Order) bool { return o.Dose == "" && o.Amount == "" }

// Passage is the hospital's sentence about one of an entry's orders. An order without a dose keeps the sentence of the
// report that it replaced, since nothing else says how the medicine is taken.
func Passage(e *summary.Entry, order *summary.Statement) string {
	if order.Passage != "" || !order.Holds() || !LacksDose(order.Order) {
		return order.Passage
	}
	for _, s := range e.Statements() {
		if s.Mention && !s.Protected && slices.Contains(order.Replaces, s.ID) {
			return s.Passage
		}
	}
	return ""
}

// Doubt is what a resident reads in place of the directions of a medicine that a hospital has stopped or may have
// changed, in zh-CN. It is empty for any other.
func Doubt(e *summary.Entry) string {
	switch {
	case e.ReportedStop != nil:
		return "医院说要停这种药，请先问村医"
	case e.Questioned != nil:
		return "医院可能改了这种药，怎么用请先问村医"
	}
	return ""
}

// AdoptLabel is the label of the choice that confirms a report as it counts in the checks. A hospital's system does not
// say whether its days are a course or a supply, so the label says when they are not kept.
func AdoptLabel(report *summary.Statement) string {
	if report.OpenEnded && report.Until != "" {
		return "采纳为长期用药"
	}
	return "采纳"
}
