package catalogue

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
)

// names are of places and terminals of the first county: data that stays as it
// was entered.
var names = []string{"示范县人民医院", "示范县城关镇健康路1号", "示范县石坝镇民安街2号", "示范县石坝镇青石村", "示范县横沥镇竹溪村",
	"石坝镇卫生院", "青石村卫生站", "竹溪村卫生站", "一号自助机", "政务自助机", "候诊厅", "村委会大厅", "挂号费", "挂号"}

func TestTheScreensAreSound(t *testing.T) { caretest.SoundScreens(t, screens, os.DirFS("."), names...) }

func TestEveryPageRenders(t *testing.T) {
	set := caretest.PagesOf(t, Service())
	w, v01 := newCounty(t)
	c := w.County()
	c.Do(writes, "catalogue.submit", Named{"triage"})
	c.Do(writes, "catalogue.price", PriceInput{Organisation: "v01", Code: "110200001", Name: "挂号费", Price: "2"})
	shown := map[string][]any{
		"catalogue/items": {caretest.Show[List](c, writes, "catalogue.items", nil)},
		"catalogue/item": {
			caretest.Show[ItemPage](c, writes, "catalogue.item-new", nil),
			caretest.Show[ItemPage](c, writes, "catalogue.item", Named{"lecture"}),
			caretest.Show[ItemPage](c, reviews, "catalogue.item", Named{"report"}),
			caretest.Show[ItemPage](c, reviews, "catalogue.item", Named{"triage"}),
		},
		"catalogue/terminals": {
			caretest.Show[Terminals](c, writes, "catalogue.terminals", nil),
			caretest.Show[Terminals](v01, doctor, "catalogue.terminals", nil),
			Terminals{None: screen.Empty{Title: "暂无终端"}},
		},
		"catalogue/places":      {caretest.Show[List](c, writes, "catalogue.places", nil)},
		"catalogue/prices":      {caretest.Show[Prices](c, writes, "catalogue.prices", nil), caretest.Show[Prices](v01, doctor, "catalogue.prices", PriceSearch{Text: "挂号"})},
		"catalogue/price-types": {caretest.Show[PriceTypes](c, writes, "catalogue.price-types", nil), PriceTypes{}},
		"catalogue/form": {
			caretest.Show[FormPage](c, writes, "catalogue.price-new", nil),
			caretest.Show[FormPage](c, writes, "catalogue.price-page", Named{"v01.110200001"}),
			caretest.Show[FormPage](c, writes, "catalogue.terminal-new", nil),
			caretest.Show[FormPage](c, writes, "catalogue.terminal-page", Named{"v01-kiosk"}),
			caretest.Show[FormPage](c, writes, "catalogue.place-new", nil),
			caretest.Show[FormPage](c, writes, "catalogue.place", Named{"v01"}),
		},
	}
	for _, p := range Service().Pages {
		if len(shown[p.Template]) == 0 {
			t.Errorf("%s is not shown by this test", p.Template)
		}
	}
	for template, bodies := range shown {
		for _, body := range bodies {
			for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
				var out strings.Builder
				page := screen.Page{Chrome: screen.Chrome{Title: "服务事项", Channel: screen.Portal, Lang: lang}, Body: body}
				if err := set.Render(&out, template, page); err != nil {
					t.Errorf("%s: %v", template, err)
				} else if lang == screen.English {
					onlyEnglish(t, template, out.String())
				}
			}
		}
	}
	if err := care.Check([]care.Service{Service()}); err != nil {
		t.Error(err)
	}
}

func onlyEnglish(t *testing.T, template, page string) {
	t.Helper()
	page = page[strings.Index(page, `id="main"`):strings.LastIndex(page, "</main>")]
	for _, text := range regexp.MustCompile(`\p{Han}[^<"]*`).FindAllString(page, -1) {
		known := slices.Contains(names, strings.TrimSpace(text))
		for _, f := range functions {
			known = known || text == f.Title || text == f.Detail // what was entered, in a form to change it
		}
		if !known {
			t.Errorf("%s in English says %q", template, text)
		}
	}
}
