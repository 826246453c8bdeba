package clinic

import (
	"context"
	"fmt"
	"time"

	"xiangyi/cmd/internal/demo"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// Pages are a roster's routes and templates, which any number of Stations share.
type Pages struct{ simulator *Simulator }

// NewPages loads them.
func NewPages(services []care.Service) (*Pages, error) {
	s := &Simulator{origin: &world{services: services}, routes: routesOf(services)}
	if err := s.loadScreens(); err != nil {
		return nil, fmt.Errorf("load the pages: %w", err)
	}
	return &Pages{s}, nil
}

// Station plays the simulator's cases at a station that the caller runs and replicates, to put load on a real county.
// Its doctor takes each visit to its usual end. Nobody explores, and no invariant is checked.
type Station struct {
	Pages  *Pages
	Site   protocol.Site
	Doctor care.Actor
	Store  protocol.Store
	Engine *care.Engine // with the roster of demo.WithSigningPasswords
	Now    func() time.Time
}

// Patient is a registered resident.
type Patient struct {
	care.Actor
	card int // for demo.Card
}

// Register enters the resident with the n-th sample card, and their consents.
func (s *Station) Register(ctx context.Context, n int) (Patient, error) {
	who, err := demo.Villager(ctx, s.Engine, villager(n))
	if err != nil {
		return Patient{}, fmt.Errorf("register a resident at %s: %w", s.Site, err)
	}
	return Patient{who, villager(n)}, nil
}

// Stock receives one batch of each product, which is enough for some hundred visits.
func (s *Station) Stock(ctx context.Context) error {
	for _, p := range sampleProducts {
		packs := 900
		if p.perPack == 1 {
			packs = 9000
		}
		_, err := s.do(ctx, s.Doctor, "prescription.stock-in", input{
			"place":    s.Site,
			"medicine": p.id,
			"batch":    "LONG",
			"expires":  s.Now().AddDate(0, 0, 400).Format(time.DateOnly),
			"made":     s.Now().AddDate(-1, 0, 0).Format(time.DateOnly),
			"packs":    packs,
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// CloseTill has the doctor count the drawer, if anything was taken.
func (s *Station) CloseTill(ctx context.Context) error {
	till, err := readAt(ctx, s, billing.TillKind, billing.TillRef(s.Site, s.Doctor.ID).ID)
	if err != nil {
		return err
	}
	if till.Entries == 0 {
		return nil
	}
	counted := fen(till.In - till.Out).String()
	_, err = s.do(ctx, s.Doctor, "payment.close-till", input{"entries": till.Entries, "counted": counted})
	return err
}

// play is a run without a model, for its pages and forms.
func (s *Station) play(ctx context.Context) *run {
	return &run{Simulator: s.Pages.simulator, world: &world{ctx: ctx, now: s.Now().In(care.Zone)}}
}

func (s *Station) site() *site { return &site{name: s.Site, place: care.AtStation, engine: s.Engine} }

func (s *Station) do(ctx context.Context, who care.Actor, name protocol.ActionName, in input) (care.ID, error) {
	id, err := s.play(ctx).do(s.site(), who, name, in)
	if err != nil {
		return "", fmt.Errorf("%s at %s: %w", name, s.Site, err)
	}
	return id, nil
}

// open renders one of the doctor's pages.
func (s *Station) open(ctx context.Context, address string) (*page, error) {
	p := &page{user: user{s.Doctor, s.site()}, address: address}
	if err := s.play(ctx).render(p); err != nil {
		return nil, fmt.Errorf("open %s at %s: %w", address, s.Site, err)
	}
	return p, nil
}

// submit posts a form, gives what refusals ask for, and returns the ID of the record that it is about.
func (s *Station) submit(ctx context.Context, f *form, d dice) (care.ID, error) {
	for {
		answer, err := s.play(ctx).submit(f, fmt.Sprint(s.Site, "-", s.Store.Last(), "-", uint32(d)))
		if err == nil {
			return answer.About.ID, nil
		}
		refusal, refused := protocol.AsRefusal(err)
		if !refused || !f.supply(refusal.Field, d) {
			return "", fmt.Errorf("%s at %s: %w", f.action, s.Site, err)
		}
	}
}

// await returns when the station's records meet a condition.
func (s *Station) await(ctx context.Context, met func(protocol.Reader) (bool, error)) error {
	for {
		seen, done := s.Store.Last(), false
		err := s.Store.View(ctx, func(r protocol.Reader) (err error) {
			done, err = met(r)
			return err
		})
		if err != nil {
			return err
		}
		if done {
			return nil
		}
		if _, err := s.Store.Next(ctx, seen, 1, nil); err != nil {
			return err
		}
	}
}

// readAt gives the zero value for a record that the station lacks.
func readAt[T any](ctx context.Context, s *Station, c care.Collection[T], id care.ID) (v T, err error) {
	err = s.Store.View(ctx, func(r protocol.Reader) (err error) {
		v, err = care.ReadOrNone(r, c, id)
		return err
	})
	if err != nil {
		return v, fmt.Errorf("read %s at %s: %w", c.Kind().Kind, s.Site, err)
	}
	return v, nil
}
