package bulkimport_test

import (
	"html"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

var (
	question = regexp.MustCompile(`<label for="f-(column[\w-]+)"[^>]*>(.*?)</label>`)
	reading  = regexp.MustCompile(`<td data-label="读到的内容">(.*?)</td>`)
)

const asks = "请指定这些列的内容"

// answer fills in the matching form for as long as it comes back. A choice is found by its label, without quotation marks.
func (o *office) answer(list, page string, choices map[string]string) string {
	o.t.Helper()
	for round := 0; strings.Contains(page, asks); round++ {
		if round == 2 {
			o.t.Fatalf("still asked: %s", page)
		}
		form := url.Values{"file": keptFile.FindStringSubmatch(page)[1:]}
		for _, m := range question.FindAllStringSubmatch(page, -1) {
			form.Set(m[1], choices[strings.NewReplacer("“", "", "”", "").Replace(html.UnescapeString(m[2]))])
		}
		page = o.page(o.PostForm(o.url+"/roll/"+list, form))
	}
	return page
}

// sheet gives each row of cells a resident with an identity number.
func sheet(heads string, rows ...string) string {
	text := "姓名,身份证号," + heads + "\n"
	for n, cells := range rows {
		text += "示例" + string([]rune("甲乙丙丁")[n]) + "," + number(n) + "," + cells + "\n"
	}
	return text
}

// readings are the rows of a preview from their first detail or history on, separated by |.
func readings(page string) string {
	var all []string
	for _, m := range reading.FindAllStringSubmatch(page, -1) {
		all = append(all, regexp.MustCompile(`^新增居民(?: · …\w+)?(?: · )?`).ReplaceAllString(m[1], ""))
	}
	return strings.Join(all, "|")
}

func TestAnImportNeverGuessesAboutHealth(t *testing.T) {
	type choices = map[string]string
	o := open(t, caretest.Staff("v11", care.Doctor))
	for name, c := range map[string]struct {
		file       string
		choices    choices // nil: nothing may be asked
		read, says string
	}{
		"half of the allergy in the heading": {
			sheet("是否头孢过敏,有无药敏,不能用的药", "是,,", "否,,磺胺", "皮疹,,", ",有,"),
			choices{"是否头孢过敏": "is-allergy", "有无药敏": "is-allergy", "不能用的药": "过敏史"},
			"过敏史 · 头孢过敏|过敏史 · 磺胺|过敏史 · 头孢过敏（皮疹）|过敏史 · 药敏", "",
		},
		"a medicine in a remark": {
			sheet("备注", "忌用青霉素", "吃华法林", "头孢过敏", "无药物过敏，腿脚不便"), choices{"备注": "remark"},
			"过敏史 · 头孢过敏|", "C2 备注 写到了药品",
		},
		"somebody else's death": {
			sheet("备注", "丈夫已故", "低保已注销", "2029年去世", "独居，已迁出"), choices{"备注": "remark"}, "|", "如果说的是本人",
		},
		"a stopped medicine": {
			sheet("过敏史,长期用药,服药状态", "磺胺,地高辛,停服", ",地高辛,在服"),
			choices{"服药状态": "status", "服药状态 = 停服": "medicine", "服药状态 = 在服": "valid"},
			"过敏史 · 磺胺|长期用药 · 地高辛", "按您的选择不导入长期用药",
		},
		"a deleted row": {
			sheet("户号,删除标志", "1,Y", "2,N"),
			choices{"删除标志": "status", "删除标志 = Y": "row", "删除标志 = N": "valid"}, "户号 · 2", "D2 删除标志 是“Y”",
		},
		"a group heading": {
			"本人,,家族史,,联系人\n" + sheet("冠心病,过敏史,手机", "是,青霉素过敏,13800138000"),
			choices{"家族史 冠心病": "none", "家族史 过敏史": "none", "联系人 手机": "none"}, "", "1 条可以登记",
		},
		"a remark on a history":   {sheet("哮喘（家族史）", "是"), choices{"哮喘（家族史）": "none"}, "", "1 条可以登记"},
		"a column without a name": {sheet(",户号", "磺胺,7"), choices{"(C)": "过敏史"}, "户号 · 7 · 过敏史 · 磺胺", ""},
		"an empty column":         {sheet("血型,户号", ",7"), nil, "户号 · 7", ""},
		"a title":                 {"居民名册\n填表单位：某村,,日期：三月\n" + sheet("户号", "7"), nil, "户号 · 7", ""},
		"a legend":                {sheet("哮喘（0是 1否）", "0", "1", "2"), nil, "慢性病 · 哮喘|", "C4 的代码“2”"},
		"a range is no legend":    {sheet("村民小组（1-12组）", "3"), nil, "村民小组 · 3", ""},
		"a legend of allergens": {
			sheet("过敏史(1-无/2-青霉素/3-磺胺)", "2、3", "4"), nil, "过敏史 · 青霉素、磺胺", "C3 的代码“4”",
		},
		"a code without a legend": {sheet("哮喘", "1", "2", "0"), nil, "", "2 条有问题"},
		"a legend of sexes": {
			"姓名,生日,性别【男=0；女=1】\n甲,1961-02-03,0\n乙,1961-02-04,1\n", nil, "男 · 1961-02-03|女 · 1961-02-04", "",
		},
		"sexes without a legend": {"姓名,生日,性别\n甲,1961-02-03,0\n乙,1961-02-04,1\n", nil, "", "2 条有问题"},
		"an empty date":          {"患者姓名,性别,生日\n甲,男,1899/12/30\n", nil, "", "1 条有问题"},
	} {
		page := o.bring("residents", c.file)
		if asked := strings.Contains(page, asks); asked != (c.choices != nil) || asked && token.MatchString(page) {
			t.Errorf("%s: asked is %v: %s", name, asked, page)
			continue
		}
		page = o.answer("residents", page, c.choices)
		if got := readings(page); got != c.read || !strings.Contains(page, c.says) {
			t.Errorf("%s: read %q, want %q and %q in %s", name, got, c.read, c.says, page)
		}
	}
}

func TestChoicesAreRememberedUntilTheImportIsWithdrawn(t *testing.T) {
	o := open(t, caretest.Staff("v11", care.Doctor))
	const heads = "序号,档案状态,亲属证件"
	page := o.bring("residents", sheet(heads, "1,在管,"+number(9)))
	if strings.Contains(page, number(9)) {
		t.Error("an identity number is shown whole")
	}
	choices := map[string]string{"序号": "none", "亲属证件": "none", "档案状态": "status", "档案状态 = 在管": "valid"}
	path := withdrawForm.FindStringSubmatch(o.run("residents", o.answer("residents", page, choices)))[1]

	later := sheet(heads, "1,在管,", "2,在管,")
	o.says(o.bring("residents", later), "1 条可以登记", `value="status" selected`)
	o.says(o.bring("residents", sheet(heads, "1,在管,", "2,重档,")), asks, "“档案状态” = “重档”")
	o.page(o.PostForm(o.url+path+"/withdraw", url.Values{"sure": {"true"}}))
	o.says(o.bring("residents", later), asks)
}

func TestALaterImportSaysThatTheEarlierMedicineStays(t *testing.T) {
	o := open(t, caretest.Staff("v11", care.Doctor))
	o.run("residents", o.bring("residents", sheet("过敏史,长期用药", "青霉素,华法林")))
	o.says(o.bring("residents", sheet("过敏史,长期用药", "磺胺,氯吡格雷")), "以前导入的过敏史仍然保留", "以前导入的长期用药仍然保留")
	if page := o.bring("residents", sheet("过敏史,长期用药", ",华法林、地高辛")); strings.Contains(page, "仍然保留") {
		t.Errorf("a row that repeats the earlier medicine: %s", page)
	}
}

func TestALaterImportThatOmitsAMedicineIsAChange(t *testing.T) {
	o := open(t, caretest.Staff("v11", care.Doctor))
	o.run("residents", o.bring("residents", sheet("长期用药", "华法林")))
	choices := map[string]string{"用药状态": "status", "用药状态 = 已停用": "medicine"}
	page := o.answer("residents", o.bring("residents", sheet("长期用药,用药状态", "华法林,已停用")), choices)
	o.says(page, "1 条可以登记", "以前导入的长期用药仍然保留")
	o.run("residents", page)
	o.says(o.bring("residents", sheet("长期用药,用药状态", "华法林,已停用")), "没有变化")
}

func TestASectionOfFormerResidentsRefusesTheFile(t *testing.T) {
	o := open(t, caretest.Staff("v11", care.Doctor))
	const first, last = "村民小组,姓名,性别,生日\n一组,甲,男,1961-02-03\n", "二组,乙,女,1962-03-04\n"
	for rest, want := range map[string]string{
		"二组（已迁出）,,,\n" + last: "第 3 行写着“二组（已迁出）”",
		",以下已死亡,,\n" + last:   "第 3 行写着“以下已死亡”",
		"二组（未迁出）,,,\n" + last: "2 条可以登记",
		last + "死亡的已删去,,,\n":  "2 条可以登记",
	} {
		o.says(o.bring("residents", first+rest), want)
	}
}
