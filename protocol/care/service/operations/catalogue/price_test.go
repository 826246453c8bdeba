package catalogue

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
)

func TestAPriceIsReadAsItIsWrittenOrRefused(t *testing.T) {
	for text, want := range map[string]int64{"12.50": 1250, "12.5": 1250, "12": 1200, "0": 0, " ¥8.05 ": 805, "8元": 800, "1,200": 120000, "1,200.50": 120050,
		"": -1, "12,5": -1, "1.200,50": -1, "12.505": -1, "-3": -1, "3-5": -1, "1.2E+3": -1, "免费": -1, "1234567": -1} {
		if fen, ok := care.ParseYuan(text); ok != (want >= 0) || ok && int64(fen) != want {
			t.Errorf("%q is %d, %v; want %d", text, fen, ok, want)
		}
	}
}

// Whoever stands at a kiosk reads what things cost, without a line and without saying who they are.
func TestEverybodyReadsWhatThingsCost(t *testing.T) {
	w, v01 := newCounty(t)
	c := w.County()
	good := PriceInput{Organisation: "v01", Code: "110200001a", Name: "挂号费", Unit: "次", Price: "1"}
	for want, change := range map[protocol.Code]func(*PriceInput){
		"code-form": func(x *PriceInput) { x.Code = "一" }, "title-missing": func(x *PriceInput) { x.Name = " " }, "price-form": func(x *PriceInput) { x.Price = "1.234" },
		"organisation-missing": func(x *PriceInput) { x.Organisation = "zz" },
	} {
		bad := good
		change(&bad)
		c.Refused(want, writes, "catalogue.price", bad)
	}
	c.Do(writes, "catalogue.price", good)
	good.Price = "2.5"
	c.Do(writes, "catalogue.price", good) // the same again, changed
	c.Do(writes, "catalogue.price", PriceInput{Organisation: "c1", Code: "250301001", Name: "血清总蛋白测定", Price: "4"})
	w.Settle()
	v01.Cut()
	visitor := protocol.Actor{Role: care.Visitor, Terminal: "v01-kiosk"}
	if own := caretest.Show[Prices](v01, visitor, "catalogue.prices", nil).Table.Rows; len(own) != 1 || own[0].Cells[0].Text != "挂号费" || own[0].Cells[2].Text != "2.50" {
		t.Errorf("the station charges %+v", own)
	}
	if found := caretest.Show[Prices](v01, visitor, "catalogue.prices", PriceSearch{Text: "xqz"}).Table.Rows; len(found) != 1 || found[0].Cells[3].Text != "示范县人民医院" {
		t.Errorf("found are %+v", found)
	}
	export := map[string]any{"export": true}
	if caretest.Show[Prices](v01, visitor, "catalogue.prices", export).Table.Controls != nil {
		t.Error("the kiosk offers an export")
	}
	if len(caretest.Show[care.File](c, writes, "catalogue.prices", export).Data) == 0 {
		t.Error("staff get no workbook")
	}
	if len(caretest.Show[Prices](c, writes, "catalogue.prices", map[string]any{"q": "号费"}).Table.Rows) != 1 {
		t.Error("staff do not find a price by the middle of its name")
	}
	good.Stopped = true
	c.Do(writes, "catalogue.price", good)
	if shown := caretest.Show[Prices](c, visitor, "catalogue.prices", PriceSearch{Text: "挂号"}).Table.Rows; len(shown) != 0 {
		t.Errorf("what is no longer charged is shown: %+v", shown)
	}
}

// Who keeps the list says which of its prices a visit costs; each doctor's has one, and a list that is brought again without a word of it changes nothing.
func TestAPlaceHasOnePriceForEachDoctorsVisit(t *testing.T) {
	w, _ := newCounty(t)
	c := w.County()
	price := func(code, yuan, visit string) {
		t.Helper()
		c.Do(writes, "catalogue.price", PriceInput{Organisation: "c1", Code: code, Name: "诊查费", Price: yuan, Visit: visit})
	}
	costs := func(title, want string) {
		t.Helper()
		c.Look(func(r protocol.Reader) error {
			fee, err := billing.VisitFee(r, "c1", "", title)
			if got := "nobody knows"; err == nil {
				if fee != nil {
					got = fee.Yuan()
				}
				if got != want {
					t.Errorf("a visit to a doctor of title %q costs %s, want %s", title, got, want)
				}
			}
			return err
		})
	}
	costs("233", "nobody knows")
	price("sl-01", "10", everybodys)
	price("SL-02", "20", "232")
	costs("233", "10.00")
	costs("232", "20.00")
	price("SL-02", "25", "") // the list comes again, dearer
	costs("232", "25.00")
	price("SL-03", "12", everybodys) // it takes the place of the first
	costs("233", "12.00")
	price("SL-02", "25", nobodys)
	costs("232", "12.00")
	c.Refused("visit-form", writes, "catalogue.price", PriceInput{Organisation: "c1", Code: "SL-04", Name: "诊查费", Price: "1", Visit: "professors"})
	if f := caretest.Show[FormPage](c, writes, "catalogue.price-page", Named{"c1.sl-03"}).Form.Fields; f[5].Name != "visit" || f[5].Value != everybodys {
		t.Errorf("the form says %+v", f[5])
	}
}

func TestAStationGivesItsOwnPriceUpForTheCountys(t *testing.T) {
	w, v01 := newCounty(t)
	c := w.County()
	own := PriceInput{Organisation: "v01", Code: "ZLF", Name: "一般诊疗费", Price: "8", Visit: everybodys}
	county := PriceInput{Organisation: billing.CountyList, Code: "ZLF", Name: "一般诊疗费", Price: "10"}
	costs := func(want care.Fen) {
		t.Helper()
		w.Settle()
		v01.Look(func(r protocol.Reader) error {
			fee, err := billing.VisitPrice(r, "v01", "", "")
			if err != nil {
				return err
			}
			listed, err := billing.PricesAt(r, "v01")
			if fee.Fen != want || len(listed) != 1 || listed[0].Fen != want {
				t.Errorf("a visit costs %d, and the list has %+v; want %d", fee.Fen, listed, want)
			}
			return err
		})
	}
	c.Do(writes, "catalogue.price", own)
	own.FollowsCounty = true
	c.Refused("no-county-price", writes, "catalogue.price", own)
	c.Do(writes, "catalogue.price", county)
	costs(800)
	c.Do(writes, "catalogue.price", own)
	costs(1000)
	county.Price = "12"
	c.Do(writes, "catalogue.price", county)
	costs(1200)
	if form := caretest.Show[FormPage](c, writes, "catalogue.price-page", Named{"v01.zlf"}).Form; !form.Choices[1].Options[1].Checked {
		t.Errorf("the form says %+v", form.Choices)
	}
	own.FollowsCounty = false
	c.Do(writes, "catalogue.price", own)
	costs(800)
	own.Organisation, own.FollowsCounty = "c1", true
	c.Refused("not-a-station", writes, "catalogue.price", own)
}
