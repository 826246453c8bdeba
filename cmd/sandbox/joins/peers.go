package joins

import (
	"crypto/tls"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"

	"xiangyi/cmd/internal/fhirclient"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/peer/carrier"
	"xiangyi/cmd/sandbox/peer/hospital"
	"xiangyi/cmd/sandbox/peer/pay"
	"xiangyi/cmd/sandbox/peer/region"
	"xiangyi/cmd/sandbox/scripted"
)

// peers are the external systems.
type peers struct {
	hospital    *hospital.Hospital
	hospitalTLS *tls.Config
	platforms   []*platform
	subscriber  subscriber
	fhir        *fhirclient.Client
	carrier     *carrier.Simulator
	cashier     *pay.Simulator

	hospitalPort, subscriberPort, smsPort, payPort *port
	bookingFault, orderFault                       injector
	closers                                        []func()
}

type platform struct {
	region.Platform
	name, title, standard string
	port                  *port
}

func (p *platform) system() string { return "platform." + p.name }

func (p *peers) closeAll() {
	for _, f := range slices.Backward(p.closers) {
		f()
	}
}

func readJSON[T any](path string) (value T) {
	scripted.Check(json.Unmarshal(scripted.Must(os.ReadFile(path)), &value))
	return value
}

// open starts the simulators. Those that the plan lacks borrow the addresses of processes that stay off.
func (p *peers) open(c *county.County) {
	his := readJSON[county.HospitalConfig](filepath.Join(c.Dir, "hospital.json"))
	providers := readJSON[county.SimulatorsConfig](filepath.Join(c.Dir, "simulators.json"))
	secret := scripted.Must(os.ReadFile(providers.SMSSecret))
	client, _, err := county.FHIRClient(c.Dir)
	scripted.Check(err)
	p.fhir = client
	p.hospitalTLS = scripted.Must(his.TLS.Config(nil))
	p.cashier = scripted.Must(pay.Open(providers.Dir))
	p.carrier = carrier.New(string(secret), providers.Outbox)
	p.closers = append(p.closers, p.cashier.Close, p.carrier.Close)
	p.hospital = scripted.Must(hospital.Open(hospital.Options{Addr: "127.0.0.1:0", Adopt: true, Quiet: true}))
	p.closers = append(p.closers, func() { _ = p.hospital.Close() })

	p.hospitalPort = mllpPort(his.Addr, p.hospitalTLS, p.hospital.Addr(), &p.bookingFault, &p.orderFault)
	p.subscriberPort = httpPort(c.Plan.FHIRHook, &p.subscriber)
	p.smsPort, p.payPort = httpPort(his.Admin, p.carrier), httpPort(providers.Addr, p.cashier)
	ports := []*port{p.hospitalPort, p.subscriberPort, p.smsPort, p.payPort}
	p.platforms = []*platform{{name: "province", title: "省平台", standard: "wst790"}, {name: "city", title: "市平台", standard: "wst846"}}
	for i, x := range p.platforms {
		x.port = httpPort(c.Plan.Stations[0].Tools[i].Admin, x)
		ports = append(ports, x.port)
	}
	for _, x := range ports {
		x.up()
		p.closers = append(p.closers, func() { x.stop() })
	}
	p.configure(c)
}

// configure adds the platforms to each node's file, and gives SMS an address of its own.
func (p *peers) configure(c *county.County) {
	var platforms []any
	for _, x := range p.platforms {
		platforms = append(platforms, map[string]any{
			"name": x.name, "title": x.title, "standard": x.standard, "url": x.port.origin(),
			"sender": "XIANGYI", "receiver": x.name, "timeout_s": 3, "send": []string{"person", "note"},
		})
	}
	for _, n := range c.Plan.Nodes {
		path := filepath.Join(c.Dir, string(n.ID)+".json")
		config := readJSON[map[string]any](path)
		config["platforms"] = platforms
		config["sms"].(map[string]any)["url"] = p.smsPort.origin()
		scripted.Check(os.WriteFile(path, scripted.Must(json.MarshalIndent(config, "", "  ")), 0o600))
	}
}
