package visit_test

import (
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/codec/pinyin"
	"xiangyi/protocol/host/web/webtest"
)

func TestMedicineSafetyInBrowser(t *testing.T) {
	u := &user{T: t, tab: webtest.Browser(t, 1366, 1100)}
	c := rulesClinic(t)
	for _, row := range []string{
		"potassium 氯化钾注射液 10ml:1g g 1", "saline 氯化钠注射液 100ml ml 100", "ampicillin 注射用氨苄西林钠 1g g 1",
	} {
		f := strings.Fields(row)
		c.County().Seed(chart.MedicineKind.Ref(care.ID(f[0])), "", &chart.Medicine{
			Generic:     f[1],
			Strength:    f[2],
			Unit:        f[3],
			Each:        protocol.Decimal(f[4]),
			Piece:       "支",
			Pack:        1,
			Ingredients: f[1:2],
			Routes:      []string{"404"},
			Keys:        pinyin.Index(f[1]),
		})
	}
	c.Settle()
	u.sitAt(c, care.Portal, pharmacist)
	u.open("/")
	u.follow(`main [href="/medicine/safety"]`)
	shows(t, u.text("main"), "注射用氨苄西林钠", "皮试")
	u.inspectBoth("catalogue-safety")
	u.open("/medicine/rules")
	shows(t, u.text("main"), "条已对照说明书", "2012-03-08")
	u.inspectBoth("rule-sources")

	c.station.Cut()
	u.sitAt(c, care.Desk, doctor)
	lines := strings.ReplaceAll(line(1, "氯化钾注射液", 3, 1)+line(2, "氯化钠注射液", 100, 1), "route=1", "route=404")
	sheet := c.sheet("rx.1.group=1&rx.2.group=1&rx.2.rate=120" + lines)
	u.open("/prescription/sheet/" + string(sheet.ID))
	shows(t, u.text("main"), "不能开具", "23.1 mg/ml")
	u.inspectBoth("infusion-alerts")
}
