package kiosk

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"time"

	"xiangyi/devices"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/identity"
)

// Times of an instrument that knows people by a finger or a face.
const (
	lookFor   = time.Minute      // after a page was opened that waits for somebody
	glance    = 2 * time.Second  // of one look: who leaves the page is looked at no longer
	enrolFor  = 40 * time.Second // for somebody to be enrolled
	errandsIn = time.Minute      // until an instrument that did not answer is asked again
)

// ServeHTTP implements http.Handler. It notes to which page the screen is turned:
// what a page fetches by itself turns none.
func (k *Kiosk) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	accepts := r.Header.Get("Accept")
	if r.Method == http.MethodGet && !strings.HasPrefix(r.URL.Path, "/live/") && (accepts == "" || strings.Contains(accepts, "text/html")) {
		k.turned(r.URL.Path)
	}
	k.serveWithoutDownloads(w, r)
}

// turned: an instrument looks only while somebody chose it, and any other page
// ends that.
func (k *Kiosk) turned(path string) {
	wanted, asks := strings.CutPrefix(path, identity.TraitPath(""))
	if !asks {
		wanted = ""
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	k.unseen, k.scanned = nil, ""
	k.looking, k.lookUntil = protocol.Method(wanted), k.Web.Now().Add(lookFor)
	if asks {
		k.tell()
	}
}

func (k *Kiosk) looksBy(m protocol.Method) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.looking == m && k.Web.Now().Before(k.lookUntil)
}

// sense puts on record by what this screen can know people.
func (k *Kiosk) sense() {
	in := identity.Sensing{Terminal: k.Web.Terminal}
	for _, m := range []protocol.Method{care.ByFinger, care.ByFace} {
		if k.Knows[m] != nil {
			in.Methods = append(in.Methods, string(m))
		}
	}
	k.machine("identity.sense", in)
}

// watchTrait serves one instrument: it enrols and forgets whom the records name,
// and signs in whom it knows while the page for it stands open.
func (k *Kiosk) watchTrait(ctx context.Context, m protocol.Method, r devices.Recogniser) error {
	defer r.Close() // the station ends
	for {
		news := k.hear()
		again := k.errands(ctx, m, r)
		if k.looksBy(m) {
			k.recognise(ctx, m, r)
			continue
		}
		later := time.NewTimer(errandsIn)
		if !again {
			later.Stop()
		}
		select {
		case <-ctx.Done():
		case <-news:
		case <-later.C:
		}
		later.Stop()
		if ctx.Err() != nil {
			return ctx.Err()
		}
	}
}

// errands does what the records want of an instrument. again: some is left.
func (k *Kiosk) errands(ctx context.Context, m protocol.Method, r devices.Recogniser) (again bool) {
	all, err := identity.Errands(ctx, k.Engine, k.Web.Terminal)
	if err != nil {
		k.Log.Warn("what instruments are to do cannot be read", "err", err)
		return true
	}
	for _, e := range all {
		if e.Method != m {
			continue
		}
		why := protocol.Code("")
		if e.Forget {
			if err := r.Forget(ctx, e.Place); err != nil {
				k.Log.Warn("an instrument did not forget", "method", string(m), "err", err)
				again = true
				continue
			}
		} else {
			try, cancel := context.WithTimeout(ctx, enrolFor)
			why = k.whyNot(m, r.Enrol(try, e.Place))
			cancel()
		}
		if ctx.Err() != nil {
			return false
		}
		if err := e.Done(ctx, k.Engine, k.Web.Terminal, why); err != nil {
			k.Log.Warn("what an instrument did is not on record", "method", string(m), "err", err)
			again = true
		}
	}
	return again
}

// whyNot names why somebody was not enrolled; empty when they were.
func (k *Kiosk) whyNot(m protocol.Method, err error) protocol.Code {
	switch {
	case err == nil:
		return ""
	case errors.Is(err, devices.ErrKnown):
		return "known"
	case errors.Is(err, devices.ErrFull):
		return "full"
	case devices.Unrecognised(err):
		return "unclear"
	case errors.Is(err, context.DeadlineExceeded):
		return "nobody"
	}
	k.Log.Warn("an instrument did not enrol", "method", string(m), "err", err)
	return "trouble"
}

// recognise looks once. Who went on to another page meanwhile is not signed in by
// a glance.
func (k *Kiosk) recognise(ctx context.Context, m protocol.Method, r devices.Recogniser) {
	try, cancel := context.WithTimeout(ctx, glance)
	defer cancel()
	place, err := r.Identify(try)
	if !k.looksBy(m) || ctx.Err() != nil || errors.Is(err, context.DeadlineExceeded) {
		return
	}
	switch {
	case devices.Unrecognised(err):
		k.sees(identity.Unseen())
		return
	case err != nil:
		k.Log.Warn("an instrument did not look", "method", string(m), "err", err)
		k.sees(identity.Mute())
		return
	}
	s, err := identity.ByTrait(ctx, k.Engine, k.Web.Terminal, m, place)
	if refusal, refused := protocol.AsRefusal(err); refused {
		k.sees(refusal)
		return
	}
	if err != nil {
		k.Log.Error("sign-in failed", "method", string(m), "err", err)
		k.sees(protocol.Refuse("trouble", "这一步没有办成。请稍等再试，或请村医帮忙。").Offer("/identity/signin"))
		return
	}
	k.sees(nil)
	k.admit(s)
}

// sees ends a look, and says on the open page why it opened nothing.
func (k *Kiosk) sees(r *protocol.Refusal) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.looking, k.unseen = "", r
	k.tell()
}
