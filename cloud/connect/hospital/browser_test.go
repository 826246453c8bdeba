package hospital

import (
	"crypto/rand"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/host/sheet"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/seal"
)

// serve gives the address of the station's pages, with who signed in.
func (v *village) serve(channel care.Channel, who care.Actor) string {
	return v.serveService(report.Service(), channel, who)
}

func (v *village) serveService(service care.Service, channel care.Channel, who care.Actor) string {
	services := []care.Service{service}
	look, err := web.LoadLook([]fs.FS{services[0].Screens}, []screen.Theme{screen.Xiangyi()}, nil)
	if err != nil {
		v.t.Fatal(err)
	}
	sessions := &web.Sessions{Cookie: string(channel), Key: seal.Derive([]byte("test"), "sessions", nil), Rand: rand.Reader, Now: v.Now}
	host, err := web.New(web.Config{
		Channel: channel, Engine: v.station.Engine, Store: v.station.Model, Roster: services, Sessions: sessions,
		Screens: look.Screens, Words: look.Words, Static: look.Static, Blobs: v.blobs,
		Wait: time.Minute, Now: v.Now, Rand: rand.Reader, Log: v.inbox.Log,
		Frame: func(_ *http.Request, _ web.Session, c *screen.Chrome) { c.Theme = screen.Xiangyi() },
	})
	if err != nil {
		v.t.Fatal(err)
	}
	sheet.Mount(host, "")
	signedIn := httptest.NewRecorder()
	if err := sessions.Begin(signedIn, web.Session{Actor: who, Idle: time.Hour, Most: time.Hour}); err != nil {
		v.t.Fatal(err)
	}
	cookie := signedIn.Result().Cookies()[0]
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.Header.Set("Cookie", "xiangyi-look="+r.URL.Query().Get("lang"))
		r.AddCookie(cookie)
		host.ServeHTTP(w, r)
	}))
	v.t.Cleanup(server.Close)
	return server.URL
}

func TestReportPagesInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	v := newVillage(t)
	for _, name := range []string{"03-pdf", "11-microbiology", "25-short-finding"} {
		v.send("AA", sample(t, name)...)
	}
	v.send("AE", oru(1, "K^血钾", "", potassium("7.7", "F")))
	desk, kiosk := v.serve(care.Desk, villageDoctor), v.serve(care.Kiosk, v.resident(wang))
	tab := webtest.Browser(t, 1080, 1500)
	for i, page := range []struct{ address, zh, en string }{
		{kiosk + "/report/c1.G03", "不能显示原件", "cannot show the original"},
		{kiosk + "/report/c1.G25", "请马上找村医", "Not assessed"},
		{desk + "/report/staff/c1.G03", "打开或打印原件", "Open or print"},
		{desk + "/report/staff/c1.G11", "敏感", "Susceptible"},
		{desk + "/report/held/" + string(v.held()[0].ID), "钾 7.7", "Message refused"},
		{desk + "/report", "被拒收", "Refused hospital reports"},
	} {
		for lang, want := range map[screen.Lang]string{screen.Chinese: page.zh, screen.English: page.en} {
			webtest.Open(t, tab, fmt.Sprint(page.address, "?lang=", lang))
			v.reads(webtest.Eval[string](t, tab, "document.body.innerText"), want)
			webtest.Clean(t, tab)
			if dir := os.Getenv("SHOTS"); dir != "" {
				webtest.Shot(t, tab, filepath.Join(dir, fmt.Sprintf("report-%d-%s.png", i, lang)))
			}
		}
	}
}
