package delivery

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/care/parts"
)

// inferDigest works out what a receipt without a digest stands for: one of release 0.4 or, for other documents than notes
// and prescriptions, of 0.6. It is empty for a note or prescription that has changed since.
func (c *Comparison) inferDigest(r protocol.Reader, class *parts.DocumentClass, d *care.Delivery) (string, error) {
	sameRevision := d.Content() == c.Head.Rev.String()
	switch {
	case d.About.Kind == class.Stop:
		return care.DigestWithdrawn, nil
	case c.Withdrawn && class.Stop != "":
		return "", nil
	case sameRevision:
		return c.Digest, nil
	case disclosure.Filed(class.Kind), c.Withdrawn:
		return "", nil
	}
	then, err := class.Current(asOf{r, d.About, d.Content()}, d.About.ID, "")
	if Incomplete(err) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	return digest(r, &then.Document)
}

// asOf ends one record's history at a revision.
type asOf struct {
	protocol.Reader
	ref protocol.Ref
	rev string
}

// History implements protocol.Reader.
func (a asOf) History(ref protocol.Ref) ([]protocol.Head, error) {
	history, err := a.Reader.History(ref)
	if err != nil {
		return nil, err
	}
	if ref != a.ref {
		return history, nil
	}
	at := slices.IndexFunc(history, func(h protocol.Head) bool { return h.Rev.String() == a.rev })
	if at < 0 {
		return nil, protocol.ErrNotFound
	}
	return history[:at+1], nil
}
