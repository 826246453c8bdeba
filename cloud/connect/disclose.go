package connect

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"sync"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/operations/delivery"
)

// Cancelling is a Letter that may only cancel or withdraw what the external system was sent before. The disclosure rule
// stops every other letter.
type Cancelling interface{ Cancels() bool }

// withheldWords are the reasons that staff read. Protection has none: a row would point to the protected visit.
var withheldWords = map[parts.Withholding]string{
	disclosure.ConsentWithdrawn: "居民已撤回同意，再次同意后自动传送",
	disclosure.ConsentMissing:   "居民尚未同意，同意后自动传送",
	disclosure.Erased:           "居民的删除请求已批准",
	disclosure.Unsigned:         "病历尚未签名，请记录人签名，签名后自动传送",
	disclosure.Misfiled:         "登记的姓名与证件号不符，请卫生站核实。确是同一人的，刷身份证或跨站调档后自动传送",
}

func (l *Loop) recipient() care.ID { return cmp.Or(l.Partner, care.ID(l.Connector.Name())) }

func (l *Loop) decide(r protocol.Reader, rec disclosure.Record) (disclosure.Decision, error) {
	to, err := disclosure.RecipientOf(r, l.recipient())
	if err != nil {
		return disclosure.Decision{}, err
	}
	return disclosure.Decide(r, to, rec)
}

// screen is the reason, if any, for which a letter must not leave.
func (l *Loop) screen(r protocol.Reader, it Item, letter Letter) (parts.Withholding, error) {
	if c, ok := letter.(Cancelling); ok && c.Cancels() {
		unknown, err := l.keptBack(r, it.Ref)
		if err != nil {
			return "", err
		}
		if !unknown {
			return "", nil
		}
	}
	decision, err := l.decide(r, disclosure.Record{Ref: it.Ref, Subject: it.Subject})
	return decision.Reason, err
}

// keptBack reports whether a record was withheld and never went out, so that its cancellation would disclose it.
func (l *Loop) keptBack(r protocol.Reader, about protocol.Ref) (withheld bool, err error) {
	all, err := care.Deliveries(r, about)
	for _, d := range all {
		switch {
		case d.To != l.Connector.Name():
		case d.Tries > 0, d.State == care.DeliveryAcknowledged:
			return false, err
		case d.State == delivery.Withheld:
			withheld = true
		}
	}
	return withheld, err
}

// withhold records that an item stays in the county.
func (l *Loop) withhold(ctx context.Context, w *work, state care.DeliveryState) error {
	if w.lost && ClassOf(l, w.Ref.Kind) != nil { // the document's next version must replace what may have arrived
		return l.mark(ctx, w, delivery.Mark{State: care.DeliveryInDoubt, Reason: doubtWords})
	}
	if withheldWords[w.withheld] == "" { // the totals count it, and its release queues it anew
		return l.nothingLeft(ctx, w, state)
	}
	l.withheld.add(w.Subject, care.DeliveryRef(l.Connector.Name(), w.Rev))
	if err := l.mark(ctx, w, delivery.Mark{State: delivery.Withheld, Reason: withheldWords[w.withheld]}); err != nil {
		return err
	}
	if w.batched { // Loop.committed goes on from here
		return nil
	}
	return l.release(ctx, &protocol.Write{Subject: w.Subject}) // a consent or signature may have passed while this item was in flight
}

// withheldIndex finds a resident's withheld deliveries, which the store does not index by person. It may name more.
type withheldIndex struct {
	mu       sync.Mutex
	byPerson map[care.ID]map[protocol.Ref]bool
}

func (x *withheldIndex) add(person care.ID, ref protocol.Ref) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.byPerson[person] == nil {
		x.byPerson[person] = map[protocol.Ref]bool{}
	}
	x.byPerson[person][ref] = true
}

func (x *withheldIndex) remove(person care.ID, ref protocol.Ref) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if delete(x.byPerson[person], ref); len(x.byPerson[person]) == 0 {
		delete(x.byPerson, person)
	}
}

func (x *withheldIndex) empty() bool {
	x.mu.Lock()
	defer x.mu.Unlock()
	return len(x.byPerson) == 0
}

func (x *withheldIndex) of(persons []care.ID) (refs []protocol.Ref) {
	x.mu.Lock()
	defer x.mu.Unlock()
	for _, person := range persons {
		refs = slices.AppendSeq(refs, maps.Keys(x.byPerson[person]))
	}
	return refs
}

// takeReleases queues the writes after which withheld items may leave: a resident's decision, a new legal basis, a
// note's signature or correction, or what settles a contested name.
func (l *Loop) takeReleases(it *protocol.Item) {
	if l.withheld.empty() { // what still waits is decided when it is sent
		return
	}
	for n := range it.Change.Writes {
		w := &it.Change.Writes[n]
		ofNote := disclosure.SignedNote(w) != "" || w.Ref.Kind == chart.KindVisitNote && len(w.Parents) > 0
		ofName := w.Ref.Kind == care.KindStationAccess || w.Ref.Kind == care.KindResident && len(w.Parents) > 0
		if ofNote || ofName || slices.Contains(disclosure.ResidentKinds, w.Ref.Kind) || w.Ref == care.UseKind.Ref(l.recipient()) {
			item := Item{Cursor: it.Cursor, Rev: it.Change.Rev(n), Ref: w.Ref, Subject: w.Subject}
			l.waiting = append(l.waiting, &work{Item: item, cause: w, by: it.Change.Position})
		}
	}
}

// attendRelease works off a cause after which withheld items may leave. A single document that can leave now, such as a
// note that was just signed, takes the cause's place and needs no "pending" mark. A restart finds it among the withheld.
func (l *Loop) attendRelease(ctx context.Context, w *work) (done bool, err error) {
	due, err := l.releasable(ctx, w.cause)
	if err != nil {
		return false, err
	}
	oneDocument := len(due) == 1 && due[0].Subject == w.Subject && ClassOf(l, due[0].Ref.Kind) != nil
	if !oneDocument || l.reach(ctx) != nil {
		return true, l.queueAgain(ctx, due)
	}
	due[0].Cursor = w.Cursor
	w.Item, w.cause, w.released, w.since = due[0], nil, true, l.Now()
	l.withheld.remove(w.Subject, care.DeliveryRef(l.Connector.Name(), w.Rev))
	return l.attend(ctx, w)
}

// release queues again the withheld items that a cause concerns and that may now leave.
func (l *Loop) release(ctx context.Context, cause *protocol.Write) error {
	due, err := l.releasable(ctx, cause)
	if err != nil {
		return err
	}
	return l.queueAgain(ctx, due)
}

func (l *Loop) queueAgain(ctx context.Context, due []Item) error {
	for _, it := range due {
		if err := l.mark(ctx, &work{Item: it}, delivery.Mark{State: care.DeliveryPending}); err != nil {
			return err
		}
		l.withheld.remove(it.Subject, care.DeliveryRef(l.Connector.Name(), it.Rev))
	}
	return nil
}

// releasable lists them in their order. Without a cause it looks at all withheld items.
func (l *Loop) releasable(ctx context.Context, cause *protocol.Write) (items []Item, err error) {
	var due []care.Found[care.Delivery]
	err = View(ctx, l.Store, l.Engine, func(r protocol.Reader) error {
		found, err := l.withheldItems(r, cause)
		if err != nil {
			return err
		}
		for _, f := range found {
			l.withheld.add(f.Head().Subject, f.Ref)
			stays, err := l.staysWithheld(r, &f.Value, f.Head().Subject)
			if err != nil {
				return err
			}
			if !stays {
				due = append(due, f)
			}
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	slices.SortFunc(due, func(a, b care.Found[care.Delivery]) int { return cmp.Compare(a.Head().HLC, b.Head().HLC) })
	for _, f := range due {
		rev, err := protocol.ParseRev(f.Value.Source)
		if err != nil {
			return nil, err
		}
		items = append(items, Item{Rev: rev, Ref: f.Value.About, Subject: f.Head().Subject})
	}
	return items, nil
}

// staysWithheld is false once the reason has changed, or a later revision of a note has its own delivery.
func (l *Loop) staysWithheld(r protocol.Reader, d *care.Delivery, subject care.ID) (bool, error) {
	if d.About.Kind == chart.KindVisitNote && d.Resends == "" {
		history, err := r.History(d.About)
		if errors.Is(err, protocol.ErrNotFound) { // destroyed
			return true, nil
		}
		if err != nil {
			return false, err
		}
		if history[len(history)-1].Rev.String() != d.Source {
			return false, nil
		}
	}
	decision, err := l.decide(r, disclosure.Record{Ref: d.About, Subject: subject})
	return withheldWords[decision.Reason] == d.Reason, err
}

func (l *Loop) withheldItems(r protocol.Reader, cause *protocol.Write) (found []care.Found[care.Delivery], err error) {
	if cause == nil || cause.Subject == "" {
		match := []string{l.Connector.Name(), string(delivery.Withheld)}
		return care.All(r, care.DeliveryKind, care.DeliveriesByState.Where(match...))
	}
	persons, err := care.Names(r, cause.Subject)
	if err != nil {
		return nil, err
	}
	if cause.Ref.Kind == care.KindSame && !slices.Contains(persons, cause.Ref.ID) { // the record that an unlinking set free
		persons = append(slices.Clip(persons), cause.Ref.ID)
	}
	for _, ref := range l.withheld.of(persons) {
		d, rec, err := care.Read(r, care.DeliveryKind, ref.ID)
		if errors.Is(err, protocol.ErrNotFound) {
			continue
		}
		if err != nil {
			return nil, err
		}
		if d.State == delivery.Withheld {
			found = append(found, care.Found[care.Delivery]{Record: rec, Value: d})
		}
	}
	return found, nil
}
