package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/url"
	"os"
	"strconv"
	"strings"
	"sync"
	"time"

	"xiangyi/cmd/internal/testcluster"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/appointment"
)

// The rush for slots when a week opens: everybody wants the same ones.
const (
	rushSlots    = 1000
	rushEach     = 10 // attempts for a slot
	rushClients  = 200
	slotsSession = 50
	login, pass  = "scheduler", "rush-Password-1"
	ownPass      = pass + "-own"
)

// openPortal signs in somebody who has chosen their password.
func openPortal(ctx context.Context, portal, login string) (*formclient.Browser, error) {
	return signInAtPortal(ctx, portal, func(b *formclient.Browser) error {
		_, err := b.SignIn(ctx, login, ownPass)
		return err
	})
}

// openFirst signs somebody in who was never there: they change the first password, and enrol the second factor.
func openFirst(ctx context.Context, portal, login string) (*formclient.Browser, error) {
	return signInAtPortal(ctx, portal, func(b *formclient.Browser) error { return b.EnterStaff(ctx, login, pass, ownPass) })
}

// signInAtPortal retries, since the county's first records may still be being written.
func signInAtPortal(ctx context.Context, portal string, signIn func(*formclient.Browser) error) (*formclient.Browser, error) {
	b, err := formclient.NewBrowserBy(portal, &http.Transport{MaxIdleConnsPerHost: rushClients})
	if err != nil {
		return nil, err
	}
	if err := formclient.Until(ctx, func() error { return signIn(b) }); err != nil {
		return nil, fmt.Errorf("sign in: %w", err)
	}
	return b, nil
}

// openSlots opens sessions until there are enough slots, and names them.
func openSlots(ctx context.Context, b *formclient.Browser, site protocol.Site) (slots []care.ID, err error) {
	for _, department := range []string{"c2-02", "c2-50"} { // nothing is lent to stations
		form := url.Values{"department": {department}, "site": {string(site)}, "share": {"0"}}
		reply, err := b.Post(ctx, "/do/appointment.allot", form)
		if err != nil {
			return nil, err
		}
		if reply.Status != http.StatusSeeOther {
			return nil, fmt.Errorf("take the stations' share back: status %d", reply.Status)
		}
	}
	for day := 1; day < 14; day++ {
		for _, who := range [][2]string{{"d05", "c2-02"}, {"d06", "c2-50"}} {
			for _, hour := range []int{8, 14} {
				date := time.Now().In(care.Zone).AddDate(0, 0, day)
				from := time.Date(date.Year(), date.Month(), date.Day(), hour, 0, 0, 0, care.Zone)
				reply, err := b.Post(ctx, "/do/appointment.open", url.Values{"doctor": {who[0]}, "department": {who[1]}, "date": {from.Format(time.DateOnly)},
					"from": {from.Format("15:04")}, "to": {from.Add(5 * time.Hour).Format("15:04")}, "minutes": {"30"}, "places": {"5"}, "fee": {"5"}})
				if err != nil {
					return nil, err
				}
				if reply.Status != http.StatusSeeOther {
					continue // the doctor's usual half day
				}
				session := appointment.SessionID(care.ID(who[0]), from, "c2")
				for i := range slotsSession {
					at := from.Add(time.Duration(i/5) * 30 * time.Minute)
					slots = append(slots, care.ID(fmt.Sprintf("%s.%s.%d", session, at.Format("1504"), i%5+1)))
				}
				if len(slots) == rushSlots {
					return slots, nil
				}
			}
		}
	}
	return nil, fmt.Errorf("only %d slots could be opened", len(slots))
}

// cellRush has 200 clients try ten times as often as there are slots, through the forms of
// the three nodes' portals: each slot is sold once.
func cellRush(r *run, program string) error {
	g, err := r.openCellWith(program, testcluster.Options{Sites: testcluster.Sites(1), Demo: map[string]string{login: pass}})
	if err != nil {
		return err
	}
	defer g.Close()
	ctx, cancel := context.WithTimeout(r.ctx, 10*time.Minute)
	defer cancel()
	if err := awaitSeeds(ctx, g); err != nil { // accounts are written first, and the departments last
		return err
	}
	first, err := openFirst(ctx, g.Nodes[0].Portal, login)
	if err != nil {
		return err
	}
	counters := []*formclient.Browser{first}
	for _, n := range g.Nodes[1:] {
		c, err := openPortal(ctx, n.Portal, login)
		if err != nil {
			return err
		}
		counters = append(counters, c)
	}
	// Slots come before people, so that no slow step hides a county that is not ready for them.
	slots, err := openSlots(ctx, first, testcluster.Sites(1)[0])
	if err != nil {
		return err
	}
	people, err := welcome(ctx, g, rushSlots)
	if err != nil {
		return err
	}
	attempts := make(chan [2]care.ID, len(slots)*rushEach)
	for _, i := range rand.Perm(cap(attempts)) { // a person tries ten times, each time in another session: one has one number there
		attempts <- [2]care.ID{slots[i%len(slots)], people[(i%len(slots)+53*(i/len(slots)))%len(people)]}
	}
	close(attempts)
	if err := protocol.Pause(ctx, 10*time.Second); err != nil { // what a thousand new people and slots left to do is not the rush's
		return err
	}
	began, worked, own := time.Now(), nodesCPU(g), cpuOf(os.Getpid())
	sold, times, err := rush(ctx, counters, attempts)
	took := time.Since(began)
	worked, own = nodesCPU(g)-worked, cpuOf(os.Getpid())-own
	if err != nil {
		return err
	}
	r.emit(Figure{Bench: "cell.storm", Metric: "sold", Value: float64(sold), Unit: "", Ratio: float64(sold) / rushSlots, RatioTo: "slots"})
	r.emit(Figure{Bench: "cell.storm", Metric: "p50_ms", Value: percentile(times, 0.5), Unit: "ms"})
	r.emit(Figure{Bench: "cell.storm", Metric: "p99_ms", Value: percentile(times, 0.99), Unit: "ms"})
	r.emit(Figure{Bench: "cell.storm", Metric: "attempts", Value: float64(len(times)) / took.Seconds(), Unit: "1/s"})
	r.emit(Figure{Bench: "cell.storm", Metric: "cpu_us", Value: float64(worked) * 10_000 / float64(len(times)), Unit: "us"}) // of all three nodes, an attempt
	r.emit(Figure{Bench: "cell.storm", Metric: "clients_cpu_us", Value: float64(own) * 10_000 / float64(len(times)), Unit: "us"})
	return soldOnce(g, sold)
}

// welcome makes people whom the county knows.
func welcome(ctx context.Context, g *testcluster.Group, n int) (people []care.ID, err error) {
	s, err := g.Connect(testcluster.Sites(1)[0], 0)
	if err != nil {
		return nil, err
	}
	defer s.Close()
	for len(people) < n {
		var some []care.ID
		for range 50 {
			some = append(some, care.ID("prush"+strconv.Itoa(len(people)+len(some))))
		}
		p, err := s.Welcome(some)
		if err == nil {
			err = s.Send(ctx, &p)
		}
		if err != nil {
			return nil, err
		}
		people = append(people, some...)
	}
	return people, nil
}

// book presses until there is an answer: while the nodes elect a leader a page asks to press
// again, and the form's key makes that one deed.
func book(ctx context.Context, b *formclient.Browser, slot, person care.ID) (booked bool, err error) {
	form := url.Values{"slot": {string(slot)}, "person": {string(person)}, "key": {string(slot + person)}, "next": {"/appointment/done/{about}"}}
	for {
		reply, err := b.Post(ctx, "/do/appointment.book", form)
		if err != nil {
			return false, err
		}
		if reply.Status < http.StatusInternalServerError {
			return reply.Status == http.StatusSeeOther && strings.HasPrefix(reply.Location, "/appointment/done/"), nil
		}
		if err := ctx.Err(); err != nil {
			return false, err
		}
	}
}

// rush lets the clients press, each as soon as it has its answer.
func rush(ctx context.Context, counters []*formclient.Browser, attempts chan [2]care.ID) (sold int, times []time.Duration, err error) {
	var mu sync.Mutex
	var work sync.WaitGroup
	for i := range rushClients {
		work.Go(func() {
			for a := range attempts {
				left := time.Now()
				booked, failed := book(ctx, counters[i%len(counters)], a[0], a[1])
				took := time.Since(left)
				mu.Lock()
				times, err = append(times, took), errors.Join(err, failed)
				if booked {
					sold++
				}
				mu.Unlock()
				if failed != nil {
					return
				}
			}
		})
	}
	work.Wait()
	return sold, times, err
}

// soldOnce compares what people were told with a node's records.
func soldOnce(g *testcluster.Group, told int) error {
	if err := g.Close(); err != nil {
		return err
	}
	bought := map[care.ID]int{}
	err := g.Feed(g.Nodes[0], func(_ protocol.Cursor, c *protocol.Change) error {
		for i := range c.Writes {
			var a appointment.Appointment
			if w := &c.Writes[i]; c.Action == "appointment.book" && c.Outcome == protocol.Done && w.Ref.Kind == appointment.KindAppointment && w.Decode(&a) == nil {
				bought[a.Slot]++
			}
		}
		return nil
	})
	for slot, n := range bought {
		if n > 1 {
			return fmt.Errorf("slot %s was sold %d times", slot, n)
		}
	}
	if err == nil && (len(bought) != told || told != rushSlots) {
		err = fmt.Errorf("%d slots: %d people were told that they have one, %d are sold in the records", rushSlots, told, len(bought))
	}
	return err
}
