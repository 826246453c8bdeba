package care

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
)

// Care relationships in the county, which holds everybody's records. The services know of visits and home stations
// (Cares); any other clinician states a reason first, which the person reads. For stations see access_station.go.

// Reason is why a clinician sees what would else be shut to them, for how long.
type Reason struct {
	Person ID            `json:"person"`
	By     ID            `json:"by"`
	Role   Role          `json:"role"`
	Why    string        `json:"why"`
	At     time.Time     `json:"at"`
	Until  time.Time     `json:"until"`
	Rest   protocol.Rest `json:",unknown"`
}

// The kinds of reasons: for somebody who is not theirs, and for the specially protected records (access_special.go) of somebody who is.
const (
	KindTie     protocol.Kind = "care-tie"
	KindOpening protocol.Kind = "special-opening"
)

var (
	OpeningKind = Declare[Reason](KindOpening, protocol.ClassPersonal, protocol.RetainClinical,
		Kind{Decider: Supervisor})
	OpeningsByStanding = OpeningKind.Index(protocol.Index{Name: "standing", Fields: []string{"person", "by"}, Time: "until"})
	AllOpenings        = OpeningKind.Index(protocol.Index{Name: "all", Time: "at"})
)

var (
	TieKind = Declare[RecordReason](KindTie, protocol.ClassPersonal, protocol.RetainAudit,
		Kind{Decider: Supervisor})
	TiesByStanding = TieKind.Index(protocol.Index{Name: "standing", Fields: []string{"person", "by"}, Time: "until"})
	TiesByPerson   = TieKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
	AllTies        = TieKind.Index(protocol.Index{Name: "all", Time: "at"})
)

// gaveReason reports whether somebody's reason to see a person counts now.
func gaveReason[T any](r protocol.Reader, c Collection[T], standing protocol.Query, who, person ID) (bool, error) {
	_, said, err := One(r, c, standing.Where(string(person), string(who)).Since(r.Now()))
	return said, err
}

// Cares tells whether somebody looks after a person, as a service knows it.
type Cares func(r protocol.Reader, who protocol.Actor, person ID) (bool, error)

// TaskReads lists when doctors read a person's records ForAlarm or ForTask, with that purpose in Why.
type TaskReads func(r protocol.Reader, person ID) ([]Reason, error)

func (TaskReads) IsContribution() {}

// LooksAfter reports whether somebody looks after a person, as any service of a roster knows it. Where none can tell, as in a part
// of the system that is tried alone, everybody does.
func LooksAfter(r protocol.Reader, roster []Service, who protocol.Actor, person ID) (bool, error) {
	return anyCares(r, Contributions[Cares](roster), new(int), who, person)
}

// anyCares begins with the service at first, and leaves there the one that said yes: a list's rows mostly rest on one.
func anyCares(r protocol.Reader, all []Cares, first *int, who protocol.Actor, person ID) (bool, error) {
	if r.Site() != protocol.County || !allowed(CareTeam, who.Role) || len(all) == 0 {
		return true, nil
	}
	for i := range all {
		at := (*first + i) % len(all)
		if yes, err := all[at](r, who, person); yes || err != nil {
			*first = at
			return yes, err
		}
	}
	return false, nil
}

// tied refuses a clinician of the county the health records of somebody whom they have nothing to do with.
func (l *Look) tied(person ID) error {
	if l.guard == nil {
		return nil
	}
	person, err := Main(l.beneath(ruleAccess), person)
	if err != nil {
		return err
	}
	var waived Waiver
	for _, x := range l.guard.exceptions {
		if x.Roles == nil || allowed(x.Roles, l.Actor.Role) {
			waived |= x.Waives
		}
	}
	return l.guard.needRelationshipOrAlarm(person, waived)
}

// Attends reports whether a service knows of a care relationship between the viewer and a person. A stated reason, a
// task or an alarm is none.
func (l *Look) Attends(person ID) (bool, error) {
	if l.guard == nil {
		return true, nil
	}
	person, err := Main(l.beneath(ruleAccess), person)
	if err != nil {
		return false, err
	}
	return l.guard.attends(person)
}

// needRelationshipOrAlarm also accepts an open alarm, in a request that is declared to handle one.
func (g *guard) needRelationshipOrAlarm(person ID, waived Waiver) error {
	denied := g.needRelationship(person)
	if waived&WaiveDuringAlarm == 0 || !IsRefusal(denied) {
		return denied
	}
	open, err := g.openTasks(person)
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(open, func(f Found[Task]) bool { return f.Value.IsAlarm() }) {
		return denied
	}
	g.basis = ForAlarm
	return nil
}

// attends reports whether a service knows of a care relationship.
func (g *guard) attends(person ID) (bool, error) {
	return g.once("attends", person, func() (bool, error) { return anyCares(g.records, g.cares, &g.firstCares, g.who, person) })
}

// needAttending refuses unless a service knows of a care relationship.
func (g *guard) needAttending(person ID) error {
	if yes, err := g.attends(person); yes || err != nil {
		return err
	}
	return protocol.Refuse("not-attending", "这项业务要由这位居民所在卫生站的医生或正在接诊的医生办理").
		Offer("/identity/person/" + string(person))
}

// needRelationship also accepts a stated reason, and an open task: nobody writes a reason first when a value is critical.
func (g *guard) needRelationship(person ID) error {
	yes, err := g.once("related", person, func() (bool, error) {
		if yes, err := g.attends(person); yes || err != nil {
			return yes, err
		}
		if said, err := gaveReason(g.records, TieKind, TiesByStanding, g.who.ID, person); said || err != nil {
			return said, err
		}
		return g.asked(person)
	})
	if yes || err != nil {
		return err
	}
	return protocol.Refuse("no-tie", "这位居民没有约过您和您的科室。要看资料，请先写明原因，本人查得到").Offer("/privacy/tie/" + string(person))
}

// openTasks reads a person's tasks once, so an action that closes one keeps the access that it gave.
func (g *guard) openTasks(person ID) ([]Found[Task], error) {
	if open, read := g.tasks[person]; read {
		return open, nil
	}
	open, err := All(g.records, TaskKind, TasksByPerson.Where(string(person), "open"))
	if errors.Is(err, protocol.ErrNoIndex) {
		return nil, nil // it is being built, for an hour after an update: a reason opens the record meanwhile
	}
	if err != nil {
		return nil, err
	}
	if g.tasks == nil {
		g.tasks = map[ID][]Found[Task]{}
	}
	g.tasks[person] = open
	return open, nil
}

// asked reports whether a task that opens the chart waits for the actor's role. A station's task, urgent or not, is no reason
// for the doctors of other villages, whose lists do not show it. An alarm gives the county's doctors only what its
// exception lists, until OpensChartToTaker. A visitor's task must be urgent, and the read is listed for them.
func (g *guard) asked(person ID) (bool, error) {
	open, err := g.openTasks(person)
	if err != nil || len(open) == 0 {
		return false, err
	}
	if slices.ContainsFunc(open, func(f Found[Task]) bool { return g.taskTypes.OpensChartToTaker(f.Value, g.who) }) {
		g.basis = ForAlarm
		return true, nil
	}
	visitor, err := OnlyVisitorOf(g.records, g.who, person)
	if err != nil {
		return false, err
	}
	station, err := StationOf(g.records, g.who.ID)
	if err != nil {
		return false, err
	}
	county := g.who.Role == CountyDoctor
	for i := range open {
		t := open[i].Value
		if !g.taskTypes.Of(t).OpensChart || visitor && !t.Now {
			continue
		}
		if t.For != g.who.Role || t.ForOtherStation(station) || county && t.IsAlarm() {
			continue
		}
		elsewhere, err := g.routedElsewhere(t)
		if err != nil {
			return false, err
		}
		if elsewhere {
			continue
		}
		if county || visitor {
			g.basis = ForTask
		}
		return true, nil
	}
	return false, nil
}

// routedElsewhere reports whether a county doctor's task names a hospital and is routed to colleagues. It then opens the
// chart only after the actor has taken it, unless it is urgent.
func (g *guard) routedElsewhere(t Task) (_ bool, err error) {
	own := t.Staff == g.who.ID || t.TakenBy == g.who.ID
	if own || t.Now || t.For != CountyDoctor || t.Organisation == "" {
		return false, nil
	}
	if g.inbox == nil {
		if g.inbox, err = NewTaskInbox(g.records, g.taskTypes, g.who); err != nil {
			return false, err
		}
	}
	addressed, err := g.inbox.Addressed(t)
	return !addressed, err
}

// ForOtherStation reports whether the task is for the village doctor of a station other than the given one.
func (t Task) ForOtherStation(station protocol.Site) bool {
	return t.forStation() && t.Site != station
}

// StationOf is the station where a member of staff works, or empty. See WorkplaceOf.
func StationOf(r protocol.Reader, staff ID) (protocol.Site, error) {
	workplace, err := WorkplaceOf(r, staff)
	if err != nil {
		return "", err
	}
	place, err := ReadOrNone(r, OrganisationKind, workplace)
	return place.Site, err
}
