package story

import (
	"context"
	"fmt"
	"slices"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/outsider"
	"xiangyi/cmd/sandbox/peer/hospital"
	"xiangyi/cmd/sandbox/peer/line"
	"xiangyi/cmd/sandbox/peer/paper"
)

// Stage lends the story's villager at station A, and its checks, to other scripted runs.
type Stage struct{ t *tale }

// NewStage needs a county that is ready.
func NewStage(c *county.County) (Stage, error) {
	t, err := newTale(c)
	return Stage{t}, err
}

// AtB is a stage on which station B and one of its residents take the places of A and the villager. It shares the
// browsers with s.
func (s Stage) AtB() Stage {
	t := *s.t
	t.a, t.b, t.atA, t.atB = t.b, t.a, t.atB, t.atA
	t.cards, t.phone = slices.Clone(t.cards), "13800138002"
	t.cards[villager], t.cards[farOne] = t.cards[farOne], t.cards[villager]
	return Stage{&t}
}

// Close ends the browsers' connections.
func (s Stage) Close() { s.t.close() }

// Register signs the villager in by card for the first time, with all consents and a phone number.
func (s Stage) Register(ctx context.Context) (detail string, err error) { return signIn(ctx, s.t) }

// Person is the registered villager's ID.
func (s Stage) Person() string { return s.t.person(villager) }

// Card is their identity card.
func (s Stage) Card() county.Card { return s.t.cards[villager] }

// PhoneNumber is theirs.
func (s Stage) PhoneNumber() string { return s.t.phone }

// Kiosk is A's kiosk with the villager signed in.
func (s Stage) Kiosk(ctx context.Context) (*outsider.Browser, error) {
	return s.t.atA, s.t.signed(ctx, s.t.a, villager)
}

// Measure takes the villager's blood pressure with A's cuff, and returns the systolic value.
func (s Stage) Measure(ctx context.Context) (string, error) {
	if _, err := s.t.startMeasuring(ctx); err != nil {
		return "", err
	}
	return systolic, s.t.measure(ctx)
}

// FreeSlot waits until a department's pages offer a slot that the hospital keeps for the county, and returns the
// address of the latest day's first.
func (s Stage) FreeSlot(ctx context.Context, b *outsider.Browser, department string) (address string, err error) {
	err = outsider.Until(ctx, func() error {
		kept, err := s.t.kept(ctx)
		if err != nil {
			return err
		}
		sessions, err := sessionsOf(ctx, b, department)
		if err != nil {
			return err
		}
		for _, session := range slices.Backward(sessions) {
			free, _, err := slotsOn(ctx, b, sessionPath+session)
			if err != nil {
				return err
			}
			if len(free) > 0 && kept[free[0]] {
				address = slotPath + free[0]
				return nil
			}
		}
		return fmt.Errorf("%s has no free slot in %d sessions", department, len(sessions))
	})
	return address, err
}

// Booked waits until the hospital holds a booking, exactly once.
func (s Stage) Booked(ctx context.Context, id string) error { return s.t.settled(ctx, []string{id}) }

// Slip waits until A has printed a slip with all the words.
func (s Stage) Slip(ctx context.Context, words ...string) error {
	_, err := s.t.slipWith(ctx, 0, words...)
	return err
}

// PrintReport prints the report that is open at A's kiosk, and checks the paper.
func (s Stage) PrintReport(ctx context.Context, p *outsider.Page, r hospital.Report) error {
	before, err := outsider.Ask[[]paper.Document](ctx, string(s.t.a.Paper.Admin), "/pages")
	if err != nil {
		return err
	}
	return s.t.printReport(ctx, p, r, len(before))
}

// SetLine shapes A's uplink.
func (s Stage) SetLine(ctx context.Context, to line.Settings) error {
	return s.t.setLine(ctx, s.t.a, to)
}

// Cut takes A's uplink down, and waits until the station has noticed.
func (s Stage) Cut(ctx context.Context) error {
	_, err := cut(ctx, s.t)
	return err
}

// Restore brings it back, and waits until nothing is left to send.
func (s Stage) Restore(ctx context.Context) error {
	if err := s.SetLine(ctx, line.Settings{}); err != nil {
		return err
	}
	return s.t.caughtUp(ctx)
}

// Leader names the leading node, unless that is except.
func (s Stage) Leader(ctx context.Context, except county.Name) (county.Name, bool) {
	return s.t.leader(ctx, except)
}

// Converged waits for equal digests everywhere, and verifies the stations' journals.
func (s Stage) Converged(ctx context.Context) (detail string, err error) { return allEqual(ctx, s.t) }
