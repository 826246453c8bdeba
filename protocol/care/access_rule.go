package care

import (
	"slices"

	"xiangyi/protocol"
)

// The access rule for records about a person. It is decided from the subject in the record's envelope:
//
//   - A resident reaches their own records and those of whom they act for. A visitor reaches none.
//   - A member of the CareTeam needs a care relationship, and for health records the person's consent too. An
//     emergency opening replaces both, for reading and for what may be written without consent, such as a note.
//     An open alarm replaces both for the record that raised it. It is no care relationship.
//     At a station, access_station.go limits what is read of people who belong elsewhere.
//   - Other staff reach administrative records by their role, and no health records.
//   - access_reach.go limits the staff of a village or township to their employer's places.
//
// access_guard.go applies it to every read and write, and each service's Policy lists the departures from it.

// policy is what the rule knows of a roster.
type policy struct {
	ownedTypes
	cares      []Cares
	taskTypes  TaskTypes
	indexes    map[protocol.Kind][]protocol.Index
	endings    []EndingSource
	health     map[protocol.Kind]bool
	exceptions map[protocol.ActionName][]Exception

	despiteName DespiteContestedName
}

func newPolicy(roster []Service, indexes map[protocol.Kind][]protocol.Index) *policy {
	p := &policy{
		ownedTypes: ownedTypesOf(roster),
		cares:      Contributions[Cares](roster),
		taskTypes:  TaskTypesOf(roster),
		indexes:    indexes,
		endings:    Contributions[EndingSource](roster),
		health:     map[protocol.Kind]bool{},
		exceptions: map[protocol.ActionName][]Exception{},
	}
	p.despiteName = slices.Concat(Contributions[DespiteContestedName](roster)...)
	for _, k := range Kinds(roster) {
		p.health[k.Kind] = HealthRecord(k)
	}
	for _, x := range Exceptions() {
		for _, name := range x.For {
			p.exceptions[name] = append(p.exceptions[name], x)
		}
	}
	return p
}

// HealthRecord reports whether staff need a person's health consent for records of a kind. Tasks and alarms are not:
// they must reach whoever they are for.
func HealthRecord(k protocol.KindSpec) bool {
	if registry.protections[k.Kind].Health {
		return true
	}
	return k.Kind != KindTask && k.Kind != KindAlarm && k.Class >= protocol.ClassHealth && registeredPurpose(k.Kind) == ForCare
}

// identityKinds decide who a person is and who may act for or read them. Changing them takes a relationship that a
// service knows of, not a stated reason or a task.
var identityKinds = []protocol.Kind{KindResident, KindConsent, KindRelation, KindSame, KindMoveOut}

// operation is what a request does with a record.
type operation uint8

const (
	viewing operation = iota // a view reads it
	naming                   // an action reads it by an ID from its input
	writing
	checking // a view reads it through Unmasked: as viewing, but a station's checks cover a visitor's whole chart
)

// guard applies the rule during one request. It asks each question once a person.
type guard struct {
	*policy
	records    protocol.Reader // with identities and links only
	store      protocol.Reader // beneath those
	who        protocol.Actor
	purpose    protocol.Purpose
	exceptions []Exception
	answers    map[question]bool
	tasks      map[ID][]Found[Task] // open ones, by person
	emergency  ID                   // the opening that a read rested on
	basis      protocol.Purpose     // ForAlarm or ForTask, if a read rested on one
	refused    error                // the first refused write, which an action cannot swallow
	written    []protocol.Ref
	subjects   []ID // of what is written; see noteSubject
	access     map[ID]stationAccess
	chosen     []protocol.Head // see choose
	firstCares int             // see anyCares
	inbox      *TaskInbox      // see routedElsewhere
	chartRead  ID              // see noteChartRead

	post         *post       // limits what is run and written
	reach        Reach       // limits what is read
	needsPatient error       // stands unless the action also writes a patient's record; see checkWrite
	named        []ID        // by the input
	admitted     map[ID]bool // patients and their records; see checkReach
}

type question struct {
	what   string
	person ID
}

// guard returns nil for the system's own actors, to which the rule does not apply.
func (p *policy) guard(r RequestScope, who protocol.Actor, name protocol.ActionName, purpose protocol.Purpose) *guard {
	if who.Role == System {
		return nil
	}
	return &guard{policy: p, records: r, store: r.store, who: who, purpose: purpose, exceptions: p.exceptions[name]}
}

func (g *guard) once(what string, person ID, ask func() (bool, error)) (bool, error) {
	if yes, asked := g.answers[question{what, person}]; asked {
		return yes, nil
	}
	yes, err := ask()
	if err != nil {
		return false, err
	}
	if g.answers == nil {
		g.answers = map[question]bool{}
	}
	g.answers[question{what, person}] = yes
	return yes, nil
}

// waived is what the request's exceptions waive for a kind.
func (g *guard) waived(kind protocol.Kind) (w Waiver) {
	for i := range g.exceptions {
		if g.exceptions[i].Covers(g.who.Role, kind) {
			w |= g.exceptions[i].Waives
		}
	}
	return w
}

// check refuses an operation on a record about a subject. ref.ID is empty for all records of the kind.
func (g *guard) check(op operation, ref protocol.Ref, subject ID) error {
	if op == checking {
		op = viewing
	}
	if subject == "" || subject == g.who.ID {
		return nil
	}
	person, err := Main(g.records, subject)
	if err != nil {
		return err
	}
	denied := g.rule(op, ref.Kind, person)
	if !IsRefusal(denied) {
		return denied
	}
	if yes, err := g.overridden(op, ref, person); yes || err != nil {
		return err
	}
	return denied
}

func (g *guard) rule(op operation, kind protocol.Kind, person ID) error {
	waived, health := g.waived(kind), g.health[kind]
	if !allowed(Staff, g.who.Role) {
		switch {
		case waived&WaiveRelationship != 0:
			return nil
		case g.who.Role == Resident:
			if err := own(g.records, g.who, person); err != nil {
				return err
			}
			return g.needStandingRelation(person)
		}
		return protocol.Refuse("not-yours", "这不是您本人的记录")
	}
	if !WorksAt(g.who.Role, g.records.Site()) {
		return tooHigh()
	}
	inTeam := allowed(CareTeam, g.who.Role)
	if !inTeam && health && waived&WaiveRelationship == 0 {
		return tooHigh()
	}
	if health && waived&WaiveConsent == 0 {
		yes, err := g.once("consent", person, func() (bool, error) { return consentedFor(g.records, g.who, person, ConsentHealth) })
		if err != nil {
			return err
		}
		if !yes {
			return noConsent(g.who, person, ConsentHealth)
		}
	}
	switch {
	case !inTeam || waived&WaiveRelationship != 0:
		return nil
	case g.purpose == ForRights || op == writing && slices.Contains(identityKinds, kind):
		return g.needAttending(person)
	}
	return g.needRelationshipOrAlarm(person, waived)
}

// overridden reports whether a refusal does not stand: the subject is no patient, or somebody's life may depend on it.
func (g *guard) overridden(op operation, ref protocol.Ref, person ID) (bool, error) {
	if yes, err := g.once("staff", person, func() (bool, error) { return onlyStaff(g.records, person) }); yes || err != nil {
		return yes, err
	}
	if !allowed(Clinicians, g.who.Role) || g.purpose == ForRights {
		return false, nil
	}
	if yes, err := g.alarmAdmits(op, ref, person); yes || err != nil {
		return yes, err
	}
	if op != viewing && g.waived(ref.Kind)&WaiveConsent == 0 {
		return false, nil
	}
	return g.once("emergency", person, func() (bool, error) {
		id, err := InEmergency(g.records, g.who.ID, person)
		if id != "" {
			g.emergency = id
		}
		return id != "", err
	})
}

// alarmAdmits reports whether an open alarm lets any doctor reach a record: the one that raised it and its task, and for
// reading the patient's name.
func (g *guard) alarmAdmits(op operation, ref protocol.Ref, person ID) (bool, error) {
	if op == writing && slices.Contains(identityKinds, ref.Kind) {
		return false, nil
	}
	open, err := g.openTasks(person)
	admitted := slices.ContainsFunc(open, func(f Found[Task]) bool {
		concerned := f.Value.About == ref || f.Ref == ref || op == viewing && ref.Kind == KindResident
		return f.Value.Now && allowed(Clinicians, f.Value.For) && concerned
	})
	if admitted {
		g.basis = ForAlarm
	}
	return admitted, err
}

// onlyStaff reports whether a subject is a member of staff, as that of a password is.
func onlyStaff(r protocol.Reader, subject ID) (bool, error) {
	staff, err := Exists(r, StaffKind.Ref(subject))
	if err != nil || !staff {
		return false, err
	}
	patient, err := Exists(r, ResidentKind.Ref(subject))
	return !patient, err
}

// IsRefusal reports whether an error is a refusal, as opposed to a failure.
func IsRefusal(err error) bool {
	_, refused := protocol.AsRefusal(err)
	return refused
}
