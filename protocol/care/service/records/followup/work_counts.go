package followup

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// workCounts runs for the menu of each of a doctor's pages.
func workCounts(l *care.Look) ([]care.Count, error) {
	if l.Actor.Role != care.Doctor {
		return nil, nil
	}
	site, err := ownSite(l)
	if err != nil || site == "" {
		return nil, err
	}
	loader, err := newVillageLoader(l)
	if err != nil {
		return nil, err
	}
	byWorklist := map[string]int{}
	err = loader.eachCandidate(site, func(person care.ID) error {
		s, err := standingOf(l, person)
		if err != nil || s.home != site {
			return err
		}
		consented, err := care.Consented(l, person, care.ConsentHealth)
		if consented {
			byWorklist[s.worklist]++
		}
		return err
	})
	if len(byWorklist) == 0 {
		return nil, err
	}
	return []care.Count{
		{Label: "逾期未随访", Icon: "calendar-x", Path: listPath, Count: byWorklist["overdue"]},
		{Label: "近期应随访", Icon: "calendar-check", Path: listPath + "?list=upcoming", Count: byWorklist["upcoming"]},
	}, err
}

// standing is where a patient is counted today. It is zero for somebody who is on no register.
type standing struct {
	home     protocol.Site
	worklist string
}

type standingKey care.ID

func standingOf(r protocol.Reader, person care.ID) (standing, error) {
	size := func(standing) int { return 0 }
	return care.Derived(r, standingKey(person), size, func(r protocol.Reader) (standing, error) {
		p, err := loadPatient(r, person, dayOf(care.Midnight(r)))
		if err != nil || len(p.enrolments) == 0 {
			return standing{}, err
		}
		return standing{p.Home, p.worklist()}, nil
	})
}
