package prescription

import (
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// FormulaForm submits an OrderedFormula.
type FormulaForm struct {
	ID       care.ID // the draft that it changes; empty: it makes a new one
	Revision string
	Herbs    screen.Field
	Fields   []screen.Field
}

func (f *OrderForm) addFormula(c *rx.Case) {
	if c.ID != "" {
		f.Herbal.ID, f.Herbal.Revision = c.ID, c.Rec.Head().String()
	}
	for _, field := range herbalFields(c) {
		isHerbs := field.Name == "herbs"
		field.Name, field.Optional = forms.OrderField+herbalField+field.Name, true // a visit needs no formula
		if isHerbs {
			f.Herbal.Herbs = field
		} else {
			f.Herbal.Fields = append(f.Herbal.Fields, field)
		}
	}
}

func newFormula() *chart.HerbalFormula {
	return &chart.HerbalFormula{Portions: 2, Decoction: "水煎", Use: "内服"}
}

// herbsText writes a formula's lines so that readHerbs reads them back.
func herbsText(lines []chart.PrescriptionLine) string {
	var herbs []string
	for _, l := range lines {
		herbs = append(herbs, strings.TrimSuffix(rx.HerbName(l.Name)+" "+string(l.Dose)+"g（"+l.Prepare+"）", "（）"))
	}
	return strings.Join(herbs, "，")
}

func herbalFields(c *rx.Case) []screen.Field {
	choose := func(name, label, value string, words ...string) screen.Field {
		f := screen.Field{Name: name, Label: label, Type: "select", Value: value, Width: 12}
		for _, w := range words {
			f.Options = append(f.Options, screen.Option{Value: w, Label: w})
		}
		return f
	}
	f := c.Formula
	return []screen.Field{
		{Name: "pattern", Label: "中医病名和证型", Value: f.Pattern, MaxLength: mostHeed},
		{Name: "principle", Label: "治法", Value: f.Principle, MaxLength: mostHeed, Optional: true},
		{
			Name: "herbs", Label: "药味和每剂克数", Type: "textarea", Value: herbsText(c.Lines), MaxLength: maxHerbText,
			Hint: "例如：白术、茯苓各10g，制附子（先煎30分钟）6g，砂仁6g（打碎后下），生姜3片",
		},
		{Name: "doses", Label: "剂数", Hint: "每天 1 剂", Type: "number", Value: forms.CountText(f.Doses), Width: 4},
		{Name: "portions", Label: "每剂分几次", Type: "number", Value: forms.CountText(f.Portions), Width: 4},
		choose("decoction", "煎煮法", f.Decoction, decoctions...),
		choose("use", "内服或外用", f.Use, "内服", "外用"),
		{Name: "advice", Label: "用药嘱托", Value: f.Advice, MaxLength: mostHeed, Optional: true},
	}
}
