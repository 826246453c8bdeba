package station_test

import (
	"net/url"
	"strings"
	"testing"

	"xiangyi/edge/station"
)

func TestAKioskOffersOnlyWhatItsDevicesCanDo(t *testing.T) {
	for _, equipped := range []bool{false, true} {
		c := config(t, t.TempDir())
		if c.Devices[0].Terminal = "desk-1"; equipped {
			c.Devices[0].Terminal, c.Reader = c.Terminal, free(t)
		}
		stop := run(t, c)
		for path, offer := range map[string]string{"/identity/signin": "把身份证放在读卡区", "/identity/signin/card": "正在等身份证"} {
			if _, body := get(t, "http://"+c.Kiosk+path); strings.Contains(body, offer) != equipped || strings.Contains(body, "<li></li>") {
				t.Errorf("equipped %v: %s shows\n%s", equipped, path, body)
			}
		}
		if _, body := get(t, "http://"+c.Kiosk+"/exam/measure/pressure"); strings.Contains(body, "没有接") == equipped {
			t.Errorf("equipped %v: measuring shows\n%s", equipped, body)
		}
		stop()
	}
}

func TestAPrintButtonNeedsItsOwnPrinter(t *testing.T) {
	s := &station.Station{Config: station.Config{Slips: "/dev/usb/lp0"}}
	for form, lacks := range map[[2]string]bool{
		{"/do/report.print"}: true, {"/do/prescription.print", "page"}: true, {"/do/taking.print"}: true,
		{"/do/exam.print"}: false, {"/do/prescription.print", "slip"}: false, {"/do/appointment.book"}: false,
		{"/report/reprint/r1"}: true,
	} {
		if got := station.KioskLacks(s, form[0], url.Values{"on": {form[1]}}.Get); got != lacks {
			t.Errorf("%v: lacks is %v", form, got)
		}
		if station.KioskLacks(s, form[0], url.Values{"on": {form[1]}, "browser": {"true"}}.Get) {
			t.Errorf("%v: the browser cannot print it", form)
		}
	}
}
