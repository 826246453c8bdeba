package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"

	"xiangyi/cmd/internal/cell"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/roster"
)

// pageOpenings is how often each page is opened.
const pageOpenings = 40

// cellFill fills a county that is kept, and lets it rest.
func cellFill(r *run, program string) error {
	if os.Getenv("KEEP") == "" {
		return nil
	}
	s, err := r.fillStock(program)
	if err != nil {
		return err
	}
	return errors.Join(r.rest(s.group), s.group.Close())
}

// cellPortal opens every page of the portal of a county with its people, as those do who work there.
func cellPortal(r *run, program string) error {
	s, err := r.fillStock(program)
	if err != nil {
		return err
	}
	defer s.group.Close()
	if err := r.rest(s.group); err != nil {
		return err
	}
	return errors.Join(r.readPages(s), r.remember(s.group, "read_mb"))
}

func (r *run) fillStock(program string) (*stock, error) {
	people := sized(r, 2_000, 20_000, 1_000_000)
	if n := os.Getenv("PEOPLE"); n != "" { // to look at one size
		if _, err := fmt.Sscan(n, &people); err != nil {
			return nil, fmt.Errorf("PEOPLE: %w", err)
		}
	}
	s, err := r.openStock(program, people, 5)
	if err != nil {
		return nil, err
	}
	ctx, most := r.ctx, os.Getenv("FILLFOR") // so long at most: then what there is, is measured
	if most != "" {
		long, err := time.ParseDuration(most)
		if err != nil {
			return nil, fmt.Errorf("FILLFOR: %w", err)
		}
		var end context.CancelFunc
		ctx, end = context.WithTimeout(ctx, long)
		defer end()
	}
	began := time.Now()
	written, err := s.fill(ctx)
	readings := s.readings()
	if errors.Is(err, context.DeadlineExceeded) && r.ctx.Err() == nil {
		err = s.settleFor()
	}
	r.emit(Figure{Bench: "cell.portal", Metric: "people", Value: float64(s.people), Unit: ""})
	r.emit(Figure{Bench: "cell.portal", Metric: "readings", Value: float64(readings), Unit: ""})
	if written > 0 { // a county that was kept is full
		r.emit(Figure{Bench: "cell.portal", Metric: "filled", Value: float64(written), Unit: "Changes"})
		r.emit(Figure{Bench: "cell.portal", Metric: "fill_s", Value: time.Since(began).Seconds(), Unit: "s"})
		r.emit(Figure{Bench: "cell.portal", Metric: "fill_cpu_s", Value: float64(cpuOf(os.Getpid())) / 100, Unit: "s"})
	}
	return s, err
}

// remember tells the memory that is the node's own, without what it maps from files.
func (r *run) remember(g *cell.Group, metric string) error {
	_, own, err := residentMB(g.Nodes[0].PID())
	r.emit(Figure{Bench: "cell.portal", Metric: metric, Value: own, Unit: "MB"})
	return err
}

// rest starts the node, and waits until it rests.
func (r *run) rest(g *cell.Group) error {
	began := time.Now()
	if err := g.Start(r.ctx); err != nil {
		return err
	}
	r.emit(Figure{Bench: "cell.portal", Metric: "start_s", Value: time.Since(began).Seconds(), Unit: "s"})
	if err := r.settle(g); err != nil {
		return err
	}
	r.emit(Figure{Bench: "cell.portal", Metric: "settled_s", Value: time.Since(began).Seconds(), Unit: "s"})
	r.emit(Figure{Bench: "cell.portal", Metric: "settled_cpu_s", Value: float64(nodesCPU(g)) / 100, Unit: "s"})
	return r.remember(g, "rest_mb")
}

// settle waits until the node rests: those who follow the feed have heard all, and tables are in order. It must have wanted nothing
// twice in a row, since others may have had the processor, or have stopped it.
func (r *run) settle(g *cell.Group) error {
	for still := 0; still < 2; still++ {
		before := wanted(g.Nodes[0].PID())
		if err := protocol.Pause(r.ctx, 2*time.Second); err != nil {
			return err
		}
		if wanted(g.Nodes[0].PID())-before > 100*time.Millisecond {
			still = -1
		}
	}
	return nil
}

// wanted is for how long the threads of a process had a processor, or waited for one.
func wanted(pid int) (all time.Duration) {
	threads, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/schedstat", pid)) // the pattern is well formed
	for _, t := range threads {
		b, _ := os.ReadFile(t) // it may have ended just now
		var ran, waited time.Duration
		_, _ = fmt.Sscan(string(b), &ran, &waited)
		all += ran + waited
	}
	return all
}

// readPages opens each page as the first of the staff who may see it.
func (r *run) readPages(s *stock) error {
	g, desks, logins := s.group, map[string]*counter{}, s.logins()
	for _, login := range logins {
		d, err := openCounter(r.ctx, g.Nodes[0].Portal, login, ownPass)
		if err != nil {
			return err
		}
		desks[login] = d
	}
	var all []time.Duration
	for _, p := range s.pages() {
		worked := nodesCPU(g)
		times, err := r.open(desks, logins, p)
		if err != nil {
			return fmt.Errorf("%s: %w", p.name, err)
		}
		if len(times) == 0 {
			continue // a village doctor's
		}
		all = append(all, times...)
		r.emit(Figure{Bench: "cell.portal", Metric: p.name + " p50_ms", Value: percentile(times, 0.5), Unit: "ms"})
		r.emit(Figure{Bench: "cell.portal", Metric: p.name + " p95_ms", Value: percentile(times, 0.95), Unit: "ms"})
		r.emit(Figure{Bench: "cell.portal", Metric: p.name + " cpu_ms", Value: float64(nodesCPU(g)-worked) * 10 / float64(len(times)), Unit: "ms"})
	}
	r.emit(Figure{Bench: "cell.portal", Metric: "p50_ms", Value: percentile(all, 0.5), Unit: "ms"})
	r.emit(Figure{Bench: "cell.portal", Metric: "p95_ms", Value: percentile(all, 0.95), Unit: "ms"})
	return nil
}

// opened is a page, with an address for each time that it is opened.
type opened struct {
	name string
	path func(n int) string
}

// pages are the searches and a person's pages, each time of somebody else, and every page of the portal that needs no more
// than its address.
func (c *folk) pages() (out []opened) {
	someone := func(n int) (care.ID, care.Person) {
		s := c.stations[n*37%len(c.stations)]
		return c.resident(s, n*7919%c.mine(len(c.stations)-1))
	}
	search := func(name string, by func(care.Person) string) {
		out = append(out, opened{"find by " + name, func(n int) string {
			_, p := someone(n)
			return "/identity/find?q=" + url.QueryEscape(by(p))
		}})
	}
	search("name", func(p care.Person) string { return p.Name })
	search("family name", func(p care.Person) string { return string([]rune(p.Name)[:1]) })
	search("pinyin", func(p care.Person) string { return p.Keys[1] })
	search("initials", func(p care.Person) string { return p.Keys[len(p.Keys)-2] })
	search("last four", func(p care.Person) string { return p.Last4 })
	search("card", func(p care.Person) string { return p.Document.Number })
	search("phone", func(p care.Person) string { return p.Phone })
	out = append(out, opened{"find by station", func(n int) string { return "/identity/find?home=" + string(c.stations[n%len(c.stations)].Site) }})
	for _, s := range roster.Services() {
		for _, p := range s.Pages {
			before, after, of := strings.Cut(p.Path, "{person}")
			switch {
			case !p.Channels.Has(care.Portal) || p.Template == "":
			case of && after == "":
				out = append(out, opened{p.Path, func(n int) string { id, _ := someone(n); return before + string(id) }})
			case !strings.Contains(p.Path, "{"):
				out = append(out, opened{p.Path, func(int) string { return p.Path }})
			}
		}
	}
	return out
}

// open opens a page again and again, as the first who may.
func (r *run) open(desks map[string]*counter, logins []string, p opened) (times []time.Duration, err error) {
	for _, login := range logins {
		if status, err := desks[login].get(r.ctx, p.path(0)); err != nil {
			return nil, err
		} else if status != http.StatusOK {
			continue
		}
		for n := range pageOpenings {
			began := time.Now()
			status, err := desks[login].get(r.ctx, p.path(n+1))
			if err != nil || status != http.StatusOK {
				return nil, fmt.Errorf("the %s is answered %d %w", login, status, err)
			}
			times = append(times, time.Since(began))
		}
		return times, nil
	}
	return nil, nil
}

// get reads a page to its end.
func (c *counter) get(ctx context.Context, path string) (status int, err error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, c.portal+path, nil)
	if err != nil {
		return 0, err
	}
	a, err := c.Do(req)
	if err != nil {
		return 0, err
	}
	defer a.Body.Close()
	_, err = io.Copy(io.Discard, a.Body)
	return a.StatusCode, err
}
