package care

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"time"

	"xiangyi/protocol"
)

// Request asks for one action or one view.
type Request struct {
	Actor protocol.Actor      `json:"actor"`
	Name  protocol.ActionName `json:"name"`
	Input []byte              `json:"input,omitempty"` // JSON object
	Key   string              `json:"key,omitempty"`   // idempotency key of an action
	Basis *EditBasis          `json:"basis,omitempty"` // of a stamped EditForm

	// At is the time of care of an action that was recorded earlier, away from any site. It is the action's Now, while
	// access is checked at the real time, which the Change names. Zero is now. No form sets it.
	At time.Time `json:"at,omitzero"`
}

// Answer is how an action went.
type Answer struct {
	Change protocol.Position `json:"change"`
	About  protocol.Ref      `json:"about"` // the record it is about: the first that it wrote
	Repeat bool              `json:"repeat"`
	Under  ID                `json:"under,omitempty"` // the new mark of who changed how they sign in (WayIn): their session goes on under it
	Asks   ID                `json:"asks,omitempty"`  // the Screening whose question the resident must answer next

	Untimed bool `json:"untimed,omitzero"` // leaving that question opens nothing
}

// Leader runs requests where writing is possible, when it is not here. In the
// county it is the raft leader; a station has none.
type Leader interface {
	Do(ctx context.Context, r Request) (Answer, error)
	Note(ctx context.Context, o protocol.Order, out protocol.Outcome, code protocol.Code) error
}

// Engine is the only door to the records: role, consent, idempotency key,
// commit. It is safe for concurrent use.
type Engine struct {
	store   protocol.Store
	place   Place
	leader  Leader
	roster  []Service
	actions map[protocol.ActionName]Action
	views   map[protocol.ActionName]View
	indexes map[protocol.Kind][]protocol.Index
	today   tallies
	policy  *policy
	trace   func(Request, Answer)

	serial        uint64 // tells its derived values from those of the process's other engines
	reportDerived func(error)

	retractable map[protocol.Kind]*Retractable
	kinds       map[protocol.Kind]*Kind
	derivations []Derivation
	taskTypes   TaskTypes
	taskCloser  Derivation
	editForms   map[protocol.ActionName]EditForm
}

// NewEngine makes the door of one host. leader may be nil.
func NewEngine(store protocol.Store, place Place, leader Leader, roster []Service) (*Engine, error) {
	if err := Check(roster); err != nil {
		return nil, err
	}
	e := &Engine{store: store, place: place, leader: leader, roster: roster,
		actions: map[protocol.ActionName]Action{}, views: map[protocol.ActionName]View{}, indexes: map[protocol.Kind][]protocol.Index{}}
	e.kinds = map[protocol.Kind]*Kind{}
	for _, k := range AllKinds(roster) {
		e.indexes[k.Kind], e.kinds[k.Kind] = k.Indexes, &k
	}
	e.today.of, e.policy = map[ID]*tally{}, newPolicy(roster, e.indexes)
	e.serial = engineSerials.Add(1)
	e.retractable = hiddenKinds(roster)
	e.taskTypes = TaskTypesOf(roster)
	e.taskCloser = newTaskRules(e.taskTypes).derivation()
	e.actions[CloseTaskAction] = e.taskCloser.Action
	e.actions[RelayNoticeAction] = relayNoticeAction()
	e.derivations = append(Contributions[Derivation](roster), e.taskCloser) // last, so that it sees what the others write
	e.editForms = map[protocol.ActionName]EditForm{}
	for _, form := range slices.Concat(Contributions[EditForms](roster)...) {
		e.editForms[form.Action] = form
		if kind := e.kinds[form.Kind]; kind != nil {
			kind.hasEditForm = true
		}
	}
	for _, seen := range Contributions[AccessHistory](roster) {
		e.today.known = append(e.today.known, seen)
	}
	for _, s := range roster {
		for _, a := range s.Actions {
			e.actions[a.Name] = a
		}
		for _, v := range s.Views {
			e.views[v.Name] = v
		}
	}
	return e, nil
}

// Action gives an action by name, for hosts that decode forms.
func (e *Engine) Action(name protocol.ActionName) (Action, bool) {
	a, ok := e.actions[name]
	return a, ok
}

// View gives a view by name.
func (e *Engine) View(name protocol.ActionName) (View, bool) {
	v, ok := e.views[name]
	return v, ok
}

// Do runs an action. The answer's Change is durable. A refusal is an error of
// type *protocol.Refusal, and is on record too.
func (e *Engine) Do(ctx context.Context, r Request) (Answer, error) {
	a, ok := e.actions[r.Name]
	if !ok || a.Place != 0 && a.Place&e.place == 0 {
		return Answer{}, protocol.Refuse("no-such-action", "这里不能办理这项业务")
	}
	order := protocol.Order{Actor: r.Actor, Action: a.Name, Purpose: a.Purpose, Key: r.Key, Lane: a.Lane, Always: a.Always}
	order.Actor.Under = ""
	in := a.read(r.Input)
	in.basis, in.at, order.Subject = r.Basis, r.At.UTC(), in.subject
	if a.Consent != "" && order.Subject != "" {
		order.Consent = ConsentRef(order.Subject, a.Consent).ID
	}
	ran := false
	change, err := e.store.Do(ctx, order, func(tx protocol.Tx) error {
		ran = true
		s := e.begin(tx)
		s.tx = tx
		return e.attempt(&a, s, r.Actor, in)
	})
	if errors.Is(err, protocol.ErrNotLeader) && e.leader != nil {
		return e.leader.Do(ctx, r)
	}
	if err != nil {
		return Answer{Change: change.Position}, fmt.Errorf("%s: %w", a.Name, err)
	}
	answer := Answer{Change: change.Position, About: change.About(), Repeat: !ran, Under: wayInAfter(&change, r.Actor.ID)}
	completeAnswer(&change, &answer)
	if e.trace != nil && ran {
		e.trace(r, answer)
	}
	return answer, nil
}

// Trace has f called after each action that was done and, with an empty Answer, each view that was shown. It is for
// tests, and must be called before the Engine is used.
func (e *Engine) Trace(f func(Request, Answer)) { e.trace = f }

// forAction is the scope of one action within a transaction, before the access rule. named are the IDs in its input.
func (s RequestScope) forAction(a *Action, who protocol.Actor, named []ID) RequestScope {
	s = s.withRetractions(a.hiding(who), named).withLinks(s.engine.indexes)
	s.actor = who
	return s
}

// input is what was sent, with what is wrong with it in itself: that is found out before an action runs, since others wait
// meanwhile, and told at its turn.
type input struct {
	sent             any
	subject          ID
	named            []ID
	basis            *EditBasis
	at               time.Time // see Request.At
	malformed, wrong error
}

func (a *Action) read(raw []byte) (in input) {
	in.sent, in.malformed = decodeInput(a.input, raw)
	if s, ok := in.sent.(Subjected); ok {
		in.subject = s.Subject()
	}
	in.named = namedIDs(nil, reflect.ValueOf(in.sent))
	in.wrong = checked(in.sent)
	return in
}

// attempt runs an action, and reconciles what must follow its writes at once.
func (e *Engine) attempt(a *Action, begun RequestScope, who protocol.Actor, in input) error {
	tx := begun.writing(who)
	tx.writes.basis = in.basis
	if err := e.checkAndRun(a, tx, who, in); err != nil {
		return err
	}
	if err := in.basis.check(); err != nil {
		return err
	}
	return e.reconcileWrites(tx, who)
}

// checkAndRun checks role, consent and input, and runs the action.
func (e *Engine) checkAndRun(a *Action, raw RequestScope, who protocol.Actor, in input) error {
	tx := raw.forAction(a, who, in.named)
	if err := mayEnter(who, a.Roles, a.Assured, a.WithoutFactor); err != nil {
		return err
	}
	if err := inOffice(tx, who); err != nil {
		return err
	}
	if err := signedInStill(tx, who); err != nil {
		return err
	}
	if err := MayStandFor(tx, who, a.Roles, a.Errand); err != nil {
		return err
	}
	if in.malformed != nil {
		return in.malformed
	}
	consented := func() error { return agreed(tx, who, in.subject, a.Consent) }
	if err := mayTouch(tx, who, in.subject, in.wrong, consented); err != nil {
		return err
	}
	if err := e.admitExtensions(raw.withLinks(e.indexes), who, a, in.named); err != nil {
		return err
	}
	// The rule has links of its own, since it also reads what is withdrawn, and outside the read set.
	g := e.policy.guard(raw.with(peeking).withLinks(e.indexes), who, a.Name, a.Purpose)
	if err := g.limitReach(a.Name, in.named); err != nil {
		return err
	}
	tx.at = in.at
	if err := a.run(&Deed{RequestScope: tx.withGuard(g).with(ofAction), Actor: who, action: a.Name}, in.sent); err != nil {
		return tx.retractions.explain(who, err)
	}
	if g == nil {
		return nil
	}
	if err := g.checkWritten(); err != nil {
		return err
	}
	return g.checkRegisteredNames(a.Name)
}

// mayEnter is the first question at the door: may somebody in this role do it,
// and were they recognised surely enough? Nothing that they sent is looked at
// before.
func mayEnter(actor protocol.Actor, roles []Role, assured uint8, withoutFactor bool) error {
	if !allowed(roles, actor.Role) {
		return protocol.Refuse("role", "您没有办理这项业务的权限")
	}
	if LacksFactor(actor) && !withoutFactor {
		return FactorNeeded()
	}
	if actor.Role != System && actor.Assurance < assured {
		return protocol.Refuse("assurance", "这一步要先用密码或身份证登录").Offer("/identity/signin")
	}
	return nil
}

// mayTouch asks the rest, in this order: is it theirs, did the person agree, is
// every field as it must be? Who has no right to a record does not learn what is
// wrong with a form about it.
func mayTouch(r protocol.Reader, actor protocol.Actor, subject ID, wrong error, consented func() error) error {
	if subject != "" {
		if err := own(r, actor, subject); err != nil {
			return err
		}
	}
	if err := consented(); err != nil {
		return err
	}
	return wrong
}

func agreed(r protocol.Reader, actor protocol.Actor, subject ID, need ConsentPurpose) error {
	if subject == "" || need == "" {
		return nil
	}
	subject, err := Main(r, subject)
	if err != nil {
		return err
	}
	ok, err := consentedFor(r, actor, subject, need)
	if err == nil && !ok {
		return noConsent(actor, subject, need)
	}
	return err
}
