package consult

import (
	"bytes"
	"cmp"
	"errors"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Stop ends a case from the requester's side, also offline. If the county closed the case first, that stands.
// ID: the case.
type Stop struct {
	Outcome Outcome       `json:"outcome"` // Cancelled or RedFlag
	Cause   string        `json:"cause,omitempty"`
	At      time.Time     `json:"at"`
	Rest    protocol.Rest `json:",unknown"`
}

func stopRef(id care.ID) protocol.Ref { return protocol.Ref{Kind: KindStop, ID: id} }

func (c *Case) applyStop(r protocol.Reader) error {
	if c.State == Closed {
		return nil
	}
	s, _, err := care.Read[Stop](r, stopRef(c.ID))
	if errors.Is(err, protocol.ErrNotFound) {
		return nil
	}
	c.State, c.Outcome, c.Cause, c.Closed = Closed, s.Outcome, s.Cause, s.At
	return err
}

func (c *Case) stop(d *care.Deed, outcome Outcome, cause string) error {
	draft := protocol.Draft{Ref: stopRef(c.ID), Subject: c.Person}
	_, err := care.Write(d, draft, &Stop{Outcome: outcome, Cause: cause, At: d.Now()})
	return err
}

// mergeStops prefers a red flag, then the earlier.
func mergeStops(a, b protocol.Value) (protocol.Value, bool) {
	var x, y Stop
	if protocol.Decode(a, &x) != nil || protocol.Decode(b, &y) != nil {
		return nil, false
	}
	if cmp.Or(trueFirst(x.Outcome == RedFlag, y.Outcome == RedFlag), x.At.Compare(y.At), bytes.Compare(a, b)) > 0 {
		return b, true
	}
	return a, true
}

func cancelAction() care.Action {
	a := careAction("consult.cancel", "取消问诊", care.Everywhere, care.Roles(care.Resident, care.Doctor))
	return care.Do(a, func(d *care.Deed, in ByCase) error {
		c, err := joinCase(d, in.Case)
		if err != nil {
			return err
		}
		if err := c.needState(Unpaid, Queued); err != nil {
			return err
		}
		return c.stop(d, Cancelled, "")
	})
}
