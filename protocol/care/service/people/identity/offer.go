package identity

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
)

// Offer is what the county can do for who signs in, beyond cards and passwords. Its leader puts it on record, so that no screen
// offers what would never come.
type Offer struct {
	SMS    bool          `json:"sms,omitzero"`    // it sends short messages
	Issuer string        `json:"issuer,omitzero"` // of the hospital's own accounts; empty: staff have none
	Phone  string        `json:"phone,omitzero"`  // origin of the phone channel; empty: there is none
	At     time.Time     `json:"at"`
	Rest   protocol.Rest `json:",unknown"`
}

var OfferKind = care.Declare[Offer](KindOffer, protocol.ClassPublic, protocol.RetainOperational,
	care.Kind{Merge: merge.Latest("at")})

var offerRef = protocol.Ref{Kind: KindOffer, ID: "county"}

func offered(r protocol.Reader) (Offer, error) { return care.ReadOrNone(r, OfferKind, offerRef.ID) }

// Offering is the input of identity.offer.
type Offering struct {
	SMS    bool   `json:"sms,omitzero"`
	Issuer string `json:"issuer,omitzero"`
	Phone  string `json:"phone,omitzero"`
}

func offer() care.Action {
	return care.Do(care.Action{
		Name: "identity.offer", Title: "县里支持的登录方式", Roles: []care.Role{care.System},
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty,
	}, func(d *care.Deed, in Offering) error {
		was, err := offered(d)
		if err != nil {
			return err
		}
		if in == (Offering{SMS: was.SMS, Issuer: was.Issuer, Phone: was.Phone}) {
			return nil
		}
		o := Offer{SMS: in.SMS, Issuer: in.Issuer, Phone: in.Phone, At: d.Now(), Rest: was.Rest}
		_, err = care.Write(d, OfferKind, protocol.Draft{Ref: offerRef, Scopes: []protocol.Scope{protocol.CatalogueScope}}, &o)
		return err
	})
}
