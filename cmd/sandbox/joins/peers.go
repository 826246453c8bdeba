package joins

import (
	"cmp"
	"context"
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

func readJSON(path string, into any) error {
	raw, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	return json.Unmarshal(raw, into)
}

// open starts the simulators. Those that the plan lacks borrow the addresses of processes that stay off.
func (p *peers) open(c *county.County) error {
	var his county.HospitalConfig
	var providers county.SimulatorsConfig
	err := cmp.Or(readJSON(filepath.Join(c.Dir, "hospital.json"), &his), readJSON(filepath.Join(c.Dir, "simulators.json"), &providers))
	if err != nil {
		return err
	}
	secret, err := os.ReadFile(providers.SMSSecret)
	if err != nil {
		return err
	}
	if p.fhir, _, err = county.FHIRClient(c.Dir); err != nil {
		return err
	}
	if p.hospitalTLS, err = his.TLS.Config(nil); err != nil {
		return err
	}
	if p.cashier, err = pay.Open(providers.Dir); err != nil {
		return err
	}
	p.carrier = carrier.New(string(secret), providers.Outbox)
	p.closers = append(p.closers, p.cashier.Close, p.carrier.Close)
	if p.hospital, err = hospital.Open(hospital.Options{Addr: "127.0.0.1:0", Adopt: true, Quiet: true}); err != nil {
		return err
	}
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
		if err := x.up(context.Background()); err != nil {
			return err
		}
		p.closers = append(p.closers, func() { x.stop() })
	}
	return p.configure(c)
}

// configure adds the platforms to each node's file, and gives SMS an address of its own.
func (p *peers) configure(c *county.County) error {
	var platforms []any
	for _, x := range p.platforms {
		platforms = append(platforms, map[string]any{
			"name": x.name, "title": x.title, "standard": x.standard, "url": x.port.origin(),
			"sender": "XIANGYI", "receiver": x.name, "timeout_s": 3, "send": []string{"person", "note"},
		})
	}
	for _, n := range c.Plan.Nodes {
		path, config := filepath.Join(c.Dir, string(n.ID)+".json"), map[string]any{}
		if err := readJSON(path, &config); err != nil {
			return err
		}
		config["platforms"] = platforms
		config["sms"].(map[string]any)["url"] = p.smsPort.origin()
		raw, err := json.MarshalIndent(config, "", "  ")
		if err = cmp.Or(err, os.WriteFile(path, raw, 0o600)); err != nil {
			return err
		}
	}
	return nil
}
