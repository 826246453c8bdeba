package bulkimport_test

import (
	"bytes"
	"crypto/rand"
	"fmt"
	"io"
	"log/slog"
	"mime/multipart"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/table"
	"xiangyi/protocol/codec/table/tabletest"
	"xiangyi/protocol/host/bulkimport"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
)

// office is a portal with somebody signed in.
type office struct {
	t      *testing.T
	county *caretest.Site
	url    string
	http.Client
}

func open(t *testing.T, who protocol.Actor) *office {
	t.Helper()
	return openWithClock(t, who, func(*caretest.World) time.Time { return time.Now() })
}

func openWithClock(t *testing.T, who protocol.Actor, clock func(*caretest.World) time.Time) *office {
	t.Helper()
	services := serviceregistry.Services()
	w := caretest.New(t, services...)
	county, now := w.County(), func() time.Time { return clock(w) }
	county.Run(append(catalogue.Initial(), identity.Initial()...)...)
	look, err := web.LoadLook(serviceregistry.Screens(services), []screen.Theme{screen.Xiangyi()}, nil)
	if err != nil {
		t.Fatal(err)
	}
	sessions := &web.Sessions{Cookie: "s", Key: seal.Key{1}, Rand: rand.Reader, Now: time.Now}
	host, err := web.New(web.Config{Channel: care.Portal, Engine: county.Engine, Store: county.Model, Roster: services, Screens: look.Screens, Words: look.Words, Static: look.Static,
		Sessions: sessions, SignIn: "/signin", Wait: time.Second, Now: now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler),
		Frame: func(_ *http.Request, _ web.Session, c *screen.Chrome) { c.Theme = screen.Xiangyi() }})
	if err != nil {
		t.Fatal(err)
	}
	bulkimport.Mount(host)
	host.Handle("POST /enter", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if err := sessions.Begin(w, web.Session{Actor: who, Name: "-", Idle: time.Hour, Most: time.Hour}); err != nil {
			t.Error(err)
		}
	}))
	server := httptest.NewServer(host)
	t.Cleanup(func() { host.Close(); server.Close() })
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	o := &office{t: t, county: county, url: server.URL, Client: http.Client{Jar: jar}}
	o.page(o.PostForm(o.url+"/enter", nil))
	return o
}

func (o *office) page(r *http.Response, err error) string {
	o.t.Helper()
	if err != nil {
		o.t.Fatal(err)
	}
	defer func() { _ = r.Body.Close() }()
	b, err := io.ReadAll(r.Body)
	if err != nil {
		o.t.Fatal(err)
	}
	_, main, _ := strings.Cut(string(b), "<main")
	return regexp.MustCompile(`\s+`).ReplaceAllString(main, " ")
}

func (o *office) bring(list, text string) string {
	o.t.Helper()
	return o.upload("/roll/"+list, []byte(text))
}

func (o *office) upload(path string, file []byte) string {
	o.t.Helper()
	var b bytes.Buffer
	m := multipart.NewWriter(&b)
	part, err := m.CreateFormFile("list", "a.csv")
	if err == nil {
		_, err = part.Write(file)
	}
	if err != nil {
		o.t.Fatal(err)
	}
	_ = m.Close() // into memory
	return o.page(o.Post(o.url+path, m.FormDataContentType(), &b))
}

var token = regexp.MustCompile(`name="token" value="([0-9a-f]+)"`)

func (o *office) run(list, page string) string {
	o.t.Helper()
	found := token.FindStringSubmatch(page)
	if found == nil {
		o.t.Fatalf("nothing can be entered: %s", page)
	}
	return o.page(o.PostForm(o.url+"/roll/"+list+"/run", url.Values{"token": {found[1]}}))
}

func (o *office) says(page string, texts ...string) {
	o.t.Helper()
	for _, text := range texts {
		if !strings.Contains(page, text) {
			o.t.Errorf("the page does not say %q: %s", text, page)
		}
	}
}

// number is an identity number of a region that is nobody's, with its check character (GB 11643).
func number(n int) string {
	body := fmt.Sprintf("990101%04d%02d%02d%03d", 1930+n, 1+n%12, 1+n%28, n)
	sum := 0
	for i, w := range []int{7, 9, 10, 5, 8, 4, 2, 1, 6, 3, 7, 9, 10, 5, 8, 4, 2} {
		sum += w * int(body[i]-'0')
	}
	return body + string("10X98765432"[sum%11])
}

// people counts the residents.
func (o *office) people() (n int) {
	o.county.Look(func(r protocol.Reader) error {
		all, err := caretest.Collect[care.Person](r, care.ResidentsByRecent)
		n = len(all)
		return err
	})
	return n
}

// looks are the counts of what is on record as a look under a name.
func (o *office) looks(name protocol.ActionName) (counts []uint32) {
	o.t.Helper()
	for at := protocol.Cursor(0); at < o.county.Model.Last(); {
		items, err := o.county.Model.Next(o.t.Context(), at, 100, nil)
		if err != nil {
			o.t.Fatal(err)
		}
		for _, it := range items {
			if at = it.Cursor; it.Change.Action == name && it.Change.Outcome == protocol.Seen {
				counts = append(counts, it.Change.Count)
			}
		}
	}
	return counts
}

func TestAVillageIsRegisteredFromASpreadsheet(t *testing.T) {
	o := open(t, care.Actor{ID: "v11", Role: care.Doctor, Assurance: 2})
	var text strings.Builder
	text.WriteString("姓名,身份证号,性别,出生日期,电话\n")
	for n := range 30 {
		fmt.Fprintf(&text, "示例%d,%s,,,\n", n, number(n))
	}
	fmt.Fprintf(&text, "%s,%s,,,\n示例甲,99010119300101001,,,\n示例乙,,女,1950-02-30,\n示例丙,,男,1950-02-03,12\n,,,,13800138000\n", "示例3", number(3))
	page := o.bring("residents", text.String())
	o.says(page, "30 条可以登记", "5 条有问题", "和第 5 行重复", "<td data-label=\"第几行\">33</td>")
	if n := o.people(); n != 0 {
		t.Fatalf("the rehearsal wrote %d people", n)
	}
	if looks := o.looks("roll.plan"); !slices.Equal(looks, []uint32{34}) {
		t.Errorf("who brings a list of numbers learns who is registered, and on record is %v", looks)
	}
	o.says(o.run("residents", page), "已登记 30 条")
	if n := o.people(); n != 30 {
		t.Errorf("%d people are registered", n)
	}
	o.says(o.run("residents", page), "已登记 30 条") // pressed twice
	if n := o.people(); n != 30 {
		t.Errorf("after a second press %d people are registered", n)
	}
	o.says(o.bring("residents", text.String()), "0 条可以登记", "30 条与现有内容相同")
	o.says(o.bring("residents", "电话\n1\n"), "没有找到这些列：姓名")
	o.says(o.bring("residents", "\x00\x01\x02"), "读不懂这个文件")
	o.says(o.bring("prices", "工号\n1\n"), "没有这种名册，或您不能导入")
}

// People write a title above the headings, call columns by other names, and have columns that we do not know.
func TestAListIsReadAsPeopleKeepThem(t *testing.T) {
	o := open(t, care.Actor{ID: "v11", Role: care.Doctor, Assurance: 2})
	page := o.bring("residents", "青石村居民花名册,,,\n2030年1月,,,\n姓名,身份证号码,联系电话,血型\n示例甲,"+number(1)+",13800138000,A\n示例乙,9.90101E+17,,\n")
	page = o.answer("residents", page, map[string]string{"血型": "none"})
	o.says(page, "1 条可以登记", "“身份证号”被表格软件改动过", "<td data-label=\"第几行\">5</td>", "这些列没有读", "血型")
	o.run("residents", page)
	o.county.Look(func(r protocol.Reader) error {
		all, err := caretest.Collect[care.Person](r, care.ResidentsByRecent)
		if len(all) != 1 || all[0].Value.Document.Number != number(1) || all[0].Value.Phone != "13800138000" {
			t.Errorf("registered are %+v", all)
		}
		return err
	})
}

// A county has a sheet for each village, and one that says how to fill them in.
func TestOneOfSeveralSheetsIsReadAndTheOthersAreNamed(t *testing.T) {
	o := open(t, care.Actor{ID: "v11", Role: care.Doctor, Assurance: 2})
	sheet := func(name string, rows ...[]string) (s table.Sheet) {
		s.Name = name
		for _, r := range rows {
			s.Rows = append(s.Rows, table.Row{Cells: r})
		}
		return s
	}
	heads := []string{"姓名", "身份证号"}
	page := o.bring("residents", string(tabletest.Workbook(sheet("说明", []string{"怎么填"}, []string{"一人一行"}), sheet("青石村", heads, []string{"示例甲", number(1)}), sheet("竹溪村", heads, []string{"示例乙", number(2)}))))
	o.says(page, "1 条可以登记", "只读了工作表“青石村”", "还有这些没有读：竹溪村")
	if strings.Contains(page, "说明、") {
		t.Error("a sheet that is no list is named as one")
	}
	o.says(o.bring("residents", "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"), "请用 WPS 或 Excel 打开它，另存为 xlsx")
	o.says(o.bring("residents", string(tabletest.Workbook(sheet("说明", []string{"怎么填"}, []string{"一人一行"})))), "没有找到这些列：姓名")
}

func TestPricesComeFromASpreadsheet(t *testing.T) {
	o := open(t, care.Actor{ID: "o11", Role: care.Operator, Assurance: 2})
	page := o.bring("prices", "收费编码,项目名称,单价,计价单位,机构,挂号时收\n110200001,挂号费,1,次,v01,所有\n250301001,血清总蛋白测定,4.50,项,c1,\n250301002,血清白蛋白测定,4.505,项,c1,\n250301003,肝功能,1.2E+3,项,c1,\n250301001,血清总蛋白测定,5,项,c1,\n")
	o.says(page, "2 条可以登记", "价格写成几元几角几分", "“价格”被表格软件改动过", "和第 3 行重复")
	o.run("prices", page)
	o.county.Look(func(r protocol.Reader) error {
		p, _, err := care.Read(r, billing.PriceKind, "c1.250301001")
		if p.Fen != 450 || p.Unit != "项" {
			t.Errorf("a protein costs %+v", p)
		}
		if fee, failed := billing.VisitFee(r, "v01", "", "234"); failed != nil || fee == nil || *fee != 100 {
			t.Errorf("a visit at the station costs %v, %v", fee, failed)
		}
		return err
	})
}

// A hospital's list comes whole: what is wrong with a line is said before anything is written, and the rest waits for a second pharmacist.
func TestMedicinesComeFromASpreadsheet(t *testing.T) {
	o := open(t, care.Actor{ID: "y01", Role: care.Pharmacist, Assurance: 2})
	const heads = "编号,药品名称,剂型,规格,含量,剂量单位,每盒数量,服用单位,批准文号,有效成分,给药途径,一次用量,多久一次,一天最多,价格,治什么,怎么用,要注意,抗菌药级别,皮试\n"
	page := o.bring("medicines", heads+
		"amoxicillin,阿莫西林胶囊,胶囊,0.25g,0.25,g,24,粒,国药准字H99010001,阿莫西林,口服,0.5,每天 3 次,4,8.40,治发炎,吃完整个疗程,青霉素过敏不能吃,非限制使用级,是\n"+
		"metformin,盐酸二甲双胍片,块,0.5g,0.5,g,20,片,国药准字H99010002,二甲双胍,口服,0.5,每天 2 次,2,3.20,降血糖,饭后吃,少喝酒,,\n"+
		"acarbose,阿卡波糖片,片剂,50mg,50,mg,30,片,国药准字H99010003,阿卡波塘,口服,50,每天 3 次,300,26.50,降血糖,和第一口饭一起吃,会胀气,,\n")
	o.says(page, "1 条可以登记", "请选择剂型", "系统不认识成分“阿卡波塘”")
	o.run("medicines", page)
	o.county.Look(func(r protocol.Reader) error {
		if m, found, err := chart.FindMedicine(r, "amoxicillin"); found || err != nil {
			t.Errorf("in use without a review: %+v, %v", m, err)
		}
		return nil
	})
	o.county.Do(care.Actor{ID: "y02", Role: care.Pharmacist}, "medicine.accept", map[string]any{"drafts": []string{"amoxicillin/1"}})
	o.county.Look(func(r protocol.Reader) error {
		m, _, err := chart.FindMedicine(r, "amoxicillin")
		if m.Form != "19" || m.Often != "tid" || !m.SkinTest || m.Antibiotic != "1" || m.Fen != 840 || len(m.Ingredients) != 1 || m.Ingredients[0] != "amoxicillin" {
			t.Errorf("it came as %+v", m)
		}
		return err
	})
}
