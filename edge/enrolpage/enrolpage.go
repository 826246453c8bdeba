// Package enrolpage is what a box shows before it is a station: one page on all its screens,
// until somebody did what the page asks for. It does not know what that is.
package enrolpage

import (
	"cmp"
	"context"
	"crypto/tls"
	"io"
	"io/fs"
	"log/slog"
	"net/http"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/ops"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
)

// Config of a page.
type Config struct {
	Channel care.Channel // whose look it has; empty: the desk's
	Place   string       // as people call the station; empty: it has no name yet
	Screens fs.FS        // screens and words
	Cookie  string       // of this page's look, such as its language
	Key     seal.Key     // of the cookie
	Now     func() time.Time
	Rand    io.Reader
	Log     *slog.Logger
}

// New makes the host of a page. It has no records and no services, and knows the words of all of them.
func New(c Config) (*web.Host, error) {
	theme := screen.ThemeNamed("")
	look, err := web.LoadLook(append(serviceregistry.Screens(serviceregistry.Services()), c.Screens), []screen.Theme{theme}, nil)
	if err != nil {
		return nil, err
	}
	engine, err := care.NewEngine(nil, care.AtStation, nil, nil)
	if err != nil {
		return nil, err
	}
	return web.New(web.Config{Channel: cmp.Or(c.Channel, care.Desk), Engine: engine, Screens: look.Screens, Words: look.Words, Static: look.Static,
		Sessions: &web.Sessions{Cookie: c.Cookie, Key: c.Key, Rand: c.Rand, Now: c.Now},
		Frame: func(_ *http.Request, _ web.Session, f *screen.Chrome) {
			f.Place, f.Theme, f.Call = cmp.Or(c.Place, "乡医"), theme, screen.Unheard
		},
		Now: c.Now, Rand: c.Rand, Log: c.Log})
}

// Doors are where the screens and the operators look.
type Doors struct {
	Kiosk, Desk, Ops string
	NotReady         error       // what /readyz answers meanwhile; nil: ok
	Pages            *tls.Config // with which kiosk and desk answer other computers; nil: in clear
}

// HandOverTime is how long a request to the desk may outlive Serve, to wait for the station that takes the address.
const HandOverTime = 2 * time.Minute

// Serve shows pages until done is closed: then the station can take the same addresses. status is for operators.
func (d Doors) Serve(ctx context.Context, kiosk, desk http.Handler, status func() any, done <-chan struct{}, log *slog.Logger) error {
	door := ops.Door{Log: log, Ready: func() error { return d.NotReady },
		Status:  func(context.Context) (any, error) { return status(), nil },
		Measure: func(context.Context, *ops.Metrics) error { return nil }}.Handler()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	served, began := make(chan error, 3), 0
	end := func(err error) error {
		cancel()
		for range began {
			<-served
		}
		return err
	}
	for _, at := range []struct {
		addr string
		http.Handler
		own   *tls.Config
		grace time.Duration
	}{{d.Kiosk, kiosk, d.Pages, time.Second}, {d.Desk, desk, d.Pages, HandOverTime}, {d.Ops, door, nil, time.Second}} {
		l, err := web.Listen(at.addr, at.own, web.Village)
		if err != nil {
			return end(err)
		}
		began++
		go func() { served <- web.Serve(l, at, at.grace)(ctx) }()
	}
	select {
	case <-done:
		return end(nil)
	case err := <-served:
		began--
		return end(err)
	}
}
