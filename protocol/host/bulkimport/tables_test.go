package bulkimport_test

import (
	"encoding/binary"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/medicines/medicine"
	tables "xiangyi/protocol/care/service/people/bulkimport"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/codec/gb18030"
	"xiangyi/protocol/codec/table"
	"xiangyi/protocol/codec/table/tabletest"
	"xiangyi/protocol/host/bulkimport"
)

func example(t *testing.T, name string) string { return sample(t, "../../../../docs/examples/"+name) }

// pharmacy is a county that has one product.
func pharmacy(t *testing.T) *rollout {
	o := newRollout(t)
	bulkimport.Mount(o.host)
	o.county.Seed(care.StaffKind.Ref(asRole(care.Pharmacist).ID), "", &care.StaffMember{
		Name: "示例", Organisation: "c1", Roles: []care.Role{care.Pharmacist},
	})
	product := medicine.Product{Name: "氯雷他定片", Specification: "10mg*6片", Price: "5"}
	id := o.county.Do(asRole(care.Pharmacist), "medicine.import-product", product).About.ID
	o.county.Do(caretest.Staff("y02", care.Pharmacist), "medicine.accept", medicine.Reviewed{Drafts: []string{string(id) + "/1"}})
	return o
}

// resaved gives a CSV file as other people and programs would save it.
func resaved(file string) map[string]string {
	var sheet table.Sheet
	reordered := ""
	for line := range strings.Lines(file) {
		cells := strings.Split(strings.TrimSuffix(line, "\n"), ",")
		sheet.Rows = append(sheet.Rows, table.Row{Cells: slices.Clone(cells)})
		slices.Reverse(cells)
		reordered += strings.Join(cells, ";") + "\n"
	}
	sheet.Name = "表"
	chinese, _ := gb18030.Encode(strings.ReplaceAll(file, "\n", "\r\n"))
	wide, _ := binary.Append(nil, binary.LittleEndian, utf16.Encode([]rune("\ufeff"+strings.ReplaceAll(file, ",", "\t"))))
	heads, body, _ := strings.Cut(file, "\n")
	return map[string]string{
		"GB 18030":  string(chinese),
		"UTF-16":    string(wide),
		"xlsx":      string(tabletest.Workbook(sheet)),
		"reordered": reordered,
		"starred":   "* " + strings.ReplaceAll(heads, ",", "（必填）,") + "（必填）\n" + body,
		"printed":   "示例县清单\n\n" + file + heads + "\n合 计,\n制表人：示例\n",
	}
}

// cellsRead are a preview's contents, without the places that they came from.
func cellsRead(page string) string {
	page = regexp.MustCompile(`<td data-label="第几行">\d+</td>|<strong>\w+|<input[^>]*>`).ReplaceAllString(page, "")
	return strings.Join(regexp.MustCompile(`(?s)<tbody>.*?</tbody>`).FindAllString(page, -1), "")
}

func TestEveryTableIsReadHoweverItIsSavedAndDamageIsNamed(t *testing.T) {
	o := pharmacy(t)
	files := map[string]struct {
		role      care.Role
		text      string
		cell, its string // a cell to damage, and its text
	}{
		"/roll/organisations": {care.Operator, "编号,名称,类型\nc7,示例卫生院,乡镇卫生院\n", "C2", "乡镇卫生院"},
		"/roll/prices":        {care.Operator, "收费编码,项目名称,价格,机构\nS1,换药,8.50,c1\n", "C2", "8.50"},
		"/roll/staff":         {care.Operator, "工号,姓名,登录名,机构\nd91,示例一,shili1,c1\n", "D2", "c1"},
		"/roll/residents":     {care.Doctor, "姓名,性别,出生日期\n示例甲,女,1950-02-03\n", "C2", "1950-02-03"},
		"/roll/histories":     {care.Doctor, "姓名,出生日期,过敏史\n示例丁,1950-02-03,青霉素\n", "B2", "1950-02-03"},
		"/roll/medicines":     {care.Pharmacist, sample(t, "pharmacy-words.csv"), "D2", "片剂"},
		"/roll/products":      {care.Pharmacist, example(t, "drug-list.csv"), "D3", "9.50"},
		"/roll/herbs":         {care.Pharmacist, example(t, "herb-list.csv"), "B3", "12.50"},
		"/roll/inserts":       {care.Pharmacist, "药品名称,禁忌\n氯雷他定片,孕妇禁用\n", "A2", "氯雷他定片"},
		"/roll/stock":         {care.Pharmacist, "药品名称,批号,有效期至,数量\n氯雷他定片,B1,2032-06,45\n", "D2", "45"},
		"/roll/stations":      {care.Operator, example(t, "stations.csv"), "H2", "2012-09-14"},
		visit.ListPath:        {care.Supervisor, "诊断编码,诊断名称\nI10,高血压\nJ00,感冒\n", "A3", "J00"},
	}
	o.county.Do(asRole(care.Doctor), "identity.register", map[string]any{"name": "示例丁", "sex": "2", "birth": "1950-02-03"})
	for _, known := range tables.Tables {
		if files["/roll/"+known.Name].text == "" {
			t.Errorf("the table %s has no sample here", known.Name)
		}
	}
	for path, f := range files {
		page := o.says(o.uploadTo(path, f.role, f.text), `name="token"`, "<tbody>")
		variants := resaved(f.text)
		for how, file := range variants {
			if got := cellsRead(o.uploadTo(path, f.role, file)); got != cellsRead(page) {
				t.Errorf("%s, %s: read %s, want %s", path, how, got, cellsRead(page))
			}
		}
		for file, want := range map[string]string{
			strings.Replace(f.text, f.its, "#REF!", 1):   f.cell + " ",
			strings.Replace(f.text, f.its, "乱码", 1):      f.cell + " ",
			strings.Replace(f.text, f.its, `"`+f.its, 1): "引号没有成对",
			variants["xlsx"][:len(variants["xlsx"])/2]:   "读不懂这个文件",
		} {
			o.says(o.uploadTo(path, f.role, file), want)
		}
	}
}

func (o *rollout) confirm(role care.Role, name, preview string, lines ...string) string {
	o.Helper()
	form := url.Values{"token": token.FindStringSubmatch(o.says(preview, `name="token"`))[1:], "confirm": lines}
	return o.post(role, "/roll/"+name+"/run", form)
}

func TestAnUnsureProductIsImportedOnlyWhenTicked(t *testing.T) {
	o := pharmacy(t)
	upload := func() string { return o.uploadTo("/roll/products", care.Pharmacist, example(t, "drug-list.csv")) }
	preview := o.says(upload(), "5 条可以登记", "另有 1 条不确定", "A7 药品名称", "≈ 盐酸二甲双胍片", "30mg × 20 片")
	o.says(o.confirm(care.Pharmacist, "products", preview), "已登记 5 条", "没有勾选确认")
	o.says(o.confirm(care.Pharmacist, "products", o.says(upload(), "5 条与现有内容相同"), "7"), "已登记 1 条")
	drafts := caretest.Show[medicine.DraftsPage](o.county, caretest.Staff("y02", care.Pharmacist), "medicine.drafts", nil)
	if together := len(drafts.All.Fields) - 1; len(drafts.Table.Rows) != 6 || together != 5 {
		t.Errorf("%d of %d drafts are approved together", together, len(drafts.Table.Rows))
	}
}

func TestAUnitInAHeadingAppliesToItsColumn(t *testing.T) {
	o := pharmacy(t)
	for _, c := range [][3]string{
		{"herbs", "品名,单位,零售价（每10g）\n桂枝,g,0.3\n", "¥30.00/kg"},
		{"herbs", "品名,单位,零售价（元）\n桂枝,g,0.03\n", "¥30.00/kg"},
		{"products", "品名,规格,零售价（片）\n替硝唑片,0.5g*8片,0.30\n", "¥2.40"},
		{"products", "品名,规格,零售价（最小单位）\n替硝唑片,0.5g*8片,0.30\n", "¥2.40"},
		{"products", "品名,规格,零售价（箱）\n替硝唑片,0.5g*8片,300\n", "计价单位请写盒"},
		{"stock", "品名,批号,有效期,数量,进价（按片）\n氯雷他定片,B1,2032-06,4,0.5\n", "¥3.00"},
	} {
		o.says(o.uploadTo("/roll/"+c[0], care.Pharmacist, c[1]), c[2])
	}
}

func TestAProductIsOneRowHoweverItIsSpelt(t *testing.T) {
	o := pharmacy(t)
	const list = "药品名称,规格,零售价\n替硝唑片,0.5g*8片,3\n(基)替硝唑片,500mg×4片×2板/盒,9\n替硝唑片,0.5g*16片,6\n"
	o.says(o.uploadTo("/roll/products", care.Pharmacist, list), "2 条可以登记", "和第 2 行重复")
}

func TestStarterFeesArePricedForAllStations(t *testing.T) {
	o := pharmacy(t)
	o.says(o.post(care.Pharmacist, tables.FeesPath, url.Values{"ybzlf": {"10"}}), "权限")
	o.says(o.post(care.Operator, tables.FeesPath, url.Values{"ybzlf": {"十元"}}), "价格写成")
	o.county.Do(asRole(care.Operator), "catalogue.price", map[string]any{"organisation": "v02", "code": "ybzlf", "name": "诊疗费", "price": "8"})
	preview := o.post(care.Operator, tables.FeesPath, url.Values{"ybzlf": {"10"}, "ps": {"2"}})
	o.says(o.confirm(care.Operator, "prices", preview), "已登记 3 条")
	o.county.Look(func(r protocol.Reader) error {
		fee, err := billing.VisitFee(r, "v02", "", "")
		if fee == nil || *fee != 1000 {
			t.Errorf("a visit costs %v", fee)
		}
		return err
	})
}

func TestTheWorkbookTakesLicencesSubjectsInWordsAndOwnPhones(t *testing.T) {
	o := newRollout(t)
	preview := o.upload(care.Operator, "站点编号,卫生室名称,工号,姓名,职称,联系电话,机构许可证号,诊疗科目,许可起始日期,许可有效期至\n"+
		"v11,松岭村卫生室,d11,宋示例,乡村医生,13900000001,SL-X-0011,全科医疗科、中医科,2024.1.15,2039.1.14\n"+
		"v11,松岭村卫生室,d12,姚示例,执业助理医师,13900000002,,,,\n")
	batch := token.FindStringSubmatch(o.says(preview, "可以开通 1 个卫生站、2 个账号", "职称留空"))[1]
	o.post(care.Operator, "/roll/stations/open", url.Values{"token": {batch}})
	o.says(o.send(care.Supervisor, "GET", "/onboarding/"+batch, "", ""), "02 50")
	o.says(o.send(care.Security, "GET", "/onboarding/"+batch, "", ""), "139****0002")
	o.says(o.post(care.Security, "/roll/stations/"+batch+"/roles", url.Values{"pick": {"2", "3"}}), "已办好 2 项")
	o.says(o.post(care.Supervisor, "/roll/stations/"+batch+"/papers", url.Values{"pick": {"2", "3"}}), "已办好 1 项")
}
