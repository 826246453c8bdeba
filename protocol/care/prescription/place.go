package prescription

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// place is the organisation that handed the medicine out or, until then, the one that the patient chose. The two differ
// if the patient chose anew while the first was offline.
func (c *Case) place(r protocol.Reader) (care.ID, error) {
	handout := c.Offline.Handout
	if c.State == Handed && !c.Offline.stands() {
		right, err := c.knownRight(r)
		if err != nil {
			return "", err
		}
		handout = right.Handout
	}
	if c.State == Handed && handout != "" {
		h, err := care.ReadOrNone[Handout](r, protocol.Ref{Kind: KindHandout, ID: handout})
		if err != nil || h.Place != "" {
			return h.Place, err
		}
	}
	want, err := care.ReadOrNone[Choice](r, choiceRef(c.ID))
	return want.Place, err
}
