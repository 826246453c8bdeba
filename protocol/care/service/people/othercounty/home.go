package othercounty

import (
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/neighbour"
	"xiangyi/protocol/seal"
)

const (
	// late is for how long after a visit its records may still come from a station whose line was down.
	late = 14 * 24 * time.Hour
	// settled is how long nothing new must have come before a visit is written home: one letter, not ten.
	settled = 3 * time.Minute
)

// Look names another county's look that is to be answered.
type Look struct {
	Outside care.ID `json:"outside"`
}

// mostTold bounds what an answer holds: it must fit one record of the county that asked.
const mostTold = 40 << 10

// tell shows what another county is told. That it was shown, and how much, is on record like any look.
func tell(roster []care.Service) care.View {
	return care.Show(care.View{
		Name: Tell, Roles: []care.Role{care.System}, Purpose: care.ForCare, Place: care.InCounty, Personal: true,
	}, func(l *care.Look, in Look) (Reply, error) {
		o, _, err := care.Read(l, care.OutsideKind, in.Outside)
		if errors.Is(err, protocol.ErrNotFound) || err == nil && !l.Now().Before(o.Until) {
			return Reply{}, refuse(Stale)
		}
		if err != nil {
			return Reply{}, err
		}
		p, _, err := care.Read(l, care.ResidentKind, o.Person)
		if err != nil {
			return Reply{}, err
		}
		out := Reply{Ask: in.Outside[len(o.County)+1:], Name: p.Name, Sex: p.Sex, Born: p.Birth}
		if out.Home, err = care.PlaceName(l, p.Home); err != nil {
			return out, err
		}
		all, err := care.ToldOf(l, roster, o.Person)
		out.Told = within(all, mostTold)
		out.More = len(all) - len(out.Told)
		l.Saw(o.Person, len(out.Told))
		return out, err
	})
}

// within keeps the newest that fit so many bytes.
func within(all []care.Told, most int) []care.Told {
	for i := range all {
		v, err := protocol.Encode(&all[i])
		if most -= len(v); err != nil || most < 0 {
			return all[:i]
		}
	}
	return all
}

// found lists what was found here on a visit, the newest first.
func found(r protocol.Reader, roster []care.Service, a *Ask) ([]care.Told, error) {
	all, err := care.ToldOf(r, roster, a.Person)
	return within(slices.DeleteFunc(all, func(t care.Told) bool { return t.At.Before(a.At.Add(-freshSignIn)) || t.At.After(a.Until) }), mostTold), err
}

// chores are what time makes due in the county: visits to write home, and answers to let go.
func chores(roster []care.Service) func(protocol.Reader) ([]care.Request, error) {
	var last atomic.Int64 // when visits were looked at before
	return func(r protocol.Reader) ([]care.Request, error) {
		if r.Site() != protocol.County {
			return nil, nil
		}
		var out []care.Request
		over, err := care.All(r, AnswerKind, AnswersByState.Where("kept").Before(r.Now()))
		if err != nil {
			return nil, err
		}
		for i := range over {
			out = append(out, request("away.forget", &Which{over[i].Ref.ID}))
		}
		before := time.Unix(last.Load(), 0)
		asks, err := care.All(r, AskKind, AllAsks.Since(r.Now().Add(-late)))
		for i := 0; i < len(asks) && err == nil; i++ {
			a, v := &asks[i].Value, (*Visit)(nil)
			// After the visit little comes any more: each is looked at once an hour.
			if r.Now().After(a.Until.Add(settled)) && r.Now().Sub(a.At)/time.Hour == before.Sub(a.At)/time.Hour {
				continue
			}
			if v, err = due(r, roster, a); v != nil {
				q := request(WriteHome, &Which{v.Ask})
				q.Key, err = v.key(r)
				out = append(out, q)
			}
		}
		if err == nil {
			last.Store(r.Now().Unix())
		}
		return out, err
	}
}

// noted has a doctor's word leave soon, not at the next look at all visits.
func noted() care.Reaction {
	return care.Reaction{Name: "away.noted", Place: care.InCounty, On: []protocol.ActionName{Note}, Do: func(_ protocol.Reader, c protocol.Change) ([]care.Request, error) {
		return []care.Request{request(WriteHome, &Which{c.About().ID})}, nil
	}}
}

func request(name protocol.ActionName, in any) care.Request {
	raw, err := protocol.Encode(in)
	if err != nil {
		panic(err) // the inputs are ours
	}
	return care.Request{Actor: care.Machine("away"), Name: name, Input: raw}
}

// key makes a second asking harmless: of the same visit, behind what went before.
func (v *Visit) key(r protocol.Reader) (string, error) {
	now, err := protocol.Encode(v)
	rec, err2 := r.Get(VisitKind.Ref(v.Ask))
	if errors.Is(err2, protocol.ErrNotFound) {
		err2 = nil
	} else if err2 == nil {
		now = append(now, rec.Head().Rev.String()...)
	}
	return "away.home:" + seal.Sum(now).String()[:32], errors.Join(err, err2)
}

// due gives what should be written home and was not; nil: nothing. It goes only where the person's county knows them.
func due(r protocol.Reader, roster []care.Service, a *Ask) (*Visit, error) {
	if a.State != Told {
		return nil, nil
	}
	told, err := found(r, roster, a)
	if err != nil || len(told) == 0 && a.Note == "" || len(told) > 0 && r.Now().Sub(told[0].At) < settled {
		return nil, err
	}
	v := &Visit{Ask: a.Ask, Person: a.Person, County: a.County, Place: a.Place, Doctor: a.Doctor, At: a.At, Told: told, Note: a.Note}
	was, _, err := care.Read(r, VisitKind, a.Ask)
	if errors.Is(err, protocol.ErrNotFound) {
		return v, nil
	}
	if err != nil {
		return nil, err
	}
	before, err1 := protocol.Encode(&was)
	now, err2 := protocol.Encode(v)
	if string(before) == string(now) {
		v = nil
	}
	return v, errors.Join(err1, err2)
}

// writeHome puts down what goes home. The connector takes it from here.
func writeHome(roster []care.Service) care.Action {
	return care.Do(care.Action{
		Name: WriteHome, Title: "把就诊记录送回居民所在县", Roles: []care.Role{care.System},
		Purpose: care.ForCare, Lane: protocol.Clinical, Place: care.InCounty,
	}, func(d *care.Deed, in Which) error {
		a, _, err := care.Read(d, AskKind, in.Ask)
		if errors.Is(err, protocol.ErrNotFound) {
			return protocol.Refuse("no-ask", "没有这次查询")
		}
		if err != nil {
			return err
		}
		v, err := due(d, roster, &a)
		if err != nil || v == nil {
			return err
		}
		_, err = care.Write(d, VisitKind, protocol.Draft{Ref: VisitKind.Ref(in.Ask), Subject: a.Person}, v)
		return err
	})
}

// come takes what another county found about one of ours, which it had asked about before.
func come() care.Action {
	return care.Do(care.Action{
		Name: Come, Title: "收到外县就诊记录", Roles: []care.Role{care.System},
		Purpose: care.ForCare, Lane: protocol.Clinical, Place: care.InCounty,
	}, func(d *care.Deed, in Post) error {
		var v Visit
		n, err := in.read(d, AboutVisit, longBody, &v)
		if err != nil {
			return err
		}
		o, _, err := care.Read(d, care.OutsideKind, outsideRef(n.Name, v.Ask).ID)
		if errors.Is(err, protocol.ErrNotFound) {
			return refuse(Nobody)
		}
		if err != nil {
			return err
		}
		v.Person, v.County, v.Came, v.Title = o.Person, neighbour.Name(o.County), true, o.Title
		ref := VisitKind.Ref(OutsideID(n.Name, v.Ask))
		if same, err := there(d, ref, &v); same || err != nil {
			return err
		}
		if _, err := care.Write(d, VisitKind, protocol.Draft{Ref: ref, Subject: o.Person}, &v); err != nil {
			return err
		}
		return care.Notify(d, care.Notice{Person: o.Person, About: ref, Reason: "away-visit", Text: "您在外县就诊的记录已经送到本县，村医可以看到。"})
	})
}

// there reports whether a visit came before, just so: its receipt was lost.
func there(r protocol.Reader, ref protocol.Ref, v *Visit) (bool, error) {
	rec, err := r.Get(ref)
	if errors.Is(err, protocol.ErrNotFound) {
		return false, nil
	}
	now, err2 := protocol.Encode(v)
	return err == nil && string(rec.Head().Value) == string(now), errors.Join(err, err2)
}
