package consult

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
)

func applyStop(r protocol.Reader, c *consultation.Case) error {
	if c.State == consultation.Closed {
		return nil
	}
	s, _, err := care.Read(r, consultation.StopKind, c.ID)
	if errors.Is(err, protocol.ErrNotFound) {
		return nil
	}
	c.State, c.Outcome, c.Cause, c.Closed = consultation.Closed, s.Outcome, s.Cause, s.At
	return err
}

func stopCase(d *care.Deed, c *consultation.Case, outcome consultation.Outcome, cause string) error {
	draft := protocol.Draft{Ref: consultation.StopKind.Ref(c.ID), Subject: c.Person}
	_, err := care.Write(d, consultation.StopKind, draft, &consultation.Stop{Outcome: outcome, Cause: cause, At: d.Now()})
	return err
}

func cancelAction() care.Action {
	a := careAction("consult.cancel", "取消问诊", care.Everywhere, care.Roles(care.Resident, care.Doctor))
	return care.Do(a, func(d *care.Deed, in ByCase) error {
		c, err := joinCase(d, in.Case)
		if err != nil {
			return err
		}
		if err := c.NeedState(consultation.Unpaid, consultation.Queued); err != nil {
			return err
		}
		return stopCase(d, c, consultation.Cancelled, "")
	})
}
