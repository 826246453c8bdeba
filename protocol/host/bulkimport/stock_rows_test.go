package bulkimport_test

import (
	"fmt"
	"testing"

	"github.com/xuri/excelize/v2"

	"xiangyi/protocol/care/chart"
)

func TestRowsOfAnotherDeliveryAreNotBooked(t *testing.T) {
	o := openPharmacy(t)
	o.county.Seed(chart.MedicineKind.Ref("m4"), "", &chart.Medicine{Generic: "蒙脱石散", Strength: "3g", Piece: "袋", Pack: 10})
	for _, test := range []struct {
		heading, second string
		hidden          bool
		want            []string
	}{
		{"购货单位", "甲", false, []string{"5×10", "7×10"}},
		{"购货单位", "乙", false, []string{"认不出是哪家药房"}},
		{"领用科室", "乙", false, []string{"认不出是哪家药房"}},
		{"客户名称", "乙", true, []string{"5×10", "被隐藏或筛选掉了"}},
	} {
		book := excelize.NewFile()
		for i, row := range [][]string{
			{"药品名称", "批号", "有效期至", "数量", test.heading},
			{"蒙脱石散", "A1", "2032-06", "5", "甲"},
			{"蒙脱石散", "A2", "2032-06", "7", test.second},
		} {
			if err := book.SetSheetRow("Sheet1", fmt.Sprint("A", i+1), &row); err != nil {
				t.Fatal(err)
			}
		}
		if err := book.SetRowVisible("Sheet1", 3, !test.hidden); err != nil {
			t.Fatal(err)
		}
		file, err := book.WriteToBuffer()
		if err != nil {
			t.Fatal(err)
		}
		o.says(o.bring("stock", file.String()), test.want...)
	}
}
