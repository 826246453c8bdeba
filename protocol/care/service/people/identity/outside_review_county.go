package identity

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// decidedChanges is the input of identity.complete-review.
type decidedChanges struct {
	Changes []care.ID `json:"changes"`
}

func followReviews() care.Reaction {
	return care.Reaction{
		Name: "identity.reviews", Place: care.InCounty, Unread: true, On: []protocol.ActionName{"identity.review-change"},
		Do: func(_ protocol.Reader, c protocol.Change) ([]care.Request, error) {
			var in decidedChanges
			for _, w := range c.Writes {
				if w.Ref.Kind == care.KindIdentityChange {
					in.Changes = append(in.Changes, w.Ref.ID)
				}
			}
			if len(in.Changes) == 0 {
				return nil, nil
			}
			return []care.Request{request(care.Machine("identity"), "identity.complete-review", &in, "")}, nil
		},
	}
}

// completeReview makes or undoes the links that were decided, and closes the tasks that have nothing left to decide.
func completeReview() care.Action {
	return care.Do(countyAction("identity.complete-review", "落实站外修改的核实结果"), func(d *care.Deed, in decidedChanges) error {
		var changes []care.IdentityChange
		for _, id := range in.Changes {
			c, _, err := care.Read(d, care.IdentityChangeKind, id)
			if err != nil {
				return err
			}
			changes = append(changes, c)
		}
		for _, c := range changes {
			if err := closeIfDecided(d, &c); err != nil {
				return err
			}
		}
		for _, c := range changes {
			if !isLink(c) || !care.AltersRecord(&c) {
				continue
			}
			if err := applyLink(d, &c, changes); err != nil {
				return err
			}
		}
		return nil
	})
}

func closeIfDecided(d *care.Deed, c *care.IdentityChange) error {
	open, err := undecidedChanges(d, c.Person)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(open, func(f care.Found[care.IdentityChange]) bool { return f.Value.Task == c.Task }) {
		return nil
	}
	if err := care.DecideTask(d, c.Task, "checked"); err != nil {
		return err
	}
	return care.DecideTask(d, escalationOf(c.Task), "checked")
}

// applyLink lets the other record's value count only for the details that were accepted with the link.
func applyLink(d *care.Deed, link *care.IdentityChange, decided []care.IdentityChange) error {
	v, err := sourceOf(d, link)
	if err != nil {
		return err
	}
	pair := Two{v.Subject, v.Ref.ID}
	if link.Earlier {
		if err := say(d, pair, false); err != nil {
			return err
		}
		return endSessionsOf(d, pair.Person, pair.Other)
	}
	c, err := readCandidates(d, pair)
	if err != nil {
		return err
	}
	if c.linked {
		return nil
	}
	winners := map[string]care.ID{}
	for _, detail := range care.Details {
		side := link.Person
		if slices.ContainsFunc(decided, func(o care.IdentityChange) bool {
			return o.Other == link.Other && o.Detail == detail.Name && o.State == care.ChangeAccepted
		}) {
			side = link.Other
		}
		if winners[detail.Name], err = holderOfDetail(d, side, &detail); err != nil {
			return err
		}
	}
	delete(winners, care.DetailWishes)
	if err := c.link(d, pair); err != nil {
		return err
	}
	if err := supersede(d, c.records, winners); err != nil {
		return err
	}
	return endSessionsOf(d, idsOf(c.records)...) // one may rest on the number that was not accepted
}

// holderOfDetail is the one of a person's records whose value of a detail counts.
func holderOfDetail(r protocol.Reader, person care.ID, detail *care.Detail) (care.ID, error) {
	p, err := care.PersonOf(r, person)
	if err != nil {
		return "", err
	}
	records, err := care.StoredRecords(r, person)
	for _, f := range records {
		if detail.Value(&f.Value) == detail.Value(&p) {
			return f.Ref.ID, nil
		}
	}
	return person, err
}
