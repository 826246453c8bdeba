package privacy

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// What was approved is carried out in Changes that every store can take, by the clerk of the
// county's leader. Each look lists what is left, so that nothing need be remembered: a node that
// dies, or a Change of which nobody knows whether it happened, costs one look.

// mostPieces is how many Changes one look asks for: others wait for the leader too.
const mostPieces = 100

// Piece is the input of privacy.carry-on: revisions to destroy, or none when all are gone.
type Piece struct {
	Destruction care.ID  `json:"destruction"`
	Revisions   []string `json:"revisions,omitempty"`
}

// underWay lists the next pieces of what was approved.
func (k inventory) underWay(r protocol.Reader) (out []care.Request, err error) {
	begun, err := care.All(r, DestructionKind, DestructionsByState.Where(Begun))
	for _, f := range begun {
		over, _, err := k.ended(r, f.Value.names())
		if refusal, kept := protocol.AsRefusal(err); kept && refusal.Code == onHold {
			continue // the certificate says how far it went
		} else if err != nil && !kept {
			return nil, err
		}
		pieces := slices.Collect(slices.Chunk(f.Value.due(over), protocol.MostDestroyed))
		if len(pieces) == 0 {
			pieces = append(pieces, nil)
		}
		for _, piece := range pieces {
			in := Piece{Destruction: f.Ref.ID}
			for i := range piece {
				in.Revisions = append(in.Revisions, piece[i].Rev.String())
			}
			raw, err := protocol.Encode(in)
			if err != nil {
				return nil, err
			}
			if out = append(out, care.Request{Actor: care.Machine("privacy"), Name: "privacy.carry-on", Input: raw}); len(out) == mostPieces {
				return out, nil
			}
		}
	}
	return out, err
}

// carryOn destroys a piece: the stores drop the values when this Change reaches them, and look
// at the law themselves.
func (k inventory) carryOn() care.Action {
	return care.Do(care.Action{Name: "privacy.carry-on", Title: "继续销毁已批准的记录", Roles: []care.Role{care.System}, Purpose: care.ForOperations,
		Lane: protocol.Administrative, Place: care.InCounty}, func(d *care.Deed, in Piece) error {
		c, _, err := care.Read(d, DestructionKind, in.Destruction)
		if err == nil && c.State == Begun {
			err = held(d, c.names())
		}
		if err != nil || c.State != Begun {
			return err
		}
		if len(in.Revisions) > 0 {
			n, err := end(d, in.Revisions)
			if err != nil {
				return err
			}
			c.Gone += n
		} else {
			if err := k.finish(d, &c); err != nil || c.State == Begun {
				return err
			}
		}
		return care.Put(d, DestructionKind, in.Destruction, &c)
	})
}

// finish ends a destruction of which nothing is left to do. Then their keys go, and with them every older copy.
func (k inventory) finish(d *care.Deed, c *Destruction) error {
	left, _, err := k.ended(d, c.names())
	if refusal, kept := protocol.AsRefusal(err); kept && refusal.Code != onHold {
		c.State, c.Done = Stopped, d.Now()
		return nil
	}
	if err != nil || len(c.due(left)) > 0 {
		return err
	}
	c.State, c.Done = Done, d.Now()
	return care.Put(d, care.DestroyedKind, d.NewID(), &protocol.Destroyed{Persons: c.names()})
}

// end names as many of the first revisions as one Change may end, and gives their number.
func end(d *care.Deed, revisions []string) (int, error) {
	for n := len(revisions); ; n /= 2 {
		err := care.Put(d, care.DestroyedKind, d.NewID(), &protocol.Destroyed{Revisions: revisions[:n]})
		if n == 1 || !errors.Is(err, protocol.ErrTooLarge) {
			return n, err
		}
	}
}
