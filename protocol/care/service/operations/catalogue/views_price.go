package catalogue

import (
	"cmp"
	"iter"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/feetype"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/pinyin"
)

// PriceSearch is what somebody looks for.
type PriceSearch struct {
	Text string `json:"text,omitzero"` // how it begins, in characters or letters
	Page int    `json:"page,omitzero"`
}

// Prices is what things cost.
type Prices struct {
	Search screen.Field
	Table  screen.Table
	More   bool // always false: the pages hold every price
	Add    *screen.Button

	Unconfirmed int // groups of items whose type is only proposed
}

const kioskPrices = 12 // on one page

const followsCountyWords = "改用全县的价格"

type pricesInput struct {
	list.Query
	Text string `json:"text,omitzero"` // as in PriceSearch
}

type unconfirmedKey struct{}

// countUnconfirmed reads every price.
func countUnconfirmed(r protocol.Reader) (count int, _ error) {
	items, err := unstatedItems(r)
	if err != nil {
		return 0, err
	}
	confirmed, err := care.ReadOrNone(r, billing.ConfirmedTypesKind, billing.ConfirmedTypesRef.ID)
	if err != nil {
		return 0, err
	}
	for _, p := range items {
		if confirmed.Index(&p) < 0 {
			count++
		}
	}
	return count, nil
}

// prices lists what the station itself charges, and finds what others do.
func prices() care.View {
	return care.Show(care.View{
		Name: "catalogue.prices", Roles: care.Roles(care.Visitor, care.Resident, care.Staff), Purpose: care.ForOperations,
	}, func(l *care.Look, in pricesInput) (Prices, error) {
		public := !slices.Contains(care.Staff, l.Actor.Role)
		if public {
			in.Text = cmp.Or(in.Search, in.Text)
		}
		in.Search = cmp.Or(in.Search, in.Text)
		out := Prices{Search: screen.Field{Name: "text", Label: "收费项目查询", Hint: "名称的前几个字，或拼音首字母", Type: "search", Value: in.Search, Width: 20, Optional: true},
			Add: addTo(l, "登记收费标准", "/catalogue/prices/new")}
		if out.Add != nil {
			count, err := care.Derived(l, unconfirmedKey{}, func(int) int { return 0 }, countUnconfirmed)
			if err != nil {
				return out, err
			}
			out.Unconfirmed = count
		}
		found, err := findPrices(l, in)
		if err != nil {
			return out, err
		}
		if public {
			in.Query = list.Query{Search: in.Search, Page: in.Page, Size: kioskPrices}
		}
		out.Table, err = list.List[list.Values]{
			Title: "收费标准", Path: "/catalogue/prices", History: true, Searched: in.Text != "",
			Empty: "没有找到收费标准", Hint: "请输入名称的前几个字查找，或向村医询问。",
			Columns: list.Positional([]string{"收费项目", "单位", "价格（元）", "机构"}),
			Rows: list.Mapped(found, func(f care.Found[billing.Price]) (list.Values, error) {
				return priceRow(l, &f.Value, out.Add != nil)
			}),
		}.Show(l, in.Query)
		if public {
			out.Table.Controls = nil
		}
		return out, err
	})
}

func priceRow(l *care.Look, p *billing.Price, change bool) (list.Values, error) {
	if !priceListed(l, p) {
		return list.Values{}, nil
	}
	name, price := screen.Cell{Text: p.Name, Note: p.Note, NoteRecorded: true}, any(p.Fen)
	if change {
		name.Href = "/catalogue/prices/" + string(billing.PriceRef(p.Organisation, p.Code).ID)
	}
	if p.Stopped {
		price = screen.Mark{Kind: screen.Warn, Text: "不再收取"}
	}
	if p.FollowsCounty {
		price = screen.Mark{Kind: screen.Info, Text: followsCountyWords}
	}
	if p.Organisation == billing.CountyList {
		return list.Values{Cells: []any{name, list.Word(p.Unit), price, list.Word(billing.CountyListName)}}, nil
	}
	o, err := care.ReadOrNone(l, care.OrganisationKind, p.Organisation)
	return list.Values{Cells: []any{name, list.Word(p.Unit), price, o.Name}}, err
}

// findPrices finds by the beginning of a name. With nothing to look for it gives those of this station, or anybody's
// where it has none.
func findPrices(l *care.Look, in pricesInput) (iter.Seq2[care.Found[billing.Price], error], error) {
	if in.Search != in.Text { // staff search every place's prices, by any part of a name
		return care.Each(l, billing.PriceKind, billing.AllPrices), nil
	}
	if key := pinyin.Normal(in.Text); key != "" {
		return care.Each(l, billing.PriceKind, billing.PricesByKeys.Where(key)), nil
	}
	here, _, err := care.OrganisationAt(l, l.Site())
	if err != nil {
		return nil, err
	}
	local, err := billing.PricesAt(l, here)
	if err != nil {
		return nil, err
	}
	var listed []care.Found[billing.Price]
	for i := range local {
		if priceListed(l, &local[i]) {
			listed = append(listed, care.Found[billing.Price]{Value: local[i]})
		}
	}
	if listed == nil {
		return care.Each(l, billing.PriceKind, billing.AllPrices), nil
	}
	return list.Of(listed), nil
}

// priceListed hides a price that is stopped or given up from all but the operator.
func priceListed(l *care.Look, p *billing.Price) bool {
	return !p.Stopped && !p.FollowsCounty || l.Actor.Role == care.Operator
}

func priceNew() care.View {
	return care.Show(care.View{
		Name: "catalogue.price-new", Roles: operators, Purpose: care.ForOperations,
	}, func(l *care.Look, in priceTyped) (FormPage, error) {
		f, err := PriceInput(in).form(l)
		return FormPage{Form: f}, err
	})
}

// priceTyped is what was typed so far.
type priceTyped PriceInput

func pricePage() care.View {
	return care.Show(care.View{
		Name: "catalogue.price-page", Roles: operators, Purpose: care.ForOperations,
	}, func(l *care.Look, in Named) (FormPage, error) {
		p, err := billing.ReadPrice(l, billing.PriceKind.Ref(in.ID))
		if err == nil && p.Code == "" {
			err = protocol.Refuse("no-such-price", "没有这项收费").Offer("/catalogue/prices")
		}
		if err != nil {
			return FormPage{}, err
		}
		visits, err := visitsOf(l, &p)
		if err != nil {
			return FormPage{}, err
		}
		f, err := PriceInput{
			p.Organisation, p.Code, p.Name, p.Unit, p.Fen.Yuan(), p.Note, p.Basis, p.Stopped, visits, feetype.ToConfirm(&p),
			p.FollowsCounty,
		}.form(l)
		return FormPage{Title: p.Name, Form: f}, err
	})
}

func (in PriceInput) form(r protocol.Reader) (Form, error) {
	orgs, err := care.All(r, care.OrganisationKind, care.AllOrganisations)
	places := []screen.Option{{Label: "请选择"}, {Value: string(billing.CountyList), Label: billing.CountyListName}}
	for _, o := range orgs {
		places = append(places, screen.Option{Value: string(o.Ref.ID), Label: o.Value.Name})
	}
	visits := []screen.Option{{Value: nobodys, Label: "不是挂号的收费"}, {Value: everybodys, Label: "所有医生的号"}}
	for _, t := range care.Titles[:5] { // those of doctors
		visits = append(visits, screen.Option{Value: t.Code, Label: t.Label})
	}
	types := append([]screen.Option{{Label: "请选择"}}, typeOptions()...)
	choices := []screen.Choices{{Name: "stopped", Legend: "收费状态", Options: []screen.Option{
		{Value: "false", Label: "照常收取", Checked: !in.Stopped},
		{Value: "true", Label: "不再收取", Checked: in.Stopped},
	}}}
	ofStation := func(o care.Found[care.Organisation]) bool { return o.Ref.ID == in.Organisation && !o.Value.IsCampus() }
	if slices.ContainsFunc(orgs, ofStation) {
		choices = append(choices, screen.Choices{Name: "followsCounty", Legend: "适用的价格", Options: []screen.Option{
			{Value: "false", Label: "用本站的价格", Checked: !in.FollowsCounty},
			{Value: "true", Label: followsCountyWords, Checked: in.FollowsCounty},
		}})
	}
	return Form{Action: "/do/catalogue.price", Hidden: []screen.Hidden{{Name: "next", Value: "/catalogue/prices"}},
		Fields: []screen.Field{
			{Name: "organisation", Label: "机构", Type: "select", Value: string(in.Organisation), Options: places, Width: 20},
			{Name: "code", Label: "收费编码", Value: in.Code, Width: 12, MaxLength: 16},
			{Name: "name", Label: "名字", Value: in.Name, MaxLength: 60},
			{Name: "unit", Label: "单位", Hint: "例如 次、日", Value: in.Unit, Optional: true, Width: 12, MaxLength: 12},
			{Name: "price", Label: "价格（元）", Value: in.Price, Width: 12, MaxLength: 12},
			{Name: "visit", Label: "挂号收费范围", Hint: "约号的人会先看到这个价格", Type: "select", Value: in.Visit, Options: visits, Width: 20},
			{Name: "type", Label: "项目类别", Type: "select", Value: in.Type, Options: types, Width: 20},
			{Name: "note", Label: "说明", Value: in.Note, Optional: true, MaxLength: 100},
			{Name: "basis", Label: "收费依据", Value: in.Basis, Optional: true, MaxLength: 60},
		},
		Choices: choices,
		Submit:  screen.Button{Label: "保存", Look: screen.Primary, Icon: "check", Key: "F2"},
	}, err
}
