package bulkimport_test

import (
	"testing"

	"xiangyi/protocol/care/chart"
)

func TestStockIsCountedInTheUnitThatTheRowNames(t *testing.T) {
	o := openPharmacy(t)
	o.county.Seed(chart.MedicineKind.Ref("m2"), "", &chart.Medicine{Generic: "速效救心丸", Strength: "40mg", Piece: "丸", Pack: 120})
	o.county.Seed(chart.MedicineKind.Ref("m3"), "", &chart.Medicine{Generic: "注射用氨苄西林钠", Form: "15", Strength: "1g", Piece: "支", Pack: 1})
	o.county.Seed(chart.MedicineKind.Ref("m4"), "", &chart.Medicine{Generic: "蒙脱石散", Strength: "3g", Piece: "袋", Pack: 10})
	for row, want := range map[string][]string{
		"速效救心丸,40mg*60粒*2瓶,瓶": {"5×120", "¥30.00"},
		"速效救心丸,40mg*60粒*2瓶,盒": {"10×120", "¥15.00"},
		"注射用氨苄西林钠,1g,盒":       {"看不出一盒有几支"},
		"注射用氨苄西林钠,1g*1支,盒":    {"10 支"},
		"蒙脱石散,3g*10袋,包":       {"1×10"},
	} {
		o.says(o.bring("stock", "药品名称,规格,单位,数量,进价,批号,有效期至\n"+row+",10,15,A1,2032-06\n"), want...)
	}
}
