package billing

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// KindConfirmedTypes is the kind of the one ConfirmedTypes. The catalogue service writes it.
const KindConfirmedTypes protocol.Kind = "confirmed-price-types"

var ConfirmedTypesKind = care.Declare[ConfirmedTypes](KindConfirmedTypes, protocol.ClassPublic, protocol.RetainClinical,
	care.Kind{Edits: care.EditedWhole, Decider: care.Operator})

func init() { care.Extend(care.Extension{Kinds: []care.Kind{ConfirmedTypesKind.Kind()}}) }

// ConfirmedTypesRef names it.
var ConfirmedTypesRef = protocol.Ref{Kind: KindConfirmedTypes, ID: "county"}

// ConfirmedTypes has the operator's answers for the items that state no type. One answer holds for like items on every
// list, also later ones, which are more than one Change could rewrite.
type ConfirmedTypes struct {
	Items []ConfirmedType `json:"items,omitempty"`
	Rest  protocol.Rest   `json:",unknown"`
}

// ConfirmedType is the type of the items with a name, a unit and a stored type.
type ConfirmedType struct {
	Name   string `json:"name"`
	Unit   string `json:"unit,omitempty"`
	Stored string `json:"stored,omitempty"`
	Type   string `json:"type"`
}

// Index finds the answer for an item as it is stored, or gives -1.
func (c *ConfirmedTypes) Index(p *Price) int {
	return slices.IndexFunc(c.Items, func(t ConfirmedType) bool {
		return t.Name == p.Name && t.Unit == p.Unit && t.Stored == p.Type
	})
}

// Apply gives an item that states no type the confirmed one, if there is one.
func (c *ConfirmedTypes) Apply(p *Price) {
	if at := c.Index(p); at >= 0 && !p.TypeStated {
		p.Type, p.TypeStated = c.Items[at].Type, true
	}
}

// ReadPrice gives an item with its confirmed type. It is empty if there is none.
func ReadPrice(r protocol.Reader, ref protocol.Ref) (Price, error) {
	p, err := care.ReadOrNone(r, PriceKind, ref.ID)
	if err != nil {
		return p, err
	}
	if p.Code == "" || p.TypeStated {
		return p, nil
	}
	confirmed, err := care.ReadOrNone(r, ConfirmedTypesKind, ConfirmedTypesRef.ID)
	confirmed.Apply(&p)
	return p, err
}
