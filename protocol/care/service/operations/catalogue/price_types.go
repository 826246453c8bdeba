package catalogue

import (
	"cmp"
	"maps"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/feetype"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/seal"
)

const (
	priceTypesPath = "/catalogue/price-types"
	maxTypeRows    = 300 // on one page
)

// unstatedItems gives one of each group of like items that state no type, by a key for its field. It leaves out the
// county hospitals' lists, from which no treatment is ordered.
func unstatedItems(r protocol.Reader) (map[string]billing.Price, error) {
	hospitals, err := care.IDs(r, care.OrganisationsByType.Where(TypeCounty))
	if err != nil {
		return nil, err
	}
	items := map[string]billing.Price{}
	for found, err := range care.Each(r, billing.PriceKind, billing.AllPrices) {
		if err != nil {
			return nil, err
		}
		p := found.Value
		if !p.TypeStated && !p.Stopped && !p.FollowsCounty && !slices.Contains(hospitals, p.Organisation) {
			items["k"+seal.Sum([]byte(p.Name + "\n" + p.Unit + "\n" + p.Type)).String()[:16]] = p
		}
	}
	return items, nil
}

// PriceTypes is the page on which the operator confirms the proposed types.
type PriceTypes struct {
	Pending   []screen.Field
	Confirmed []screen.Field
	Further   int // pending, beyond this page
}

func readPriceTypes(l *care.Look, _ struct{}) (page PriceTypes, _ error) {
	items, err := unstatedItems(l)
	if err != nil {
		return page, err
	}
	confirmed, err := care.ReadOrNone(l, billing.ConfirmedTypesKind, billing.ConfirmedTypesRef.ID)
	if err != nil {
		return page, err
	}
	byName := func(a, b string) int { return cmp.Or(cmp.Compare(items[a].Name, items[b].Name), cmp.Compare(a, b)) }
	options := typeOptions()
	for _, key := range sorting.SortedFunc(maps.Keys(items), byName) {
		p := items[key]
		confirmed.Apply(&p)
		f := screen.Field{Name: "item." + key + ".type", Label: p.Name, Unit: p.Unit, Type: "select", Options: options}
		switch f.Value = feetype.ToConfirm(&p); {
		case p.TypeStated:
			page.Confirmed = append(page.Confirmed, f)
		case len(page.Pending) < maxTypeRows:
			page.Pending = append(page.Pending, f)
		default:
			page.Further++
		}
	}
	page.Confirmed = page.Confirmed[:min(len(page.Confirmed), maxTypeRows)]
	return page, nil
}

func typeOptions() (out []screen.Option) {
	for _, t := range feetype.All {
		out = append(out, screen.Option{Value: t.Code, Label: t.Label})
	}
	return out
}

func priceTypes() care.View {
	return care.Show(care.View{Name: "catalogue.price-types", Roles: operators, Purpose: care.ForOperations}, readPriceTypes)
}

type typeChoice struct {
	Type string `json:"type"`
}

type typesInput struct {
	Items map[string]typeChoice `json:"item,omitempty"` // by the keys of unstatedItems
}

func confirmTypes() care.Action {
	return care.Do(step("catalogue.confirm-types", "确认项目类别", operators), func(d *care.Deed, in typesInput) error {
		items, err := unstatedItems(d)
		if err != nil {
			return err
		}
		confirmed, err := care.ReadOrNone(d, billing.ConfirmedTypesKind, billing.ConfirmedTypesRef.ID)
		if err != nil {
			return err
		}
		for _, key := range sorting.Sorted(maps.Keys(in.Items)) {
			p, listed := items[key]
			chosen := billing.ConfirmedType{Name: p.Name, Unit: p.Unit, Stored: p.Type, Type: in.Items[key].Type}
			switch at := confirmed.Index(&p); {
			case !listed:
				return protocol.Refuse("changed", "收费标准刚有变动，请重新打开页面核对").Offer(priceTypesPath)
			case feetype.Named(chosen.Type).Code == "":
				return protocol.Refuse("type-form", "请从列表中选择项目类别").OnField("item." + key + ".type")
			case at >= 0:
				confirmed.Items[at] = chosen
			default:
				confirmed.Items = append(confirmed.Items, chosen)
			}
		}
		_, err = care.Write(d, billing.ConfirmedTypesKind, protocol.Draft{Ref: billing.ConfirmedTypesRef, Scopes: published}, &confirmed)
		return err
	})
}
