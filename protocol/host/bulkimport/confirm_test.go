package bulkimport_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/host/bulkimport"
)

func TestAListIsImportedAfterAColleaguesPreviews(t *testing.T) {
	o := newRollout(t)
	bulkimport.Mount(o.host)
	mine := o.uploadTo("/roll/organisations", care.Operator, "编号,名称,类型\nc7,示例卫生院,乡镇卫生院\n")
	for range 6 {
		o.says(o.uploadTo("/roll/residents", care.Doctor, "姓名,性别,出生日期\n示例甲,女,1950-02-03\n"), `name="token"`)
	}
	o.says(o.confirm(care.Operator, "organisations", mine), "已登记 1 条")
}

func TestASecondPressImportsARowThatWasTickedSince(t *testing.T) {
	o := pharmacy(t)
	preview := o.uploadTo("/roll/products", care.Pharmacist, example(t, "drug-list.csv"))
	o.says(o.confirm(care.Pharmacist, "products", preview), "已登记 5 条", "没有勾选确认")
	o.says(o.confirm(care.Pharmacist, "products", preview, "7"), "已登记 6 条")
}
