package consult_test

import (
	"reflect"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// offeredOrders sends a request, and gives the order form that its doctor then gets.
func (r *renewal) offeredOrders(request form) *prescription.OrderForm {
	r.id = r.accept(r.pay(r.do(r.station, patient, "consult.renew", request)))
	r.must(r.decide(nil))
	body := caretest.Show[any](r.county, doctor, "consult.conclude", form{"case": r.id})
	return reflect.ValueOf(body).FieldByName("Orders").Interface().(visit.Page).Orders.(*prescription.OrderForm)
}

func daysOfRow(row []screen.Field) string {
	for _, f := range row {
		if f.Name == "rx.1.days" {
			return f.Value
		}
	}
	return ""
}

// The ticked line was prescribed for 30 days, and the row's medicine is listed with 28. Both are long-term.
func TestTheDaysAskedForFillTheOrderForm(t *testing.T) {
	for days, want := range map[int][2]string{0: {"", "28"}, 14: {"14", "14"}, 56: {"56", "56"}} {
		r := newRenewal(t, renewalDocumented)
		in := r.refill(chart.MedicationStatement{Name: "omeprazole", Dosage: chart.Dosage{Medicine: "omeprazole", Dose: "10", Route: "1", Often: "bid"}})
		in["days"] = days
		orders := r.offeredOrders(in)
		if got := [2]string{orders.Days.Value, daysOfRow(orders.Lines[0])}; got != want || !orders.Renew[0].Requested {
			t.Errorf("%d days: the ticked line and the row have %q", days, got)
		}
	}
}

func TestAShorterRenewalHasTheRightQuantityInBrowser(t *testing.T) {
	r, browser := renewalInBrowser(t, renewalDocumented)
	in := r.refill()
	in["days"] = 14
	r.offeredOrders(in)
	portal := r.serve(browser, r.county, care.Portal, doctor)
	portal.open("/consult/conclude/" + string(r.id))
	portal.says("· 14 天")
	portal.follow("保存并核对")
	if l := r.prescriptionsOfCase()[0].Value.Lines[0]; l.Days != 14 || l.Packs != 2 {
		t.Errorf("prescribed %+v", l)
	}
}

func TestAskingForOtherDaysInBrowser(t *testing.T) {
	browser := webtest.Browser(t, 800, 600)
	landscape := pagetest.ElderKiosk()
	landscape.Width, landscape.Height, landscape.Metric = 1920, 1080, screen.Metric{WidthPx: 1920, WidthMM: 476}
	for name, display := range map[string]pagetest.Display{
		"portrait": pagetest.ElderKiosk(), "landscape": landscape, "phone": pagetest.On(care.Phone, screen.Chinese),
	} {
		t.Run(name, func(t *testing.T) {
			r := newRegular(t)
			r.Advance(12 * 24 * time.Hour)
			display.Equipped = true
			b := &tapper{Browser: r.sites().Serve(t, browser, display, patient)}
			b.tap("续药", "proposal", "氨氯地平片 28 天")
			b.tap("改天数", "days", "照上次的天数")
			b.tap("开 56 天", "lengthened", "氨氯地平片 56 天")
			b.tap("改天数", "days", "照上次的天数")
			b.tap("开 14 天", "shortened", "氨氯地平片 14 天")
			b.tap("同意须知", "fee", "请选择支付方式")
			r.Settle()
			id := webtest.Eval[care.ID](t, b.Tab, "location.pathname.split('/').pop()")
			asksFor14 := func(e consult.TimelineItem) bool { return e.Label == "这次想开几天" && e.Text == "14" }
			if !slices.ContainsFunc(r.page(r.county, patient, id).Items, asksFor14) {
				t.Error("the request lacks the days")
			}
		})
	}
}

func TestAShortCourseKeepsItsDaysBesideAShortenedLine(t *testing.T) {
	r := newRenewal(t, renewalDocumented)
	short := chart.Dosage{Medicine: "omeprazole", Dose: "5", Route: "1", Often: "qd", Days: 7}
	in := r.refill(chart.MedicationStatement{Name: "omeprazole", Dosage: short})
	r.visit(r.station, villageDoctor)
	r.do(r.station, villageDoctor, "prescription.compose", r.station.ChangedOrder(r.rx, nil, r.line("omeprazole")))
	r.must(r.sign(r.station, villageDoctor, prescription.AsPrescriber))
	in["days"] = 14
	orders := r.offeredOrders(in)
	for _, line := range orders.Renew {
		if line.Source.ID == "" || line.Requested != (line.Medicine == "amlodipine") {
			t.Errorf("%s of prescription %q: ticked %t", line.Medicine, line.Source.ID, line.Requested)
		}
	}
	if ticked, row := orders.Days.Value, daysOfRow(orders.Lines[0]); ticked != "14" || row != "7" {
		t.Errorf("the ticked line has %q days, and the row %q", ticked, row)
	}
}
