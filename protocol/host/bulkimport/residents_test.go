package bulkimport_test

import (
	"fmt"
	"net/url"
	"regexp"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	tables "xiangyi/protocol/care/service/people/bulkimport"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/bulkimport"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// countyList has residents in turn from some villages. Every third has a history.
func countyList(residents, villages int) string {
	var b strings.Builder
	b.WriteString("姓名,身份证号,所属村站,联系电话,户号,健康档案编号,医保类型,是否签约,药物过敏史,慢性病,长期用药\n")
	surnames, given := []rune("陈李黄张梁何刘林吴罗"), []rune("福禄寿喜春夏秋冬梅兰竹菊山水金木桂英志强")
	for n := range residents {
		born := time.Date(1935, 1, 1+n%29_000, 0, 0, 0, 0, time.UTC)
		body, sum := fmt.Sprintf("990101%s%03d", born.Format("20060102"), n/29_000), 0
		for i, w := range []int{7, 9, 10, 5, 8, 4, 2, 1, 6, 3, 7, 9, 10, 5, 8, 4, 2} {
			sum += w * int(body[i]-'0')
		}
		history, i := "无,,", n/villages
		if n%3 == 0 {
			history = "青霉素,高血压、2型糖尿病,氨氯地平5mg qd；二甲双胍0.5g bid"
		}
		fmt.Fprintf(&b, "%c示%c,%s%c,s%03d,138%08d,%d,990101%011d,城乡居民医保,是,%s\n",
			surnames[i%10], given[i/10%20], body, "10X98765432"[sum%11], n%villages, n, i/4, n, history)
	}
	return b.String()
}

func seedVillages(county *caretest.Site, n int) {
	for i := range n {
		site := fmt.Sprintf("s%03d", i)
		county.Seed(care.OrganisationKind.Ref(care.ID(site)), "", &care.Organisation{Name: site, Type: "village", Site: protocol.Site(site)})
	}
}

var withdrawForm = regexp.MustCompile(`action="(/roll/imports/batch/(\w+))/withdraw"`)

func (o *office) await(path, text string) string {
	o.t.Helper()
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(100 * time.Millisecond) {
		page := o.page(o.Get(o.url + path))
		if strings.Contains(page, text) {
			return page
		}
		if time.Now().After(deadline) {
			o.t.Fatalf("%s never says %q: %s", path, text, page)
		}
	}
}

// check waits for a preview that takes longer than one request.
func (o *office) check(list, text string) string {
	page := o.bring(list, text)
	for strings.Contains(page, "正在核对") {
		page = o.page(o.Get(o.url + "/roll/imports/check"))
	}
	return page
}

func TestLargeImportRunsBehindItsPageAndResumesAfterAKill(t *testing.T) {
	operator, file := care.Actor{ID: "o11", Role: care.Operator, Assurance: 2}, countyList(520, 4)
	o := openWithClock(t, operator, (*caretest.World).Now)
	seedVillages(o.county, 4)
	var killed atomic.Bool
	kill := make(chan struct{})
	o.county.Engine.Trace(func(q care.Request, _ care.Answer) {
		if q.Name == tables.ActProgress && !killed.Swap(true) {
			<-kill
			runtime.Goexit() // of the job, and all that it holds in memory
		}
	})
	twice := file + strings.Split(file, "\n")[1] + "\n"
	preview := o.check("residents", twice)
	o.says(preview, "520 条可以登记", "和第 2 行重复", "s003 130")
	path := withdrawForm.FindStringSubmatch(o.run("residents", preview))[1]
	o.says(o.await(path, "已处理 199 / 521 行"), "处理会继续")
	close(kill)
	if page := o.await(path, "已中断"); strings.Contains(page, "处理会继续") {
		t.Errorf("after the kill: %s", page)
	}
	if n := o.people(); n != 198 {
		t.Fatalf("%d residents at the kill", n)
	}

	preview = o.check("residents", twice)
	o.says(preview, "322 条可以登记")
	o.says(o.run("residents", preview), path)
	o.await(path, "已登记 520 条")
	if n := o.people(); n != 520 {
		t.Errorf("%d residents after resuming", n)
	}

	o.says(o.page(o.PostForm(o.url+path+"/withdraw", nil)), "没有勾选确认")
	o.page(o.PostForm(o.url+path+"/withdraw", url.Values{"sure": {"true"}}))
	o.await(path, "已撤回<")
	o.says(o.check("residents", file), "520 条可以登记")
}

func TestUnknownHistoryHeadingIsMatchedAndTheTitleNamesTheVillage(t *testing.T) {
	o := open(t, care.Actor{ID: "o11", Role: care.Operator, Assurance: 2})
	o.county.Seed(care.OrganisationKind.Ref("s1"), "", &care.Organisation{Name: "白沙村卫生站", Type: "village", Site: "s1"})
	rows := "姓名,身份证号,不能用的药,高血压\n示例甲," + number(1) + ",青霉素,是\n"
	o.says(o.answer("residents", o.bring("residents", rows), map[string]string{"不能用的药": "none"}), "没有写明所属村站")
	page := o.bring("residents", "白沙村居民健康档案\n"+rows)
	o.says(page, asks, "不能用的药", "青霉素")
	file := regexp.MustCompile(`name="file" value="(\w+)"`).FindStringSubmatch(page)[1]
	page = o.page(o.PostForm(o.url+"/roll/residents", url.Values{"file": {file}, "column2": {"过敏史"}}))
	o.says(page, "1 条可以登记", "白沙村卫生站", "过敏史 · 青霉素 · 慢性病 · 高血压")
}

func TestImportOfResidentsInABrowser(t *testing.T) {
	first, file := webtest.Browser(t, 800, 600), countyList(1, 1)
	doctor := caretest.Staff("vd01", care.Doctor)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		w := caretest.New(t, serviceregistry.Services()...)
		sites := pagetest.Sites{Services: serviceregistry.Services(), County: w.County(), Station: w.Station("s000"), Now: w.Now, Mount: bulkimport.Mount}
		sites.Names = strings.Split(file+"富档案状态性别出生日期村民小组地址证件到过敏反应", "") // the form offers the template's headings
		seedVillages(w.County(), 1)
		w.County().Employ(doctor, "s000")
		upload := func(b *pagetest.Browser, text string) {
			b.Open("/roll/residents")
			webtest.Eval[bool](t, b.Tab, fmt.Sprintf(`{ const d = new DataTransfer(); d.items.add(new File([%q], "a.csv"));
				document.querySelector("#f-list").files = d.files; true }`, text))
			b.Press("[action='/roll/residents'] .primary")
			for range strings.Count(text, "档案状态") * 2 { // the column, and then its value
				b.Check("columns", asks, "Say what these columns hold")
				webtest.Eval[bool](t, b.Tab, `for (const s of document.querySelectorAll("main select"))
					s.value = s.name.includes("-") ? "valid" : "status"; true`)
				b.Press("[action='/roll/residents'] button")
			}
			b.Check("preview", "1 条可以登记", "Rows by village")
			b.Press("[action$='/run'] .primary")
			b.Check("imported", "已登记 1 条", "Withdraw this import")
		}
		b := sites.Serve(t, first, pagetest.On(care.Portal, lang), asRole(care.Operator))
		upload(b, strings.NewReplacer("姓名,", "档案状态,姓名,", "陈示福,", "A,陈示福,").Replace(file))
		b.Open("/roll/imports")
		b.Check("imports", "已完成", "Imports of residents")
		w.Settle()

		sites.Station.Cut()
		b = sites.Serve(t, first, pagetest.On(care.Desk, lang), doctor)
		upload(b, strings.Replace(file, "示福", "示富", 1))
		var person care.ID
		sites.Station.Look(func(r protocol.Reader) error {
			all, err := caretest.Collect[care.Person](r, care.ResidentsByRecent)
			person = all[0].Ref.ID
			return err
		})
		b.Open("/roll/imports/dispute/" + string(person))
		b.Check("dispute", "陈示富", "On the list")
		b.Press("[action='/do/roll.decide-row'] button")
		sites.Station.Seed(care.ConsentRef(person, care.ConsentHealth), person,
			&care.Consent{Person: person, Purpose: care.ConsentHealth, Given: true})
		b.Open("/record/summary/" + string(person))
		b.Check("summary", "请向患者核实原系统导入的病史", "Check the imported history")
		b.Press("[action='/do/roll.confirm-history'] button")
		b.Open("/followup/proposed")
		b.Check("proposed", "2型糖尿病", "Proposed for follow-up")
	}
}

func TestNamesakesWithoutADocumentAreAllRefused(t *testing.T) {
	const first, second = "麦示春,,s000,男,1951-02-03,一组\n", "麦示春,,s000,男,1951/2/3,二组\n"
	for _, between := range []int{1, tables.BatchRows} {
		o := open(t, care.Actor{ID: "o11", Role: care.Operator, Assurance: 2})
		seedVillages(o.county, 2)
		file := "姓名,身份证号,所属村站,性别,出生日期,村民小组\n" + first
		for n := range between {
			file += fmt.Sprintf("麦示春,,s001,男,%s,\n", time.Date(1951, 2, 3+n, 0, 0, 0, 0, time.UTC).Format(time.DateOnly))
		}
		preview := o.check("residents", file+second)
		o.says(preview, fmt.Sprintf("%d 条可以登记", between), "2 条有问题", "都填上证件号")
		if between > 1 {
			continue
		}
		o.run("residents", preview)
		if n := o.people(); n != 1 {
			t.Errorf("%d residents, want only the other village's", n)
		}
		o.says(o.check("histories", "姓名,所属村站,出生日期,过敏史\n麦示春,s000,1951-02-03,青霉素\n"), "没有这位居民")
	}
}
