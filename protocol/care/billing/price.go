package billing

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// KindPrice is the kind of what things cost. The catalogue service owns it.
const KindPrice protocol.Kind = "price"

// Price is what a place charges for one thing, for everybody to read before they agree to it. ID: organisation.code.
// Its Organisation may be CountyList.
type Price struct {
	Organisation care.ID       `json:"organisation"`
	Code         string        `json:"code"` // of the province's list of charges
	Name         string        `json:"name"`
	Unit         string        `json:"unit,omitempty"` // for which it is: once, a day
	Fen          care.Fen      `json:"fen"`
	Note         string        `json:"note,omitempty"`
	Basis        string        `json:"basis,omitempty"` // the document that sets it
	Keys         []string      `json:"keys,omitempty"`  // search keys of the name (pinyin)
	Stopped      bool          `json:"stopped,omitzero"`
	Type         string        `json:"type,omitempty"` // see internal/feetype
	Rest         protocol.Rest `json:",unknown"`

	// TypeStated says that a person chose the type. Any other is a proposal, until ConfirmedTypes has the item.
	TypeStated bool `json:"typeStated,omitzero"`

	// FollowsCounty marks a village station's own price that was given up for the county's. It counts as absent.
	FollowsCounty bool `json:"followsCounty,omitzero"`
}

// A form's "price" is in yuan.
var priceEdits = care.MergeRules{
	Together: [][]string{{"name", "keys"}, {"fen", "price", "unit"}, {"type", "typeStated"}},
}

var (
	PriceKind = care.Declare[Price](KindPrice, protocol.ClassPublic, protocol.RetainClinical,
		care.Kind{Edits: priceEdits, Decider: care.Operator})
	AllPrices     = PriceKind.Index(protocol.Index{Name: "all"})
	PricesByPlace = PriceKind.Index(protocol.Index{Name: "place", Fields: []string{"organisation"}})
	PricesByKeys  = PriceKind.Index(protocol.Index{Name: "keys", Fields: []string{"keys[]"}, Prefix: true})
)

// PriceRef names a place's price by its code, in whatever case somebody wrote that.
func PriceRef(organisation care.ID, code string) protocol.Ref {
	return PriceKind.Ref(organisation + "." + care.ID(strings.ToLower(strings.TrimSpace(code))))
}
