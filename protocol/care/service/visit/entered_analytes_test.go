package visit_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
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
		{"血脂四项", "item.hba1c.value=8.2", "no-test", ""},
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
