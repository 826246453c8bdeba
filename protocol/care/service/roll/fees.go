package roll

import (
	_ "embed"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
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

// FeesPage prices the starter fee items for all village stations at once.
type FeesPage struct {
	Items    []FeeItem
	Stations []care.ID
}

func fees() care.View {
	v := care.View{Name: ViewFees, Roles: []care.Role{care.Operator}, Purpose: care.ForOperations, Place: care.InCounty}
	return care.Show(v, func(l *care.Look, _ struct{}) (page FeesPage, _ error) {
		for line := range strings.Lines(feesText) {
			if f := append(strings.Fields(line), ""); f[0] != "#" {
				page.Items = append(page.Items, FeeItem{Name: f[0], Code: f[1], Unit: f[2], Visit: f[3]})
			}
		}
		places, err := care.All[care.Organisation](l, protocol.Query{Kind: care.KindOrganisation, Index: "all"})
		for i := range places {
			if !places[i].Value.IsCampus() {
				page.Stations = append(page.Stations, places[i].Ref.ID)
			}
		}
		return page, err
	})
}

// Sheet writes the typed prices as a sheet of the table "prices", with a row for each station and priced item.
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
		for _, station := range p.Stations {
			add(item.Code, item.Name, price, item.Unit, string(station), typed("basis"), item.Visit)
		}
	}
	if len(s.Rows) == 1 {
		return s, protocol.Refuse("fees-missing", "请先登记卫生站，并至少填写一项价格")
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
