package county

import (
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"

	"xiangyi/cmd/internal/demo"
)

// Name is the name of a process: "n1", "v01", "hospital", "line-v01".
type Name string

// Address is host:port on loopback.
type Address string

// Plan is where everything of a county listens, and who can sign in. Addresses are chosen once: a process that is
// started again comes back where it was, as the others remember it.
type Plan struct {
	Control  Address   `json:"control"` // of the control page
	WeChat   Address   `json:"wechat,omitempty"`
	FHIRHook Address   `json:"fhirHook,omitempty"`
	Nodes    []Node    `json:"nodes"`
	Stations []Station `json:"stations"`
	Hospital Hospital  `json:"hospital"`
	Accounts []Account `json:"accounts"`
	Provider Provider  `json:"provider"`
	Among    *Among    `json:"among,omitempty"`
	Cashier  Address   `json:"cashier,omitempty"`  // the payment and SMS simulators
	Province Address   `json:"province,omitempty"` // the platform and regulator simulators
	Sample   bool      `json:"sample,omitempty"`   // it began with sample data

	SmallNodes bool `json:"smallNodes,omitempty"` // see Options
}

// Among is what a county is called among others; nil where it is alone.
type Among struct {
	Name  Name   `json:"name"` // short: "east"
	Title string `json:"title"`
	Small bool   `json:"small"` // one node and one station
}

// Node is one node of the county's cluster.
type Node struct {
	ID       Name    `json:"id"`
	Raft     Address `json:"raft"`
	Pay      Address `json:"pay"`      // where payment providers send notifications
	Stations Address `json:"stations"` // where stations connect
	Routes   Address `json:"routes"`
	Portal   Address `json:"portal"`
	Phone    Address `json:"phone,omitempty"`
	Calls    Address `json:"calls,omitempty"` // TURN
	FHIR     Address `json:"fhir,omitempty"`
	TV       Address `json:"tv,omitempty"`
	Ops      Address `json:"ops"`
	HL7      Address `json:"hl7"`              // where the hospital sends its messages
	Others   Address `json:"others,omitempty"` // where other counties do
}

// Station is one village station with what stands in it.
type Station struct {
	Site   Name         `json:"site"`
	Title  string       `json:"title"`
	Theme  string       `json:"theme"`
	Kiosk  Address      `json:"kiosk"`
	Desk   Address      `json:"desk"`
	Ops    Address      `json:"ops"`
	MQTT   Address      `json:"mqtt"`
	Line   Line         `json:"line"`
	Reader Reader       `json:"reader"`
	People Recognisers  `json:"people"`
	Paper  Printers     `json:"paper"`
	Tools  []Instrument `json:"tools"`
}

// Line is the station's telephone line: the station dials Near, Admin steers it.
type Line struct {
	Near  Address `json:"near"`
	Admin Address `json:"admin"`
}

// Reader is the identity card reader.
type Reader struct {
	Addr  Address `json:"addr"`
	Admin Address `json:"admin"`
}

// Recognisers are the instruments that know people by the finger and by the face, one stand-in with two doors.
type Recognisers struct {
	Finger Address `json:"finger"`
	Face   Address `json:"face"`
	Admin  Address `json:"admin"`
}

// Printers are the slip printer and the page printer, one stand-in with two doors.
type Printers struct {
	Slips Address `json:"slips"`
	Pages Address `json:"pages"`
	Admin Address `json:"admin"`
}

// Instrument is a simulated instrument.
type Instrument struct {
	Device Name     `json:"device"`
	Title  string   `json:"title"`
	Model  string   `json:"model"`
	Secret string   `json:"secret"`
	Codes  []string `json:"codes"` // LOINC
	Admin  Address  `json:"admin"`

	Terminal string `json:"terminal,omitempty"` // empty: the kiosk
}

// Hospital is the stand-in county hospital.
type Hospital struct {
	Addr  Address `json:"addr"`
	Admin Address `json:"admin"`
}

// Provider is the hospital's stand-in provider of accounts.
type Provider struct {
	Addr   Address `json:"addr"`
	Secret string  `json:"secret"` // the county's, there
}

// Browse is the address of a screen for a person's browser. Every screen has a host name of its own, since browsers keep
// cookies by host and not by port: a kiosk and a desk, open side by side, must not share a session. Browsers take every
// name under localhost for this machine.
func Browse(screen Name, a Address) string {
	_, port, _ := net.SplitHostPort(string(a))
	return "http://" + string(screen) + ".localhost:" + port + "/"
}

// Process is the name of what stands in a station: its line, reader, printers or an instrument.
func (s Station) Process(what Name) Name { return what + "-" + s.Site }

// tool describes the instruments of every station: the codes are LOINC, spelt as the instruments publish them.
var tools = []Instrument{
	{Device: "bp-01", Title: "血压计", Model: "RBP-9000", Codes: []string{"8480-6", "8462-4", "8867-4"}},
	{Device: "tr-01", Title: "体温呼吸仪", Model: "TRM-200", Codes: []string{"8310-5", "9279-1"}},
}

// villages are the stations of the sandbox; each wears another theme.
var villages = []Station{
	{Site: "v01", Title: "青石村卫生站", Theme: "xiangyi"},
	{Site: "v02", Title: "竹溪村卫生站", Theme: "yuezhizhu"},
}

// newPlan gives everybody an address and a secret.
func newPlan(free func() Address, secret func() string, among *Among, nodeCount int) Plan {
	p := Plan{Hospital: Hospital{Addr: free(), Admin: free()}, Accounts: accounts(secret), Provider: Provider{free(), secret()}, Among: among}
	nodes, stations := []Name{"n1", "n2", "n3"}[:nodeCount], villages
	if among != nil && among.Small {
		nodes, stations = nodes[:1], stations[:1]
	}
	p.WeChat, p.FHIRHook = free(), free()
	for _, id := range nodes {
		n := Node{ID: id, Raft: free(), Stations: free(), Routes: free(), Portal: free(), Phone: free(), TV: free(), Ops: free(), HL7: free()}
		if among != nil {
			n.Others = free()
		}
		n.Pay, n.Calls, n.FHIR = free(), free(), free()
		p.Nodes = append(p.Nodes, n)
	}
	p.Cashier = free()
	for _, s := range stations {
		p.addStation(s, tools, free, secret)
	}
	return p
}

func (p *Plan) addStation(s Station, tools []Instrument, free func() Address, secret func() string) {
	s.Kiosk, s.Desk, s.Ops, s.MQTT = free(), free(), free(), free()
	s.Line = Line{Near: free(), Admin: free()}
	s.Reader = Reader{Addr: free(), Admin: free()}
	s.People = Recognisers{Finger: free(), Face: free(), Admin: free()}
	s.Paper = Printers{Slips: free(), Pages: free(), Admin: free()}
	for _, t := range tools {
		t.Admin, t.Secret = free(), secret()
		s.Tools = append(s.Tools, t)
	}
	p.Stations = append(p.Stations, s)
}

func (p *Plan) save(dir string) error {
	b, err := json.MarshalIndent(p, "", "  ")
	if err != nil {
		return fmt.Errorf("write plan: %w", err)
	}
	if err := os.WriteFile(filepath.Join(dir, planFile), b, 0o600); err != nil {
		return fmt.Errorf("write plan: %w", err)
	}
	return nil
}

const planFile = "plan.json"

// loadPlan reads the plan of an earlier run; ok is false when there is none.
func loadPlan(dir string) (p Plan, ok bool, err error) {
	b, err := os.ReadFile(filepath.Join(dir, planFile))
	if errors.Is(err, os.ErrNotExist) {
		return p, false, nil
	}
	if err == nil {
		err = json.Unmarshal(b, &p)
	}
	if err != nil {
		return p, false, fmt.Errorf("read plan: %w", err)
	}
	return p, true, nil
}

// Door is an address for people.
type Door struct{ Title, Part, URL string }

// Addresses lists the screens of the county in the order in which a newcomer opens them.
func (p *Plan) Addresses() []Door {
	out := []Door{{"沙盘控制台", "", "http://" + string(p.Control) + "/"}}
	if p.Cashier != "" {
		out = append(out, Door{"模拟收银台", "", "http://" + string(p.Cashier) + "/"})
	}
	for _, s := range p.Stations {
		desk := "村医工作台"
		if s.Site == demo.TownshipID {
			desk = "卫生院工作台"
		}
		out = append(out, Door{s.Title, "自助机", Browse("kiosk-"+s.Site, s.Kiosk)}, Door{s.Title, desk, Browse("desk-"+s.Site, s.Desk)})
	}
	if origin := p.PhoneOrigin(); origin != "" {
		out = append(out, Door{"居民手机端", "", origin + "/"})
	}
	if len(p.Nodes) > 0 && p.Nodes[0].TV != "" {
		out = append(out, Door{"电视端", "", Browse("tv", p.Nodes[0].TV)})
	}
	for _, n := range p.Nodes {
		out = append(out, Door{"县平台", string(n.ID), Browse("portal-"+n.ID, n.Portal)})
	}
	if p.FHIRHook != "" {
		out = append(out, Door{"FHIR R4", "", "http://" + string(p.Nodes[0].FHIR) + "/fhir/metadata"})
	}
	return out
}
