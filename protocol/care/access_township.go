package care

import (
	"bytes"
	"slices"

	"xiangyi/protocol"
)

// A township's node holds its villages' residents so that it can serve them offline. Until they check in, its staff
// see who they are, and otherwise only what the node would have received without holding them.

// AtTownship reports whether a reader is that of a township's node.
func AtTownship(r protocol.Reader) (bool, error) {
	if r.Site() == protocol.County {
		return false, nil
	}
	_, here, err := OrganisationAt(r, r.Site())
	return here.IsTownship(), err
}

// onlyHeld reports whether FollowTownship is this site's only basis for a person.
func onlyHeld(r protocol.Reader, person ID) (held bool, _ error) {
	if person == "" || r.Site() == protocol.County {
		return false, nil
	}
	names, err := Names(r, person)
	if err != nil {
		return false, err
	}
	for _, id := range names {
		f, err := FollowOf(r, r.Site(), id)
		if err != nil {
			return false, err
		}
		for _, b := range f.Bases {
			if b.Type == FollowTownship {
				held = true
			} else if b.Type != FollowLinked && b.Stands(r.Now()) {
				return false, nil
			}
		}
	}
	return held, nil
}

// HeldForVillage reports whether a revision is at a township's node only because its subject lives in one of the
// villages. Code that runs as the system, outside the access rule, must leave such a record to the village.
func HeldForVillage(r protocol.Reader, h *protocol.Head) (bool, error) {
	if concernsTownship(h, r.Site()) {
		return false, nil
	}
	return onlyHeld(r, h.Subject)
}

// concernsTownship is concernsStation for minted IDs alone. A township's site may equal its organisation's ID, with
// which the IDs of its prices and schedules begin.
func concernsTownship(h *protocol.Head, site protocol.Site) bool {
	if h.Site == site || slices.Contains(h.Scopes, protocol.SiteScope(site)) {
		return true
	}
	if !concernsStation(h, site) {
		return false
	}
	mintedHere := func(text []byte) bool { return ID(text) != h.Subject && ID(text).MintedAt() == site }
	return h.Ref.ID.MintedAt() == site || slices.ContainsFunc(bytes.Split(h.Value, []byte(`"`)), mintedHere)
}

func (g *guard) atTownship() (bool, error) {
	if g == nil || !allowed(Staff, g.who.Role) {
		return false, nil
	}
	return g.once("township", "", func() (bool, error) { return AtTownship(g.records) })
}

// onlyHeld binds every role of the staff. Residents go by stationAccess.
func (g *guard) onlyHeld(person ID) (bool, error) {
	if township, err := g.atTownship(); !township {
		return false, err
	}
	return g.once("held", person, func() (bool, error) { return onlyHeld(g.records, person) })
}

// checkHeld refuses a record that is HeldForVillage. Not even an open alarm admits it, since that is the village's.
func (g *guard) checkHeld(h *protocol.Head) error {
	held, err := g.onlyHeld(h.Subject)
	if !held || concernsTownship(h, g.records.Site()) {
		return err
	}
	return notCheckedIn()
}

func notCheckedIn() error {
	return protocol.Refuse("visit-only", "这位居民还没有在本院签到。签到或刷身份证后才能查看")
}

// limitTimeline has a list of what was done in a period skip the villages' records, which outnumber the node's own.
func (g *guard) limitTimeline(q *protocol.Query) (err error) {
	if g.isTimeline(q) {
		q.Local, err = g.atTownship()
	}
	return err
}

// isTimeline reports whether a query asks for everybody's health records of a period.
func (p *policy) isTimeline(q *protocol.Query) bool {
	chronological := func(x protocol.Index) bool { return x.Name == q.Index && x.Time == "at" }
	ofPeriod := len(q.Match) == 0 || !q.From.IsZero() && ID(q.Match[0]).MintedAt() == ""
	return ofPeriod && p.health[q.Kind] && p.personOf(q) == "" && slices.ContainsFunc(p.indexes[q.Kind], chronological)
}

// checkHeldRow is checkHeld for a row of a scan across patients, which may have come without its subject.
func (g *guard) checkHeldRow(rec protocol.Record, shut bool) error {
	township, err := g.atTownship()
	if !township || slices.Contains(identityKinds, rec.Ref.Kind) {
		return err
	}
	if shut {
		if rec, err = g.store.Get(rec.Ref); err != nil {
			return err
		}
	}
	return g.checkHeld(rec.Head())
}

type reactionFunc = func(protocol.Reader, protocol.Change) ([]Request, error)

// unlessHeld drops a reaction's answer to a Change whose personal records are all HeldForVillage.
func unlessHeld(do reactionFunc) reactionFunc {
	return func(r protocol.Reader, c protocol.Change) ([]Request, error) {
		requests, err := do(r, c)
		if err != nil {
			return nil, err
		}
		answer := requests
		for n, w := range c.Writes {
			if w.Subject == "" || len(requests) == 0 {
				continue
			}
			if held, err := HeldForVillage(r, &protocol.Head{Rev: c.Rev(n), Write: w}); !held {
				return requests, err
			}
			answer = nil
		}
		return answer, nil
	}
}
