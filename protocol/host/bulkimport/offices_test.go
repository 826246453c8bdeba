package bulkimport_test

import (
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/medicine"
	"xiangyi/protocol/care/service/operations/onboarding"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/bulkimport"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

const staffRoster = `示例县人员花名册
序号,工号,姓名,性别,单位,科室,岗位,职称,手机号码
1,ZK1,赵示例,女,示例县人民医院,质控科,质控督导,主治医师,13800000801
2,ys1,钱示例,男,示例县人民医院,内科,医生,主治医师,0000-5550101/13800000802
3,ys2,孙示例,男,示例县 人民医院,内科,医生,,
4,cw1,李示例,女,示例县人民医院,财务科,会计,会计师,13800000804
5,hs1,周示例,女,示例县人民医院,内科,护士,护师,
6,xx1,吴示例,男,c1,信息科,安全管理员,,
`

func stationsOf(sites ...string) string {
	file := "站点编号,卫生站名称,工号,姓名,角色,联系电话,所属卫生院\n"
	for _, site := range sites {
		file += fmt.Sprintf("%s,%[1]s村卫生站,d%[1]s,郑示例,乡村医生,13800000811,示例镇卫生院\n", site)
	}
	return file
}

func (o *rollout) openBatch(preview string) string {
	o.Helper()
	form := url.Values{"token": token.FindStringSubmatch(o.says(preview, `name="token"`))[1:]}
	return o.post(care.Operator, "/roll/stations/open", form)
}

// shownForm is what a browser would send of the batches' form, left as it is.
func shownForm(page string) url.Values {
	form := url.Values{}
	for _, m := range regexp.MustCompile(`name="(batch|pick)" value="([^"]+)"`).FindAllStringSubmatch(page, -1) {
		form.Add(m[1], m[2])
	}
	return form
}

func TestOneApprovalGivesTheRolesOfTheRosterAndTheStations(t *testing.T) {
	o := newCounty(t)
	o.says(o.uploadTo("/roll/staff", care.Security, staffRoster), "权限")
	o.says(o.uploadTo("/roll/staff", care.Operator, "工号,姓名,单位\nd1,甲,别的医院\n"), "C2 机构", "没有这个机构")
	preview := o.uploadTo("/roll/staff", care.Operator, staffRoster)
	o.says(preview, "可以建立 6 个账号", "H6 职称", "G8 角色", "没有接收警报的手机号", "该机构没有站点", "尚未设置这个科室", "固定电话")
	if strings.Contains(preview, "A7-") {
		t.Error("a password is shown before there is an account")
	}
	o.says(o.openBatch(preview), "已办好 6 项", "A7-")
	o.openBatch(o.says(o.upload(care.Operator, stationsOf("v01", "v02")), "将按这个名称新建"))

	form := shownForm(o.send(care.Security, http.MethodGet, "/onboarding", "", ""))
	o.openBatch(o.upload(care.Operator, stationsOf("v03"))) // after the officer opened the page
	o.says(o.post(care.Operator, "/roll/stations/all/roles", form), "不归您办理")
	o.says(o.post(care.Security, "/roll/stations/all/roles", form), "已办好 5 项")
	if left := shownForm(o.send(care.Security, http.MethodGet, "/onboarding", "", "")); len(left["pick"]) != 1 {
		t.Errorf("the later batch has %v waiting", left)
	}
	o.county.Look(func(r protocol.Reader) error {
		for id, want := range map[care.ID]string{
			"zk1": "c1[supervisor]233", "ys1": "c1[county-doctor]233", "ys2": "c1[]", "cw1": "c1[finance]", "hs1": "c1[]254",
			"xx1": "c1[]", "dv01": "v01[doctor]", "dv03": "v03[]",
		} {
			s, _, err := care.Read(r, care.StaffKind, id)
			if got := fmt.Sprintf("%s%v%s", s.Organisation, s.Roles, s.Title); err != nil || got != want {
				t.Errorf("%s is %s, want %s (%v)", id, got, want, err)
			}
		}
		account, _, err := care.Read(r, identity.CredentialKind, "staff-zk1")
		if zeroSalt := "$" + strings.Repeat("A", 22) + "$"; err != nil || strings.Contains(account.Hash, zeroSalt) {
			t.Errorf("an account has the rehearsal's placeholder for a password (%v)", err)
		}
		places, err := care.All(r, care.OrganisationKind, care.OrganisationsByType.Where("township"))
		if len(places) != 1 || places[0].Value.Name != "示例镇卫生院" {
			t.Fatalf("the townships are %+v (%v)", places, err)
		}
		last, _, err := care.Read(r, care.OrganisationKind, "v03")
		if last.Township != places[0].Ref.ID {
			t.Errorf("v03 belongs to %q", last.Township)
		}
		return err
	})
	o.says(o.uploadTo("/roll/staff", care.Operator, staffRoster), "都已有账号")
	o.says(o.uploadTo("/roll/staff", care.Operator, staffRoster+"7,yj1,冯示例,女,c1,,药师,,\n"), "可以建立 1 个账号")
	o.says(o.uploadTo("/roll/staff", care.Operator, "工号,姓名,单位\nzk1,别人,c1\n"), "这个工号已经有人用了")
}

func TestALaterVillageHasTheCountysPricesUnlessItHasItsOwn(t *testing.T) {
	o := newCounty(t)
	bulkimport.Mount(o.host)
	list := "价格表\n序号,项目编码,项目名称,计价单位,单价（元）\n1,110100001,一般诊疗费,次,10\n2,120400001,肌肉注射,次,2.5\n"
	o.says(o.confirm(care.Operator, "prices", o.says(o.uploadTo("/roll/prices", care.Operator, list), "全县村卫生站")), "已登记 2 条")
	o.openBatch(o.upload(care.Operator, stationsOf("v01", "v02", "v03")))
	own := "收费编码,项目名称,价格,机构,挂号时收\n110100001,一般诊疗费,8,v02,\nzs,肌肉注射,2,v02,\nzlf,诊查费,6,v03,所有\nhy,换药,5,,\n"
	o.confirm(care.Operator, "prices", o.says(o.uploadTo("/roll/prices", care.Operator, own), "3 条可以登记", "D5 机构"))
	o.county.Look(func(r protocol.Reader) error {
		for place, want := range map[care.ID]string{"v01": "10.00 of 2", "v02": "8.00 of 2", "v03": "6.00 of 2", "c1": "0.00 of 0"} {
			fee, err := billing.VisitPrice(r, place, "", "")
			if err != nil {
				return err
			}
			prices, err := billing.PricesAt(r, place)
			if got := fmt.Sprint(fee.Fen.Yuan(), " of ", len(prices)); err != nil || got != want {
				t.Errorf("%s charges %s, want %s (%v)", place, got, want, err)
			}
		}
		return nil
	})
	o.says(o.send(care.Operator, http.MethodGet, "/catalogue/prices/"+string(billing.CountyList)+".110100001", "", ""), `value="all" selected`)
}

func TestMedicinesBringTheirInsuranceCodesAndNeedNoDose(t *testing.T) {
	o := newCounty(t)
	bulkimport.Mount(o.host)
	const code = "XB01AAH035A001010188888"
	list := "药品编码,药品名称,规格,剂型,单位,生产厂家,进价,零售价,批准文号,国家医保编码\n" +
		"Y1,华法林钠片,3mg*100片/瓶,片剂,瓶,示例制药厂,18,18,国药准字H99030001," + code + "\n" +
		"Y2,氯雷他定片,10mg*6片/盒,片剂,盒,示例制药厂,5,5,国药准字H99030002,86900001\n"
	preview := o.says(o.uploadTo("/roll/products", care.Operator, list), "另有 2 条不确定", "常用量不详", code, "J3 医保编码")
	o.says(o.confirm(care.Operator, "products", preview, "2", "3"), "已登记 2 条")
	pharmacist := caretest.Staff("y1", care.Pharmacist)
	var all medicine.Reviewed
	for _, draft := range caretest.Show[medicine.DraftsPage](o.county, pharmacist, "medicine.drafts", nil).Form.Choices[0].Options {
		all.Drafts = append(all.Drafts, draft.Value)
	}
	o.county.Do(pharmacist, "medicine.accept", all)
	var warfarin string
	expect := func(want string) {
		t.Helper()
		o.county.Look(func(r protocol.Reader) error {
			found, err := chart.SearchMedicines(r, "华法林")
			if err != nil {
				return err
			}
			warfarin = string(found[0].Ref.ID)
			got, err := payment.NationalCode(r, payment.CodeMedicine, warfarin)
			if got != want {
				t.Errorf("the code is %q, want %q", got, want)
			}
			return err
		})
	}
	expect(code)
	o.county.Do(pharmacist, payment.ActMapCodes, payment.Mappings{Codes: []payment.Mapping{{Type: payment.CodeMedicine, Own: warfarin}}})
	expect("")
}

var keptFile = regexp.MustCompile(`name="file" value="([0-9a-f]+)"`)

func TestUnknownHeadingsAreMatchedByChoosing(t *testing.T) {
	o := pharmacy(t)
	for _, c := range []struct {
		path   string
		role   care.Role
		file   string
		chosen []string // for each column
		want   string
	}{
		{"/roll/prices", care.Operator, "价格表\n代码,服务,收费\nhy,换药,8.5\n", []string{"收费编码", "项目名称", "价格"}, "换药 · 8.5"},
		{"/roll/herbs", care.Pharmacist, "品名,售卖（元/10g）\n桂枝,0.3\n", []string{"", "零售价"}, "¥30.00/kg"},
		{"/roll/products", care.Pharmacist, "品名,规格,单价,卖价\n替硝唑片,0.5g*8片,2,3\n", []string{"", "", "", "零售价"}, "¥3.00"},
		{"/roll/staff", care.Operator, "人事号,姓名,隶属\nd9,甲,c1\n", []string{"工号", "", "机构"}, "可以建立 1 个账号"},
		{"/roll/stations", care.Operator, "站点,卫生站,工号,姓名,村医号码\nv9,九站,d9,甲,13800000811\n", []string{"", "", "", "", "联系电话"}, "可以开通 1 个"},
	} {
		form := url.Values{"file": keptFile.FindStringSubmatch(o.says(o.uploadTo(c.path, c.role, c.file), `name="file"`))[1:]}
		for at, head := range c.chosen {
			form.Set(fmt.Sprint("column", at), head)
		}
		o.says(o.post(c.role, c.path, form), c.want, `name="token"`, " selected>")
	}
	page := o.uploadTo("/roll/products", care.Pharmacist, "品名,规格,甲,乙（分）,丙\n替硝唑片,0.5g*8片,2,300,4\n")
	file := keptFile.FindStringSubmatch(page)[1:]
	o.says(o.post(care.Pharmacist, "/roll/products", url.Values{"file": file, "column3": {"零售价"}}), "没有找到这些列：零售价")
	twice := url.Values{"file": file, "column2": {"零售价"}, "column4": {"零售价"}}
	o.says(o.post(care.Pharmacist, "/roll/products", twice), "这些列的意思相同", `name="column4"`)
	o.says(o.post(care.Operator, "/roll/products", url.Values{"file": file}), "请重新选择文件")
}

func TestMatchingAndTheJointApprovalInABrowser(t *testing.T) {
	first := webtest.Browser(t, 800, 600)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		o := newCounty(t)
		sites := pagetest.Sites{
			Services: serviceregistry.Services(), County: o.county, Now: o.world.Now,
			Mount: func(h *web.Host) { bulkimport.Mount(h); mountStations(h) },
			Names: []string{"示例县人民医院", "赵示例", "人事号", "性别"},
		}
		for _, c := range onboarding.StaffColumns { // a file's headings are Chinese in both languages
			sites.Names = append(sites.Names, c.Head)
		}
		b := sites.Serve(t, first, pagetest.On(care.Portal, lang), asRole(care.Operator))
		b.Open("/roll/staff")
		b.Check("staff", "一份名册建立账号", "One roster")
		webtest.Eval[bool](t, b.Tab, fmt.Sprintf(`{ const d = new DataTransfer(); d.items.add(new File([%q], "a.csv"));
			document.querySelector("#f-list").files = d.files; true }`, "人事号,姓名,性别,单位,岗位\nzk1,赵示例,女,c1,质控督导\n"))
		b.Press("[action='/roll/staff'] .primary")
		b.Check("columns", "没有找到这些列", "were not found")
		b.Fill("column0", "工号")
		b.Press("[action='/roll/staff'] button")
		b.Check("matched", "可以建立 1 个账号", "can be made: 1")
		b.Press("[action$='/open'] .primary")

		b = sites.Serve(t, first, pagetest.On(care.Portal, lang), asRole(care.Security))
		b.Open("/onboarding")
		b.Check("waiting", "赵示例", "赵示例")
		b.Press("[action$='/all/roles'] .primary")
		b.Check("roles", "已办好 1 项", "1 done")
	}
}
