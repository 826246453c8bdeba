package care

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"time"

	"xiangyi/protocol"
)

// Show runs a view, and puts on record that it was seen before it answers. The
// record says whose data it was and how many records, not what they said.
func (e *Engine) Show(ctx context.Context, r Request) (any, error) {
	s, err := e.look(ctx, r)
	if err != nil {
		return nil, err
	}
	return s.body, e.audit(ctx, &s)
}

// ShowWhile is Show for whoever has work to do with what is shown, such as drawing a page: that goes
// on while the journal syncs the record. Nothing of it may leave before ShowWhile has returned well.
// The head is nil where the page is not a clinician's about one person.
func (e *Engine) ShowWhile(ctx context.Context, r Request, draw func(body any, head Banner)) error {
	s, err := e.look(ctx, r)
	if err != nil {
		return err
	}
	noted := make(chan error, 1)
	if s.order == nil {
		noted <- nil
	} else {
		go func() { noted <- e.audit(ctx, &s) }()
	}
	draw(s.body, s.head)
	return <-noted
}

// sight is what one look showed.
type sight struct {
	body  any
	head  Banner
	order *protocol.Order // to be put on record about it; nil when nobody's data were seen, or nothing new

	reads  *Reads        // of a page that stands open
	covers *auditedFacts // for reads, once order is on record
}

// look runs a view. A refusal is on record when it returns.
func (e *Engine) look(ctx context.Context, r Request) (out sight, err error) {
	v, ok := e.views[r.Name]
	if !ok || v.Place != 0 && v.Place&e.place == 0 {
		return out, protocol.Refuse("no-such-view", "没有这个页面")
	}
	order := protocol.Order{Actor: r.Actor, Action: v.Name, Purpose: v.Purpose, Lane: protocol.Administrative}
	order.Actor.Under = ""
	in, malformed := decodeInput(v.input, r.Input)
	if s, ok := in.(Subjected); ok {
		order.Subject = s.Subject()
	}
	var look *Look
	var today time.Time
	err = e.store.View(ctx, func(rd protocol.Reader) error {
		s, named := e.begin(rd), namedIDs(nil, reflect.ValueOf(in))
		s.live = e.liveReads(ctx, rd, r.Actor, order.Subject)
		look = s.forView(&v, r.Actor, named)
		look.subject, today = order.Subject, Today(rd)
		all := look.beneath(ruleClearance)
		err := v.admits(all, r.Actor)
		if err == nil && !allowed(v.Roles, Visitor) {
			err = look.guard.limitReach(v.Name, named)
		}
		if err == nil {
			err = malformed
		}
		if err == nil {
			err = mayTouch(all, r.Actor, order.Subject, checked(in), func() error { return look.agreed(order.Subject, v.Consent) })
		}
		if err != nil {
			return err
		}
		look.applyClearance(&v)
		if out.body, err = v.run(look, in); err != nil {
			return look.retractions.explain(r.Actor, err)
		}
		if look.download != nil {
			if _, onlyDownloads := out.body.(File); !onlyDownloads { // such a view's name says so already
				order.Action += ExportSuffix
			}
			out.body = *look.download
		}
		return e.complete(ctx, &out, &v, look)
	})
	if refusal, ok := protocol.AsRefusal(err); ok {
		return sight{}, errors.Join(err, e.note(ctx, order, protocol.Refused, refusal.Code))
	}
	if err != nil {
		return sight{}, fmt.Errorf("%s: %w", v.Name, err)
	}
	if err := look.auditWards(ctx); err != nil {
		return sight{}, err
	}
	if e.trace != nil {
		e.trace(r, Answer{})
	}
	if v.Personal || look.download != nil {
		out.order = look.audited(order)
	}
	if out.order != nil && look.live != nil && look.download == nil {
		out.reads, out.covers = look.live.reads, look.newFacts(*out.order, today)
		if out.covers == nil {
			out.order = nil
		}
	}
	return out, nil
}

// forView makes the Look of a request that has just begun. Its clearance is applied once the viewer is admitted.
func (s RequestScope) forView(v *View, who protocol.Actor, named []ID) *Look {
	e := s.engine
	s = s.withRetractions(hidingFor(who, v.Purpose, true), named).withLinks(e.indexes)
	l := NewLook(s.withGuard(e.policy.guard(s.without(ruleRetractions), who, v.Name, v.Purpose)), who)
	l.roster = e.roster
	return l
}

// complete counts the people whom a view has shown, adds the patient banner, and tells the host what it needs for the page.
func (e *Engine) complete(ctx context.Context, out *sight, v *View, look *Look) (err error) {
	if v.Personal {
		out.body, err = e.today.count(look.store, look, out.body, v.NeverBulk)
		if err != nil {
			return err
		}
		out.head, err = look.guardedHead()
		if err != nil {
			return err
		}
	}
	if err := look.reportLimit(ctx); err != nil {
		return err
	}
	return look.reportOwn(ctx)
}

// admits checks the viewer, before anything that they sent.
func (v *View) admits(r protocol.Reader, who protocol.Actor) error {
	if err := mayEnter(who, v.Roles, v.Assured, v.WithoutFactor); err != nil {
		return err
	}
	if err := inOffice(r, who); err != nil {
		return err
	}
	if err := signedInStill(r, who); err != nil {
		return err
	}
	return MayStandFor(r, who, v.Roles, v.Errand)
}

func (e *Engine) note(ctx context.Context, o protocol.Order, out protocol.Outcome, code protocol.Code) error {
	_, err := e.store.Note(ctx, o, out, code)
	if errors.Is(err, protocol.ErrNotLeader) && e.leader != nil {
		return e.leader.Note(ctx, o, out, code)
	}
	return err
}
