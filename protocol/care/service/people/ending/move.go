package ending

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func moveAction(name protocol.ActionName, title string, roles ...care.Role) care.Action {
	return care.Action{Name: name, Title: title, Roles: roles, Purpose: care.ForIdentity, Lane: protocol.Clinical}
}

// moveOut is also the system's, for a chronic-disease register that was ended because the patient moved.
func moveOut() care.Action {
	a := moveAction(actMoveOut, "登记迁出本县", care.Doctor, care.System)
	return care.Do(a, func(d *care.Deed, in care.AboutPerson) error {
		if _, err := resident(d, in.Person); err != nil {
			return err
		}
		if err := care.NeedLiving(d, in.Person); err != nil {
			return err
		}
		return writeMove(d, in.Person, true)
	})
}

func moveBack() care.Action {
	return care.Do(moveAction("ending.move-back", "登记迁回本县", care.Doctor), func(d *care.Deed, in care.AboutPerson) error {
		if _, err := resident(d, in.Person); err != nil {
			return err
		}
		m, err := care.MovedOut(d, in.Person)
		if err == nil && !m.Out {
			return protocol.Refuse("not-moved-out", "这位居民没有登记迁出本县").Offer(care.EndingPath(in.Person))
		}
		names, namesErr := care.Names(d, in.Person)
		if namesErr != nil {
			return namesErr
		}
		for i := 0; i < len(names) && err == nil; i++ {
			err = writeMove(d, names[i], false)
		}
		return err
	})
}

// writeMove stamps an entry later than the one that it replaces, since merges compare the clocks of different sites.
func writeMove(d *care.Deed, person care.ID, out bool) error {
	m, err := care.ReadOrNone(d, care.MoveOutKind, person)
	if err != nil || m.Out == out {
		return err
	}
	if m.At = m.At.Add(time.Millisecond); d.Now().After(m.At) {
		m.At = d.Now()
	}
	m.Person, m.Out, m.By, m.Site = person, out, d.Actor.ID, d.Site()
	_, err = care.Write(d, care.MoveOutKind, protocol.Draft{Ref: care.MoveOutKind.Ref(person), Subject: person}, &m)
	return err
}

func resident(r protocol.Reader, id care.ID) (p care.Person, err error) {
	if id.Valid() {
		p, err = care.ReadOrNone(r, care.ResidentKind, id)
	}
	if err == nil && p.Name == "" {
		err = protocol.Refuse("no-such-person", "没有找到这位居民").Offer("/identity/find")
	}
	return p, err
}
