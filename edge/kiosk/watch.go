package kiosk

import (
	"context"
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/host/door"
)

// faultPause is how long a reader that cannot be read is left alone.
const faultPause = time.Second

// watchReader signs in who lays a card down, once, and signs out when it is
// taken away. A card that stays after its session ended opens nothing: it must
// be lifted first, since the next person may stand before it.
func (k *Kiosk) watchReader(ctx context.Context) error {
	if k.Reader == nil {
		<-ctx.Done()
		return ctx.Err()
	}
	lying := false
	for {
		card, present, err := k.Reader.Poll(ctx)
		switch {
		case ctx.Err() != nil:
			return ctx.Err()
		case err != nil:
			if err := protocol.Pause(ctx, faultPause); err != nil {
				return err
			}
		case present && card.Number != "":
			lying = true
			if err := k.enter(ctx, card); err != nil {
				return err
			}
		case present:
			lying = true
		case lying && k.Reader.Senses():
			lying = false
			k.endSignIn(care.ByCard)
		}
	}
}

// enter signs a card in. What the disk does not take now is tried again while
// the person waits.
func (k *Kiosk) enter(ctx context.Context, card identity.Card) error {
	for try := 0; ; try++ {
		s, err := identity.ByCard(ctx, k.Engine, k.Web.Terminal, card)
		refusal, refused := protocol.AsRefusal(err)
		switch {
		case err == nil:
			k.admit(s)
			return nil
		case refused:
			k.refused(refusal)
			return nil
		case try == 3:
			k.Log.Error("card sign-in failed", "err", err)
			k.refused(protocol.Refuse("trouble", "这一步没有办成。请稍等再试，或请村医帮忙。"))
			return nil
		}
		if err := protocol.Pause(ctx, faultPause); err != nil {
			return err
		}
	}
}

// endSignIn ends the session, or the arrival, that rests on a method: the card is gone, or the doctor closed the kiosk.
func (k *Kiosk) endSignIn(method protocol.Method) {
	k.mu.Lock()
	signedIn := k.current.Actor.Method == method
	if method == care.ByCard {
		k.unseen = nil
	}
	if k.arrived != nil && k.arrived.Actor.Method == method {
		k.arrived = nil
	}
	k.mu.Unlock()
	if signedIn {
		k.endCurrent()
	}
	k.mu.Lock()
	k.tell()
	k.mu.Unlock()
}

// watchDoctor opens the screen for whom the doctor vouches, and passes on how
// far a call came.
func (k *Kiosk) watchDoctor(ctx context.Context) error {
	watcher := protocol.NewWatcher(k.Web.Store)
	if err := k.openIfWanted(ctx); err != nil {
		return err
	}
	for {
		if err := watcher.Wait(ctx, touchesScreen); err != nil {
			return err
		}
		if err := k.openIfWanted(ctx); err != nil {
			return err
		}
		k.mu.Lock()
		k.tell()
		k.mu.Unlock()
	}
}

func touchesScreen(c *protocol.Change) bool {
	return slices.ContainsFunc(c.Writes, func(w protocol.Write) bool {
		return slices.Contains([]protocol.Kind{identity.KindKiosk, identity.KindTrait, care.KindConsent}, w.Ref.Kind)
	})
}

func (k *Kiosk) openIfWanted(ctx context.Context) error {
	state, err := identity.State(ctx, k.Engine, k.Web.Terminal)
	if err != nil {
		return ignoreRefusal(err)
	}
	if !state.Wanted {
		if !state.Open {
			k.endSignIn(care.ByDoctor)
		}
		return nil
	}
	s, err := identity.ByDoctor(ctx, k.Engine, k.Web.Terminal)
	if err != nil {
		return ignoreRefusal(err)
	}
	k.admit(s)
	return nil
}

// watchArrivals forgets who was recognised and did not come. What the doctor
// opened for them is closed, or the screen would be theirs for hours.
func (k *Kiosk) watchArrivals(ctx context.Context) error {
	for {
		k.mu.Lock()
		news, s, until := k.news, k.arrived, k.until
		k.mu.Unlock()
		t := time.NewTimer(max(until.Sub(k.Web.Now()), 0))
		lapsed := t.C
		if s == nil {
			lapsed = nil
		}
		select {
		case <-ctx.Done():
		case <-news:
		case <-lapsed:
			k.forget(s)
		}
		t.Stop()
		if ctx.Err() != nil {
			return ctx.Err()
		}
	}
}

func (k *Kiosk) forget(s *identity.Session) {
	k.mu.Lock()
	late := k.arrived == s
	if late {
		k.arrived = nil
	}
	k.mu.Unlock()
	if late {
		k.closeDoctors(door.Session(*s))
	}
}

// ignoreRefusal lets a wish that lapsed meanwhile be.
func ignoreRefusal(err error) error {
	if _, refused := protocol.AsRefusal(err); refused || errors.Is(err, protocol.ErrNotFound) {
		return nil
	}
	return err
}
