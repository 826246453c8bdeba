package consult

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/medicationrequest"
)

// These checks read the patient's renewals whoever opened them, and so say nothing of their content but which of
// the usual medicines were renewed.

// repeatWindow is how long a prescription can wait to be collected.
const repeatWindow = 3 * 24 * time.Hour

const (
	repeatMark       = "可能重复续药"
	repeatForPatient = "本人或家人已经申请过续药，或医生刚开过药，可能重复了。请先问清楚再缴费；不需要的可以取消。"
	repeatOnForm     = "本人或家人已经申请过续药，或医生刚开过药，可能重复了。请先问清楚。"
	repeatForDoctor  = "疑似重复续方：患者另有续方申请，或近 3 天已有处方，药品可能相同。请核对后再开药。"
)

// medicineNames are those of a request or prescription. A request in the patient's own words has none.
type medicineNames []string

func (e *Entry) medicineNames() medicineNames {
	if e.Label != labelMedicines || e.Text == "" {
		return nil
	}
	return strings.Split(e.Text, "、")
}

func (m medicineNames) overlap(other medicineNames) bool {
	return slices.ContainsFunc(m, func(name string) bool { return slices.Contains(other, name) })
}

func (m medicineNames) mayOverlap(other medicineNames) bool {
	return m == nil || other == nil || m.overlap(other)
}

func tickedMedicines(r protocol.Reader, c *consultation.Case) (out medicineNames, err error) {
	entries, err := entriesOf(r, c)
	for i := range entries {
		out = append(out, entries[i].Value.medicineNames()...)
	}
	return out, err
}

// otherRenewals lists the patient's renewals that are open.
func otherRenewals(r protocol.Reader, c *consultation.Case) ([]*consultation.Case, error) {
	cases, err := findCases(r, consultation.CasesByPerson.For(c.Person).NewestFirst())
	return slices.DeleteFunc(cases, func(other *consultation.Case) bool {
		return other.ID == c.ID || other.Type != consultation.Renewal || other.State == consultation.Closed
	}), err
}

// needNoRepeat refuses a medicine that an open renewal already asks for.
func needNoRepeat(d *care.Deed, c *consultation.Case, wanted medicineNames) error {
	others, err := otherRenewals(d, c)
	if err != nil {
		return err
	}
	for _, other := range others {
		asked, err := tickedMedicines(d, other)
		if err != nil {
			return err
		}
		if wanted.overlap(asked) {
			const words = "您选的药里，有的已经由本人或家人申请过了，正在办，不用再缴费。要续别的药，请只勾别的药"
			return protocol.Refuse("renewal-open", words).OnField("medicines")
		}
	}
	return nil
}

// repeatWarning covers what needNoRepeat cannot decide: requests in free words, requests that were made apart, and
// recent prescriptions, which a patient may have reason to repeat.
func repeatWarning(l *care.Look, c *consultation.Case) (string, error) {
	words := repeatForDoctor
	if l.Actor.Role == care.Resident {
		words = repeatForPatient
	}
	if c.State == consultation.Closed || c.State == consultation.Active && l.Actor.Role == care.Resident {
		return "", nil
	}
	wanted, err := tickedMedicines(l, c)
	if err != nil {
		return "", err
	}
	rivals, err := rivalRenewals(l, c)
	if err != nil {
		return "", err
	}
	if slices.ContainsFunc(rivals, wanted.mayOverlap) {
		return words, nil
	}
	return "", nil
}

// rivalRenewals lists the medicines of the patient's recent prescriptions and other open renewals.
func rivalRenewals(l *care.Look, c *consultation.Case) ([]medicineNames, error) {
	rivals, err := prescribedSince(l, c, c.At.Add(-repeatWindow))
	if err != nil {
		return nil, err
	}
	others, err := otherRenewals(l, c)
	if err != nil {
		return nil, err
	}
	for _, other := range others {
		asked, err := tickedMedicines(l, other)
		if err != nil {
			return nil, err
		}
		rivals = append(rivals, asked)
	}
	return rivals, nil
}

// prescribedSince lists the medicines of the signed, uncancelled prescriptions of other visits.
func prescribedSince(l *care.Look, c *consultation.Case, since time.Time) (out []medicineNames, err error) {
	found, err := care.All(l, chart.PrescriptionKind, chart.PrescriptionsByPerson.For(c.Person).Since(since))
	if err != nil {
		return nil, err
	}
	for _, f := range found {
		state, err := reviewState(l, f.Ref.ID)
		if err != nil {
			return nil, err
		}
		cancelled, err := care.Exists(l, protocol.Ref{Kind: "drug-stop", ID: f.Ref.ID})
		if err != nil {
			return nil, err
		}
		var names medicineNames
		for _, line := range f.Value.Lines {
			names = append(names, line.Name)
		}
		if signed := state == "sent" || state == "good"; signed && !cancelled && f.Value.Note != c.ID {
			out = append(out, names)
		}
	}
	return out, nil
}

func reviewState(r protocol.Reader, prescription care.ID) (medicationrequest.State, error) {
	review, err := care.ReadOrNone(r, medicationrequest.ReviewKind, prescription)
	return review.State, err
}
