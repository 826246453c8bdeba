package bulkimport

import (
	"regexp"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/normal"
	"xiangyi/protocol/codec/table"
)

func init() { Tables = append(Tables, stock(care.Doctor), stock(care.Pharmacist)) }

// stock is a delivery note or an opening stock sheet: one batch a row.
func stock(role care.Role) Table {
	return Table{
		Name:    "stock",
		Title:   "送货单或期初库存",
		Role:    role,
		Action:  "prescription.stock-import",
		Preview: "prescription.preview-stock",
		Once:    [][]string{{"name", "batch"}},
		OncePer: "place",
		repeats: countBatchRows,
		Columns: []Column{
			{Head: "药品名称", Field: "name", Sense: "product", Must: true},
			{Head: "规格", Field: "specification", Note: "有同名药品时必填"},
			{Head: "生产企业", Field: "maker"},
			{Head: "批号", Field: "batch", Must: true},
			{Head: "有效期至", Field: "expires", Must: true, Day: true},
			{Head: "数量", Field: "quantity", UnitField: "quantityUnit", Must: true},
			{Head: "单位", Field: "unit", Sense: "stockUnit", Also: []string{"包装单位", "计量单位"}, Note: "不填按整盒计；饮片必填，克或千克"},
			{Head: "拆零数量", Field: "pieces"},
			{Head: "进价", Field: "cost", Also: []string{"单价"}, UnitField: "costUnit", Note: "每个单位多少元"},
			{Head: "生产日期", Field: "made", Day: true},
			{Head: "供货单位", Field: "supplier"},
			{Head: "送货单号", Field: "document", Note: "同一批号再次到货时必填"},
			{Head: "收货单位", Field: "place", Note: "不填为本药房"},
			{Head: "追溯码", Field: "codes", Note: "几个码用逗号隔开"},
		},
	}
}

// noteNumber leaves out other numbers that end in 单号, such as those of an order (订单号) or a waybill (运单号).
var noteNumber = regexp.MustCompile(`(?:^|\s|送货|发货|出库|销售|同行)(?:单号|单据编?号)[:\s]+(\w[\w./-]*)`)

// takeNoteNumber gives a row without a delivery note number the one that stands above the table.
func (e *Entry) takeNoteNumber(above []table.Row) {
	for _, r := range above {
		m := noteNumber.FindStringSubmatch(normal.Text(strings.Join(r.Cells, " ")))
		if m != nil && e.value("document") == "" {
			e.Values["document"] = m[1:]
		}
	}
}

// countBatchRows tells each row of a delivery note how often the note lists its batch, as it does for two
// cartons or for free goods. The action needs that to tell a second row from a second import.
func countBatchRows(t *Table, entries []Entry) {
	batches := map[string][]*Entry{}
	for i := range entries {
		e := &entries[i]
		if key := t.rowKey(t.Once[0], e.Values); e.Err == nil && key != "" {
			key += "\n" + e.value("document")
			batches[key] = append(batches[key], e)
		}
	}
	amount := func(e *Entry) string {
		var cells []string
		for _, field := range []string{"specification", "quantity", "unit", "pieces", "cost"} {
			cells = append(cells, e.value(field))
		}
		return strings.Join(cells, "\n")
	}
	for _, rows := range batches {
		equal := map[string]int{}
		for _, e := range rows {
			equal[amount(e)]++
		}
		for i, e := range rows {
			e.Values["batchRows"] = []string{strconv.Itoa(len(rows))}
			e.Values["equalRows"] = []string{strconv.Itoa(equal[amount(e)])}
			if i > 0 {
				again := protocol.Refuse("batch-repeated", "和第 %d 行是同一批号，两行都会入库", rows[0].Line)
				e.Warnings = append(e.Warnings, again.OnField("batch"))
			}
		}
	}
}
