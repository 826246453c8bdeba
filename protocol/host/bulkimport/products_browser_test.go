package bulkimport_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/medicine/starter"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/bulkimport"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// starterContent lists the starter formulary's order sets and leaflets, which are not translated. The longest texts come
// first, since some begin with another.
func starterContent() (texts []string) {
	for _, set := range starter.Sets() {
		texts = append(texts, set.Name)
		for _, line := range set.Lines {
			texts = append(texts, line.Names[0], line.Unit)
		}
	}
	for _, g := range starter.Generics() {
		texts = append(texts, g.Leaflet.For, g.Leaflet.How, g.Leaflet.Heed)
	}
	slices.SortFunc(texts, func(a, b string) int { return len(b) - len(a) })
	return texts
}

func TestDrugListInABrowser(t *testing.T) {
	first, file := webtest.Browser(t, 800, 600), example(t, "drug-list.csv")
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		o := pharmacy(t)
		sites := pagetest.Sites{Services: serviceregistry.Services(), County: o.county, Now: o.world.Now, Mount: bulkimport.Mount}
		// A file's own words stay Chinese.
		sites.Names = append(starterContent(), strings.Split(file+"每天次口服非限制使用级特殊", "")...)
		b := sites.Serve(t, first, pagetest.On(care.Portal, lang), asRole(care.Pharmacist))
		b.Open("/medicine/starter")
		b.Check("starter", "勾选本县要用的", "tick those that the county will use")
		b.Open("/roll/products")
		b.Check("upload", "零售价", "did not import them")
		webtest.Eval[bool](t, b.Tab, fmt.Sprintf(`{ const d = new DataTransfer(); d.items.add(new File([%q], "a.csv"));
			document.querySelector("#f-list").files = d.files; true }`, file))
		b.Press("[action='/roll/products'] .primary")
		b.Check("preview", "另有 1 条不确定", "Unsure rows")
		webtest.Eval[bool](t, b.Tab, `document.querySelector("[name=confirm]").checked = true`)
		b.Press("[action$='/run'] .primary")
		b.Check("imported", "已登记 6 条", "6")

		b = sites.Serve(t, first, pagetest.On(care.Portal, lang), caretest.Staff("y02", care.Pharmacist))
		b.Open("/medicine/drafts")
		b.Check("drafts", "请查看详情", "Open it to review")

		b = sites.Serve(t, first, pagetest.On(care.Portal, lang), asRole(care.Operator))
		b.Open("/roll/fees")
		b.Fill("ybzlf", "1.234")
		b.Press("[action='/roll/fees'] .primary")
		b.Check("fees", "肌肉注射", "Yuan each time")
	}
}
