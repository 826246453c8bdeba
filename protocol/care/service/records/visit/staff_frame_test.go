package visit_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"xiangyi/protocol/care"
	"xiangyi/protocol/host/web/webtest"
)

// busyDesk is a doctor's desk on a day with 16 patients, whose prescriptions wait for a signature.
func busyDesk(t *testing.T, width, height int) *user {
	c := stockedClinic(t)
	for n := range 16 {
		id := care.ID(fmt.Sprint("busy", n))
		person := care.Person{Name: fmt.Sprint("样例", n), Sex: "1", Birth: c.born(50)}
		c.station.Register(id, person, care.ConsentBasic, care.ConsentHealth)
		_, err := c.write("person=" + string(id) + "&" + line(1, "盐酸氨溴索片", 30, 3))
		c.must(err)
		c.Advance(time.Minute)
	}
	u := &user{T: t, tab: webtest.Browser(t, width, height)}
	u.sitAt(c, care.Desk, doctor)
	u.open("/")
	return u
}

func TestHomeShowsTwelvePatientsInBrowser(t *testing.T) {
	u := busyDesk(t, 1366, 768)
	for _, lang := range []string{"zh", "en"} {
		u.inspect("home-busy-" + lang)
		visible := webtest.Eval[int](t, u.tab, `[...document.querySelectorAll('#patients tbody tr')].filter((row) => {
			const r = row.getBoundingClientRect();
			return row.contains(document.elementFromPoint(r.x + r.width/2, r.bottom - 2));
		}).length`)
		t.Logf("%s: %d patients in view", lang, visible)
		if visible < 12 {
			t.Errorf("%s: want 12 or more", lang)
		}
		u.follow(`[name=lang]`)
	}
	// Outside the compact density, inspect asks for targets of 44 px.
	for _, mode := range []string{"contrast", "elder"} {
		u.follow("[name=" + mode + "]")
		if webtest.Measure(t, u.tab, 1).Compact {
			t.Errorf("%s is measured as compact", mode)
		}
		u.inspect("home-busy-" + mode)
	}
}

func TestMenuIsADrawerInANarrowBrowser(t *testing.T) {
	u := busyDesk(t, 390, 800)
	const menuShown = `document.querySelector('.side').checkVisibility()`
	u.until("!" + menuShown)
	u.inView("h1", "#f-patient")
	u.inspect("home-narrow")

	u.click(".drawer summary")
	u.until(menuShown)
	u.inView(`.side a[href="/"]`)

	if err := chromedp.Do(u.tab, chromedp.MouseClickXY(380, 400)); err != nil {
		t.Fatal(err)
	}
	u.until("!" + menuShown)
}
