// Package portal is the county staff's screen: the pages of the portal channel
// behind a sign-in with password and second factor, the same on every node.
package portal

import (
	"context"
	"net/http"

	"xiangyi/cloud/nodeapi"
	"xiangyi/cloud/portal/openid"
	"xiangyi/docs"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/oversight/compliance"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/host/bulkimport"
	"xiangyi/protocol/host/door"
	"xiangyi/protocol/host/help"
	"xiangyi/protocol/host/refills"
	"xiangyi/protocol/host/round"
	"xiangyi/protocol/host/sheet"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
)

// Config of a portal. Web.Channel, Terminal, Frame, SignIn, FactorPage and Search are filled in.
type Config struct {
	Web     web.Config
	Node    care.ID
	Place   string
	Address string // where anybody can check a paper's code: "https://health.example"
	Theme   screen.Theme
	Fresh   func(r *http.Request) screen.Freshness
	Reach   func(context.Context) []string                               // where stations reach the county, for the codes of new ones
	Secret  seal.Key                                                     // from which those codes are drawn
	Sign    func(context.Context, *compliance.Report) (care.File, error) // makes the county's file of what an auditor takes along

	RoundSecret seal.Key // outlasts a rotation of Secret: entries of home visits may wait on a phone for any time
	Trial       bool     // see round.Config

	Warning func(web.Session) *screen.Notice // heads every page that has no notice of its own; may be nil

	Accounts *openid.Provider // of the hospital's own accounts; nil: staff have a password here alone
}

// Portal serves it.
type Portal struct {
	*web.Host
	config Config
}

// New makes the portal of a node.
func New(c Config) (*Portal, error) {
	p := &Portal{config: c}
	c.Web.Channel, c.Web.SignIn, c.Web.Frame = care.Portal, "/identity/signin", p.frame
	c.Web.FactorPage = identity.FactorPath
	c.Web.Search, c.Web.Terminal = "/identity/find", care.PortalTerminal(c.Node)
	host, err := web.New(c.Web)
	if err != nil {
		return nil, err
	}
	p.Host = host
	d := &door.Door{Host: host, Staff: true, MayCome: mayCome}
	d.Mount()
	d.ShareSignOuts()
	if c.Accounts != nil {
		(&outside{p, d, c.Accounts, seal.Derive(c.Secret[:], "accounts", nil)}).mount()
	}
	sheet.Mount(host, c.Address)
	bulkimport.Mount(host)
	refills.Mount(host)
	rounds := round.Config{Lasting: c.RoundSecret, Current: c.Secret, Theme: c.Theme, Trial: c.Trial}
	if err := round.Mount(host, rounds); err != nil {
		return nil, err
	}
	help.Mount(host, docs.Chinese)
	bulkimport.MountStations(host, c.Reach)
	host.Handle("POST "+codePath, http.HandlerFunc(p.showCode))
	host.Handle("GET /compliance/file", http.HandlerFunc(p.saveCompliance))
	host.Handle("POST "+nodeapi.CompliancePath, p.As(care.Auditor, p.operateCompliance))
	host.Handle("POST "+nodeapi.OperatePath+"{action}", p.Operate(p.Operation))
	return p, nil
}

func (p *Portal) frame(r *http.Request, who web.Session, c *screen.Chrome) {
	c.Place, c.Theme, c.Freshness = p.config.Place, p.config.Theme, p.config.Fresh(r)
	if c.Flash == nil && p.config.Warning != nil && !care.LacksFactor(p.Actor(who)) {
		c.Flash = p.config.Warning(who)
	}
}
