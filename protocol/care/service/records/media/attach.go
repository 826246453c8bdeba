package media

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/attachment"
)

// Attach files a blob for another service and has it replicated like a photo. In the county the host must already
// have stored the bytes on a majority of nodes.
func Attach(d *care.Deed, person care.ID, blob care.Blob) (care.ID, error) {
	if err := blob.Check("photo"); err != nil {
		return "", err
	}
	id := d.NewID()
	m := attachment.Media{Person: person, Site: d.Site(), Sort: attachment.Attached, Blob: blob, By: d.Actor.ID, At: d.Now(), State: attachment.Waiting}
	if d.Site() == protocol.County {
		m.State, m.HeldAt = attachment.Held, d.Now()
	}
	if err := care.Put(d, attachment.MediaKind, id, &m); err != nil || m.State == attachment.Held {
		return id, err
	}
	return id, (&Upload{Ref: blob.Ref, Site: d.Site(), State: attachment.Waiting, At: d.Now()}).write(d, id, person)
}

// Attached gives the blob of an attachment, and whether the county has its bytes. The caller checks access.
func Attached(r protocol.Reader, id care.ID) (blob care.Blob, held bool, err error) {
	m, _, err := find(r, id)
	return m.Blob, m.State == attachment.Held, err
}

// WrittenBy reports whether a Change may have added to the Errands.
func WrittenBy(c *protocol.Change) bool {
	return slices.ContainsFunc(c.Writes, func(w protocol.Write) bool { return w.Ref.Kind == attachment.KindMedia })
}
