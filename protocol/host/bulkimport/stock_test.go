package bulkimport_test

import (
	"strings"
	"testing"

	"golang.org/x/text/encoding/simplifiedchinese"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

func openPharmacy(t *testing.T) *office {
	o := open(t, caretest.Staff("y1", care.Pharmacist))
	o.county.Seed(care.OrganisationKind.Ref("c1"), "", &care.Organisation{Name: "示范县人民医院"})
	o.county.Seed(care.StaffKind.Ref("y1"), "", &care.StaffMember{Name: "药师", Roles: care.Roles(care.Pharmacist), Organisation: "c1"})
	o.county.Seed(chart.MedicineKind.Ref("m1"), "", &chart.Medicine{Generic: "氯沙坦钾片", Strength: "50mg", Piece: "片", Pack: 14})
	o.county.Seed(chart.MedicineKind.Ref("h1"), "", &chart.Medicine{Generic: "黄芪", Form: chart.FormHerb, Piece: "g", Pack: 1})
	return o
}

func TestADeliveryNoteIsBookedOnceAndItsErrorsAreNamedByCell(t *testing.T) {
	o := openPharmacy(t)
	const note = `示例医药公司随货同行单
序号,生产批号,品名,规格,单位,数量,单价（元）,有效期至
1,a1,氯沙坦钾片,50mg*14片/盒,盒,"1,200",12.3000,2032年6月
2,H1,黄芪,统,kg,1.5,38,20320630
3,A2,氯沙坦钾片,50mg*7片,盒,5,6,2032-06
4,A3,氯沙坦钾片,,件,5,6,2032-06
5,A4,氯沙坦钾片,,盒,-5,6,2032-06
6,A5,氯沙坦钾片,,盒,5,6,2020-06
7,H2,黄芪,,,5,6,2032-06
8,A1+A2,氯沙坦钾片,,盒,5,6,2032-06
9,A6,氯沙坦钾
`
	page := o.bring("stock", note)
	o.says(page, "2 条可以登记", "D5 规格", "E6 单位", "F7 数量", "H8 有效期至", "E9 单位", "B10 批号", "7 条有问题")
	o.says(o.run("stock", page), "已登记 2 条")

	corrected, err := simplifiedchinese.GB18030.NewEncoder().String(strings.Replace(note, "-5", "5", 1))
	if err != nil {
		t.Fatal(err)
	}
	o.says(o.run("stock", o.bring("stock", corrected)), "已登记 1 条")
	o.says(o.page(o.Get(o.url+"/prescription/stock")), ">1200<", ">1500 ", ">12.30<", ">38.00/kg<", ">A4<")
	o.says(o.bring("stock", "数量（片）;有效期;批号;药品名称;进价（元/盒）\n30;2032/6/30;B1;氯沙坦钾片;7\n"), "2×14", "2 片", "¥7.00")
}

func TestStockFindsAMarkedNameAndAHerbOfAnyMaker(t *testing.T) {
	o := openPharmacy(t)
	o.county.Seed(chart.MedicineKind.Ref("h2"), "", &chart.Medicine{Generic: "生姜", Maker: "示例一厂", Form: chart.FormHerb, Piece: "g", Pack: 1})
	const sheet = `药品名称,生产企业,单位,数量,批号,有效期至
★(基)氯沙坦钾片,,盒,5,A1,2032-06
生姜,示例二厂,kg,1,H1,2032-06
`
	o.says(o.bring("stock", sheet), "2 条可以登记")
}

func TestADeliveryNoteMayListOneBatchOnSeveralRows(t *testing.T) {
	o := openPharmacy(t)
	const note = `药品名称,批号,有效期至,数量,进价,送货单号
氯沙坦钾片,A1,2032-06,-3,0,SH-1
氯沙坦钾片,A1,2032-06,100,6,SH-1
氯沙坦钾片,A1,2032-06,100,6,SH-1
`
	page := o.bring("stock", note)
	o.says(page, "2 条可以登记", "两行都会入库")
	o.says(o.run("stock", page), "已登记 2 条")

	corrected := strings.Replace(note, "-3", "3", 1)
	o.says(o.run("stock", o.bring("stock", corrected)), "已登记 1 条")
	o.says(o.bring("stock", strings.Replace(corrected, ",3,", ",4,", 1)), "1 条有问题", "数量或进价不同", "2 条已经入库")
	o.says(o.page(o.Get(o.url+"/prescription/stock")), ">203<")
}

func TestANoteWithoutANumberMayListOneBatchTwice(t *testing.T) {
	o := openPharmacy(t)
	const heads = "药品名称,批号,有效期至,数量,进价\n"
	const note = heads + "氯沙坦钾片,A1,2032-06,100,6\n氯沙坦钾片,A1,2032-06,10,0\n"
	o.says(o.run("stock", o.bring("stock", note)), "已登记 2 条")
	o.says(o.bring("stock", note), "2 条已经入库", "请填上它的单号")
	o.says(o.bring("stock", heads+"氯沙坦钾片,A1,2032-06,110,6\n"), "已经入过库")
	o.says(o.page(o.Get(o.url+"/prescription/stock")), ">110<")

	o.says(o.run("stock", o.bring("stock", heads+"氯沙坦钾片,B1,2032-06,110,6\n")), "已登记 1 条")
	o.says(o.bring("stock", strings.ReplaceAll(note, "A1", "B1")), "2 条有问题", "已经入过库")

	const pasted = "氯沙坦钾片,C1,2032-06,5,6\n"
	o.says(o.bring("stock", heads+pasted+pasted), "0 条可以登记", "有几行完全相同")
}

func TestABookedRowThatWasCorrectedIsNotShownAsDone(t *testing.T) {
	for _, number := range []string{"SH-1", ""} {
		o := openPharmacy(t)
		note := "药品名称,批号,有效期至,数量,生产日期,供货单位,送货单号\n氯沙坦钾片,A1,2032-06,5,2024-05-01,甲公司," + number
		o.says(o.run("stock", o.bring("stock", note)), "已登记 1 条")
		o.says(o.bring("stock", strings.Replace(note, "2032-06", "2032/6/30", 1)), "1 条已经入库")
		for _, c := range []struct{ was, now, cell string }{
			{"2032-06", "2031-06", "C2 有效期至"},
			{"2032-06", "2020-06", "C2 有效期至"},
			{"2024-05-01", "2024-06-01", "E2 生产日期"},
			{"甲公司", "乙公司", "F2 供货单位"},
		} {
			o.says(o.bring("stock", strings.Replace(note, c.was, c.now, 1)), "0 条可以登记", "1 条有问题", c.cell)
		}
	}
}
