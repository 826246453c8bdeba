package consult

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
)

// followUpPeriod is how long after a case its participants keep access to the patient's record.
const followUpPeriod = 90 * 24 * time.Hour

var (
	participants = care.Roles(care.Resident, care.Clinicians)
	readers      = care.Roles(participants, care.Supervisor)
	countyDoctor = []care.Role{care.CountyDoctor}
	resident     = []care.Role{care.Resident}
	system       = []care.Role{care.System}
)

// admitsActor refuses outsiders. A village doctor assists in the cases that their station holds.
func admitsActor(r protocol.Reader, c *consultation.Case, who care.Actor) error {
	switch {
	case who.Role == care.Resident && !rulesOf(c).StaffOnly:
		if private, err := c.PrivateFrom(r, who); !private || err != nil {
			return err
		}
	case who.Role == care.Doctor && r.Site() != protocol.County,
		who.Role == care.Supervisor,
		who.Role != care.Resident && c.Includes(who.ID):
		return nil
	}
	return protocol.Refuse("not-participant", "您没有参加这次问诊")
}

// joinCase loads a case for an action of any participant.
func joinCase(d *care.Deed, id care.ID) (*consultation.Case, error) {
	c, err := Load(d, id)
	if err != nil {
		return nil, err
	}
	if err := d.Own(c.Person); err != nil {
		return nil, err
	}
	return c, admitsActor(d, c, d.Actor)
}

// doctorsCase loads a case, in one of some states, for its responsible doctor.
func doctorsCase(r protocol.Reader, who care.Actor, id care.ID, states ...consultation.State) (*consultation.Case, error) {
	c, err := Load(r, id)
	if err != nil {
		return nil, err
	}
	if c.Doctor != who.ID {
		return nil, protocol.Refuse("not-responsible", "只有接诊医生本人可以办理")
	}
	return c, c.NeedState(states...)
}

// viewCase loads a case for a participant or a supervisor, checks consent and records the access.
func viewCase(l *care.Look, id care.ID) (*consultation.Case, error) {
	c, err := Load(l, id)
	if err != nil {
		return nil, err
	}
	if err := l.Own(c.Person); err != nil {
		return nil, err
	}
	if err := admitsActor(l, c, l.Actor); err != nil {
		return nil, err
	}
	l.Saw(c.Person, 1)
	return c, l.NeedConsent(c.Person, care.ConsentHealth)
}

// cares makes a case a care relationship. One that was never accepted gives none once it is closed.
func cares(r protocol.Reader, who care.Actor, person care.ID) (bool, error) {
	visitor, err := care.OnlyVisitorOf(r, who, person)
	if err != nil {
		return false, err
	}
	cases, err := casesOf(r, person)
	return slices.ContainsFunc(cases, func(c *consultation.Case) bool {
		recent := !c.Accepted.IsZero() && r.Now().Before(c.Closed.Add(followUpPeriod))
		ownInvitation := visitor && c.Type == consultation.Teleconsult
		return c.Includes(who.ID) && !ownInvitation && (c.State != consultation.Closed || recent)
	}), err
}
