package care

import (
	"fmt"
	"time"

	"xiangyi/protocol"
)

// As is the same transaction with another author and time of care, so that the functions of ordinary entry can write a
// record anew. The Change still names the real actor and time. A zero time is now.
func (d *Deed) As(author ID, at time.Time) *Deed {
	restating := *d
	restating.RequestScope = d.fork()
	restating.Actor.ID, restating.at = author, at
	return &restating
}

// RunForm runs another action on a form's values, within this transaction: as the same actor, with all of that action's
// checks, and at a time of care as in Request.At. Reactions that follow the other action by name do not see it.
func (d *Deed) RunForm(name protocol.ActionName, values map[string][]string, at time.Time) error {
	a, ok := d.engine.actions[name]
	if !ok || a.Place != 0 && a.Place&d.engine.place == 0 {
		return fmt.Errorf("run %s: there is no such action here", name)
	}
	raw, err := a.FromForm(values)
	if err != nil {
		return err
	}
	in := a.read(raw)
	in.at = at.UTC()
	return d.engine.checkAndRun(&a, d.beneath(ruleRetractions), d.Actor, in)
}

// ScanOwnWrites lets the action's further scans find the records that it has created, at every kind of site.
func (d *Deed) ScanOwnWrites() {
	if d.has(ruleWrites) {
		d.writes.scansCreated = true
	}
}

// WritesLeft is how many more writes fit the action's Change.
func (d *Deed) WritesLeft() int {
	if d.has(ruleWrites) {
		return protocol.MaxWrites - len(d.writes.written)
	}
	return protocol.MaxWrites
}
