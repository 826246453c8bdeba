package identity

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// movedTasks sends on the tasks that a former home had before the county completed a move, however late they arrive.
// What that station gets afterwards stays, since the person is a visitor there.
var movedTasks = care.Derivation{
	Kind:   care.KindTask,
	Source: care.KindResident,
	Action: care.Action{
		Name: "identity.reconcile-tasks", Title: "向迁入站点移交待办", Purpose: care.ForIdentity, Lane: protocol.Clinical,
	},
	Reconcile: reconcileMovedTasks,
}

func reconcileMovedTasks(d *care.Deed, person care.ID) error {
	p, err := care.ReadOrNone(d, care.ResidentKind, person)
	if err != nil {
		return err
	}
	if p.Moved.IsZero() {
		return nil
	}
	records, err := care.StoredRecords(d, person)
	if err != nil {
		return err
	}
	former, err := formerHomes(d, records, p.Home)
	if err != nil {
		return err
	}
	open, err := tasksThatFollow(d, person, former)
	if err != nil {
		return err
	}
	var missed []care.Found[care.Task]
	for _, f := range open {
		left, err := heldSince(d, care.FollowRef(f.Value.Site, f.Value.Person), func(stored *care.Follow) bool {
			follow := stored.WithoutTownship()
			return follow.Ended || !follow.Until.IsZero()
		})
		if err != nil {
			return err
		}
		assigned, err := heldSince(d, f.Ref, func(t *care.Task) bool { return t.State == "open" && t.Site == f.Value.Site })
		if err != nil {
			return err
		}
		if assigned < left && !f.Conflicted() { // a merge is a further write
			missed = append(missed, f)
		}
	}
	return handOverTasks(d, missed, p.Home)
}

// heldSince finds the revision since which a condition has held for a record. It is zero if it does not hold now.
func heldSince[T any](r protocol.Reader, ref protocol.Ref, holds func(*T) bool) (since protocol.HLC, _ error) {
	history, err := r.History(ref)
	if err := ignoreMissing(err); err != nil {
		return 0, fmt.Errorf("read the history of a %s: %w", ref.Kind, err)
	}
	for _, h := range slices.Backward(history) {
		var v T
		if err := h.Decode(&v); err != nil {
			return 0, err
		}
		if !holds(&v) {
			break
		}
		since = h.HLC
	}
	return since, nil
}

// handOverTasks leaves urgent tasks ringing at their station too: the new home may be offline, and the patient not there.
func handOverTasks(d *care.Deed, open []care.Found[care.Task], home protocol.Site) error {
	for i := range open {
		if t := &open[i].Value; t.Now {
			t.Also = slices.DeleteFunc(t.Stations(), func(site protocol.Site) bool { return site == home })
		}
	}
	return transferTasks(d, open, home)
}
