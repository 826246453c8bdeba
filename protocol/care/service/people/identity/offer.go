package identity

import (
	"slices"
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
	Apps   []string      `json:"apps,omitempty"`  // issuers of its host apps, sorted
	At     time.Time     `json:"at"`
	Rest   protocol.Rest `json:",unknown"`
}

var OfferKind = care.Declare[Offer](KindOffer, protocol.ClassPublic, protocol.RetainOperational,
	care.Kind{Merge: merge.Latest("at")})

var offerRef = protocol.Ref{Kind: KindOffer, ID: "county"}

func offered(r protocol.Reader) (Offer, error) { return care.ReadOrNone(r, OfferKind, offerRef.ID) }

// appPartners lists the host apps, which can open any resident's pages.
func appPartners(r protocol.Reader) (out []care.Partner, _ error) {
	county, err := offered(r)
	for _, issuer := range county.Apps {
		out = append(out, care.Partner{Name: care.AppPartner(issuer), Title: issuer})
	}
	return out, err
}

// Offering is the input of identity.offer.
type Offering struct {
	SMS    bool     `json:"sms,omitzero"`
	Issuer string   `json:"issuer,omitzero"`
	Phone  string   `json:"phone,omitzero"`
	Apps   []string `json:"apps,omitempty"`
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
		if in.SMS == was.SMS && in.Issuer == was.Issuer && in.Phone == was.Phone && slices.Equal(in.Apps, was.Apps) {
			return nil
		}
		o := Offer{SMS: in.SMS, Issuer: in.Issuer, Phone: in.Phone, Apps: in.Apps, At: d.Now(), Rest: was.Rest}
		_, err = care.Write(d, OfferKind, protocol.Draft{Ref: offerRef, Scopes: []protocol.Scope{protocol.CatalogueScope}}, &o)
		return err
	})
}
