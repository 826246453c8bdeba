package clinic

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/internal/demo"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/visits/appointment"
)

// stage is a copy of the county on which moves are played for one patient.
type stage struct {
	*run
	t      *testing.T
	person care.ID
	names  map[string]string // what {NAME} stands for; replaced, never modified
}

// placed is a move at a site.
type placed struct {
	*move
	site string
}

func (p placed) String() string { return p.name + "@" + p.site }

// openStage adds the sample county's departments and tests, which the clinic's stories do without.
func openStage(t *testing.T) *stage {
	s := simulator(t)
	st := (&stage{run: &run{Simulator: s, world: s.origin}, t: t, person: s.patients[0].id}).fork()
	passwords := map[string]string{}
	for _, p := range demo.People() {
		passwords[p.Login] = "Demo-pass-1"
	}
	for _, q := range demo.Requests([]protocol.Site{"v01", "v02"}, passwords) {
		if regexp.MustCompile(`^order\.|^appointment\.(publish-form|set-department)`).MatchString(string(q.Name)) {
			_, err := st.county().engine.Do(t.Context(), q)
			must(t, err)
		}
	}
	day := func(n int) string { return st.now.AddDate(0, 0, n).Format(time.DateOnly) }
	st.names = map[string]string{
		"person":   string(st.person),
		"number":   demo.Card(villager(0)).Number,
		"relative": string(s.patients[0].relative),
		"today":    day(0),
		"soon":     day(3),
		"expiry":   day(400),
	}
	st.settled()
	return st
}

func (st *stage) fork() *stage {
	w, err := st.copy(st.t.Context())
	must(st.t, err)
	twin := *st
	twin.run = &run{Simulator: st.Simulator, world: w}
	return &twin
}

func (st *stage) settled() {
	must(st.t, st.settle())
}

func (st *stage) at(name string) *site {
	return st.sites[slices.IndexFunc(st.sites, func(s *site) bool { return string(s.name) == name })]
}

// apart is a copy whose stations have lost their uplinks.
func (st *stage) apart() *stage {
	st = st.fork()
	for _, s := range st.stations() {
		s.cut = true
	}
	return st
}

func (st *stage) meet(order ...string) {
	st.now = st.now.Add(5 * time.Minute)
	for _, name := range order {
		st.at(name).cut = false
		st.settled()
	}
}

// userOf is who has a role at a site. The village doctor works in the portal too.
func (st *stage) userOf(role string, s *site) user {
	inCounty := s == st.county()
	switch {
	case role == "resident":
		return user{caretest.Resident(st.person), s}
	case role == "clinician" && inCounty, role == "county-doctor":
		return user{countyDoctor, s}
	case (role == "pharmacist" || role == "counter") && inCounty:
		return user{pharmacist, s}
	case role == "provider":
		return user{care.Machine("payment"), s}
	case role == "operator":
		return user{caretest.Staff("o01", care.Operator), s}
	case strings.HasPrefix(role, "team-"):
		return user{st.teamMember(care.Role(strings.TrimPrefix(role, "team-"))).Actor, s}
	case role == "township":
		return user{township, s}
	case role == "cashier" && inCounty:
		return user{finance, s}
	}
	staff := map[string]care.ID{"pharmacist": "y02", "finance": "f01", "scheduler": "s01", "supervisor": "q01", "security": "e01"}
	if id := staff[role]; id != "" {
		return user{caretest.Staff(id, care.Role(role)), s}
	}
	if s.name == "v02" {
		return user{doctors[1], s}
	}
	return user{doctors[0], s}
}

// perform plays a move until a step is refused. It returns the names of the records that it wrote.
func (st *stage) perform(p placed) (names map[string]string, refused error) {
	names = maps.Clone(st.names)
	for _, step := range p.steps {
		st.now = st.now.Add(time.Minute)
		if step.action == "prescription.hand-out-offline" {
			st.now = st.now.Add(5 * time.Minute) // the sample county waits so long for its pharmacist
		}
		err := st.submitStep(step, st.at(p.site), names)
		st.settled()
		if no, ok := protocol.AsRefusal(err); ok {
			return names, fmt.Errorf("%s: %s %s %s", step.action, no.Code, no.Field, fmt.Sprintf(no.Words, no.Args...))
		}
		if errors.Is(err, protocol.ErrNotFound) {
			return names, fmt.Errorf("%s: %w", step.action, err)
		}
		if err != nil {
			st.t.Errorf("%s: %s: %v", p, step.action, err)
			return names, err
		}
	}
	return names, nil
}

// handOutPages give a hand-out the basis of its total.
var handOutPages = map[string]string{
	"prescription.hand-out":         "/prescription/counter?code=",
	"prescription.hand-out-offline": "/prescription/offline/",
}

var scriptName = regexp.MustCompile(`\{[^}]+\}`)

func (st *stage) submitStep(step formStep, s *site, names map[string]string) error {
	u := st.userOf(step.role, s)
	u.Assurance = care.Anew
	action, ok := s.engine.Action(protocol.ActionName(step.action))
	if !ok || action.Place != 0 && action.Place&s.place == 0 || u.Role == care.CountyDoctor && s != st.county() {
		return protocol.Refuse("not-here", "")
	}
	expand := func(text string) string {
		return scriptName.ReplaceAllStringFunc(text, func(name string) string {
			return url.QueryEscape(st.lookUp(s, strings.Trim(name, "{}"), names))
		})
	}
	values, err := url.ParseQuery(expand(step.fields))
	must(st.t, err)
	if step.page != "" {
		if values, err = st.filled(&page{user: u, address: expand(step.page)}, step.action, values); err != nil {
			return err
		}
	}
	if address := handOutPages[step.action]; address != "" && step.page == "" {
		// The form is posted even if its page offers none, so that the action's own checks are played.
		at := &page{user: u, address: address + values.Get("code") + values.Get("prescription")}
		form, err := st.filled(at, step.action, nil)
		if _, refused := protocol.AsRefusal(err); err != nil && !refused {
			return err
		}
		values.Set("basis", form.Get("basis"))
	}
	before := s.store.Last()
	if err := st.send(u, &action, values); err != nil {
		return err
	}
	items, err := st.changes(s, before)
	for _, item := range items {
		for n, w := range slices.Backward(item.Change.Writes) {
			names[string(w.Ref.Kind)], names["rev:"+string(w.Ref.Kind)] = string(w.Ref.ID), item.Change.Rev(n).String()
		}
	}
	return err
}

func (st *stage) send(u user, action *care.Action, values url.Values) error {
	in, err := action.FromForm(values)
	if err != nil {
		return err
	}
	_, err = u.site.engine.Do(st.ctx, care.Request{Actor: u.Actor, Name: action.Name, Input: in})
	return err
}

// filled is a page's form for an action, with some values typed. A button that sends one of them is preferred.
func (st *stage) filled(p *page, action string, typed url.Values) (url.Values, error) {
	if err := st.render(p); err != nil {
		return nil, err
	}
	offers := p.offering(action)
	if len(offers) == 0 {
		return nil, protocol.Refuse("not-offered", "%.200s", p.text())
	}
	pressed := max(0, slices.IndexFunc(offers, func(o offer) bool {
		return slices.Contains(typed[o.button.attr("name")], o.button.attr("value"))
	}))
	values := offers[pressed].open().values()
	maps.Copy(values, typed)
	return values, nil
}

// lookUp gives a name's value. Some are read from the site's records, as a page would offer them.
func (st *stage) lookUp(s *site, name string, names map[string]string) (value string) {
	err := st.view(s, func(r protocol.Reader) error {
		switch what, which, _ := strings.Cut(name, ":"); what {
		case "here":
			value = cmp.Or(organisations[s.name], hospital)
		case "head": // the revision that the site shows now
			rec, err := r.Get(protocol.Ref{Kind: protocol.Kind(which), ID: care.ID(names[which])})
			if err != nil {
				return err
			}
			value = rec.Head().String()
		case "free":
			q := appointment.SlotsByHolder.Where(string(s.name), string(appointment.SlotFree))
			free, err := care.All(r, appointment.SlotKind, q)
			if len(free) > 0 {
				value = string(free[0].Ref.ID)
			}
			return err
		case "open-task":
			open, err := care.All(r, care.TaskKind, care.OpenTasksOf(care.Doctor, ""))
			if len(open) > 0 {
				value = string(open[len(open)-1].Ref.ID)
			}
			return err
		case "entry":
			summary, err := chart.SummaryOf(r, st.person)
			for _, e := range summary.Entries() {
				if strings.Contains(e.Name, which) {
					value = e.Handle()
				}
			}
			return err
		default:
			if value = names[name]; value == "" {
				st.t.Errorf("nothing has written {%s}", name)
			}
		}
		return nil
	})
	if _, absent := protocol.AsRefusal(err); !absent {
		must(st.t, err)
	}
	return value
}

// stageOf sets a scene up, online. built keeps the scenes that others start from.
func (s *script) stageOf(t *testing.T, name string, built map[string]*stage) *stage {
	if built[name] == nil {
		sc := s.scenes[slices.IndexFunc(s.scenes, func(sc *scene) bool { return sc.name == name })]
		st := s.stageOf(t, sc.parent, built)
		for _, text := range sc.setup {
			if text == "team" {
				st.addTeam()
				continue
			}
			names, err := st.perform(s.place(t, text))
			if err != nil {
				t.Fatalf("set up %s: %s: %v", name, text, err)
			}
			st.names = names
		}
		built[name] = st
	}
	built[name].t = t
	return built[name].fork()
}

func (s *script) place(t *testing.T, text string) placed {
	name, site, _ := strings.Cut(text, "@")
	return placed{s.move(t, name), cmp.Or(site, "v01")}
}
