package care

import (
	"context"

	"xiangyi/protocol"
)

// ForWards runs read once for each person on whose behalf a resident could open a view, with the rights and masking
// that they would have after switching to that person. It does nothing while they already act for somebody.
func (l *Look) ForWards(view protocol.ActionName, read func(ward *Look) error) error {
	if l.Actor.Role != Resident || ActsForAnother(l.Actor) {
		return nil
	}
	related, err := All(l, RelationKind, RelationsByGuardian.For(l.Actor.ID))
	if err != nil {
		return err
	}
	v := l.engine.views[view]
	for _, rel := range related {
		proxy := l.Actor
		proxy.For = rel.Value.Ward
		ward := l.another().forView(&v, proxy, nil)
		ward.applyClearance(&v)
		err := v.admits(ward.beneath(ruleClearance), proxy)
		if err == nil {
			err = read(ward)
		}
		if err != nil && !IsRefusal(err) {
			return err
		}
		if ward.count > 0 {
			order := protocol.Order{Actor: ward.Actor, Action: v.Name, Purpose: v.Purpose, Lane: protocol.Administrative}
			order.Actor.Under = ""
			l.wards = append(l.wards, *ward.audited(order))
		}
	}
	return nil
}

// auditWards records what ForWards read, under each ward.
func (l *Look) auditWards(ctx context.Context) error {
	for _, order := range l.wards {
		if err := l.engine.note(ctx, order, protocol.Seen, ""); err != nil {
			return err
		}
	}
	return nil
}
