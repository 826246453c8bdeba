package visit_test

import (
	"fmt"
	"net/url"
	"os"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/records/visit"
)

func TestScreensAreTranslated(t *testing.T) {
	look, err := assets()
	if err != nil {
		t.Fatal(err)
	}
	if missing := look.Words.Missing(screen.English, os.DirFS(".")); len(missing) > 0 {
		t.Errorf("no English for %q", missing)
	}
}

func TestRefusedOrderSavesNoNote(t *testing.T) {
	c := newClinic(t)
	good := line(1, "苯磺酸氨氯地平片", 5, 7)
	for fields, want := range map[string]string{
		good + line(2, "苯磺酸氨氯地平片", 5, 7): "line-twice rx.2.medicine",
		line(3, "苯磺酸", 5, 7):             "medicine-missing rx.3.medicine",
		line(1, "别的药 #metformin", 5, 7):  "medicine-missing rx.1.medicine",
		line(1, "", 5, 7):                "medicine-missing rx.1.medicine",
		"rx.1.days=85" + good:            "days-wrong rx.1.days",
		"rx.1.quantity=9" + good:         "quantity-many rx.1.quantity",
		"rx.asked=" + good:               "allergies-unasked rx.asked",
		"rx.valid=4" + good:              "valid-wrong rx.valid",
		"rx.renew=other":                 "not-renewable rx.renew",
		"illness=咳嗽【待填】天":                "template-blank illness",
	} {
		_, err := c.write(fields)
		if no, refused := protocol.AsRefusal(err); !refused || string(no.Code)+" "+no.Field != want {
			t.Errorf("%s: %#v, want %s", fields, no, want)
		}
	}
	if rows := c.chart("").Timeline.Rows; len(rows) > 0 {
		t.Errorf("saved %v", rows)
	}
}

func TestRenewalKeepsPrescribingChecks(t *testing.T) {
	c := newClinic(t)
	c.longTerm()
	offered := func() []prescription.Renewable {
		page := caretest.Show[visit.Page](c.station, doctor, "visit.renew", care.AboutPerson{Person: "p1"})
		return page.Orders.(*prescription.OrderForm).Renew
	}
	renew := "rx.why=慢性病长期用药，续开原处方&rx.renew=" + url.QueryEscape(offered()[0].Key)
	for _, step := range []struct{ fields, want string }{
		{"", "no-certificate"}, // the prescription itself passes
		{line(1, "盐酸二甲双胍片", 500, 28), "用药超过"},
		{line(1, "盐酸二甲双胍片", 1000, 3), "reason-missing"},
		{"&allergies=氨氯地平", "严重的用药提示"},
	} {
		shows(t, fmt.Sprintf("%#v", c.review(renew+step.fields).Signing.(*signature.Batch).Blocked), step.want)
	}
	c.takes(chart.MedicationStatement{Dosage: chart.Dosage{Medicine: "metformin"}, Ended: "不良反应"})
	if left := offered(); len(left) != 2 || left[1].Medicine != "atorvastatin" {
		t.Errorf("after stopping metformin, %d lines are offered", len(left))
	}
	both := map[string]any{"kind": "prescription", "id": "x", "as": "prescriber", "also": []string{"prescription x r prescriber"}}
	c.station.Refused("batch", doctor, signature.Sign, both)
}
