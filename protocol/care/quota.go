package care

import (
	"time"

	"xiangyi/protocol"
)

// Quota limits what residents do for one person. Staff are not limited, so the village doctor can always step in.
// It counts the records that a site has: an offline station and the county each allow the whole quota.
type Quota struct {
	Most  int
	Words string // zh-CN refusal, with %d for Most
	Next  string // a page that offers a way on
	Used  func(r protocol.Reader, person ID) (int, error)
}

// Daily counts a person's records of the last 24 hours, by the kind's index "person" in order of creation.
func Daily(kind protocol.Kind) func(protocol.Reader, ID) (int, error) {
	return func(r protocol.Reader, person ID) (int, error) {
		return Tally(r, ByPerson(kind).For(person).Since(r.Now().Add(-24*time.Hour)))
	}
}

// Limit makes an action obey the quota, for the person whom the resident is or acts for.
func (q Quota) Limit(a Action) Action {
	run := a.run
	a.run = func(d *Deed, in any) error {
		if err := q.Check(d, Self(d.Actor)); err != nil {
			return err
		}
		return run(d, in)
	}
	return a
}

// Check refuses when the quota is used up. It is for a step that several actions share, or that an emergency skips.
func (q Quota) Check(d *Deed, person ID) error {
	if d.Actor.Role != Resident {
		return nil
	}
	used, err := q.Used(d, person)
	if err != nil || used < q.Most {
		return err
	}
	return protocol.Refuse("too-many", q.Words, q.Most).Offer(q.Next)
}
