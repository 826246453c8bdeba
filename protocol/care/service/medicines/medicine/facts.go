package medicine

import (
	"fmt"
	"strconv"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
)

func often(code string) string {
	f, _ := chart.FrequencyOf(code)
	return f.Label
}

func usualDose(m *chart.Medicine) string {
	if m.Usual == "" {
		return "常用量不详"
	}
	return string(m.Usual) + " " + m.Unit
}

// pack is what a pack holds: "0.5g × 20 片".
func pack(m *chart.Medicine) string { return fmt.Sprintf("%s × %d %s", m.Strength, m.Pack, m.Piece) }

// price is that of a pack, or of a kilogram of a herb, as Entry.Price takes it.
func price(m *chart.Medicine) string {
	if m.Herb() {
		return m.Cost(gramsPerKg).Yuan() + "/kg"
	}
	return m.Fen.Yuan()
}

func pieceWeight(m *chart.Medicine) string {
	if m.Counted == "" {
		return ""
	}
	return string(m.CountedGrams) + "g/" + m.Counted
}

func substanceNames(codes []string) string {
	var names []string
	for _, code := range codes {
		names = append(names, tables().Name(code))
	}
	return strings.Join(names, "、")
}

// outline is what a pharmacist checks of an imported product: substances, pack, usual dose and price.
func outline(m *chart.Medicine) []string {
	dose := usualDose(m)
	if m.Herb() {
		return []string{substanceNames(m.Ingredients), dose, "¥" + price(m)}
	}
	packed := pack(m)
	if chart.IsContainer(m.PackUnit) && m.PackUnit != m.Piece {
		packed += "/" + m.PackUnit
	}
	if each := string(m.Each) + m.Unit; each != m.Strength && m.Unit != m.Piece {
		packed += " (" + each + "/" + m.Piece + ")"
	}
	out := []string{substanceNames(m.Ingredients), packed, dose}
	if m.Often != "" {
		out = append(out, often(m.Often))
	}
	for _, route := range m.Routes {
		out = append(out, care.WordOf(staffRoutes, route))
	}
	return append(out, "¥"+price(m))
}

// fact is one thing that the list says of a medicine.
type fact struct {
	label string
	of    func(*chart.Medicine) string
}

var facts = []fact{
	{"通用名", func(m *chart.Medicine) string { return m.Generic }},
	{"商品名", func(m *chart.Medicine) string { return m.Trade }},
	{"剂型", func(m *chart.Medicine) string { return care.WordOf(chart.Forms, m.Form) }},
	{"规格", pack},
	{"包装单位", (*chart.Medicine).PackedIn},
	{"每片（粒、袋）含量", func(m *chart.Medicine) string { return string(m.Each) + " " + m.Unit }},
	{"批准文号", func(m *chart.Medicine) string { return m.Approval }},
	{"医保编码", func(m *chart.Medicine) string { return m.InsuranceCode }},
	{"生产企业", func(m *chart.Medicine) string { return m.Maker }},
	{"有效成分", func(m *chart.Medicine) string { return substanceNames(m.Ingredients) }},
	{"ATC 编码", func(m *chart.Medicine) string { return m.Group }},
	{"特殊管理", func(m *chart.Medicine) string { return care.WordOf(chart.SpecialMedicines, m.Special) }},
	{"处方分类", func(m *chart.Medicine) string { return care.WordOf(chart.SupplyClasses, m.Supply) }},
	{"抗菌药级别", func(m *chart.Medicine) string { return care.WordOf(chart.AntibioticLevels, m.Antibiotic) }},
	{"皮试", func(m *chart.Medicine) string {
		if m.SkinTest {
			return "要做"
		}
		return ""
	}},
	{"给药途径", func(m *chart.Medicine) string {
		var ways []string
		for _, r := range m.Routes {
			ways = append(ways, care.WordOf(staffRoutes, r))
		}
		return strings.Join(ways, "、")
	}},
	{"常用单次剂量", usualDose},
	{"用药频次", func(m *chart.Medicine) string { return often(m.Often) }},
	{"每日最大剂量", func(m *chart.Medicine) string {
		if m.Most == "" {
			return ""
		}
		return string(m.Most) + " " + m.Unit
	}},
	{"特殊煎法", func(m *chart.Medicine) string { return m.Handling }},
	{"放宽理由", func(m *chart.Medicine) string { return m.Loosened }},
	{"按个数开方时的重量", pieceWeight},
	{"能否拆零", func(m *chart.Medicine) string {
		switch {
		case m.Herb():
			return ""
		case m.Splittable():
			return "可以拆零"
		}
		return "不能拆零"
	}},
	{"价格（元）", price},
	{"适应证", func(m *chart.Medicine) string { return m.Leaflet.For }},
	{"用法说明", func(m *chart.Medicine) string { return m.Leaflet.How }},
	{"注意事项", func(m *chart.Medicine) string { return m.Leaflet.Heed }},
	{"停用", func(m *chart.Medicine) string {
		if m.Withdrawn == nil {
			return ""
		}
		return m.Withdrawn.From + " " + m.Withdrawn.Why
	}},
}

// factTable is all of them that say something.
func factTable(m *chart.Medicine) (out screen.Summary) {
	for _, f := range facts {
		if text := f.of(m); text != "" {
			out.Rows = append(out.Rows, screen.SummaryRow{Key: f.label, Value: text})
		}
	}
	return out
}

// difference is what a correction changes, or all of a new medicine.
func difference(now, then *chart.Medicine) screen.Table {
	t := screen.Table{Caption: "变更内容", Columns: []screen.Column{{Label: "项目"}, {Label: "现在"}, {Label: "改成"}}, Empty: &screen.Empty{Icon: "info", Title: "和现在的一样"}}
	for _, f := range facts {
		before, after := "", f.of(then)
		if now.Version > 0 {
			before = f.of(now)
		}
		if before != after {
			t.Rows = append(t.Rows, screen.Row{Cells: []screen.Cell{{Text: f.label}, {Text: before}, {Text: after}}})
		}
	}
	return t
}

// known reports whether every ingredient of a medicine can be checked.
func known(m *chart.Medicine) bool {
	d := tables().drug(m, "", 0)
	return len(d.substances) > 0 && len(tables().unclassified(&d)) == 0
}

func version(m *chart.Medicine) string { return strconv.Itoa(m.Version) }
