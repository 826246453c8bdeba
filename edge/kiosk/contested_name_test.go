package kiosk_test

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/host/web/webtest"
)

// contestedTurn is a kiosk that the doctor opened offline, for a patient registered under a stranger's number.
type contestedTurn struct {
	*touchScreen
	*speechFixture
	desk care.Actor
}

func newContestedTurn(t *testing.T, browser webtest.Tab) *contestedTurn {
	f, desk := newSpeechFixture(t), caretest.Staff("vd01", care.Doctor)
	f.County().Run(identity.Initial()...)
	f.seedStation()
	f.site.Employ(desk, "v01")
	holder := identity.Card{Name: "岑示例", Number: "990101195203090020"}
	home := f.Station("v02")
	f.Settle()
	home.Do(care.Machine("card-reader"), "identity.card", holder)
	f.seedConsultation()
	f.Advance(time.Minute)

	var chosen []string
	f.site.Look(func(r protocol.Reader) error {
		for _, purpose := range []care.ID{"basic", "health"} {
			text, _, err := care.Read(r, care.As[identity.ConsentForm](care.KindConsentForm), purpose)
			if err != nil {
				return err
			}
			chosen = append(chosen, string(purpose)+"@"+text.Version)
		}
		return nil
	})
	registration := map[string]any{"name": "麦样例", "number": holder.Number, "chosen": chosen}
	person := f.site.Do(desk, "identity.register", registration).About.ID

	s := newTouchScreen(t, f.kiosk.Config, browser, speechPanel)
	s.delayPages()
	s.open("/")
	f.site.Do(desk, "identity.vouch", identity.Vouching{Person: person, Terminal: terminal})
	s.until(`$('.bar-who span') && $('.home')`)
	return &contestedTurn{s, f, desk}
}

// delayPages lets the open page's live stream overtake the next page, as it does on a slow station host.
func (s *touchScreen) delayPages() {
	origin, err := url.Parse(s.origin)
	if err != nil {
		s.Fatal(err)
	}
	proxy := httputil.NewSingleHostReverseProxy(origin)
	proxy.ErrorHandler = func(w http.ResponseWriter, _ *http.Request, _ error) { w.WriteHeader(http.StatusBadGateway) }
	proxy.ModifyResponse = func(answer *http.Response) error {
		if answer.Request.Header.Get("Sec-Fetch-Mode") == "navigate" {
			time.Sleep(300 * time.Millisecond)
		}
		return nil
	}
	server := httptest.NewServer(proxy)
	s.Cleanup(func() {
		_ = server.Config.Close() // server.Close would wait for the open stream
		server.Close()
	})
	s.origin = server.URL
}

func (c *contestedTurn) sync() {
	c.until(`$('#stream').dataset.current === 'true'`)
	c.site.Restore()
	c.Settle()
}

func (c *contestedTurn) describeChestPain(path string) {
	c.open(path)
	webtest.Eval[string](c.T, c.tab, `document.querySelector('main textarea').value = '胸口痛，出冷汗'`)
}

// stays waits for a page, which must name nobody and outlast the stream's reconnection. The terminal must be free.
func (c *contestedTurn) stays(condition string) {
	c.Helper()
	condition = `$('#stream')?.dataset.viewer === 'visitor' && ` + condition
	c.until(condition)
	time.Sleep(3 * time.Second)
	c.until(condition)
	if html := webtest.Eval[string](c.T, c.tab, `document.body.innerHTML`); strings.Contains(html, "岑") {
		c.Error("the page names the holder")
	}
	state, err := identity.State(c.Context(), c.site.Engine, terminal)
	if err != nil {
		c.Fatal(err)
	}
	if state.Open {
		c.Error("the desk still shows the kiosk as busy")
	}
}

func TestTheLastPageOfAContestedSessionStays(t *testing.T) {
	const (
		firstAid   = `$('section.emergency')?.innerText.includes('120')`
		calling    = `location.pathname === '/identity/calling' && $('main').innerText.includes('正在呼叫')`
		notice     = `$('main').innerText.includes('请带上身份证找村医') && $('main .primary').innerText === '回到首页'`
		callButton = `[action="` + screen.CallPath + `"] button`
	)
	browser := webtest.Browser(t, speechPanel.WidthPx, 1920)
	for name, steps := range map[string]func(*contestedTurn){
		"chest pain": func(c *contestedTurn) {
			c.describeChestPain("/triage/describe")
			c.sync()
			c.tap(`main .primary`)
			c.stays(firstAid)
		},
		"call": func(c *contestedTurn) {
			c.sync()
			c.tap(callButton)
			c.stays(calling)
		},
		"sync during a call": func(c *contestedTurn) {
			c.tap(callButton)
			c.until(calling)
			c.sync()
			c.site.Do(care.Actor{Role: care.Visitor, Terminal: terminal}, "identity.call", identity.Ring{Path: "/"})
			c.stays(calling)
		},
		"call from first aid": func(c *contestedTurn) {
			c.describeChestPain("/triage/describe")
			c.tap(`main .primary`)
			c.until(firstAid)
			c.sync()
			webtest.Eval[bool](c.T, c.tab, `!document.querySelector('`+callButton+`').click()`)
			c.stays(firstAid)
		},
		"measurement": func(c *contestedTurn) {
			c.open("/exam/measure/pressure")
			c.tap(`[action="/do/exam.start"] .primary`)
			c.until(`$('.ticket')`)
			c.sync()
			c.site.Do(care.Machine("intake"), vitalsigns.Record, vitalsigns.Message{
				Device: "bp-01", Terminal: terminal, Live: true,
				Readings: []vitalsigns.Reading{
					{Code: "8480-6", Value: "215", Unit: "mm[Hg]"},
					{Code: "8462-4", Value: "128", Unit: "mm[Hg]"},
				},
			})
			c.stays(notice)
			c.inspect("contested-name")
			held := caretest.Show[vitalsigns.HeldList](c.site, c.desk, "exam.unassigned", nil).Rows
			if !slices.ContainsFunc(held, func(row vitalsigns.HeldRow) bool { return row.Name == "麦样例" }) {
				c.Errorf("the held readings are %+v", held)
			}
		},
	} {
		t.Run(name, func(t *testing.T) { steps(newContestedTurn(t, webtest.Window(t, browser, speechPanel.WidthPx, 1920))) })
	}
}
