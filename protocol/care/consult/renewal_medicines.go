package consult

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

const (
	labelMedicines = "要续的药"

	lapsedDays   = 90 // a long-term medicine is offered for so long after it ran out
	longTermDays = 14
)

// UsualMedicine is an entry of the medication list that can be ticked for renewal.
type UsualMedicine struct {
	ID            care.ID
	Name          string
	Amount, Often string // zh-CN
	Left          int    // days that it lasts; zero if it has run out, negative if it has no end
	LongTerm      bool
	Renewed       bool // an open renewal or a recent prescription has it
}

// usualMedicines lists what a person takes, and long-term medicines that ran out lately. It leaves out those that were
// stopped, and protected ones, since others see the screen: the patient names them in their own words.
func usualMedicines(r protocol.Reader, person care.ID) (out []UsualMedicine, err error) {
	today := care.Today(r)
	found, err := care.All[care.Taking](care.WithoutProtected(r), protocol.Query{
		Kind: care.KindTaking, Index: "person", Match: []string{string(person)}, From: today.AddDate(0, 0, -lapsedDays),
	})
	slices.SortStableFunc(found, func(a, b care.Found[care.Taking]) int { return b.Value.At.Compare(a.Value.At) })
	seen := map[string]bool{}
	for i := range found {
		t := &found[i].Value
		if t.Ended == "续开" || seen[t.Name] { // the first was replaced by an entry of perhaps the same moment
			continue
		}
		seen[t.Name] = true
		m := UsualMedicine{ID: found[i].Ref.ID, Name: t.Name, Amount: t.Amount, Often: t.FrequencyLabel(), Left: -1}
		if last, err := time.Parse(time.DateOnly, t.Until); err == nil && t.Days > 0 {
			m.Left = max(int(last.Sub(today).Hours()/24)+1, 0)
		}
		m.LongTerm = t.Days == 0 || t.Days >= longTermDays
		if t.Ended == "" && care.Nameable(t.Name) != "" && (m.LongTerm || m.Left != 0) {
			out = append(out, m)
		}
	}
	slices.SortStableFunc(out, func(a, b UsualMedicine) int { return strings.Compare(a.Name, b.Name) })
	return out, err
}

// medicinesEntry names the ticked medicines for the doctor.
func medicinesEntry(r protocol.Reader, person care.ID, ticked []care.ID) (Entry, error) {
	e := Entry{Label: labelMedicines, Past: true}
	if len(ticked) == 0 {
		return e, nil
	}
	offered, err := usualMedicines(r, person)
	if err != nil {
		return e, err
	}
	var names []string
	for _, m := range offered {
		if slices.Contains(ticked, m.ID) {
			names = append(names, m.Name)
		}
	}
	if len(names) != len(slices.Compact(slices.Sorted(slices.Values(ticked)))) {
		return e, protocol.Refuse("not-renewable", "您的药有变动，请重新勾选").OnField("medicines")
	}
	e.Text = strings.Join(names, "、")
	return e, nil
}

// asksForStopped tells staff that a medicine has left the list since an open renewal asked for it.
func (c *Case) asksForStopped(l *care.Look) (bool, error) {
	if c.State == Closed || l.Actor.Role == care.Resident {
		return false, nil
	}
	wanted, err := c.ticked(l)
	if err != nil {
		return false, err
	}
	offered, err := usualMedicines(l, c.Person)
	if err != nil {
		return false, err
	}
	for _, m := range offered {
		wanted = slices.DeleteFunc(wanted, func(name string) bool { return name == m.Name })
	}
	return len(wanted) > 0, nil
}

// wantedMedicines are the entries of the medication list that the request names and that have not been stopped since.
func (c *Case) wantedMedicines(r protocol.Reader) (out []care.Taking, _ error) {
	names, err := c.ticked(r)
	if err != nil {
		return nil, err
	}
	offered, err := usualMedicines(r, c.Person)
	if err != nil {
		return nil, err
	}
	for _, m := range offered {
		if !slices.Contains(names, m.Name) {
			continue
		}
		taking, _, err := care.Read[care.Taking](r, care.TakingRef(m.ID))
		if err != nil {
			return nil, err
		}
		out = append(out, taking)
	}
	return out, nil
}
