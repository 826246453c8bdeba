package consult_test

import (
	"fmt"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/education/advice/knowledge"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// The order service tests the pictures beside a test's preparation.
func TestExplanationsHavePicturesInBrowser(t *testing.T) {
	browser := webtest.Browser(t, 800, 600)
	for name, display := range map[string]pagetest.Display{
		"landscape": pagetest.WideElderKiosk(), "phone": pagetest.On(care.Phone, screen.Chinese),
	} {
		t.Run(name, func(t *testing.T) {
			r := newRegular(t)
			booking := r.do(r.station, patient, "appointment.book", form{"slot": r.sessions[0] + ".0800.1"})
			b := r.sites().Serve(t, browser, display, patient)
			r.station.Cut()
			shows := func(picture string) {
				t.Helper()
				b.Pictured(picture)
				b.Check(picture, "", "")
			}
			for picture, path := range map[string]string{
				"consent": "/identity/consent/notice", "collect": "/prescription/read/" + string(r.rx),
				"medicine": "/medicine/leaflet/amlodipine", "first-aid": "/appointment/emergency/RF00",
			} {
				b.Open(path)
				shows(picture)
			}
			b.Open("/appointment/mine/" + string(booking))
			b.Press("main [href^='/payment/order/']")
			shows("cash")
			for i, category := range knowledge.Categories {
				b.Open(fmt.Sprint("/advice/topic/", i+1))
				b.Press("main a.tile")
				shows((&knowledge.Article{Category: category}).Picture())
			}
		})
	}
}
