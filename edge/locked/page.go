package locked

import (
	"embed"
	"io"
	"net/http"
	"strings"

	"xiangyi/edge/enrolpage"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
)

//go:embed screens words
var screens embed.FS

// reloadScript replaces the page with the open station's once something else has unlocked it, and shows a new refusal
// of the county. It leaves a form alone that somebody is typing in: the open desk accepts it too.
//
//go:embed reload.js
var reloadScript []byte

// The locked desk's own endpoints.
const (
	passphrasePath = "/open"
	lockedPath     = "/locked"
	scriptPath     = "/locked.js"
)

// page stands in for every page of a locked desk. It is the sign-in.
type page struct {
	*web.Host
	room *room
}

// shown is what it shows.
type shown struct {
	Waiting    int    // readings
	County     string // why the county has not unlocked the station
	CountyCode protocol.Code
	Action     string
	Back       string // where the sign-in leads
	Fields     []screen.Field
	Passphrase *screen.Field // nil: the keystore has none
	Open       bool
}

func (r *room) pages() (kiosk, desk http.Handler, err error) {
	var secret seal.Key
	if _, err := io.ReadFull(r.Rand, secret[:]); err != nil {
		return nil, nil, err
	}
	c := enrolpage.Config{Channel: care.Kiosk, Place: r.Place, Screens: screens, Cookie: "xiangyi-shut", Key: secret, Now: r.Now, Rand: r.Rand, Log: r.Log}
	one, err := enrolpage.New(c)
	if err != nil {
		return nil, nil, err
	}
	c.Channel = care.Desk
	other, err := enrolpage.New(c)
	if err != nil {
		return nil, nil, err
	}
	return r.kioskPage(one), r.deskPage(other), nil
}

func (r *room) deskPage(host *web.Host) *page {
	p := &page{host, r}
	host.Handle("POST "+identity.EnterPath, http.HandlerFunc(p.signIn))
	host.Handle("POST "+passphrasePath, http.HandlerFunc(p.passphrase))
	r.mountAlarms(host)
	r.mountReload(host)
	return p
}

func (r *room) mountReload(host *web.Host) {
	host.Handle("GET "+lockedPath, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("County-Refusal", string(r.countyRefusal().Code))
		w.WriteHeader(http.StatusNoContent)
	}))
	host.Handle("GET "+scriptPath, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/javascript; charset=utf-8")
		_, _ = w.Write(reloadScript) // the browser may have gone
	}))
}

// ServeHTTP implements http.Handler.
func (p *page) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	wantsPage := r.URL.Path == "/" || r.URL.Path == "/identity/signin" || strings.Contains(r.Header.Get("Accept"), "text/html")
	if r.Method == http.MethodGet && wantsPage {
		p.show(w, r, nil)
		return
	}
	p.Host.ServeHTTP(w, r)
}

func (p *page) show(w http.ResponseWriter, r *http.Request, refusal *protocol.Refusal) {
	body := shown{
		Waiting:    p.room.waiting.Count(),
		County:     p.room.countyRefusal().Words,
		CountyCode: p.room.countyRefusal().Code,
		Action:     identity.EnterPath,
		Back:       backOf(r),
		Fields:     identity.SignInFields(),
		Open:       p.room.isOpen(),
	}
	body.Fields[0].Value = r.PostForm.Get("login")
	if p.room.Safe.HasPassphrase() {
		body.Passphrase = &screen.Field{Name: "passphrase", Label: "开机口令", Type: "password", Autocomplete: "off", MaxLength: 200}
	}
	w.Header().Set("Cache-Control", "no-store")
	if body.Open {
		w.Header().Set("Refresh", "4; url=/")
	}
	status := http.StatusOK
	if refusal != nil {
		status = http.StatusUnprocessableEntity
	}
	p.Answer(w, r, status, "shut/page", body, func(c *screen.Chrome) {
		c.Title, c.Path, c.Alarms = "工作人员登录", "/", p.room.alarms
		if refusal != nil {
			c.Errors = []screen.FieldError{{Field: refusal.Field, Text: p.Words.Text(c.Lang, refusal.Words, refusal.Args...)}}
		}
	})
}

// backOf is the page that the browser wanted, such as the one that it showed before the power cut.
func backOf(r *http.Request) string {
	ownPage := r.Method != http.MethodGet || r.URL.Path == passphrasePath || strings.HasPrefix(r.URL.Path, "/identity/")
	if ownPage {
		return screen.SafeBack(r.FormValue("back"))
	}
	return screen.SafeBack(r.URL.RequestURI())
}
