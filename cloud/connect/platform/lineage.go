package platform

import (
	"cmp"
	"fmt"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// lineage places a revision among those that the platform holds, or may hold.
type lineage struct {
	this, newest *protocol.Head
	previous     *protocol.Head // nil if it holds no earlier one
	superseded   bool           // it holds a later one
}

func (p *Platform) lineage(r protocol.Reader, it connect.Item) (l lineage, err error) {
	history, err := r.History(it.Ref)
	if err != nil {
		return l, err
	}
	for i := range history {
		l.newest = &history[i]
		d, err := care.ReadOrNone(r, care.DeliveryKind, care.DeliveryRef(p.Name(), l.newest.Rev).ID)
		switch {
		case err != nil:
			return l, err
		case l.newest.Rev == it.Rev:
			l.this = l.newest
		case l.this != nil:
			l.superseded = l.superseded || d.State == care.DeliveryAcknowledged
		case d.State == care.DeliveryAcknowledged, d.State == care.DeliveryInDoubt:
			l.previous = l.newest
		}
	}
	if l.this == nil {
		return l, fmt.Errorf("revision %s: %w", it.Rev, protocol.ErrNotFound)
	}
	return l, nil
}

// registered reports whether the platform has accepted anything about the records.
func (p *Platform) registered(r protocol.Reader, refs ...protocol.Ref) (yes bool, err error) {
	for _, ref := range refs {
		all, readErr := care.Deliveries(r, ref)
		err = cmp.Or(err, readErr)
		for i := range all {
			yes = yes || all[i].To == p.Name() && all[i].State == care.DeliveryAcknowledged
		}
	}
	return yes, err
}
