package credentials

import (
	"embed"
	"net/http"
	"sync"

	"xiangyi/edge/enrolpage"
	"xiangyi/protocol"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/enrol"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
)

//go:embed screens words
var screens embed.FS

// Entry is the only page of a box that has no papers: it asks for the code. A scanner that
// types what it reads fills it in too.
type Entry struct {
	*web.Host
	papers *Papers
	done   chan struct{}
	once   sync.Once
}

// enterPage is what it shows.
type enterPage struct {
	Code        screen.Field
	Fingerprint string
	Place       string // once the county let it in
}

// Enter makes it.
func (p *Papers) Enter() (*Entry, error) {
	host, err := enrolpage.New(enrolpage.Config{Screens: screens, Cookie: "xiangyi-enrol", Key: seal.Derive(p.now().Secret, "sessions", []byte("enrol")),
		Now: p.Now, Rand: p.Rand, Log: p.Log})
	return &Entry{Host: host, papers: p, done: make(chan struct{})}, err
}

// Done is closed when the county let the box in.
func (e *Entry) Done() <-chan struct{} { return e.done }

// ServeHTTP implements http.Handler.
func (e *Entry) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch {
	case r.URL.Path == "/enrol" && r.Method == http.MethodPost:
		http.NewCrossOriginProtection().Handler(http.HandlerFunc(e.take)).ServeHTTP(w, r)
	case r.URL.Path == "/":
		e.show(w, r, http.StatusOK, "", nil)
	default:
		e.Host.ServeHTTP(w, r)
	}
}

func (e *Entry) show(w http.ResponseWriter, r *http.Request, status int, typed string, refusal *protocol.Refusal) {
	w.Header().Set("Cache-Control", "no-store")
	page := enterPage{Fingerprint: e.papers.Fingerprint(), Code: screen.Field{Name: "code", Label: "登记码",
		Hint: "请县里的运维人员在县平台“站点管理”里生成。可以扫描二维码，也可以手工输入，例如 K7Q2-M9TD-4HRX-0WEB", Value: typed, MaxLength: 400}}
	welcome, in := e.papers.Welcome()
	if in {
		page.Place = welcome.Name
	}
	e.Answer(w, r, status, "papers/enter", page, func(c *screen.Chrome) {
		c.Title = "登记这台机器"
		if refusal != nil {
			c.Errors = []screen.FieldError{{Field: "code", Text: e.Words.Text(c.Lang, refusal.Words, refusal.Args...)}}
		}
	})
}

func (e *Entry) take(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, 8<<10)
	typed := r.PostFormValue("code")
	invitation, err := enrol.ParseInvitation(typed)
	if err != nil {
		e.show(w, r, http.StatusUnprocessableEntity, typed, protocol.Refuse("bad-code", "这不是登记码。登记码是 16 位字母和数字，例如 K7Q2-M9TD-4HRX-0WEB"))
		return
	}
	if _, in := e.papers.Welcome(); !in {
		if err := e.papers.Join(r.Context(), invitation); err != nil {
			e.papers.Log.Warn("enrolment failed", "err", err)
			e.show(w, r, http.StatusConflict, typed, inWords(err))
			return
		}
	}
	e.show(w, r, http.StatusOK, "", nil)
	e.once.Do(func() { close(e.done) })
}
