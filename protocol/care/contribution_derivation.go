package care

import "xiangyi/protocol"

// Derivation declares that records of one kind follow a source record. Add it to a service with WithDerivation.
//
// The county reconciles a source after each Change that writes or withdraws it, writes a record derived from it, or
// edits, moves, links or separates its subject. Corrections, merges and protection are all writes.
type Derivation struct {
	Kind protocol.Kind

	// Source is the kind that it derives from, and By the field that holds the source's ID, such as "about.id". Without
	// By the two have the same ID. KindResident stands for the whole chart of the derived record's subject.
	Source protocol.Kind
	By     string

	// Inputs are further kinds that Reconcile reads. Revising or withdrawing such a record reconciles every source of
	// its subject. A chart is also reconciled after a new one.
	Inputs []protocol.Kind
	// Appended are those Inputs that are append-only, so that a new record counts as a revision.
	Appended []protocol.Kind

	// Immediate also reconciles within the action that writes a source or input, at any site and so offline too. That
	// run has the action's actor but no access checks, and its refusal refuses the action.
	Immediate bool
	// IgnoresIdentity is for a result that depends on neither who the subject is nor where they live.
	IgnoresIdentity bool

	// Action gives the name, title, purpose and lane under which the county records a run.
	Action Action

	// Reconcile reads the source as it is now, and writes only what differs, so that a second run writes nothing. A
	// record that this site lacks is unknown, not withdrawn.
	Reconcile func(d *Deed, source ID) error

	tasks *taskRules // only of the engine's own
}

func (Derivation) IsContribution() {}

// WithDerivation adds a Derivation to a service, with its action and reaction. Only the county reacts, so sites cannot
// answer each other's corrections in a loop.
func WithDerivation(s Service, v Derivation) Service {
	v.bindAction()
	s.Actions = append(s.Actions, v.Action)
	s.Reactions = append(s.Reactions, Reaction{
		Name:   string(v.Action.Name),
		Place:  InCounty,
		Kinds:  append([]protocol.Kind{v.Kind, v.Source, KindRetraction, KindSame, KindResident}, v.Inputs...),
		Unread: true,
		Do:     v.react,
	})
	s.Contributes = append(s.Contributes, v)
	return s
}

func (v *Derivation) bindAction() {
	reconcile := v.Reconcile
	v.Action.Roles, v.Action.Place = Roles(System), InCounty
	v.Action = Do(v.Action, func(d *Deed, in reconcileInput) error { return reconcile(d, in.source()) })
}

// reconcileInput names a source.
type reconcileInput struct {
	Person ID `json:"person"`
	Source ID `json:"source,omitempty"` // empty: the person's chart
}

// Subject implements Subjected.
func (in reconcileInput) Subject() ID { return in.Person }

func (in reconcileInput) source() ID {
	if in.Source == "" {
		return in.Person
	}
	return in.Source
}
