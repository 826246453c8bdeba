package othercounty

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/neighbour"
)

const (
	// clocksApart is how old a letter may be, or ahead: two counties' clocks differ, and one that is kept back and shown
	// later is worth nothing.
	clocksApart = 10 * time.Minute
	// longest is the longest time for which another county may keep what it is told.
	longest = keptFor + time.Hour
	// What another county writes must fit a record here, a question with the letter that it stood in.
	longQuestion = 8 << 10
	longBody     = 56 << 10
)

// Why a question of another county is refused.
const (
	Unknown   protocol.Code = "unknown-county"
	Forged    protocol.Code = "forged"
	Elsewhere protocol.Code = "other-county" // it is for another one
	Stale     protocol.Code = "stale"
	NoLeave   protocol.Code = "no-leave"
	Nobody    protocol.Code = "no-such-person"
	NoConsent protocol.Code = "no-consent"
	Garbled   protocol.Code = "garbled"
	NoPaper   protocol.Code = "no-agreement" // the two counties' agreement, or its assessment, does not hold there
)

// Post is a letter that came.
type Post struct {
	Letter neighbour.Signed `json:"letter"`
}

// read judges who wrote it and when, and gives its body. What it refuses is on record with the reason.
func (in *Post) read(d *care.Deed, about string, most int, body any) (Neighbour, error) {
	l, err := in.Letter.Claims()
	if err != nil {
		return Neighbour{}, refuse(Garbled)
	}
	n, err := readNeighbour(d, l.From)
	if err != nil {
		return n, err
	}
	to, err := readNeighbour(d, l.To)
	if err != nil {
		return n, err
	}
	age := d.Now().Sub(l.Sent)
	switch _, forged := in.Letter.Read(n.Public()); {
	case n.Standing != Trusted:
		return n, refuse(Unknown)
	case forged != nil:
		return n, refuse(Forged)
	case to.Standing != Own:
		return n, refuse(Elsewhere)
	case age > clocksApart || -age > clocksApart:
		return n, refuse(Stale)
	case l.About != about || len(l.Body) > most || protocol.Decode(protocol.Value(l.Body), body) != nil:
		return n, refuse(Garbled)
	}
	return n, nil
}

func refuse(code protocol.Code) *protocol.Refusal { return protocol.Refuse(code, words[code]) }

// judge decides whether another county's doctor may read somebody's record, and puts on record that they will. Asking
// again, because an answer was lost, writes nothing more.
func judge(roster []care.Service) care.Action {
	return care.Do(care.Action{
		Name: Judge, Title: "外县医生查询本县居民", Roles: []care.Role{care.System},
		Purpose: care.ForCare, Lane: protocol.Urgent, Place: care.InCounty,
	}, func(d *care.Deed, in Post) error {
		var q Question
		n, err := in.read(d, AboutAsk, longQuestion, &q)
		if err != nil {
			return err
		}
		person, err := q.about(d)
		if err != nil {
			return err
		}
		agreed, err := Agreed(d, n.Name, q.Leave.How)
		if err != nil {
			return err
		}
		if !agreed {
			return refuse(NoPaper)
		}
		ref := outsideRef(n.Name, q.Ask)
		if there, err := care.Exists(d, ref); there || err != nil {
			return err
		}
		told, err := care.ToldOf(d, roster, person)
		if err != nil {
			return err
		}
		letter, err := protocol.Encode(&in.Letter)
		if err != nil {
			return err
		}
		o := care.Outside{Person: person, County: string(n.Name), Title: n.Title, Place: q.Place, Doctor: q.Doctor, Staff: q.Staff, Why: q.Why,
			Leave: q.Leave.How, At: d.Now(), Until: q.Until, Count: len(told), Letter: letter}
		if err := care.Put(d, care.OutsideKind, ref.ID, &o); err != nil {
			return err
		}
		if q.Leave.How == ByEmergency {
			if err := review(d, &q, &o); err != nil {
				return err
			}
		}
		return care.Notify(d, care.Notice{Person: person, About: ref, Reason: "outside-look",
			Text: "外县的医生查看了您的资料。不是您本人在那里看病的话，请马上告诉村医。", Path: "/identity/me/looks"})
	})
}

// Agreed reports whether people's data may go to another county now, by an agreement that holds here. Somebody who cannot be asked is helped
// whatever the papers say, and reviewed afterwards.
func Agreed(r protocol.Reader, county neighbour.Name, how string) (bool, error) {
	if how == ByEmergency {
		return true, nil
	}
	err := care.MayGive(r, care.NeighbourPartner(string(county)))
	if _, refused := protocol.AsRefusal(err); refused {
		return false, nil
	}
	return err == nil, err
}

// about finds the person, and what speaks against telling anything of them.
func (q *Question) about(d *care.Deed) (care.ID, error) {
	now, how := d.Now(), q.Leave.How
	switch {
	case !q.Ask.Valid() || !q.Staff.Valid() || q.Doctor == "" || q.Place == "" || q.Why == "":
		return "", refuse(Garbled)
	case !now.Before(q.Until) || q.Until.Sub(now) > longest:
		return "", refuse(Stale)
	case how != ByCard && how != ByPIN && how != ByWord && how != ByEmergency || q.Leave.Text == "",
		q.Leave.At.Sub(q.At).Abs() > freshSignIn+clocksApart, how == ByEmergency && q.Leave.Words == "":
		return "", refuse(NoLeave)
	}
	person, err := care.HolderOf(d, q.Document)
	if err != nil {
		return "", err
	}
	if there, err := care.Exists(d, care.ResidentKind.Ref(person)); err != nil {
		return "", err
	} else if !there {
		return "", refuse(Nobody)
	}
	agreed, err := care.Consented(d, person, care.ConsentHealth)
	if err == nil && !agreed && how != ByEmergency {
		err = refuse(NoConsent)
	}
	return person, err
}

// review has this county's own reviewers look at a reading without the person's leave, as at one of their own doctors'.
func review(d *care.Deed, q *Question, o *care.Outside) error {
	e := care.Emergency{Person: o.Person, By: care.ID(o.County) + "." + q.Staff, Role: care.Doctor, Why: "other",
		Words: o.Title + " " + o.Place + " " + q.Doctor + "：" + q.Leave.Words, At: o.At, Until: o.Until, State: "open"}
	return care.Put(d, care.EmergencyKind, d.NewID(), &e)
}
