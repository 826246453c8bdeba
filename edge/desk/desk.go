// Package desk is the village doctor's screen: the pages of the desk channel
// behind a sign-in with login and password, with what rings and waits in sight.
package desk

import (
	"context"
	"net/http"

	"xiangyi/docs"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/host/bulkimport"
	"xiangyi/protocol/host/door"
	"xiangyi/protocol/host/help"
	"xiangyi/protocol/host/refills"
	"xiangyi/protocol/host/sheet"
	"xiangyi/protocol/host/web"
)

// Config of a desk. Web.Channel, Frame, Fresh, SignIn and Search are filled in.
type Config struct {
	Web     web.Config
	Place   string
	Address string // where anybody can check a paper's code: "https://health.example"
	Theme   screen.Theme
	Fresh   func(context.Context) screen.Freshness

	CallVoice web.Voice // speaks the waiting room's calls; may be nil

	Password func(ctx context.Context, holder care.ID, password string) // as in door.Door

	Clock Clock // may be nil
}

// Desk serves it.
type Desk struct {
	*web.Host
	config Config
	scans  scans
}

// New makes the desk of a station.
func New(c Config) (*Desk, error) {
	d := &Desk{config: c}
	c.Web.Channel, c.Web.SignIn, c.Web.Frame, c.Web.Fresh = care.Desk, "/identity/signin", d.frame, c.Fresh
	c.Web.Search = "/identity/find"
	host, err := web.New(c.Web)
	if err != nil {
		return nil, err
	}
	d.Host = host
	(&door.Door{Host: host, Staff: true, Password: c.Password, AsksDate: d.asksDate}).Mount()
	host.Handle("POST "+identity.DatePath, http.HandlerFunc(d.confirmDate))
	sheet.Mount(host, c.Address)
	bulkimport.Mount(host)
	refills.Mount(host)
	help.Mount(host, docs.Chinese)
	host.Handle("POST /teach", http.HandlerFunc(d.teach))
	host.Handle("GET /scans", http.HandlerFunc(d.serveScans))
	if c.CallVoice != nil {
		host.Handle("GET /call-sound", http.HandlerFunc(d.callSound))
	}
	return d, nil
}

func (d *Desk) frame(_ *http.Request, _ web.Session, c *screen.Chrome) {
	c.Place, c.Theme = d.config.Place, d.config.Theme
}
