package serviceregistry_test

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/visits/staffhome"
	"xiangyi/protocol/care/serviceregistry"
)

// taskTestPackages are where tasks are closed that need a connector or several services.
var taskTestPackages = []string{
	"../../../cloud/connect/hospital", "../../../cloud/connect/payment", "../../../cmd/internal/endings",
	"../service/medicines/prescription/internal/administration", "../service/medicines/prescription/internal/counter", "../service/medicines/prescription/internal/paper",
	"../service/medicines/prescription/internal/rx", "../service/medicines/prescription/internal/safety", "../service/medicines/prescription/internal/shipping",
	"../service/medicines/prescription/internal/stock",
}

// tasksTestedElsewhere are the task types that only other packages' tests close. No other sample is taken from those.
var tasksTestedElsewhere = map[string]string{
	"vacancy":             ".",
	"cover-review":        ".",
	"platform-separation": "../../../cloud/connect/platform",
	"platform-licence":    "../../../cloud/connect/platform",
}

// TestEveryTaskTypeIsOpenedAndClosed replays the tasks of the services' own tests under the whole roster, once as they
// were and once with the patient's documents protected. Each addressee that the samples show must find the task at home,
// take it and open its page, and each declared type must then be closed. A fixture may lack what the whole roster needs, so
// one sample must succeed for each of these, not all.
func TestEveryTaskTypeIsOpenedAndClosed(t *testing.T) {
	if testing.Short() {
		t.Skip("runs the tests of every service")
	}
	b, services := newBench(t), serviceregistry.Services()
	types, results := care.TaskTypesOf(services), map[string][]error{}
	for _, patient := range []string{"ordinary", "protected"} {
		note := func(what string, errs ...error) {
			key := what + ", " + patient + " patient"
			results[key] = append(results[key], errs...)
		}
		for reason := range types {
			note(reason + " is closed")
		}
		for _, s := range append(allSamples(t), parkedSample(b)) {
			if s.Task == "" {
				continue
			}
			r := newTaskReplay(b.scene(&s), services, patient == "protected")
			tt, declared := types.Declared(r.task.Reason)
			_, known := b.kinds[r.task.About.Kind]
			ofFixtureKind := !known && len(r.task.Heads) > 0
			if !declared || ofFixtureKind || r.task.State != "open" {
				continue
			}
			err := r.open()
			// caretest fails an action that opens a task outside its type, so such a one is a fixture's incomplete seed.
			if tt.Covers(r.task) == nil {
				note(fmt.Sprintf("%s is opened by a %s at %q", tt.Reason, r.task.For, r.page.Path), err)
			}
			if s.Request.Name != "" || tt.ClosedByHand || len(types.Outcomes(r.task)) > 0 {
				note(tt.Reason+" is closed", r.close(types))
			}
		}
	}
	for _, key := range slices.Sorted(maps.Keys(results)) {
		switch errs := results[key]; {
		case len(errs) == 0:
			t.Errorf("%s: no short test of a service shows it", key)
		case !slices.Contains(errs, nil):
			t.Errorf("%s: %v", key, errors.Join(errs[:min(len(errs), 3)]...))
		}
	}
	t.Logf("%d types, %d checks", len(types), len(results))
}

// parkedSample has the kit open its task about a failing follower, which no action does.
func parkedSample(b *bench) caretest.Sample {
	w := caretest.New(b.t)
	for try := range 100 {
		if err := care.Stands(b.t.Context(), w.County().Model, "probe", try, errors.New("stuck"), "卡住了"); err != nil {
			b.t.Fatal(err)
		}
	}
	s := caretest.Sample{Site: protocol.County, Now: w.Now()}
	w.County().Look(func(r protocol.Reader) error {
		found, err := care.All(r, care.TaskKind, care.OpenTasksOf(care.Operator, ""))
		for _, f := range found {
			s.Task, s.Revisions = f.Ref.ID, f.Heads
		}
		return err
	})
	return s
}

// taskReplay is one sample's task with its addressee, who has no other relationship with the patient than the sample's.
type taskReplay struct {
	*scene
	ref  protocol.Ref
	task care.Task
	who  care.Actor
	page care.Page
	view care.View
	at   *caretest.Site
}

func newTaskReplay(w *scene, services []care.Service, protected bool) *taskReplay {
	r := &taskReplay{scene: w, ref: protocol.Ref{Kind: care.KindTask, ID: w.sample.Task}}
	for i := range w.records {
		if h := &w.records[i]; h.Ref.Kind == care.KindStaff { // a fixture may give staff the class of residents
			h.Class = w.kinds[care.KindStaff].Class
		}
	}
	r.enter(protocol.County)
	r.task = r.stored()
	if r.who = w.sample.Request.Actor; r.who.Role != r.task.For {
		r.who = caretest.Staff(cmp.Or(r.task.Staff, "addressee"), r.task.For)
	}
	member := care.StaffMember{Roles: []care.Role{r.who.Role}, Organisation: r.task.Organisation, Department: r.task.Department}
	w.site = protocol.County
	r.page, r.view = caretest.StaffPage(services, care.Portal, r.task.Path)
	if r.task.ForOtherStation("") {
		member.Organisation = care.ID(r.task.Site)
		r.putIfMissing(care.OrganisationKind.Ref(member.Organisation), &care.Organisation{Type: "village", Site: r.task.Site})
		if page, view := caretest.StaffPage(services, care.Desk, r.task.Path); page.Path != "" {
			w.site, r.page, r.view = r.task.Site, page, view
		}
	}
	r.putIfMissing(care.StaffKind.Ref(r.who.ID), &member)
	if person := r.task.Person; person != "" && !r.task.Now { // routine work may need what a connector's fixture leaves out
		ref := care.ConsentRef(person, care.ConsentHealth)
		if !w.holds(ref) {
			w.put(ref, person, &care.Consent{Person: person, Purpose: care.ConsentHealth, Given: true, Version: "9999"})
		}
	}
	if protected {
		w.protect(false)
	}
	return r
}

func (w *scene) holds(ref protocol.Ref) bool {
	return slices.ContainsFunc(w.records, func(h protocol.Head) bool { return h.Ref == ref })
}

func (r *taskReplay) putIfMissing(ref protocol.Ref, record any) {
	if !r.holds(ref) {
		r.put(ref, "", record)
	}
}

// enter gives a site the sample's records.
func (r *taskReplay) enter(site protocol.Site) {
	if r.sites[site] == nil {
		r.sites[site] = r.world.Station(site)
	}
	r.at = r.sites[site]
	r.world.At(r.sample.Now)
	r.at.Load(r.records)
}

func (r *taskReplay) stored() (t care.Task) {
	r.at.Look(func(rd protocol.Reader) (err error) {
		t, err = care.ReadOrNone(rd, care.TaskKind, r.ref.ID)
		return err
	})
	return t
}

func (r *taskReplay) open() error {
	r.enter(r.site)
	home, err := r.at.Engine.Show(r.t.Context(), care.Request{Actor: r.who, Name: "today.waiting"})
	if err != nil {
		return err
	}
	if !strings.Contains(fmt.Sprint(home.(*staffhome.Page).Tasks), string(r.ref.ID)) {
		return errors.New("it is not on the home page")
	}
	if _, err := r.at.Try(r.who, "today.take", staffhome.TakeInput{Task: r.ref.ID, From: r.task.TakenBy}); err != nil {
		return err
	}
	if r.task.Path == "" {
		return nil
	}
	if r.page.Path == "" {
		return fmt.Errorf("no page at %s", r.task.Path)
	}
	input, err := r.pageInput()
	if err != nil {
		return err
	}
	return r.withOpening(r.who, func() error {
		_, err := r.at.Engine.Show(r.t.Context(), care.Request{Actor: r.who, Name: r.view.Name, Input: input})
		return err
	})
}

func (r *taskReplay) pageInput() ([]byte, error) {
	address, err := url.Parse(r.task.Path)
	if err != nil {
		return nil, err
	}
	values, segments := address.Query(), strings.Split(address.Path, "/")
	for i, part := range strings.Split(r.page.Path, "/") {
		if strings.HasPrefix(part, "{") {
			values.Set(strings.Trim(part, "{}"), segments[i])
		}
	}
	return r.view.FromForm(values)
}

// withOpening does what a refusal of protected records offers, and tries again. Emergency access is for urgent tasks only.
func (r *taskReplay) withOpening(who care.Actor, try func() error) error {
	err := try()
	no, refused := protocol.AsRefusal(err)
	if !refused || no.Code != "special" {
		return err
	}
	person := no.Next[strings.LastIndex(no.Next, "/")+1:]
	if strings.HasPrefix(no.Next, "/record/") { // a note's author is led to its own page, which offers the opening
		person = string(r.task.Person)
	}
	_, err = r.at.Try(who, "privacy.open-special", map[string]string{"person": person, "why": "处理待办事项"})
	if _, refused := protocol.AsRefusal(err); refused && r.task.Now {
		_, err = r.at.Try(who, "identity.break-glass", map[string]string{"person": person, "why": "other", "words": "处理紧急待办"})
	}
	if err != nil {
		return err
	}
	return try()
}

// close follows open. It repeats the request that closed the task in the service's test, or presses the row's button.
func (r *taskReplay) close(types care.TaskTypes) error {
	q := r.sample.Request
	var input any = q.Input
	if q.Name == "" {
		q.Actor, q.Name, input = r.who, "today.close", staffhome.TaskInput{Task: r.ref.ID}
		if outcomes := types.Outcomes(r.task); len(outcomes) > 0 {
			q.Name, input = "today.decide", staffhome.OutcomeInput{Task: r.ref.ID, Outcome: outcomes[0]}
		}
	} else if r.sample.Site != r.site {
		r.enter(r.sample.Site)
	}
	err := r.withOpening(q.Actor, func() error {
		_, err := r.at.Try(q.Actor, q.Name, input)
		return err
	})
	if err != nil {
		return err
	}
	if r.stored().State != "done" {
		return fmt.Errorf("%s leaves it open", q.Name)
	}
	return nil
}
