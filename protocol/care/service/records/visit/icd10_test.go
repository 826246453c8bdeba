package visit_test

import (
	"bytes"
	"cmp"
	"fmt"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/clinical/diagnosis"
)

var supervisor = caretest.Staff("s2", care.Supervisor)

func TestStarterListSearch(t *testing.T) {
	for _, e := range diagnosis.Starter().Entries {
		if codes, _ := clinical.ParseICD10(e.Code); len(codes) != 1 || codes[0] != e.Code {
			t.Errorf("malformed: %v", e)
		}
	}
	for query, want := range map[string]string{
		"高血压": "I10", "gxy": "I10", "Gao Xue Ya": "I10", "高xy": "I10", "ｉ１０": "I10", "e11.9": "E11.9", "2xtnb": "E11.9",
		"gxb": "I25.1", "copd": "J44.9", "xunmazhen": "L50.9", "bianmi": "K59.0", "shhxd": "J06.9", "tongfe": "M10.9",
		"II型糖尿病": "E11.9", "Ⅱ型糖尿病": "E11.9", "I型糖尿病": "E10.9", "Ⅰ型": "E10.9",
		"": "", "%": "", "qqqq": "", strings.Repeat("a", 63): "",
	} {
		if got := append(diagnosis.Starter().Search(query, 1), diagnosis.Entry{})[0]; got.Code != want {
			t.Errorf("%q finds %v, want %s", query, got, want)
		}
	}
}

func (c *clinic) upload(who care.Actor, file string) string {
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	part, err := form.CreateFormFile("list", "icd.csv")
	c.must(err)
	_, err = part.Write([]byte(file))
	c.must(cmp.Or(err, form.WriteField("_from", visit.ListPath), form.Close()))
	r, w := httptest.NewRequest(http.MethodPost, visit.ListPath, &body), httptest.NewRecorder()
	r.Header.Set("Content-Type", form.FormDataContentType())
	serve := c.serve(care.Portal, who)
	serve(w, r)
	if token := regexp.MustCompile(`name="token" value="(\w+)"`).FindStringSubmatch(w.Body.String()); token != nil {
		r, w = httptest.NewRequest(http.MethodPost, "/roll/diagnoses/run", strings.NewReader("token="+token[1])), httptest.NewRecorder()
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		serve(w, r)
	}
	return fmt.Sprint(w.Code, w.Body)
}

func TestCountyListIsSearchedOffline(t *testing.T) {
	c, rows := newClinic(t), 40_000
	if testing.Short() {
		rows = 2000
	}
	var file strings.Builder
	file.WriteString("示范县目录\n序号,主要编码,附加编码,疾病名称\n1,I10.x09,,原发性高血压\n2,E11.201+,N08.3*,2型糖尿病性肾病\n3,乱写,,错行\n")
	for i := range rows {
		fmt.Fprintf(&file, "%d,R69.%03dx%03d,,示范疾病第%d号\n", i+4, i/1000, i%1000, i)
	}
	shows(t, c.upload(supervisor, "Code\tName\nJ06.9\t上呼吸道感染,急性,未特指\n"), "303")
	shows(t, c.upload(doctor, file.String()), "403")
	shows(t, c.upload(supervisor, file.String()), "303")
	shows(t, c.upload(supervisor, "姓名,电话\n甲,1\n"), "没有读到诊断")
	shows(t, c.upload(supervisor, "code,name\nI10,甲\n1,乙\n2,丙\n"), "目录未更换")
	shows(t, c.upload(supervisor, strings.Repeat("a", visit.MaxListBytes)), "最多 10 万行")
	c.County().Refused("list-incomplete", supervisor, "visit.publish-diagnoses", visit.List{Digest: "lost", Parts: 2})
	shows(t, c.get(care.Portal, supervisor, visit.ListPath), fmt.Sprintf("本县目录：%d 条", rows+2), "1 行缺少", "个）：5<")
	c.Settle()
	c.station.Cut()
	for query, want := range map[string]string{
		"gxy": "I10.x09", "tnbxsb": "E11.201+N08.3*", fmt.Sprint("sfjbd", rows-1): "x999", "湿疹": "L30.9",
	} {
		shows(t, c.get(care.Desk, doctor, "/visit/diagnoses?q="+url.QueryEscape(query)), want)
	}
}

func TestImportUnwrapsCellsAndKeepsEverydayWords(t *testing.T) {
	c := newClinic(t)
	shows(t, c.upload(supervisor, "code,disease\n\"A18.001+M90.\n0*\",骨结核\nE11.002,\"2型糖尿病性低血\r\n糖性昏迷\"\n"+
		"G20.x00,\"Parkinson\ndisease\"\nY45.800x001,感冒药物反应\nJ00.x00,急性鼻咽炎[感冒]\n"+
		"O98.800x035,妊娠合并急性胃肠炎\nA09.901,胃肠炎\n"), "303")
	shows(t, c.get(care.Portal, supervisor, visit.ListPath), "本县目录：7 条")
	c.Settle()
	for query, want := range map[string]string{
		"骨结核":   "骨结核 A18.001+M90.0*",
		"低血糖性":  "2型糖尿病性低血糖性昏迷 E11.002",
		"G20":   "Parkinson disease G20.x00",
		"感冒":    "急性鼻咽炎[感冒] J00.x00",
		"急性胃肠炎": "胃肠炎 A09.901",
		"jxwcy": "胃肠炎 A09.901",
	} {
		found := c.get(care.Desk, doctor, "/visit/diagnoses?q="+url.QueryEscape(query))
		if _, first, _ := strings.Cut(found, `"label":"`); !strings.HasPrefix(first, want) {
			t.Errorf("%s finds %s, want %s first", query, found, want)
		}
	}
}
