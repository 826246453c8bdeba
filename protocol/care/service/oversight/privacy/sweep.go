package privacy

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/seal"
)

// What was written down while people were served (notices, prints, queues at the instruments) is kept for three
// years and then destroyed, also of somebody who goes on coming (PIPL 19, 47). Nobody need say so: the clerk of the
// county's leader goes through everybody once a month. Care's own records wait for two people's word (destroy.go).

// KindSweep is the kind of the one record that says how far the clerk is.
const KindSweep protocol.Kind = "destruction-round"

const sweepID care.ID = "county"

// Sweep is one round; those before are in its history.
type Sweep struct {
	After  time.Time     `json:"after,omitzero"` // who registered from this time on comes next
	Began  time.Time     `json:"began"`
	Next   time.Time     `json:"next,omitzero"` // the next round, when this one is over
	Gone   int           `json:"gone,omitzero"` // revisions destroyed
	Digest string        `json:"digest"`        // SM3 over the names of all of them, round after round
	Rest   protocol.Rest `json:",unknown"`
}

var SweepKind = care.Declare[Sweep](KindSweep, protocol.ClassInternal, protocol.RetainAudit,
	care.Kind{Decider: care.Security})

const (
	betweenSweeps = 30 * 24 * time.Hour
	// sweptAtOnce is how many people one look goes through: more than one Change can register, who all have one time.
	sweptAtOnce = 2 * protocol.MaxWrites
)

// sweep lists what the clerk does next: pieces to destroy of a few people, or the step to the next ones.
func (k kept) sweep(r protocol.Reader) (out []care.Request, err error) {
	s, err := care.ReadOrNone(r, SweepKind, sweepID)
	if err != nil || care.NextRunPending(r.Now(), s.Next, betweenSweeps) {
		return nil, err
	}
	if !s.Next.IsZero() {
		s.After = time.Time{}
	}
	long := r.Now().AddDate(-protocol.RetainOperational.Years(), 0, 0)
	people, more, err := care.First(r, care.ResidentKind, care.ResidentsByRecent.Since(s.After).Before(long), sweptAtOnce)
	if err != nil {
		return nil, err
	}
	begun, err := care.All(r, DestructionKind, DestructionsByState.Where(Begun))
	if err != nil {
		return nil, err
	}
	for i := range people {
		if slices.ContainsFunc(begun, func(f care.Found[Destruction]) bool { return slices.Contains(f.Value.names(), people[i].Ref.ID) }) {
			continue // all of theirs is on its way out
		}
		over, err := k.served(r, people[i].Ref.ID)
		if err != nil {
			return nil, err
		}
		for len(over) > 0 && len(out) < mostPieces {
			n := min(len(over), protocol.MostDestroyed)
			out, over = append(out, step(&Stride{Person: people[i].Ref.ID, Revisions: over[:n]})), over[n:]
		}
	}
	switch {
	case len(out) > 0:
		return out, nil
	case !more:
		return append(out, step(&Stride{Over: true})), nil
	}
	return append(out, step(&Stride{After: people[len(people)-1].Value.Registered})), nil
}

// served names the revisions of a person that were written while serving them and whose time is over. A record goes as
// a whole, and one that says how something stands is needed as long as it does.
func (k kept) served(r protocol.Reader, person care.ID) (out []string, err error) {
	names, err := care.Names(r, person)
	if err != nil || names[0] != person { // with the record that people open
		return nil, err
	}
	if hold, err := OnHold(r, person); hold || err != nil {
		return nil, err
	}
	all, err := about(r, names)
	for from, to := 0, 0; from < len(all); from = to {
		over := true
		for to = from; to < len(all) && all[to].Ref == all[from].Ref; to++ {
			over = over && all[to].Retention.Years() == protocol.RetainOperational.Years() && !stays(&all[to], r.Now())
		}
		if kind := k.kind(all[from].Ref.Kind); !over || kind == nil || kind.Stands {
			continue
		}
		for _, h := range all[from:to] {
			out = append(out, h.Rev.String())
		}
	}
	return out, err
}

// Stride is the input of privacy.sweep: revisions to destroy, who comes next, or the end of the round.
type Stride struct {
	Person    care.ID   `json:"of,omitempty"` // whose revisions they are
	Revisions []string  `json:"revisions,omitempty"`
	After     time.Time `json:"after,omitzero"`
	Over      bool      `json:"over,omitzero"`
}

func step(in *Stride) care.Request {
	raw, err := protocol.Encode(in)
	if err != nil {
		panic(err) // the input is ours
	}
	return care.Request{Actor: care.Machine("privacy"), Name: "privacy.sweep", Input: raw}
}

func sweep() care.Action {
	return care.Do(care.Action{Name: "privacy.sweep", Title: "销毁满 3 年的办事记录", Roles: []care.Role{care.System}, Purpose: care.ForOperations,
		Lane: protocol.Administrative, Place: care.InCounty}, func(d *care.Deed, in Stride) error {
		if in.Person != "" { // a hold may have been placed since the revisions were listed
			if hold, err := OnHold(d, in.Person); hold || err != nil {
				return err
			}
		}
		s, err := care.ReadOrNone(d, SweepKind, sweepID)
		if err != nil {
			return err
		}
		if s.Began.IsZero() || !s.Next.IsZero() {
			s.Began, s.Next, s.After, s.Gone = d.Now(), time.Time{}, time.Time{}, 0
		}
		if len(in.Revisions) > 0 {
			n, err := end(d, in.Revisions)
			if err != nil {
				return err
			}
			sum := []byte(s.Digest)
			for _, rev := range in.Revisions[:n] {
				sum = append(append(sum, rev...), 0)
			}
			s.Gone, s.Digest = s.Gone+n, seal.Sum(sum).String()
		}
		if !in.After.IsZero() {
			s.After = in.After
		}
		if in.Over {
			s.Next = d.Now().Add(betweenSweeps)
		}
		return care.Put(d, SweepKind, sweepID, &s)
	})
}
