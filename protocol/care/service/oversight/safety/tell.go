package safety

import (
	"errors"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// People are told of a leak by a message that says no more than that there is something to read, and read the
// rest at the kiosk. Who gets no messages hears it from their village doctor.

// Telling is the input of safety.tell-people.
type Telling struct {
	Matter care.ID `json:"matter"`
	Spared string  `json:"spared,omitempty"` // why nobody need be told
}

// Check implements care.Checked.
func (in Telling) Check() error {
	if n := len([]rune(strings.TrimSpace(in.Spared))); n > 0 && n < 10 || n > mostFact {
		return protocol.Refuse("reason-missing", "请写明为什么不会造成危害，例如加了密、当场收回").OnField("spared")
	}
	return nil
}

func tellPeople() care.Action {
	a := act("safety.tell-people", "通知受影响的人", care.InCounty, care.Security)
	a.Assured = 2
	return care.Do(a, func(d *care.Deed, in Telling) error {
		l, err := readLeak(d, in.Matter)
		if err != nil {
			return err
		}
		if l.Spared = strings.TrimSpace(in.Spared); l.Spared == "" && l.Telling.IsZero() {
			l.Telling = d.Now()
		}
		if err := putLeak(d, in.Matter, &l); err != nil || l.Telling.IsZero() {
			return err
		}
		// toTell lists the rest.
		few, _, err := care.First(d, ReachedKind, reachedBy(in.Matter, Listed), atOnce)
		for i := 0; i < len(few) && err == nil; i++ { // the clerk tells the others
			err = tell(d, &few[i].Value)
		}
		return err
	})
}

// toTell lists who is still to be told.
func toTell(r protocol.Reader, leak care.ID, l *Leak) (out []care.Request, err error) {
	if l.Telling.IsZero() || l.Spared != "" {
		return nil, nil
	}
	// The next run takes the rest.
	all, _, err := care.First(r, ReachedKind, reachedBy(leak, Listed), atOnce*mostPieces)
	for len(all) > 0 {
		in := Piece{Leak: leak}
		for len(all) > 0 && len(in.People) < atOnce {
			in.People, all = append(in.People, all[0].Value.Person), all[1:]
		}
		out = append(out, ask("safety.tell-reached", "", &in))
	}
	return out, err
}

func tellReached() care.Action {
	return care.Do(act("safety.tell-reached", "给受影响的人发通知", care.InCounty, care.System), func(d *care.Deed, in Piece) error {
		for _, id := range in.People {
			w, _, err := care.Read(d, ReachedKind, reachedRef(in.Leak, id).ID)
			if err != nil {
				return err
			}
			if w.State != Listed {
				continue
			}
			if err := tell(d, &w); err != nil {
				return err
			}
		}
		return nil
	})
}

func tell(d *care.Deed, w *Reached) error {
	p, _, err := care.Read(d, care.ResidentKind, w.Person)
	if err != nil {
		return err
	}
	n := care.Notice{Person: w.Person, About: reachedRef(w.Leak, w.Person), Reason: "leak", Path: "/safety/told/" + string(w.Leak),
		Text: "您的个人信息可能泄露了，请到村卫生站的自助机看“我的通知”，或者问村医。我们不会向您要密码和验证码。"}
	if err := care.Notify(d, n); err != nil {
		return err
	}
	w.State, w.Told = Sent, d.Now()
	if p.Phone == "" || !p.Notices.SMS {
		w.State, w.Told = Waiting, time.Time{}
	}
	if err := care.Put(d, ReachedKind, reachedRef(w.Leak, w.Person).ID, w); err != nil || w.State != Waiting || w.Home == "" {
		return err
	}
	t := care.Task{Reason: "leak", For: care.Doctor, Site: w.Home, About: LeakKind.Ref(w.Leak), Path: "/safety/visits", Words: "有居民的个人信息可能泄露，他们不收短信，请在“要当面告知的人”里看名单"}
	return t.Open(d, visitTask(w.Leak, w.Home), protocol.SiteScope(w.Home))
}

func visitTask(leak care.ID, site protocol.Site) care.ID { return "leak-" + leak + "-" + care.ID(site) }

// Having is the input of safety.told: who heard of a leak from whom.
type Having struct {
	Leak   care.ID `json:"leak"`
	Person care.ID `json:"person"`
}

// Subject implements care.Subjected.
func (in Having) Subject() protocol.ID { return in.Person }

// told writes down that somebody knows: they read it at the kiosk, or their village doctor told them. The doctor's task ends with
// the last one here.
func told() care.Action {
	return care.Do(act("safety.told", "知道了信息泄露", care.Everywhere, care.Resident, care.Doctor), func(d *care.Deed, in Having) error {
		w, _, err := care.Read(d, ReachedKind, reachedRef(in.Leak, in.Person).ID)
		if errors.Is(err, protocol.ErrNotFound) || err == nil && (w.State == Listed || w.State == Knows) {
			return protocol.Refuse("told-already", "这位居民不在名单上，或者已经告知过").Offer("/safety/visits")
		}
		if err != nil {
			return err
		}
		w.State, w.Told, w.By = Knows, d.Now(), d.Actor.ID
		_, err = care.Write(d, ReachedKind, protocol.Draft{Ref: reachedRef(in.Leak, in.Person), Subject: in.Person}, &w)
		return err
	})
}
