package prescription

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// pregnancyChoices is preset from the person's record, unless the prescription itself says pregnant or nursing.
func pregnancyChoices(r protocol.Reader, c *rx.Case) (*screen.Choices, error) {
	fact, err := chart.PregnancyOf(r, c.Person)
	preset := fact.Status
	if fact.Unconfirmed {
		preset = chart.PregnancyUnknown
	}
	if own := safety.PregnancyAnswers[c.Expects]; own == chart.PregnancyYes || own == chart.PregnancyBreastfeeding {
		preset = own
	}
	out := &screen.Choices{Name: "expects", Legend: "怀孕或哺乳", Options: []screen.Option{
		{Label: "未询问"}, {Value: "no", Label: "没有"}, {Value: "pregnant", Label: "怀孕"}, {Value: "nursing", Label: "哺乳"},
	}}
	for i := range out.Options {
		out.Options[i].Checked = safety.PregnancyAnswers[out.Options[i].Value] == preset
	}
	return out, err
}

// recordPregnancy keeps the doctor's answer on the person. It ends a recorded pregnancy only where the prescription
// itself said "pregnant" before: otherwise the form may be older than the record.
func recordPregnancy(d *care.Deed, before *chart.Prescription, expects string) error {
	answer := safety.PregnancyAnswers[expects]
	fact, err := chart.PregnancyOf(d, before.Person)
	if err != nil {
		return err
	}
	if answer == chart.PregnancyUnknown || answer == fact.Status && !fact.Unconfirmed {
		return nil
	}
	if fact.Status == chart.PregnancyYes && !fact.FromNote { // a tick does not end the pregnancy of a note
		if answer == chart.PregnancyBreastfeeding {
			return nil // both apply
		}
		if safety.PregnancyAnswers[before.Expects] != chart.PregnancyYes {
			return protocol.Refuse("pregnancy-recorded", "档案里记着正在怀孕。如果已经结束，请先在居民资料里更正").OnField("expects")
		}
	}
	return chart.RecordPrescriberAnswer(d, before.Person, answer)
}
