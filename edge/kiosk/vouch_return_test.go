package kiosk_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/host/web/webtest"
)

func TestAResidentWhoAskedForHelpReturnsToTheirPage(t *testing.T) {
	browser := webtest.Browser(t, speechPanel.WidthPx, 1920)
	for name, action := range map[string]string{"help tile": "/do/identity.call", "call button": screen.CallPath} {
		t.Run(name, func(t *testing.T) {
			f, desk := newSpeechFixture(t), caretest.Staff("vd01", care.Doctor)
			f.County().Run(identity.Initial()...)
			f.seedStation()
			f.site.Employ(desk, "v01")
			person := care.Person{Name: "麦样例", Sex: "2", Birth: "1952-03-09", Registered: f.Now()}
			f.site.Register("mai", person, care.ConsentBasic, care.ConsentHealth)
			s := newTouchScreen(t, f.kiosk.Config, browser, speechPanel)
			s.open("/report?months=3")
			s.until(`location.pathname === '/identity/signin'`)
			s.tap(`[action="` + action + `"] button`)
			s.until(`location.pathname === '/identity/calling'`)
			f.site.Do(desk, "identity.take-over", identity.AtTerminal{Terminal: terminal})
			f.site.Do(desk, "identity.vouch", identity.Vouching{Person: "mai", Terminal: terminal})
			s.until(`location.pathname + location.search === '/report?months=3' && $('main a[href="/exam/mine"]')`)
		})
	}
}
