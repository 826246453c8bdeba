package summary

import "slices"

// pregnancyCaution ranks statements that were made apart.
var pregnancyCaution = map[Status]int{None: 1, Breastfeeding: 2, Active: 3}

// addPregnancy takes the most cautious statement that has not expired. A pregnancy that a note shows ends with a
// clinician's later statement. A tick on a prescription does not end it, since the prescriber may have missed the note.
func (s *Summary) addPregnancy(e Entry) {
	endings := filter(slices.Concat(e.Current, e.earlier), func(p *Statement) bool {
		return !p.Reported() && (p.Status == None || p.Status == Breastfeeding)
	})
	e.Current = filter(e.Current, func(p *Statement) bool {
		later := func(end *Statement) bool { return !end.At.Before(p.At) }
		ended := p.Reporter == ByProse && slices.ContainsFunc(endings, later)
		return pregnancyCaution[p.Status] > 0 && p.Until >= s.Today && !ended
	})
	if len(e.Current) == 0 {
		return
	}
	cautious := slices.MaxFunc(e.Current, func(a, b *Statement) int {
		return pregnancyCaution[a.Status] - pregnancyCaution[b.Status]
	})
	agreeing := filter(e.Current, func(p *Statement) bool { return p.Status == cautious.Status })
	e.Statement = *prefer(prefer(agreeing, filed), func(p *Statement) bool { return p.Reporter != ByProse })[0]
	s.Pregnancy = e
}
