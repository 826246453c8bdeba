package bulkimport_test

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/bulkimport"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// codeList repairs fee, ends dressing, is unsure of injection, and has a diagnosis and a row without a code.
const codeList = `操作,医疗目录编码,医疗目录名称,结束时间
新增,011102020010000,一般诊疗费,
停用,001206000040000,换药,2020-01-01
新增,1204000010000,肌肉注射,
新增,国家未赋码,出诊费,
新增,I48.000,阵发性心房颤动,
`

func codeOffice(t *testing.T) *rollout {
	o := newRollout(t)
	bulkimport.Mount(o.host)
	for code, name := range map[string]string{"fee": "一般诊疗费", "dressing": "换药", "injection": "肌肉注射"} {
		o.county.Seed(billing.PriceRef("v01", code), "", &billing.Price{Code: code, Name: name})
	}
	o.county.Do(asRole(care.Finance), payment.ActMapCodes, payment.Mappings{Codes: []payment.Mapping{
		{Type: payment.CodeService, Own: "fee", Code: "001101000010000"},
		{Type: payment.CodeService, Own: "dressing", Code: "001206000040000"},
	}})
	return o
}

func (o *rollout) hasServiceCodes(want string) {
	o.Helper()
	var got []string
	o.county.Look(func(r protocol.Reader) error {
		for _, own := range []string{"fee", "dressing", "injection"} {
			code, err := payment.NationalCode(r, payment.CodeService, own)
			if err != nil {
				return err
			}
			got = append(got, code)
		}
		return nil
	})
	if strings.Join(got, ",") != want {
		o.Errorf("the codes are %q, want %s", got, want)
	}
}

func TestInsuranceCodesAreWrittenOnlyAfterThePreview(t *testing.T) {
	o := codeOffice(t)
	o.says(o.uploadTo(payment.CodesPath, care.Scheduler, codeList), "没有办理这项业务的权限")
	preview := o.says(o.uploadTo(payment.CodesPath, care.Finance, codeList),
		"1 项对码可以保存", "001101000010000", "011102020010000", "目录已停用原编码", "开头的 0", "1 行没有读", "国家未赋码", "心房颤动")
	for how, file := range resaved(codeList) {
		o.says(how+o.uploadTo(payment.CodesPath, care.Pharmacist, file), "1 项对码可以保存", "目录已停用原编码", "1 行没有读")
		preview = o.uploadTo(payment.CodesPath, care.Finance, codeList) // few previews are kept
	}
	o.hasServiceCodes("001101000010000,001206000040000,")
	o.says(o.confirm(care.Pharmacist, "insurance-codes", preview), "请重新选择文件核对")
	o.confirm(care.Finance, "insurance-codes", preview)
	o.hasServiceCodes("011102020010000,001206000040000,")
	o.confirm(care.Finance, "insurance-codes", preview, "c0", "u0")
	o.hasServiceCodes("011102020010000,,1204000010000")
}

func TestInsuranceCodesInABrowser(t *testing.T) {
	first := webtest.Browser(t, 800, 600)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		o := codeOffice(t)
		sites := pagetest.Sites{Services: serviceregistry.Services(), County: o.county, Now: o.world.Now, Mount: bulkimport.Mount}
		sites.Names = strings.Split(codeList+"示范县人民医院石坝镇卫生青石竹溪村站", "") // a file's own words stay Chinese
		b := sites.Serve(t, first, pagetest.On(care.Portal, lang), asRole(care.Finance))
		b.Open(payment.CodesPath)
		b.Check("codes", "尚未导入医保版诊断目录", "not imported yet")
		webtest.Eval[bool](t, b.Tab, fmt.Sprintf(`{ const d = new DataTransfer(); d.items.add(new File([%q], "a.csv"));
			document.querySelector("#f-list").files = d.files; true }`, codeList))
		b.Press("[action='/payment/codes'] .primary")
		b.Check("code-preview", "1 行没有读", "Rows not read: 1")
		webtest.Eval[bool](t, b.Tab, `document.querySelector("[value=c0]").checked = true`)
		b.Press("[action$='/run'] .primary")
		b.Check("codes-saved", "已保存 2 项对码", "Mappings saved: 2")
		o.hasServiceCodes("011102020010000,,")

		b.Press("[href='/payment/codes/diagnosis']")
		b.Fill("own", "I48")
		b.Fill("code", "I48.900x004")
		b.Press("[action='/do/payment.map-code'] .primary")
		b.Check("code-unlisted", "目录里没有这个诊断编码", "does not have this diagnosis code")
		webtest.Eval[bool](t, b.Tab, `document.querySelector("[name=confirmed]").checked = true`)
		b.Press("[action='/do/payment.map-code'] .primary")
		b.Check("code-confirmed", "已导入医保版诊断编码 1 个", "imported from the bureau: 1")
	}
}
