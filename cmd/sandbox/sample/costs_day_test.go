//go:build !race

package sample

import (
	"context"
	"crypto/rand"
	"log/slog"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/cloud/connect"
	hospitalconnector "xiangyi/cloud/connect/hospital"
	"xiangyi/cloud/connect/payment"
	"xiangyi/cloud/connect/payment/nhsa"
	"xiangyi/cloud/connect/platform"
	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/peer/insurer"
	"xiangyi/cmd/sandbox/peer/region"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/hl7"
	"xiangyi/protocol/host/web"
)

// costDay is a county with its hosts and connectors, on the fake clock of a synctest bubble.
type costDay struct {
	*history
	t        *testing.T
	log      *slog.Logger
	look     *web.Look
	payments *payment.Connector
	clinics  []*costClinic

	spent   visitCosts // of the visit under way
	counted map[*site]protocol.Cursor
	stamped protocol.Cursor // of the county, when its registrar last ran
}

// failOnWrite is a log of warnings. Work that fails and is retried would be counted as a visit's.
type failOnWrite struct{ t *testing.T }

func (f failOnWrite) Write(entry []byte) (int, error) {
	f.t.Errorf("%s", entry)
	return len(entry), nil
}

func openCostDay(t *testing.T, sandbox *county.County) *costDay {
	h, err := beginDaysAgo(t.Context(), sandbox, time.Now(), earlierRefills*refillInterval+1)
	check(t, err)
	t.Cleanup(func() { check(t, h.close()) })
	d := &costDay{history: h, t: t, spent: visitCosts{}, counted: map[*site]protocol.Cursor{}}
	d.log = slog.New(slog.NewTextHandler(failOnWrite{t}, &slog.HandlerOptions{Level: slog.LevelWarn}))
	d.look, err = web.LoadLook(serviceregistry.Screens(h.services), []screen.Theme{screen.Xiangyi()}, nil)
	check(t, err)

	served := &village{station: h.stations[1]} // by the township
	d.playRefills(served)
	h.prepareDeskDay([]*village{{station: h.stations[0]}, served}, 0)
	check(t, h.err)
	d.startConnectors()
	d.startPayments()
	d.clinics = []*costClinic{d.openVillage(served), d.openTownshipNode(served)}
	return d
}

// playRefills gives a village a patient with a year of monthly visits.
func (d *costDay) playRefills(v *village) {
	v.refillDays = earlierRefills * refillInterval
	d.registerPatients(v, 0)
	for ago := v.refillDays; ago > 0; ago -= refillInterval {
		d.now = d.daysAgo(ago, 8)
		d.playDay(v, ago, 0)
	}
	d.now = d.end
}

// pass lets the goroutines of streams and connectors work for a time.
func (d *costDay) pass(duration time.Duration) {
	time.Sleep(duration)
	synctest.Wait()
	d.now = time.Now().In(care.Zone)
}

// The fake clock moves only while every goroutine waits. So a follower of a feed that lags by a time of its own works
// alone, and in the same order in every run.
const (
	connectorLag = time.Millisecond
	streamLag    = 100 * time.Millisecond
	lagStep      = 137 * time.Microsecond // between two followers
)

type lagKey struct{}

func withLag(ctx context.Context, lag time.Duration) context.Context {
	return context.WithValue(ctx, lagKey{}, lag)
}

// laggingFeed delays the news for which a follower has waited, by its context's lag.
type laggingFeed struct{ protocol.Store }

func (f laggingFeed) Next(
	ctx context.Context, after protocol.Cursor, most int, open func(*protocol.Change) bool,
) ([]protocol.Item, error) {
	lag, lags := ctx.Value(lagKey{}).(time.Duration)
	if !lags || after < f.Last() {
		return f.Store.Next(ctx, after, most, open)
	}
	if _, err := f.Store.Next(ctx, after, 1, nil); err != nil {
		return nil, err
	}
	if err := protocol.Pause(ctx, lag); err != nil {
		return nil, err
	}
	return f.Store.Next(ctx, after, most, open)
}

// acceptingHospital acknowledges every HL7 message.
type acceptingHospital struct{}

func (acceptingHospital) Reach(context.Context) error { return nil }
func (acceptingHospital) Close()                      {}

func (acceptingHospital) Call(_ context.Context, m *hl7.Message) (*hl7.Message, error) {
	return hl7.Ack(m, hl7.Accepted, "1", time.Now()), nil
}

// reachablePlatform spares the connector its test of the network.
type reachablePlatform struct{ *platform.Platform }

func (reachablePlatform) Reach(context.Context) error { return nil }

// startConnectors delivers from now on, to the hospital and a regional platform.
func (d *costDay) startConnectors() {
	const countyHospital = "c1"
	c := d.county
	for _, q := range demo.Platform(care.Platform) {
		d.request(c.site, q)
	}
	toHospital := hospitalconnector.Config{
		Transport:    acceptingHospital{},
		Organisation: countyHospital,
		Engine:       c.engine,
		Store:        c.store,
		Now:          d.clock,
		Log:          d.log,
	}
	toPlatform := platform.Config{
		URL:          "https://platform.invalid/",
		Sender:       "COUNTY",
		Receiver:     "PLATFORM",
		Road:         inProcess{&region.Platform{}},
		Organisation: countyHospital,
		Now:          d.clock,
		Mapping:      &platform.Mapping{Standard: platform.WST790, Parallel: 1},
	}
	for n, loop := range []*connect.Loop{
		{Connector: hospitalconnector.New(toHospital), Partner: care.Hospital},
		{Connector: hospitalconnector.NewRecords(toHospital), Partner: care.HospitalRecords},
		{Connector: reachablePlatform{platform.New(toPlatform)}, Partner: care.Platform},
	} {
		loop.Engine, loop.Store, loop.Now, loop.Log = c.engine, laggingFeed{c.store}, d.clock, d.log
		check(d.t, d.err, c.skipFeed(d.ctx, "connect."+loop.Connector.Name()))
		ended := make(chan struct{})
		go func() {
			defer close(ended)
			err := loop.Run(withLag(d.ctx, connectorLag+time.Duration(n)*lagStep))
			if d.ctx.Err() == nil {
				d.t.Errorf("the connector %s has ended: %v", loop.Connector.Name(), err)
			}
		}()
		d.t.Cleanup(func() { <-ended })
		synctest.Wait()
	}
}

// startPayments joins the county to the insurer's simulator, to which every sale is uploaded.
func (d *costDay) startPayments() {
	secret := rand.Text()
	simulator, err := insurer.Open(secret, "")
	check(d.t, err)
	simulator.Now = d.clock
	http.DefaultTransport = inProcess{simulator} // the client takes no other, and the process is this test's own
	national, err := nhsa.New(nhsa.Config{
		URL:             "https://insurer.invalid" + insurer.Path,
		Account:         insurer.Account,
		Secret:          "secret",
		Area:            insurer.Area,
		System:          "01",
		Institution:     "H99010100001",
		InstitutionName: "示例县人民医院",
		MAC:             "02-00-00-00-00-01",
		IP:              "127.0.0.1",
	}, func(string) ([]byte, error) { return []byte(secret), nil })
	check(d.t, err)
	d.payments = payment.New(payment.Config{
		National: national,
		URL:      "https://county.invalid",
		Engine:   d.county.engine,
		Store:    d.county.store,
		Roster:   d.services,
		Now:      d.clock,
		Log:      d.log,
	})
}

// count adds what work costs to a step of the visit.
func (d *costDay) count(step costStep, work func()) {
	spent := costOfWork(work)
	check(d.t, d.err)
	spent[changes] = d.newChanges(d.county.site)
	for _, s := range d.stations {
		spent[changes] += d.newChanges(s.site)
	}
	d.spent.add(step, spent)
}

// newChanges counts those that a site has made itself since the last call.
func (d *costDay) newChanges(s *site) (count int) {
	for d.counted[s] < s.store.Last() {
		items, err := s.store.Next(d.ctx, d.counted[s], 256, nil)
		check(d.t, err)
		for _, it := range items {
			d.counted[s] = it.Cursor
			if it.Change.Site == s.name {
				count++
			}
		}
	}
	return count
}
