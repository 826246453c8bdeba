package bulkimport_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

// sample returns a file of testdata, or the text itself if it has lines.
func sample(t *testing.T, name string) string {
	t.Helper()
	if strings.Contains(name, "\n") {
		return name
	}
	raw, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(raw)
}

func (o *office) residents() (out []string) {
	o.county.Look(func(r protocol.Reader) error {
		all, err := caretest.Collect[care.Person](r, care.ResidentsByRecent)
		for _, f := range all {
			p := f.Value
			fields := []string{p.Name, p.Sex, p.KnownBirth(), p.Document.Number, p.Phone, p.Address}
			out = append(out, strings.Join(slices.DeleteFunc(fields, func(s string) bool { return s == "" }), " "))
		}
		return err
	})
	slices.Sort(out)
	return out
}

func TestUntidyResidentLists(t *testing.T) {
	o := open(t, care.Actor{ID: "v11", Role: care.Doctor, Assurance: 2})
	for _, c := range []struct{ file, says, stored string }{
		{"two-id-columns.csv", "身份证号(B) / 身份证号(D)", ""},
		{"side-by-side.csv", "姓名(A) / 姓名(C)", ""},
		{"户主姓名,身份证号,姓名\n甲,990101195001013211,乙\n", "看不出是谁的", ""},
		{"姓名,身份证号（户主）,性别,生日\n岑示苗,990101195001013211,F,2015.6.10\n", "这些列没有读", "岑示苗 2 2015-06-10"},
		{"two-phones.csv", "1 条可以登记", "麦示冬 1 1953-06-07 990101195306073514 13800138035"},
		{"contradiction.csv", "1 条有问题|冼示梅", ""},
		{"birth-year.csv", "2 条可以登记", "莫示公 1 1941-03|莫示婆 2 1944"},
		{"headings.csv", "1 条可以登记", "卢示己 1 1961-03-04 990101196103043619"},
		{"phones.csv", "固定电话|8002 没有保存", "卢示丙 1 1950-01-03 13800138001|卢示乙 1 1950-01-02|卢示甲 1 1950-01-01"},
		{"姓名（必填）,性别,生日,电话,地址\n区示一,女,19500105,13800138005（儿子）,/\n", "“儿子”", "区示一 2 1950-01-05 13800138005"},
		{"quote.csv", "1 条可以登记", `卢示庚 1 1950-01-01 村口"老榕树"旁`},
		{"姓名,地址\n甲,村口\n乙,\"村尾\n丙,村中\n", "第 3 行的引号", ""},
		{"words.csv", "2 条可以登记", "卢示丁 2 2024-02-03|卢示戊 1 1960-02-03"},
		{"姓名,性别,生日\n甲,难,1950-1-1\n乙,男,3/4/1958\n", "B2 性别 “难”|女、男|C3 出生日期 “3/4/1958”|例如", ""},
		{"姓名,身份证号\n合计,\n,-\n甲,\"990,101,195,007,073,717\"\n", "2 条有问题|重复的表头，行号： 2<", ""},
		{"line-break.xlsx", "1 条可以登记", "卢示辛 1 1950-03-03 一组"},
		{"backslashes.xlsx", "1 条可以登记", "卢示壬 1 1950-05-05"},
		{"twice.csv", "和第 2 行重复", "卢示癸 1 1950-07-07 990101195007073717"},
		{"姓名,身份证号,性别,生日\n麦示春,,男,1951/2/3\n麦示春,990101195102033414,,\n", "和第 3 行重复",
			"麦示春 1 1951-02-03 990101195102033414"},
	} {
		before := o.residents()
		page := o.answer("residents", o.bring("residents", sample(t, c.file)), map[string]string{"身份证号（户主）": "none"})
		o.says(page, strings.Split(c.says, "|")...)
		if token.MatchString(page) {
			o.run("residents", page)
		}
		added := slices.DeleteFunc(o.residents(), func(p string) bool { return slices.Contains(before, p) })
		if got := strings.Join(added, "|"); got != c.stored {
			t.Errorf("%q stored %q, want %q", c.file, got, c.stored)
		}
	}
}

func TestPriceSplitByItsCommaIsRefused(t *testing.T) {
	o := open(t, care.Actor{ID: "o11", Role: care.Operator, Assurance: 2})
	const heads = "收费编码,项目名称,机构,价格（元）,说明\n"
	for _, file := range []string{"price-comma.csv", heads + "S1,缝合,c1,1,280.00,\n", heads + "S1,缝合,c1,1,280\n"} {
		o.says(o.bring("prices", sample(t, file)), "0 条可以登记", "比列名多")
	}
	o.says(o.bring("prices", heads+"Total,,,1300.90,\n"), "0 条可以登记")
	o.says(o.bring("prices", heads+"S1,缝合,c1,\"1,280.00\",,\nS2,换药,c1,８。５,,\n"), "2 条可以登记")
}

func TestPharmacyWordings(t *testing.T) {
	o := open(t, care.Actor{ID: "y01", Role: care.Pharmacist, Assurance: 2})
	file := sample(t, "pharmacy-words.csv")
	for _, often := range []string{"一日三次", "TID", "t.i.d.", "３次／日"} {
		o.says(o.bring("medicines", strings.NewReplacer("每天3次", often, "肌内注射", "肌注、静脉滴注").Replace(file)), "4 条可以登记")
	}
	o.says(o.bring("medicines", strings.Replace(file, "每天3次", "每天2-3次", 1)), "O2 用药频次 “每天2-3次”", "每天 3 次")
	o.run("medicines", o.bring("medicines", strings.Replace(file, ",片剂,", ",片,", 1)))
	o.county.Do(care.Actor{ID: "y02", Role: care.Pharmacist}, "medicine.accept",
		map[string]any{"drafts": []string{"ex-w1/1", "ex-w2/1", "ex-w3/1", "ex-w4/1"}})
	for id, want := range map[care.ID]string{
		"ex-w1": "01 1 tid 6.50", "ex-w2": "19 1 qd 6.50", "ex-w3": "16 403 qd 6.50", "ex-w4": "01 1 qd 8.40",
	} {
		o.county.Look(func(r protocol.Reader) error {
			m, _, err := chart.FindMedicine(r, id)
			if got := strings.Join([]string{m.Form, strings.Join(m.Routes, "+"), m.Often, m.Fen.Yuan()}, " "); got != want {
				t.Errorf("%s is %q, want %q", id, got, want)
			}
			return err
		})
	}
}
