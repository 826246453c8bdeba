package identity

import (
	"bytes"
	"errors"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
)

// Portrait is the photo on somebody's identity card, as the card holds it: WLT, which
// only the programs of its vendor open. It is a record of its own, sealed under the
// person's key, so that no page and no list carries it along.
type Portrait struct {
	Photo []byte        `json:"photo"`
	At    time.Time     `json:"at"`
	Rest  protocol.Rest `json:",unknown"`
}

var PortraitKind = care.Declare[Portrait](KindPortrait, protocol.ClassSensitive, protocol.RetainClinical,
	care.Kind{Merge: merge.Latest("at")})

// portray keeps the photo of a card that was not seen before.
func portray(d *care.Deed, person care.ID, photo []byte) error {
	if len(photo) == 0 {
		return nil
	}
	was, _, err := care.Read(d, PortraitKind, person)
	if err != nil && !errors.Is(err, protocol.ErrNotFound) || bytes.Equal(was.Photo, photo) {
		return err
	}
	draft := protocol.Draft{Ref: PortraitKind.Ref(person), Subject: person}
	_, err = care.Write(d, PortraitKind, draft, &Portrait{Photo: photo, At: d.Now()})
	return err
}

// portrait gives a doctor the photo to save.
func portrait() care.View {
	return care.Show(care.View{
		Name: "identity.portrait", Reads: 5, Roles: care.Roles(care.Doctor), Purpose: care.ForIdentity, Personal: true,
	}, func(l *care.Look, in care.AboutPerson) (care.File, error) {
		p, _, err := care.Read(l, PortraitKind, in.Person)
		if errors.Is(err, protocol.ErrNotFound) {
			err = protocol.Refuse("no-portrait", "没有这个人的证件照片").Offer("/identity/person/" + string(in.Person))
		}
		if err != nil {
			return care.File{}, err
		}
		l.Saw(in.Person, 1)
		return care.File{Name: "card-photo.wlt", Type: "application/octet-stream", Data: p.Photo}, nil
	})
}
