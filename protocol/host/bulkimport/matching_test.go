package bulkimport_test

import (
	"net/url"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/medicines/medicine"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/codec/table"
)

// match answers a page's matching form, with a column for each unknown heading in turn.
func (o *rollout) match(role care.Role, path, page string, columns ...string) string {
	o.Helper()
	asked := question.FindAllStringSubmatch(page, -1)
	if len(asked) != len(columns) {
		o.Fatalf("asked %q in %s", asked, page)
	}
	form := url.Values{"file": keptFile.FindStringSubmatch(page)[1:]}
	for i, column := range columns {
		o.says(page, `value="`+column+`"`)
		form.Set(asked[i][1], column)
	}
	return o.post(role, path, form)
}

func TestUnknownHeadingsOfDiagnosesAreMatched(t *testing.T) {
	o := codeOffice(t)
	page := o.says(o.uploadTo(visit.ListPath, care.Supervisor, "序,病码,叫法\n1,I10.x09,原发性高血压\n"), "没有读到诊断")
	o.says(o.match(care.Supervisor, visit.ListPath, page, "", "诊断编码", "诊断名称"), "1 条可以登记", "I10.x09", "原发性高血压")
}

func TestUnknownHeadingsOfInsuranceCodesAreMatched(t *testing.T) {
	o := codeOffice(t)
	const heads = "统一码,叫法,在不在用\n"
	list := heads + "011102020010000,一般诊疗费,有效\n" + strings.Repeat("001204000020000,静脉注射,有效\n", 30) +
		heads + "001204000010000,肌肉注射,停用\n"
	page := o.says(o.uploadTo(payment.CodesPath, care.Finance, list), "没有找到列名")
	page = o.says(o.match(care.Finance, payment.CodesPath, page, "医保编码", "名称", ""), "2 项对码可以保存")
	page = o.says(o.match(care.Finance, payment.CodesPath, page, "医保编码", "名称", "状态"), "1 项对码可以保存")
	if strings.Contains(page, "行没有读") {
		t.Error("the repeated headings count as a row")
	}
	o.confirm(care.Finance, "insurance-codes", page)
	o.hasServiceCodes("011102020010000,001206000040000,")
}

func TestUnknownHeadingsOfRulesAreMatched(t *testing.T) {
	o := codeOffice(t)
	page := o.says(o.uploadTo(medicine.RulesUploadPath, care.Pharmacist, "药品编号,不能用,慎用,经手\nnone,孕妇,,甲\n"), "没有找到这些列：禁用")
	o.says(o.match(care.Pharmacist, medicine.RulesUploadPath, page, "禁用", ""), "要改正的单元格", "A2 药品编号")
}

func TestEveryOfferedHeadingNamesItsColumn(t *testing.T) {
	check := func(fields []table.Field, heads []string) {
		for i, f := range fields {
			if f.Fit(table.ReadHeading(heads[i])) == 0 {
				t.Errorf("%s does not name column %d", heads[i], i)
			}
		}
	}
	check(visit.ListFields, visit.ListHeads)
	check(payment.CodeListFields, payment.CodeListHeads)
}
