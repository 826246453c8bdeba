package visit_test

import (
	"net/url"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/service/operations/catalogue"
)

// orderNamed saves a visit with one test of that name, and gives the fields that name it on the result form.
func (c *clinic) orderNamed(name string) string {
	c.County().Seed(billing.PriceRef("v01", "T1"), "", &billing.Price{Organisation: "v01", Code: "T1", Name: name, Unit: "次", Fen: 1800})
	c.Settle()
	c.station.Cut()
	return "&code=T1&note=" + string(c.saved("&rx.treatment.1.code=T1"))
}

func TestEnteredAnalytesAreCheckedAndGradedAsResultsFromPaper(t *testing.T) {
	for _, tt := range []struct {
		name, fields string
		refusal      protocol.Code
		flags        string
	}{
		{"糖化血红蛋白", "item.hba1c.value=8.2", "", "H"},
		{"糖化血红蛋白", "item.hba1c.value=5.4", "", ""}, // never normal without a range
		{"糖化血红蛋白", "item.hba1c.value=5.4&item.hba1c.range=4-6", "", "N"},
		{"糖化血红蛋白", "item.hba1c.value=82", "implausible", ""},
		{"糖化血红蛋白", "item.hba1c.value=17", "result-unlikely", ""},
		{"糖化血红蛋白", "item.hba1c.value=17&checked=true", "", "H"},
		{"糖化血红蛋白", "item.hba1c.value=5.4&item.hba1c.range=好", "result-range", ""},
		{"血脂四项", "item.cholesterol.value=6.8&item.ldl.value=4.1", "", "HH"},
		{"血脂四项", "item.hba1c.value=8.2", "", "H"},
		{"血脂四项", "item.zinc.value=14", "no-test", ""},
		{"电解质测定", "item.sodium.value=118", "", "LL"},
		{"电解质测定", "conclusion=血钠 118", "value-in-text", ""},
		{"电解质测定", "item.sodium.value=138&conclusion=血钠 118", "value-in-text", ""},
		{"电解质测定", "item.sodium.value=118&conclusion=血钠 118，已复测", "", "LL"},
		{"胸片", "conclusion=未见异常。INR 7.2", "value-in-text", ""},
		{"胸片", "item.inr.value=7.2&conclusion=未见异常", "", "HH"},
	} {
		c := orderClinic(t).addLaboratory()
		_, r := c.enterResult(labNurse, tt.fields+c.orderNamed(tt.name), tt.refusal)
		var flags string
		for _, i := range r.Items {
			flags += string(i.Flag)
		}
		if flags != tt.flags {
			t.Errorf("%s: the flags are %q, want %q", tt.fields, flags, tt.flags)
		}
	}
}

func TestAnEnteredPotassiumAlarmsOffline(t *testing.T) {
	c := orderClinic(t).addLaboratory()
	id, _ := c.enterResult(labNurse, "item.potassium.value=6.8"+c.orderNamed("血清钾测定"), "")
	c.openResultTasks(id, "critical@v01")
}

func TestAnEnteredCreatinineGivesAnEGFRAndCanBeCorrected(t *testing.T) {
	c := orderClinic(t).addLaboratory()
	id, _ := c.enterResult(labNurse, "item.creatinine.value=200&item.creatinine.range=41-81"+c.orderNamed("肾功能"), "")
	shows(t, c.shown("/record/summary/p1"), "血肌酐", "200", "eGFR 22")
	shows(t, c.get(care.Desk, labNurse, "/report/revise/"+string(id)), `value="200"`, `value="41-81"`, "item.urate.value")
}

func TestACriticalSodiumAlarmsFromTheFormAndFromPaper(t *testing.T) {
	c := orderClinic(t).addLaboratory()
	order := c.orderNamed("电解质")
	shows(t, c.formErrors("report.enter", "number=1&conclusion=血钠118"+order), "item.sodium.value")
	id, _ := c.enterResult(labNurse, "item.sodium.value=118"+order, "")
	c.openResultTasks(id, "critical@v01")
	shows(t, c.shown("/record/summary/p1"), "血钠 118 mmol/L", "过低，危急")

	id, err := c.fromPaper("other.calcium.value=3.6&other.calcium.unit=mmol/L")
	c.must(err)
	c.openResultTasks(id, "critical@v01")
}

func TestARemarkTakesNoResult(t *testing.T) {
	c := orderClinic(t).addLaboratory()
	order := c.orderNamed("生化快检") + "&number=1"
	for _, fields := range []string{"outcome=done&remark=血钾 6.9", "outcome=not-done&remark=外院 INR 7.2"} {
		_, err := c.submit("prescription.perform", fields+order)
		if no, _ := protocol.AsRefusal(err); no == nil || no.Code != "value-in-text" {
			t.Errorf("%s: %v", fields, err)
		}
	}
	_, err := c.submit("prescription.perform", "outcome=done&remark=氯化钠 10ml 冲洗，历时 15 分钟"+order)
	c.must(err)
}

// Release 0.7 stored a guessed type, and earlier releases none.
func TestStoredPricesChargeAsBeforeUntilTheirTypesAreConfirmed(t *testing.T) {
	c := orderClinic(t).addLaboratory()
	operator := caretest.Staff("o01", care.Operator)
	for _, place := range []care.ID{"v01", "v02"} {
		stored := billing.Price{Organisation: place, Code: "DJZ", Name: "电解质", Unit: "次", Fen: 1800, Type: "treatment"}
		c.County().Seed(billing.PriceRef(place, "djz"), "", &stored)
	}
	c.Settle()
	orders := func() string { return c.shown("/prescription/orders/" + string(c.saved("&rx.treatment.1.code=DJZ"))) }
	shows(t, orders(), "记为已做")
	shows(t, c.get(care.Portal, operator, "/catalogue/prices"), "项的类别待核对")
	shows(t, c.get(care.Portal, operator, "/catalogue/price-types"), `value="electrolytes" selected`)

	form := url.Values{}
	var proposed []string
	for _, f := range caretest.Show[catalogue.PriceTypes](c.County(), operator, "catalogue.price-types", nil).Pending {
		form.Set(f.Name, f.Value)
		proposed = append(proposed, f.Label+"="+f.Value)
	}
	saysOnce(t, strings.Join(proposed, " "), "电解质=electrolytes", "静脉输液=drip")
	action, _ := c.County().Engine.Action("catalogue.confirm-types")
	input, err := action.FromForm(form)
	c.must(err)
	_, err = c.County().Engine.Do(t.Context(), care.Request{Actor: operator, Name: action.Name, Input: input})
	c.must(err)
	c.Settle()
	shows(t, c.get(care.Portal, operator, "/catalogue/prices"), "!项的类别待核对")
	shows(t, orders(), "录入检查结果", "!记为已做")
	entry := c.get(care.Desk, labNurse, bedside.EntryPath+"?code=DJZ&number=1&note="+string(c.saved("&rx.treatment.1.code=DJZ")))
	unfolded, _, _ := strings.Cut(entry, "其他检验项目")
	shows(t, unfolded, "item.potassium.value", "item.sodium.value", "!item.inr.value")

	c.County().Do(operator, "catalogue.price", catalogue.PriceInput{Organisation: "v01", Code: "gg", Name: "肝功", Price: "30"})
	if got := caretest.Show[catalogue.PriceTypes](c.County(), operator, "catalogue.price-types", nil).Pending; len(got) != 1 {
		t.Errorf("after an import without a type, the page asks about %+v", got)
	}
}
