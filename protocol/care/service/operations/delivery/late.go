package delivery

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Late is the oldest thing for a far side that stands in one state and did not arrive.
type Late struct {
	To    care.ID            `json:"to"`
	State care.DeliveryState `json:"state"`
	Since time.Time          `json:"since"`
}

// Oldest lists them, at most one for each far side and state: for who looks after the county.
func Oldest(r protocol.Reader) (out []Late, err error) {
	all, err := systems(r)
	if err != nil {
		return nil, err
	}
	for _, side := range all {
		for _, o := range open {
			if o.state == Accepted || o.state == Withheld {
				continue // neither a phone that is switched off nor a resident's decision is an outage
			}
			f, found, err := care.One(r, care.DeliveryKind, care.DeliveriesByState.Where(string(side.name), string(o.state)))
			if err != nil {
				return nil, err
			}
			if found {
				out = append(out, Late{side.name, o.state, f.Value.At})
			}
		}
	}
	return out, nil
}
