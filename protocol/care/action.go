package care

import (
	"reflect"
	"slices"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol"
)

// Action is something that people or machines do. Make one with Do.
type Action struct {
	Name    protocol.ActionName
	Roles   []Role
	Purpose protocol.Purpose
	Lane    protocol.Lane
	Place   Place          // zero is Everywhere
	Consent ConsentPurpose // needs this consent of the subject; empty: none
	Assured uint8          // how surely a person must be recognised (protocol.Actor.Assurance); zero: as the role is
	Title   string         // zh-CN, for the audit's readers
	Errand  Errand         // which errand it is for who acts for a grown person; empty: left to the person and to guardians
	Always  bool           // done on a full disk too: who cannot sign in cannot read an allergy
	Triaged bool           // its text goes to Deed.Assess, so a host asks the same engine when the form fails
	Asks    Sensitive      // what its form takes of a resident that can hurt them; empty: nothing

	// RedFlag is the danger sign that a resident reports by running it. A host raises the alarm if it fails.
	RedFlag string

	// ListsErrors has a refused form rehearsed, to show all that JoinRefusals collected. An action that checks a secret
	// must not set it: a rehearsal counts no attempt.
	ListsErrors bool

	// Batched lets one staff form run it for several rows, each as a Change of its own. See BatchRow.
	Batched bool

	// ForAnybody lets a resident run it on an Enquiry about somebody else. It must not book, order or charge anything.
	ForAnybody bool

	// DespiteClockDoubt lets the Clerk run it as a chore while the site's time is in doubt. It is for what alerts
	// somebody or ends an access, never for what closes a case, refunds or destroys.
	DespiteClockDoubt bool

	// WithoutFactor opens it to a portal session that LacksFactor. It is for signing in and for taking an alarm.
	WithoutFactor bool

	// ProvesFactor says that it succeeds only with a code of the second factor, so that the session goes on with TwoFactors.
	ProvesFactor bool

	input reflect.Type
	run   func(*Deed, any) error
}

// Input is the type of what it takes: a struct with json tags.
func (a *Action) Input() reflect.Type { return a.input }

// FromForm turns form values into this action's input.
func (a *Action) FromForm(values map[string][]string) ([]byte, error) {
	return fromForm(a.input, values)
}

// Do makes an action of a function. In is its input, a struct with json tags;
// when it has a method Subject() protocol.ID the Engine checks that a resident
// acts for themself and that consent was given; when it has Check() error the
// Engine calls it before anything is read.
func Do[In any](a Action, run func(d *Deed, in In) error) Action {
	a.bind(run)
	return a
}

// bind calls by reflection, since a closure would be compiled again for each action.
func (a *Action) bind(run any) {
	f := reflect.ValueOf(run)
	a.input = f.Type().In(1)
	a.run = func(d *Deed, in any) error {
		err, _ := f.Call([]reflect.Value{reflect.ValueOf(d), reflect.ValueOf(in)})[0].Interface().(error)
		return err
	}
}

// Deed is one run of an action: the records, and who does it.
type Deed struct {
	RequestScope
	Actor protocol.Actor

	action protocol.ActionName // empty within a Derivation
}

// NewDeed is for code that writes outside an Engine. It applies none of the engine's rules.
func NewDeed(tx protocol.Tx, who protocol.Actor) *Deed {
	s := bareScope(tx)
	s.tx, s.actor = tx, who
	return &Deed{RequestScope: s.with(ofAction), Actor: who}
}

// Put implements protocol.Tx.
func (d *Deed) Put(draft protocol.Draft) (protocol.Rev, error) { return d.putGuarded(draft) }

// NewID implements protocol.Tx.
func (d *Deed) NewID() protocol.ID {
	if d.rehearsal != nil {
		return d.rehearsal.newID()
	}
	return d.tx.NewID()
}

// Hurry implements protocol.Tx.
func (d *Deed) Hurry() {
	if d.rehearsal == nil {
		d.tx.Hurry()
	}
}

// Subjected is an input that names whose data it is about.
type Subjected interface{ Subject() protocol.ID }

// AboutPerson is the input of what needs nothing but whom it concerns.
type AboutPerson struct {
	Person ID `json:"person"`
}

// Subject implements Subjected.
func (in AboutPerson) Subject() protocol.ID { return in.Person }

// Checked is an input that can be wrong in itself.
type Checked interface{ Check() error }

func decodeInput(input reflect.Type, raw []byte) (any, error) {
	in := reflect.New(input)
	if len(raw) > 0 {
		if err := json.Unmarshal(raw, in.Interface(), json.RejectUnknownMembers(true)); err != nil {
			return nil, protocol.Refuse("bad-input", "填写的内容看不懂，请检查后重试")
		}
	}
	return in.Elem().Interface(), nil
}

func checked(in any) error {
	if c, ok := in.(Checked); ok {
		return c.Check()
	}
	return nil
}

// Own refuses when the actor is a resident and the subject somebody else.
func Own(a protocol.Actor, subject protocol.ID) error {
	if a.Role != Resident || a.ID == subject || a.For == subject && subject != "" {
		return nil
	}
	return protocol.Refuse("not-yours", "这不是您本人的记录")
}

// Own is the same for whoever does this deed.
func (d *Deed) Own(subject protocol.ID) error { return own(d, d.Actor, subject) }

// OwnLinked is Own across linked records: the resident may be signed in under any of theirs.
func OwnLinked(r protocol.Reader, a protocol.Actor, subject protocol.ID) error {
	return own(r, a, subject)
}

func own(r protocol.Reader, a protocol.Actor, subject protocol.ID) error {
	refusal := Own(a, subject)
	if refusal == nil {
		return nil
	}
	all, err := Names(r, subject)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(all, func(id ID) bool { return Own(a, id) == nil }) {
		return nil
	}
	return refusal
}

// NeedConsent refuses unless the person agreed. For actions whose input names
// a record, not a person; the Engine does it for the others.
func NeedConsent(r protocol.Reader, a protocol.Actor, person protocol.ID, p ConsentPurpose) error {
	if err := own(r, a, person); err != nil {
		return err
	}
	return agreed(r, a, person, p)
}
