package fleet

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Trouble is the input of fleet.halt and fleet.redirect.
type Trouble struct {
	Rollout care.ID       `json:"rollout"`
	Site    protocol.Site `json:"site"`
}

// halt pauses a rollout and tells the administrators, so that no other station meets the fault before a person looked.
// Each station does that once: resuming goes on without it.
func halt() care.Action {
	return care.Do(systemStep("fleet.halt", "有站点升级失败，自动暂停"), func(d *care.Deed, in Trouble) error {
		return changeUpdate(d, in.Rollout, []State{Running, Paused}, func(u update) error {
			v := u.main()
			if slices.Contains(v.Failed, in.Site) {
				return errWrongState()
			}
			v.State, v.Reason, v.Failed = Paused, string(in.Site), append(v.Failed, in.Site)
			subject := string(u.versionFor(in.Site)) + " " + string(in.Site)
			return announce(d, Announcement{Event: trialFailed, Subject: subject})
		})
	})
}

// untried is the rollout of the next architecture that a station has not been offered, or nil.
func (u update) untried(site protocol.Site) *Rollout {
	next := u.index(u.versionFor(site)) + 1
	if next == len(u.architectures()) {
		return nil
	}
	return &u[next].Value
}

// redirect offers a station the next architecture's package. The county learns an architecture only by a refusal.
func redirect() care.Action {
	return care.Do(systemStep("fleet.redirect", "改用另一种架构的升级包"), func(d *care.Deed, in Trouble) error {
		return changeUpdate(d, in.Rollout, []State{Running, Paused}, func(u update) error {
			next := u.untried(in.Site)
			if next == nil {
				return errWrongState()
			}
			next.Waves[0].Sites = append(next.Waves[0].Sites, in.Site)
			return nil
		})
	})
}

// stationFailed answers a station's report that it rolled back or refused what it was ordered to run.
func stationFailed() care.Reaction {
	return care.Reaction{
		Name:  "fleet-halt",
		Place: care.InCounty,
		On:    []protocol.ActionName{Report},
		Do: func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
			for _, w := range c.Writes {
				if w.Ref.Kind != KindSoftware {
					continue
				}
				var s Software
				if err := w.Decode(&s); err != nil {
					return nil, err
				}
				return answerFailure(r, &s)
			}
			return nil, nil
		},
	}
}

func answerFailure(r protocol.Reader, s *Software) ([]care.Request, error) {
	failed := s.Step == RolledBack || s.Step == Refused
	if !failed || s.upToDate(s.Wanted) {
		return nil, nil
	}
	all, err := newest(r)
	if err != nil {
		return nil, err
	}
	order := of(all, s.Site)
	if order == nil || order.Value.Version != s.Wanted {
		return nil, nil
	}
	u := updateOf(all, cmp.Or(order.Value.Parent, order.Ref.ID))
	if u == nil || slices.Contains(u.main().Failed, s.Site) {
		return nil, nil
	}
	if s.Reason == ReasonWrongTarget && u.untried(s.Site) != nil {
		return systemRequest("fleet.redirect", Trouble{u.id(), s.Site})
	}
	return systemRequest("fleet.halt", Trouble{u.id(), s.Site})
}
