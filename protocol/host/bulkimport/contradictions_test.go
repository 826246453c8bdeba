package bulkimport_test

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/education/advice/knowledge"
	"xiangyi/protocol/care/service/medicines/medicine"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/care/service/visits/payment"
)

func TestAWorkbookIsBookedAsItReadsOrRefused(t *testing.T) {
	o := openPharmacy(t)
	for id, m := range map[care.ID]*chart.Medicine{
		"m2": {Generic: "对乙酰氨基酚片", Strength: "0.5g", Piece: "片", Pack: 10},
		"m3": {Generic: "氯雷他定片", Strength: "10mg", Piece: "片", Pack: 6},
		"m4": {Generic: "盐酸氨溴索片", Strength: "30mg", Piece: "片", Pack: 20},
	} {
		o.county.Seed(chart.MedicineKind.Ref(id), "", m)
	}
	for name, want := range map[string][]string{
		"value-and-inline-text": {"3 条可以登记", "· 20×10 片"},
		"unit-column":           {"1 条可以登记", "· 20×10 片", "¥1.80"},
		"unit-in-format":        {"2 条可以登记", "· 20×10 片", "E3 数量 “2件”"},
		"two-heading-rows":      {"第 2 行又是一行列名"},
		"second-table":          {"行又是一行列名"},
		"return-row":            {"1 条可以登记", "G3 单据类型 是“销售退回”"},
		"batch-formats":         {"1 条可以登记", "260301.10", "批号 “#DATE!”", "被表格软件改动过"},
		"headings":              {"1 条可以登记", "2032-10-31"},
		"row-height-0":          {"2 条可以登记", "被隐藏或筛选掉了"},
	} {
		raw, err := os.ReadFile("testdata/stock/" + name + ".xlsx")
		if err != nil {
			t.Fatal(err)
		}
		o.says(o.bring("stock", string(raw)), want...)
	}
}

func TestUnreadContentKeepsADefaultOutOfStock(t *testing.T) {
	o := openPharmacy(t)
	const heads, row, booked = "药品名称,批号,有效期至,数量,进价", "\n氯沙坦钾片,A1,2032-06-30 23:59:59,28,7", "· 28×14 片"
	for sheet, want := range map[string]string{
		heads + row:                            booked,
		heads + ",最小单位" + row + ",片":           "F2 最小单位 是“片”",
		heads + ",最小单位,单位" + row + ",片,盒":      booked,
		heads + ",剂型" + row + ",片":             booked,
		heads + ",备注" + row + ",按件计":           "F2 备注 是“按件计”",
		heads + ",备注" + row + ",拆封后不可退货":       booked,
		heads + ",是否退货" + row + ",是":           "这一行不登记",
		heads + ",退货数量" + row + ",0":           booked,
		heads + ",金额" + row + ",-196":          "与数量乘以进价不符",
		heads + ",金额" + row + ",39200":         "与数量乘以进价不符",
		heads + ",金额" + row + ",221.48":        booked,
		heads + ",金额" + row + `,"196,5"`:       booked,
		heads + ",实到数量" + row + ",20":          "不知道该读哪一列",
		"示例医药公司退货单\n" + heads + row:            "第 1 行写着“示例医药公司退货单”",
		"库存表,单位：片\n" + heads + row:             "第 1 行写着“单位：片”",
		"库存表,单位：示例卫生站,单位：元\n" + heads + row:    booked,
		heads + "\n,,,片,元" + row:               "第 2 行又是一行列名",
		heads + row + "\n品名,生产批号,效期,单价,入库数量\n": "第 3 行又是一行列名",
		heads + row + "\n" + heads:             booked,
	} {
		o.says(o.bring("stock", sheet), want)
	}
}

func TestUnreadContentKeepsADefaultOutOfOtherLists(t *testing.T) {
	const prices, price = "收费编码,项目名称,机构,价格", "\nx1,换药,v01,1200"
	const residents, resident = "姓名,性别,出生日期", "\n张试用,男,1950-03-07"
	const products, product = "药品名称,规格,零售价", "\n氯雷他定片,10mg*6片,0.9"
	for _, c := range []struct {
		role              care.Role
		list, sheet, want string
	}{
		{care.Operator, "prices", "金额单位：分\n" + prices + price, "第 1 行写着"},
		{care.Operator, "prices", prices + ",状态" + price + ",已停用", "E2 状态 是“已停用”"},
		{care.Operator, "prices", prices + ",\n,,,二级,一级" + price + ",900", "第 2 行又是一行列名"},
		{care.Doctor, "residents", residents + ",死亡日期" + resident + ",2024-01-02", "D2 死亡日期"},
		{care.Doctor, "residents", residents + ",档案状态" + resident + ",迁出", "这一行不登记"},
		{care.Doctor, "residents", residents + resident + "\n性别,姓名,出生日期", "第 3 行又是一行列名"},
		{care.Pharmacist, "products", products + ",最小单位" + product + ",片", "看不出是否按整盒计"},
		{care.Pharmacist, "products", products + ",是否停用" + product + ",是", "这一行不登记"},
	} {
		o := open(t, caretest.Staff("s1", c.role))
		o.says(o.answer(c.list, o.bring(c.list, c.sheet), map[string]string{"死亡日期": "none", "档案状态": "none"}), c.want)
	}
}

// marking changes row n of the sheet Sheet1.
type marking func(book *excelize.File, n int) error

func styled(style excelize.Style) marking {
	return func(book *excelize.File, n int) error {
		id, err := book.NewStyle(&style)
		if err != nil {
			return err
		}
		return book.SetCellStyle("Sheet1", fmt.Sprint("A", n), fmt.Sprint("A", n), id)
	}
}

// lastRowMarked makes a workbook of comma-separated rows.
func lastRowMarked(t *testing.T, mark marking, rows ...string) []byte {
	book := excelize.NewFile()
	for i, row := range rows {
		cells := strings.Split(row, ",")
		if err := book.SetSheetRow("Sheet1", fmt.Sprint("A", i+1), &cells); err != nil {
			t.Fatal(err)
		}
	}
	if err := mark(book, len(rows)); err != nil {
		t.Fatal(err)
	}
	file, err := book.WriteToBuffer()
	if err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

func TestMarksOnARowAreNotIgnored(t *testing.T) {
	const warning = "有颜色标记或批注"
	o := openPharmacy(t)
	fill := func(colour string) marking {
		return styled(excelize.Style{Fill: excelize.Fill{Type: "pattern", Pattern: 1, Color: []string{colour}}})
	}
	for name, c := range map[string]struct {
		mark     marking
		want     string
		warnings int
	}{
		"yellow":     {fill("FFFF00"), "2 条可以登记", 1},
		"white":      {fill("FFFFFF"), "2 条可以登记", 0},
		"red text":   {styled(excelize.Style{Font: &excelize.Font{Color: "FF0000"}}), "2 条可以登记", 1},
		"black text": {styled(excelize.Style{Font: &excelize.Font{Color: "000000", Bold: true}}), "2 条可以登记", 0},
		"yellow column": {func(b *excelize.File, n int) error {
			return errors.Join(fill("FFFF00")(b, n-1), fill("FFFF00")(b, n))
		}, "2 条可以登记", 0},
		"comment": {func(b *excelize.File, _ int) error {
			return b.AddComment("Sheet1", excelize.Comment{Cell: "D3", Text: "没有到货"})
		}, "2 条可以登记", 1},
		"a struck run": {func(b *excelize.File, _ int) error {
			return b.SetCellRichText("Sheet1", "D3", []excelize.RichTextRun{{Text: "7", Font: &excelize.Font{Strike: true}}, {Text: "6"}})
		}, "1 条可以登记", 0},
		"conditional format": {conditionalFormat, "这张工作表有条件格式", 0},
		"sheet name":         {func(b *excelize.File, _ int) error { return b.SetSheetName("Sheet1", "三月退货") }, "工作表的名称是“三月退货”", 0},
	} {
		book := lastRowMarked(t, c.mark, "药品名称,批号,有效期至,数量", "氯沙坦钾片,A1,2032-06,5", "氯沙坦钾片,A2,2032-06,7")
		page := o.bring("stock", string(book))
		o.says(page, c.want)
		if got := strings.Count(page, warning); got != c.warnings {
			t.Errorf("%s: %d warnings, want %d", name, got, c.warnings)
		}
	}
}

func TestNoImportReadsAHiddenOrStruckRow(t *testing.T) {
	expectNoImport(t, "被隐藏或筛选掉了", func(b *excelize.File, n int) error { return b.SetRowVisible("Sheet1", n, false) })
	expectNoImport(t, "有删除线", styled(excelize.Style{Font: &excelize.Font{Strike: true}}))
}

func expectNoImport(t *testing.T, why string, mark marking) {
	o := open(t, caretest.Staff("s1", care.Doctor))
	o.says(o.bring("residents", string(lastRowMarked(t, mark, "姓名", "张试用"))), "0 条可以登记", why)

	diagnoses, err := visit.ReadListFile(protocol.Actor{}, lastRowMarked(t, mark, "诊断编码,诊断名称", "I10,高血压", "J06.9,感冒"), nil)
	if err != nil {
		t.Fatal(err)
	}
	if diagnoses.Rows != 1 || len(diagnoses.Faults) != 1 || !strings.Contains(diagnoses.Faults[0].Why.Words, why) {
		t.Errorf("%d diagnoses, and the faults %+v", diagnoses.Rows, diagnoses.Faults)
	}

	codes, err := payment.PreviewCodes(payment.CodesPage{}, lastRowMarked(t, mark, "医保药品编码,名称", "XC08CAA066A001010100001,甲"), nil)
	if err != nil {
		t.Fatal(err)
	}
	if codes.Rows != 0 || !strings.Contains(fmt.Sprint(codes.Unread), why) {
		t.Errorf("%d codes, and unread %v", codes.Rows, codes.Unread)
	}

	expectNoDraft(t, why, mark)
}

// expectNoDraft tries the imports that have no preview.
func expectNoDraft(t *testing.T, why string, mark marking) {
	o := open(t, caretest.Staff("s1", care.Pharmacist))
	o.says(o.upload(medicine.RulesUploadPath, lastRowMarked(t, mark, "药品编号,禁用,慎用", "a,孕妇", "b,孕妇")), why)

	var headings, article []string
	for _, c := range knowledge.Starters()[0].Columns() {
		headings, article = append(headings, c.Label), append(article, strings.ReplaceAll(*c.Value, ",", "，"))
	}
	_, err := knowledge.ReadSheet(lastRowMarked(t, mark, strings.Join(headings, ","), strings.Join(article, ","), "a1"))
	if no, refused := protocol.AsRefusal(err); !refused || !strings.Contains(fmt.Sprintf(no.Words, no.Args...), why) {
		t.Errorf("articles: %v, want %s", err, why)
	}
}

func conditionalFormat(book *excelize.File, _ int) error {
	id, err := book.NewConditionalStyle(&excelize.Style{Font: &excelize.Font{Strike: true}})
	if err != nil {
		return err
	}
	rule := excelize.ConditionalFormatOptions{Type: "formula", Criteria: "ROW()=3", Format: &id}
	return book.SetConditionalFormat("Sheet1", "A2:D9", []excelize.ConditionalFormatOptions{rule})
}

func TestEveryImportTellsOfAMarkWithoutAFixedMeaning(t *testing.T) {
	comment := func(b *excelize.File, n int) error {
		return b.AddComment("Sheet1", excelize.Comment{Cell: fmt.Sprint("A", n), Text: "不要"})
	}
	for name, c := range map[string]struct {
		mark marking
		why  string
	}{
		"colour":             {styled(excelize.Style{Font: &excelize.Font{Color: "FF0000"}}), "有颜色标记或批注"},
		"comment":            {comment, "有颜色标记或批注"},
		"conditional format": {conditionalFormat, "有条件格式"},
	} {
		t.Run(name, func(t *testing.T) {
			o := open(t, caretest.Staff("s1", visit.Importers[0]))
			page := o.upload(visit.ListPath, lastRowMarked(t, c.mark, "诊断编码,诊断名称", "I10,高血压", "J06.9,感冒"))
			if o.says(page, "2 条可以登记"); strings.Count(page, c.why) != 1 {
				t.Errorf("want one warning in %s", page)
			}

			o = open(t, caretest.Staff("s1", care.Finance))
			list := lastRowMarked(t, c.mark, "医保药品编码,名称", "XC08CAA066A001010100001,甲", "XC08CAA066A001010100002,乙")
			page = o.upload(payment.CodesPath, list)
			if o.says(page, "读到 2 个医保编码"); strings.Count(page, c.why) != 1 {
				t.Errorf("want one warning in %s", page)
			}

			expectNoDraft(t, c.why, c.mark)
		})
	}
}

func TestNoImportTakesTheRowsOfAVoidSheet(t *testing.T) {
	named := func(name string) marking {
		return func(b *excelize.File, _ int) error { return b.SetSheetName("Sheet1", name) }
	}
	expectNoDraft(t, "工作表的名称是“已作废”", named("已作废"))
	for name, taken := range map[string]bool{"已作废": false, "未停用": true, "终止妊娠": true} {
		_, err := visit.ReadListFile(protocol.Actor{}, lastRowMarked(t, named(name), "诊断编码,诊断名称", "I10,高血压"), nil)
		if (err == nil) != taken {
			t.Errorf("diagnoses in the sheet %s: %v", name, err)
		}
	}
}

func TestAnInsuranceListEndsAtOtherHeadings(t *testing.T) {
	const code = "XC08CAA066A001010100001"
	list := "原医保药品编码,新医保药品编码,名称\n新医保药品编码,原医保药品编码,名称\n" + code + "," + code + ",甲\n"
	codes, err := payment.PreviewCodes(payment.CodesPage{}, []byte(list), nil)
	if err != nil {
		t.Fatal(err)
	}
	if codes.Rows != 0 || !strings.Contains(fmt.Sprint(codes.Unread), "另一张表") {
		t.Errorf("%d codes, and unread %v", codes.Rows, codes.Unread)
	}
}
