package bulkimport

import (
	_ "embed"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/table"
)

// FeesPath is the page of the starter fee items, and where their prices are posted.
const FeesPath = "/roll/fees"

// ViewFees gives a FeesPage.
const ViewFees protocol.ActionName = "roll.fees"

//go:embed fees.txt
var feesText string

// FeeItem is a starter fee item. It is a draft until the county gives it a price.
type FeeItem struct{ Name, Code, Unit, Visit string }

// FeesPage prices the starter fee items in the county's list.
type FeesPage struct {
	Items []FeeItem
	Own   map[string][]care.ID // by an item's code, the stations with a price of their own
}

func fees() care.View {
	v := care.View{Name: ViewFees, Roles: []care.Role{care.Operator}, Purpose: care.ForOperations, Place: care.InCounty}
	return care.Show(v, func(l *care.Look, _ struct{}) (page FeesPage, _ error) {
		for line := range strings.Lines(feesText) {
			if f := append(strings.Fields(line), ""); f[0] != "#" {
				page.Items = append(page.Items, FeeItem{Name: f[0], Code: f[1], Unit: f[2], Visit: f[3]})
			}
		}
		places, err := care.All(l, care.OrganisationKind, care.AllOrganisations)
		if err != nil {
			return page, err
		}
		page.Own = map[string][]care.ID{}
		for i := range places {
			if !places[i].Value.IsCampus() {
				if err := page.addOwn(l, places[i].Ref.ID); err != nil {
					return page, err
				}
			}
		}
		return page, nil
	})
}

func (p *FeesPage) addOwn(r protocol.Reader, station care.ID) error {
	for _, item := range p.Items {
		has, err := care.Exists(r, billing.PriceRef(station, item.Code))
		if err != nil {
			return err
		}
		if has {
			p.Own[item.Code] = append(p.Own[item.Code], station)
		}
	}
	return nil
}

// Sheet writes the typed prices as a sheet of the table "prices", for the county's list and for each station's own price.
func (p *FeesPage) Sheet(typed func(field string) string) (s table.Sheet, _ error) {
	add := func(cells ...string) { s.Rows = append(s.Rows, table.Row{Line: len(s.Rows) + 1, Cells: cells}) }
	add("code", "name", "price", "unit", "organisation", "basis", "visit")
	for _, item := range p.Items {
		price := strings.TrimSpace(typed(item.Code))
		if price == "" {
			continue
		}
		if _, ok := care.ParseYuan(price); !ok {
			return s, protocol.Refuse("price-form", "价格写成几元几角几分，例如 12.50").OnField(item.Code)
		}
		for _, station := range append([]care.ID{billing.CountyList}, p.Own[item.Code]...) {
			add(item.Code, item.Name, price, item.Unit, string(station), typed("basis"), item.Visit)
		}
	}
	if len(s.Rows) == 1 {
		return s, protocol.Refuse("fees-missing", "请至少填写一项价格")
	}
	return s, nil
}

// Field is the input of the item's price.
func (item FeeItem) Field() screen.Field {
	return screen.Field{Name: item.Code, Label: item.Name, Hint: "¥/" + item.Unit, Optional: true, Width: 8, MaxLength: 10}
}

// Basis is the input for the document that sets the prices.
func (FeesPage) Basis() screen.Field {
	return screen.Field{Name: "basis", Label: "收费依据", Optional: true, MaxLength: 60}
}
