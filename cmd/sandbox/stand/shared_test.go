package stand

import (
	"context"
	"net"
	"testing"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/formclient"
)

func TestSimulatorsInOneProcessSwitchOffAndOnSingly(t *testing.T) {
	c, err := county.Open(county.Options{Dir: t.TempDir(), Nodes: 1, Province: true, Simulate: Main})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	v := c.Plan.Stations[0]
	addresses := map[county.Name]county.Address{
		"hospital":                   c.Plan.Hospital.Admin,
		"provider":                   c.Plan.Provider.Addr,
		"simulators":                 c.Plan.Cashier,
		"province":                   c.Plan.Province,
		v.Process("line"):            v.Line.Admin,
		v.Process("paper"):           v.Paper.Admin,
		v.Process("card"):            v.Reader.Admin,
		v.Process("people"):          v.People.Admin,
		v.Process(v.Tools[0].Device): v.Tools[0].Admin,
	}
	for name, address := range addresses {
		switchOn(t, c.Process(name), address)
	}
	for name, address := range addresses {
		p := c.Process(name)
		if p.Pause() == nil {
			t.Errorf("%s claims to be paused", name)
		}
		if err := p.Kill(); err != nil {
			t.Fatal(err)
		}
		if dial(address) == nil {
			t.Errorf("%s still listens without power", name)
		}
		switchOn(t, p, address)
	}
	for name := range addresses {
		s := c.Process(name).State()
		if s.Condition != county.Running || s.Starts != 2 || s.PID != 0 {
			t.Errorf("%s: %+v, want it running after two starts, without a process", name, s)
		}
	}
}

func switchOn(t *testing.T, p *county.Process, address county.Address) {
	t.Helper()
	if err := p.Start(); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
	defer cancel()
	if err := formclient.Until(ctx, func() error { return dial(address) }); err != nil {
		t.Fatalf("%+v: %v", p.State(), err)
	}
}

func dial(address county.Address) error {
	conn, err := net.Dial("tcp", string(address))
	if err != nil {
		return err
	}
	return conn.Close()
}
