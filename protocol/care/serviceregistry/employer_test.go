package serviceregistry_test

import (
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// TestStaffReachOnlyTheirEmployer repeats the county's requests of pharmacists, finance officers, supervisors,
// schedulers and directors. Employed by the township that has all of a sample's places, they get as far as the county's
// own staff. Employed by its neighbour, they see no marker and change no patient's record.
func TestStaffReachOnlyTheirEmployer(t *testing.T) {
	if testing.Short() {
		t.Skip("runs the tests of every service")
	}
	all, b, table, reached := readSamples(t), newBench(t), allowed(t), map[protocol.ActionName]bool{}
	for _, r := range declared() {
		chosen := *only == "" || slices.Contains(strings.Split(*only, ","), string(r.name))
		if !chosen || slices.Contains(r.roles, care.Visitor) {
			continue
		}
		r.reach = table[r.verb+" "+string(r.name)].reach
		for _, s := range r.samples(all) {
			if who := s.Request.Actor; s.Site == protocol.County && slices.Contains(care.LocalRoles, who.Role) {
				if b.scene(&s).tryEmployers(&r, who) {
					reached[r.name] = true
				}
			}
		}
	}
	if t.Logf("%d actions and views reached a patient's record", len(reached)); len(reached) < 50 && *only == "" {
		t.Error("that is too few")
	}
}

func (w *scene) tryEmployers(r *row, who protocol.Actor) (reachedPatient bool) {
	if r.verb == "show" {
		w.mark()
	}
	w.addMissing()
	w.employ("county-colleague", who.Role, "county-employer") // a sample of an unfinished upgrade has no vacancy then
	employer := w.employerOf(who.ID)
	w.employ(who.ID, who.Role, employer)
	w.put(care.OrganisationKind.Ref(employer), "", &care.Organisation{Name: "本镇", Type: "county-hospital"})
	control := w.run(r, w, who)
	if control.err != nil {
		return false
	}
	own := w.clone()
	own.underTownship(employer)
	got := own.run(r, own, who)
	if r.reach == "county" {
		if no, refused := protocol.AsRefusal(got.err); !refused || no.Code != "county-wide" {
			w.report("%s is the county's, and gives a township's %s: %v", r.name, who.Role, got.err)
		}
		return false
	}
	switch {
	case w.isCountysOwn(r):
	case got.err != nil:
		w.report("%s fails for the township's own %s: %v", r.name, who.Role, got.err)
	case len(got.touched) < len(control.touched):
		w.report("%s shows the township's own %s less than the county's", r.name, who.Role)
	}
	who.ID = "neighbour"
	own.put(care.OrganisationKind.Ref("next-town"), "", &care.Organisation{Name: "邻镇", Type: "township"})
	own.employ(who.ID, who.Role, "next-town")
	for _, kinds := range own.run(r, own, who).touched {
		isIdentity := func(k protocol.Kind) bool { return care.PurposeOf(k) == care.ForIdentity }
		if booksAnybody := who.Role == care.Scheduler && slices.ContainsFunc(kinds, isIdentity); !booksAnybody {
			w.report("%s: the neighbouring township's %s reaches %v", r.name, who.Role, kinds[0])
		}
	}
	return len(control.touched) > 0
}

// hasCountyDifference reports a difference in money that no record ties to a place. It is not a township's to settle.
func (w *scene) hasCountyDifference() (found bool) {
	w.editAll("pay-difference", func(_ care.ID, members map[string]any) {
		order, _ := members["order"].(string)
		found = found || !w.holds(care.OrderSource(care.ID(order)))
	})
	return found
}

// addMissing adds the organisations and residents that a service's own tests do without.
func (w *scene) addMissing() {
	for _, id := range []care.ID{"c1", "c2", "v01", "v02"} {
		if !w.holds(care.OrganisationKind.Ref(id)) {
			w.put(care.OrganisationKind.Ref(id), "", &care.Organisation{Name: "机构"})
		}
	}
	for _, p := range w.patients {
		if !w.holds(care.ResidentKind.Ref(p)) {
			w.put(care.ResidentKind.Ref(p), p, &care.Person{Name: "居民", Sex: "1", Birth: "1970-01-01", Home: "v01"})
		}
	}
	w.editAll(care.KindResident, func(_ care.ID, members map[string]any) {
		if home, _ := members["home"].(string); home == "" || home == string(protocol.County) {
			members["home"] = "v01"
		}
	})
}

func (w *scene) editAll(kind protocol.Kind, change func(care.ID, map[string]any)) {
	for i := range w.records {
		if h := &w.records[i]; h.Ref.Kind == kind {
			h.Class = w.kinds[kind].Class // a fixture may declare another
			w.edit(h, func(members map[string]any) { change(h.Ref.ID, members) })
		}
	}
}

func (w *scene) underTownship(township care.ID) {
	w.editAll(care.KindOrganisation, func(id care.ID, members map[string]any) {
		if id == township {
			members["type"] = "township"
		} else {
			members["township"] = township
		}
	})
}

func (w *scene) employerOf(staff care.ID) care.ID {
	employer := care.ID("c1")
	w.editAll(care.KindStaff, func(id care.ID, members map[string]any) {
		if at, _ := members["organisation"].(string); id == staff && at != "" {
			employer = care.ID(at)
		}
	})
	return employer
}

func (w *scene) employ(staff care.ID, role care.Role, employer care.ID) {
	w.put(care.StaffKind.Ref(staff), "", &care.StaffMember{Name: "职工", Roles: []care.Role{role}, Organisation: employer})
}
