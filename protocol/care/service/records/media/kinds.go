package media

import (
	"bytes"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/attachment"
)

// Kinds of the records that the service keeps.
const (
	KindUpload protocol.Kind = "media-upload"
)

// Upload is the way of a photo's bytes to the county. A photo's record leaves the
// station with its person, who may have been here for a day, while the line was
// down; this stays, so that the bytes go all the same. ID: the photo's.
type Upload struct {
	Ref   string           `json:"ref"`
	Site  protocol.Site    `json:"site"`
	State attachment.State `json:"state"`
	At    time.Time        `json:"at"`
	Rest  protocol.Rest    `json:",unknown"`
}

var (
	UploadKind = care.Declare[Upload](KindUpload, protocol.ClassHealth, protocol.RetainOperational,
		care.Kind{Merge: further, Decider: care.Doctor})
	UploadsBySite = UploadKind.Index(protocol.Index{Name: "site", Fields: []string{"site", "state"}, Time: "at"})
)

// write sets how far the bytes have come. It is sealed under the person's key, like
// the photo's own record: without that key nobody finds the bytes.
func (u *Upload) write(d *care.Deed, id, person care.ID) error {
	draft := protocol.Draft{Ref: UploadKind.Ref(id), Subject: person, Scopes: []protocol.Scope{protocol.SiteScope(u.Site)}}
	_, err := care.Write(d, UploadKind, draft, u)
	return err
}

// further takes the upload that has come further.
func further(a, b protocol.Value) (protocol.Value, bool) {
	if bytes.Compare(a, b) > 0 {
		a, b = b, a
	}
	var x Upload
	if protocol.Decode(a, &x) == nil && x.State == attachment.Held {
		return a, true
	}
	return b, true
}

// current is the head to go by: a fault in any of them counts.
func current(rec *protocol.Record) (attachment.Media, error) {
	var out attachment.Media
	for i := range rec.Heads {
		var m attachment.Media
		if err := rec.Heads[i].Decode(&m); err != nil {
			return out, err
		}
		if i == 0 || m.Fault != nil && out.Fault == nil {
			out = m
		}
	}
	return out, nil
}
