package visit_test

import (
	"fmt"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/codec/pinyin"
)

func (c *clinic) suggested(typed string) string {
	return string(caretest.Show[care.File](c.station, doctor, "prescription.options", care.SearchText{Q: typed}).Data)
}

func TestTheDefaultDaysBeginALongTermUseAndACourseShowsItsEnd(t *testing.T) {
	c := heartClinic(t)
	shows(t, c.suggested("缬沙坦"), `"leastDays":"7"`)
	shows(t, c.suggested("氨溴索"), "氨溴索", "!leastDays")
	c.dispense(line(1, valsartan, 80, 7) + line(2, "盐酸氨溴索片", 30, 3))
	last := c.Now().In(care.Zone).AddDate(0, 0, 2).Format(time.DateOnly)
	saysOnce(t, c.shown(newVisit), "用到 ", "用到 "+last)
	s := c.facts("p1").Summary
	for _, l := range chart.MedicineLines(&s) {
		if course := l.Name != valsartan+" 80mg"; course != (l.LastDay == last) {
			t.Errorf("%+v", l)
		}
	}
	c.Advance(14 * day) // the pack
	shows(t, c.shown(newVisit), valsartan, "可能已用完")
}

func TestAWeeksSupplyIsRenewedEarlyAsAStandardCourse(t *testing.T) {
	for fields, want := range map[string]string{
		"rx.days=28&code=I10": "",
		"rx.days=30&code=I10&rx.why=慢性病长期用药，续开原处方": "",
		"rx.days=84&code=I10":              "苯磺酸氨氯地平片开了 84 天，超过常规疗程的 30 天",
		"rx.days=28&diagnosis=头痛&code=R51": "按本次诊断，苯磺酸氨氯地平片不是常规的长疗程用药",
	} {
		t.Run(fields, func(t *testing.T) {
			c := heartClinic(t)
			c.dispense("code=I10" + line(1, amlodipine, 5, 7))
			c.Advance(4 * day)
			page := c.review(fields + "&rx.renew=" + url.QueryEscape(c.renewable()[0].Key))
			if want != "" {
				shows(t, c.visitText(page.Note), "还不能签名", want)
				return
			}
			shows(t, c.visitText(page.Note), "!还不能签名", "!再次签名")
			c.signVisit(page.Note)
			if got := c.reviewOf(orderForm(page).ID); got.State != medicationrequest.Sent || !got.Again.IsZero() {
				t.Errorf("%+v", got)
			}
		})
	}
}

func TestOnlyACorrectionOfItsBasisWarnsOnAPrescription(t *testing.T) {
	for correction, want := range map[string]string{
		"plan=多喝水":       "!病历有更正",
		"results=血常规正常":  "!病历有更正",
		"diagnosis=胃炎":   "病历有更正",
		"allergies=磺胺过敏": "病历有更正",
		"past=慢性肾脏病 4 期": "病历有更正",
	} {
		t.Run(correction, func(t *testing.T) {
			c := heartClinic(t)
			note := c.reviewed(line(1, amlodipine, 5, 7))
			sheet := "/prescription/sheet/" + string(orderForm(c.visitPage(note)).Saved[0].ID)
			c.must(c.issue(note, "3"))
			shows(t, c.shown(sheet), amlodipine, "!病历有更正")
			form, _ := url.ParseQuery(correction + "&why=补充&note=" + string(note))
			for _, f := range caretest.Show[record.NotePage](c.station, doctor, "record.note", values{"note": note}).Fields {
				form.Add(f.Name, f.Value)
			}
			_, err := c.submit("record.correct", form.Encode())
			c.must(err)
			shows(t, c.shown(sheet), want)
		})
	}
}

func TestAnEarlierDenialIsNotPrefilledOverAReportedAllergy(t *testing.T) {
	c := orderClinic(t)
	c.note("allergies=无")
	prefilled := func() string {
		page := c.get(care.Desk, doctor, newVisit)
		return allergyBox.FindStringSubmatch(page)[1]
	}
	if got := prefilled(); got != "无" {
		t.Errorf("without a report: %q", got)
	}
	c.note("allergies=无&illness=对青霉素过敏")
	if got := prefilled(); got != "" {
		t.Errorf("with a report: %q", got)
	}
}

var allergyBox = regexp.MustCompile(`<textarea[^>]* name="allergies"[^>]*>\s*([^<]*)<`)

func TestWhatIsLeftCountsAtANewDosage(t *testing.T) {
	for _, tt := range []struct {
		name       string
		adjusted   int // days before the renewal
		days, want int
	}{
		{name: "with the renewal", days: 28, want: 39},
		{name: "four days before", adjusted: 4, days: 28, want: 37},
		{name: "for a few days only", days: 3, want: 3},
	} {
		t.Run(tt.name, func(t *testing.T) {
			c := heartClinic(t)
			c.dispense(line(1, amlodipine, 5, 28))
			c.Advance(time.Duration(6-tt.adjusted) * day)
			c.review(c.about(amlodipine, "rx.adjust=@&rx.use.@.often=qd&rx.use.@.dose=10&rx.use.@.why=血压偏高&rx.use.@.accept=true"))
			c.Advance(time.Duration(tt.adjusted) * day)
			c.dispense(fmt.Sprintf("rx.days=%d&rx.renew=%s", tt.days, url.QueryEscape(c.renewable()[0].Key)))
			shows(t, c.shown(newVisit), fmt.Sprintf("还够 %d 天", tt.want))
		})
	}
	c := heartClinic(t)
	c.dispense("rx.1.often=bid" + line(1, "盐酸二甲双胍片", 500, 28))
	c.Advance(6 * day)
	c.dispense("rx.1.often=tid" + line(1, "盐酸二甲双胍片", 500, 28))
	c.Advance(day)
	shows(t, c.shown(newVisit), "还够 41 天")
}

func TestImportedSalineIsAFluidWithoutASkinTest(t *testing.T) {
	c := orderClinic(t)
	for i, row := range []struct{ name, ingredients, want string }{
		{"葡萄糖氯化钠注射液", "glucose sodium-chloride", "!mayTest"},
		{"0.9%氯化钠注射液", "sodium-chloride", "!mayTest"},
		{"注射用头孢曲松钠", "ceftriaxone", "mayTest"},
	} {
		id, name := care.ID(fmt.Sprint("imported", i)), row.name
		c.County().Seed(chart.MedicineKind.Ref(id), "", &chart.Medicine{
			Generic: name, Strength: "100ml", Form: "16", Unit: "ml", Piece: "袋", Each: "100", Pack: 1,
			Ingredients: strings.Fields(row.ingredients), Routes: []string{"404"}, Keys: pinyin.Index(name),
		})
		c.Settle()
		quote := caretest.Show[care.File](c.station, doctor, "visit.quote", values{"medicine": name + " 100ml", "route": "drip"})
		shows(t, string(quote.Data), `"unit":"ml"`, row.want)
	}
	shows(t, c.suggested("葡萄糖氯化钠"), `"fluid":"true"`)
}
