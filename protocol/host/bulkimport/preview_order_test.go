package bulkimport_test

import (
	"strings"
	"testing"

	"xiangyi/protocol/care"
)

func TestARareRemarkStandsAboveACommonOne(t *testing.T) {
	o := pharmacy(t)
	const list = "药品名称,规格,零售价\n" +
		"苯磺酸氨氯地平片(示例平),5mg*14片,6\n阿莫西林胶囊(示例仙),0.25g*24粒,8\n氯雷他定颗粒(示例宁),5mg*10袋,9\n"
	page := o.says(o.uploadTo("/roll/products", care.Pharmacist, list), "规格与成人常用量不相称", "示例平")
	if strings.Index(page, "示例宁") > strings.Index(page, "示例平") {
		t.Error("the odd strength is listed after the unknown brands")
	}
}
