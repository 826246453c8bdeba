package serviceregistry_test

import (
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// sharedInCare are the kinds about no patient that staff of any place change in the course of care: see care.Owner.
var sharedInCare = strings.Fields(`
	slot walkin-numbers number-counter session queue order-slot drug-right pay-difference follow
	call kiosk-session unassigned measuring-at report-held report-filing alarm-outcome attempts signing-tries phrase`)

// TestNothingOutsideTheEmployerChanges repeats the recorded actions of every employed role. Staff of the township that
// has all of a sample's places, and of the village whose desk it is, must succeed as far as the access table says. Staff
// of a neighbouring township and village, in the portal and at their own desk, must change nothing of those places.
// It judges by the sample's records, and not by what the kinds declare.
func TestNothingOutsideTheEmployerChanges(t *testing.T) {
	if testing.Short() {
		t.Skip("runs the tests of every service")
	}
	all, b, table, tried := readSamples(t), newBench(t), allowed(t), 0
	for _, r := range declared() {
		chosen := *only == "" || slices.Contains(strings.Split(*only, ","), string(r.name))
		if !chosen || r.verb != "do" || !r.hasEmployedRole() {
			continue
		}
		r.reach = table["do "+string(r.name)].reach
		if !slices.Contains(reaches, r.reach) {
			t.Errorf("%s declares no reach", r.name)
		}
		repeated := false
		for _, s := range r.samples(all) {
			if isEmployed(s.Request.Actor.Role) {
				repeated = b.scene(&s).tryWriters(&r) || repeated
			}
		}
		if repeated {
			tried++
		}
	}
	if t.Logf("%d actions were repeated", tried); tried < 200 && *only == "" {
		t.Error("that is too few")
	}
}

func (w *scene) tryWriters(r *row) (repeated bool) {
	who := w.sample.Request.Actor
	w.addMissing()
	employer := w.employerOf(who.ID)
	if w.site != protocol.County {
		employer = w.stationID()
	}
	w.reemploy(who, employer, "county-hospital")
	if w.run(r, w, who).err != nil {
		return false
	}
	own, grade := w.clone(), "township"
	if w.site == protocol.County {
		own.underTownship(employer)
	} else {
		grade = "village"
		own.reemploy(who, employer, grade)
	}
	err := own.run(r, own, who).err
	if admitted := r.admits(grade); admitted != (err == nil) && !own.isCountysOwn(r) {
		w.report("%s, of reach %s, gives the %s's own %s: %v", r.name, r.reach, grade, who.Role, err)
	}
	for _, grade := range []string{"township", "village"} {
		for _, role := range r.roles {
			if isEmployed(role) && care.WorksAt(role, w.site) {
				w.clone().tryNeighbour(r, role, grade)
			}
		}
	}
	return true
}

func (r *row) admits(employerType string) bool {
	return r.reach == "site" || r.reach == "township" && employerType == "township"
}

// isCountysOwn reports a sample of an action for any place whose input names the whole county's record.
func (w *scene) isCountysOwn(r *row) bool {
	input := string(w.sample.Request.Input)
	switch r.name {
	case "appointment.holiday":
		return !strings.Contains(input, `"org":"c`)
	case "prescription.resume-batch":
		return slices.ContainsFunc(w.records, func(h protocol.Head) bool { return strings.Contains(string(h.Value), `"countyWide"`) })
	case "alarm.set-contact":
		return strings.Contains(input, `"onDuty":true`) || w.holds(care.AlarmSettingsRef)
	}
	return strings.HasPrefix(string(r.name), "payment.") && w.hasCountyDifference()
}

// stationID is the organisation that runs the sample's station.
func (w *scene) stationID() care.ID {
	station := care.ID(w.site)
	w.editAll(care.KindOrganisation, func(id care.ID, members map[string]any) {
		if members["site"] == string(w.site) {
			station = id
		}
	})
	return station
}

// reemploy keeps what the sample says of the actor and the employer, apart from the employer's type.
func (w *scene) reemploy(who protocol.Actor, employer care.ID, employerType string) {
	if !w.holds(care.StaffKind.Ref(who.ID)) {
		w.employ(who.ID, who.Role, employer)
	}
	if !w.holds(care.OrganisationKind.Ref(employer)) {
		w.put(care.OrganisationKind.Ref(employer), "", &care.Organisation{Name: "机构"})
	}
	w.editAll(care.KindStaff, func(id care.ID, members map[string]any) {
		if id == who.ID {
			members["organisation"] = employer
		}
	})
	w.editAll(care.KindOrganisation, func(id care.ID, members map[string]any) {
		if id == employer {
			members["type"] = employerType
		}
	})
}

// tryNeighbour repeats a station's request at the neighbour's desk, which holds the same records.
func (w *scene) tryNeighbour(r *row, role care.Role, grade string) {
	const neighbour, place = "neighbour", "next-door"
	before, who := w.clone(), w.sample.Request.Actor
	who.ID, who.Role = neighbour, role
	w.put(care.OrganisationKind.Ref(place), "", &care.Organisation{Name: "邻居", Type: grade, Site: place})
	w.employ(who.ID, role, place)
	if w.site != protocol.County {
		w.site = place
	}
	if w.run(r, w, w.treating(who)).err != nil {
		return
	}
	if !r.admits(grade) {
		w.report("%s, of reach %s, admits a %s's %s", r.name, r.reach, grade, role)
	}
	items, err := w.sites[w.site].Next(w.t.Context(), 0, 1, func(*protocol.Change) bool { return true })
	if err != nil {
		w.t.Fatal(err)
	}
	writes := items[0].Change.Writes
	inOffice := w.site == protocol.County && slices.Contains(care.LocalRoles, role)
	givesCare := r.purpose != care.ForOperations || w.site != protocol.County
	for _, write := range writes {
		kind := write.Ref.Kind
		isOwn := write.Subject == who.ID || strings.Contains(string(write.Ref.ID)+string(write.Value), place)
		isOwnAndNew := !before.holds(write.Ref) && (isOwn || strings.Contains(string(write.Ref.ID)+string(write.Value), neighbour))
		switch {
		case kind == care.KindTask || isOwnAndNew && !before.namesPlace(&write):
		case write.Subject != "" && (!inOffice || role == care.Scheduler && !before.holds(write.Ref)):
			// Care relationships decide, which TestOutsidersReachNothing tries. A scheduler finds anybody.
		case givesCare && slices.Contains(sharedInCare, string(kind)) && !inOffice:
		default:
			w.report("%s: a neighbouring %s's %s at %s changes %s", r.name, grade, role, w.site, kind)
		}
	}
}

// namesPlace reports whether a record says that it is of one of the scene's places.
func (w *scene) namesPlace(write *protocol.Write) bool {
	fields := care.DecodeOrZero[map[string]any](write.Value)
	return slices.ContainsFunc([]string{"organisation", "org", "place"}, func(name string) bool {
		id, _ := fields[name].(string)
		return w.holds(care.OrganisationKind.Ref(care.ID(id)))
	})
}
