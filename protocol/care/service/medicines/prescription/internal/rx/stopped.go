package rx

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
)

// StoppedInjections gives for each line the statement by which a doctor has stopped its injection or bag since it was
// signed, or nothing. Such a line is not handed out. After the hand-out, see LineBalance.Ended.
func StoppedInjections(r protocol.Reader, c *Case) ([]care.ID, error) {
	stops := make([]care.ID, len(c.Lines))
	signed := c.State == medicationrequest.Sent || c.State == medicationrequest.Good || c.State == medicationrequest.Handed
	if !signed || !slices.ContainsFunc(c.Lines, func(l chart.PrescriptionLine) bool { return GivenByStaff(&l) }) {
		return stops, nil
	}
	r = care.Unmasked(r) // it names no medicine
	s, err := chart.SummaryOf(r, c.Person, summary.Medicine)
	if err != nil {
		return stops, forms.UnlessRefusal(err) // the counter's check still warns of the stop
	}
	for i := range c.Lines {
		l, group := &c.Lines[i], GroupOf(&c.Prescription, i)
		if !GivenByStaff(l) {
			continue
		}
		_, contrary, err := StatementsOf(r, c, &s, l)
		if err != nil {
			return nil, err
		}
		for _, other := range contrary {
			stop := other.Stored && !other.Reported() && other.Status == summary.Stopped
			carrier := other.Solvent() && len(group) > 1
			if !stop || carrier || PrescriberSaw(&c.Prescription, l, other) {
				continue
			}
			for _, j := range group {
				stops[j] = other.ID
			}
		}
	}
	return stops, nil
}
