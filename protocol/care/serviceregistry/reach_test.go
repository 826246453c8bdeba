package serviceregistry_test

import (
	"maps"
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/visits/alarm"
	"xiangyi/protocol/care/serviceregistry"
)

var securityOfficer = caretest.Staff("e01", care.Security)

// twoTownships is a county hospital c1, and the townships t1 and t2 with the villages v01 and v02.
type twoTownships struct {
	*caretest.World
	t *testing.T
}

func newTwoTownships(t *testing.T, more ...care.Service) twoTownships {
	w := twoTownships{caretest.New(t, append(serviceregistry.Services(), more...)...), t}
	for id, place := range map[care.ID]care.Organisation{
		"c1":  {Name: "示范县人民医院", Type: "county-hospital"},
		"t1":  {Name: "石坝镇卫生院", Type: "township"},
		"t2":  {Name: "白云镇卫生院", Type: "township"},
		"v01": {Name: "青石村卫生站", Type: "village", Township: "t1", Site: "v01"},
		"v02": {Name: "竹溪村卫生站", Type: "village", Township: "t2", Site: "v02"},
	} {
		w.County().Seed(care.OrganisationKind.Ref(id), "", &place)
	}
	w.employ(securityOfficer.ID, care.StaffMember{Organisation: "c1", Roles: care.Roles(care.Security)})
	return w
}

func (w twoTownships) employ(id care.ID, s care.StaffMember) protocol.Actor {
	s.Name, s.Login = "职工示例", string(id)
	w.County().Seed(care.StaffKind.Ref(id), "", &s)
	return caretest.Staff(id, s.Roles[0])
}

// prescribe has a prescription of v02 wait for its review.
func (w twoTownships) prescribe(by care.ID) {
	written := map[string]any{"person": "p1", "by": by, "site": "v02", "at": w.Now()}
	w.County().Seed(protocol.Ref{Kind: "prescription", ID: "rx1"}, "p1", written)
	written["state"] = "sent"
	w.County().Seed(protocol.Ref{Kind: "drug-review", ID: "rx1"}, "p1", written)
}

func (w twoTownships) expectReach(who protocol.Actor, want ...care.ID) {
	w.t.Helper()
	w.County().Look(func(r protocol.Reader) error {
		reach, err := care.ReachOf(r, who.ID, who.Role)
		if got := slices.Sorted(maps.Keys(reach)); !slices.Equal(got, want) {
			w.t.Errorf("%s reaches %v, want %v", who.ID, got, want)
		}
		return err
	})
}

func (w twoTownships) expectTasks(reason string, want int) {
	w.t.Helper()
	w.County().Look(func(r protocol.Reader) error {
		open, err := care.TaskTypesOf(serviceregistry.Services())[reason].List(r, "")
		if len(open) != want {
			w.t.Errorf("%d tasks %s are open, want %d", len(open), reason, want)
		}
		return err
	})
}

func TestUnreviewedPrescriptionOpensOneTaskAndWidensNobody(t *testing.T) {
	pharmacist := care.Roles(care.Pharmacist)
	for name, c := range map[string]struct {
		colleague care.StaffMember
		tasks     int
	}{
		"county colleague":       {care.StaffMember{Organisation: "c1", Roles: pharmacist}, 0},
		"its township's":         {care.StaffMember{Organisation: "t2", Roles: pharmacist}, 0},
		"suspended":              {care.StaffMember{Organisation: "c1", Roles: pharmacist, Suspended: true}, 1},
		"assistant":              {care.StaffMember{Organisation: "t2", Roles: pharmacist, Title: "245"}, 1},
		"the prescriber herself": {care.StaffMember{Organisation: "v02", Roles: care.Roles(care.Doctor, pharmacist)}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			w := newTwoTownships(t)
			local := w.employ("local", care.StaffMember{Organisation: "t1", Roles: pharmacist})
			w.employ("colleague", c.colleague)
			w.Chores()
			w.expectTasks("vacancy", 0)
			prescriber := care.ID("doctor")
			if care.HasClinicianRole(c.colleague.Roles) {
				prescriber = "colleague"
			}
			w.prescribe(prescriber)
			w.Chores()
			w.Chores()
			w.expectTasks("vacancy", c.tasks)
			w.expectReach(local, "t1", "v01")

			w.County().Do(securityOfficer, "identity.grant-cover", identity.CoverGrant{Staff: local.ID, Role: local.Role, Place: "t2"})
			w.expectTasks("vacancy", 0)
			w.expectReach(local, "t1", "t2", "v01", "v02")
			w.County().ShowRefused("county-wide", local, "medicine.drafts", nil)

			w.County().Do(securityOfficer, "identity.decide-cover", identity.CoverDecision{Staff: local.ID, Role: local.Role})
			w.Chores()
			w.expectTasks("vacancy", c.tasks)
			w.employ("new", care.StaffMember{Organisation: "c1", Roles: pharmacist})
			w.Chores()
			w.expectTasks("vacancy", 0)
		})
	}
}

func TestUpgradeKeepsAVacancysReachAsAnUndecidedCover(t *testing.T) {
	w, pharmacist := newTwoTownships(t), care.Roles(care.Pharmacist)
	var local, other protocol.Actor
	w.BeforeUpgrade(func() {
		local = w.employ("local", care.StaffMember{Organisation: "t1", Roles: pharmacist})
		other = w.employ("other", care.StaffMember{Organisation: "t2", Roles: pharmacist})
		w.employ("finance", care.StaffMember{Organisation: "t1", Roles: care.Roles(care.Finance)})
		w.employ("county-finance", care.StaffMember{Organisation: "c1", Roles: care.Roles(care.Finance)})
	})
	expectFault := func(want bool) {
		t.Helper()
		node := func(protocol.Reader) ([]fleet.Machine, error) { return []fleet.Machine{{Name: "n1", Node: true}}, nil }
		w.County().Look(func(r protocol.Reader) error {
			all, err := fleet.Survey(r, node)
			if got := slices.Contains(all[0].Problems, fleet.CoversUndecided); got != want {
				t.Errorf("the fault is shown: %v, want %v", got, want)
			}
			return err
		})
	}
	w.expectReach(local, "c1", "county", "t1", "v01")
	if items := w.UpgradePreview("identity.vacancy-covers"); len(items) != 2 {
		t.Errorf("the check lists %+v, want the two pharmacists", items)
	}
	w.FinishUpgrade()
	w.Chores()
	w.expectReach(local, "c1", "county", "t1", "v01")
	w.expectTasks("cover-review", 1)
	expectFault(true)

	w.County().Do(securityOfficer, "identity.decide-cover", identity.CoverDecision{Staff: local.ID, Role: local.Role, Keep: true})
	expectFault(true)
	w.County().Do(securityOfficer, "identity.decide-cover", identity.CoverDecision{Staff: other.ID, Role: other.Role})
	w.expectReach(local, "c1", "county", "t1", "v01")
	w.expectReach(other, "t2", "v02")
	w.expectTasks("cover-review", 0)
	expectFault(false)
}

func TestTownshipSupervisorChangesOnlyItsOwnDoctorsNumbers(t *testing.T) {
	w := newTwoTownships(t)
	supervisor := w.employ("local", care.StaffMember{Organisation: "t1", Roles: care.Roles(care.Supervisor)})
	chief := w.employ("chief", care.StaffMember{Organisation: "c1", Roles: care.Roles(care.Supervisor)})
	for _, employer := range []care.ID{"c1", "t1", "t2"} {
		w.employ("at-"+employer, care.StaffMember{Organisation: employer, Roles: care.Roles(care.CountyDoctor)})
		w.County().Do(chief, "alarm.set-contact", alarm.Contact{Staff: "at-" + employer, Phone: "13800000001", OnDuty: true})
	}
	const other = "13800000002"
	county := w.County()
	county.Refused("other-employer", supervisor, "alarm.set-contact", alarm.Contact{Staff: "at-t2", Phone: other})
	county.Refused("other-employer", supervisor, "alarm.set-contact", alarm.Contact{Staff: "at-c1", Phone: other})
	county.Refused("county-wide", supervisor, "alarm.set-contact", alarm.Contact{Staff: "at-t1", Phone: other}) // off the duty list
	county.Refused("county-wide", supervisor, "alarm.set-timing", alarm.Timing{Doctor: 60, Duty: 60, Repeat: 60})
	county.Do(supervisor, "alarm.set-contact", alarm.Contact{Staff: "at-t1", Phone: other, OnDuty: true})

	county.Do(securityOfficer, "identity.grant-cover", identity.CoverGrant{Staff: "local", Role: care.Supervisor, Place: "county"})
	county.Do(supervisor, "alarm.set-contact", alarm.Contact{Staff: "at-t2", Phone: other})
}

// shelfLabel is a kind of one place.
type shelfLabel struct {
	Place care.ID `json:"place"`
}

func (l *shelfLabel) BelongsTo(care.ID) care.Owner { return care.Owner{Place: l.Place} }

type labelInput struct {
	Kind  protocol.Kind `json:"kind"`
	Name  string        `json:"name"`
	Place care.ID       `json:"place"`
}

func init() {
	care.Register(care.Policy{Service: "label", Access: "label.set site\nlabel.arrange township\nlabel.new ?\n"})
}

func TestReachIsClosedUnlessDeclared(t *testing.T) {
	service := care.Service{Name: "label"}
	for kind, record := range map[protocol.Kind]any{"owned": shelfLabel{}, "silent": struct{}{}} {
		spec := protocol.KindSpec{Kind: kind, Class: protocol.ClassPublic, Retention: protocol.RetainOperational}
		service.Kinds = append(service.Kinds, care.Kind{Record: record, KindSpec: spec})
	}
	for _, name := range []protocol.ActionName{"label.set", "label.arrange", "label.new", "label.unlisted"} {
		a := care.Action{Name: name, Roles: care.Staff, Purpose: care.ForOperations}
		service.Actions = append(service.Actions, care.Do(a, func(d *care.Deed, in labelInput) error {
			ref := protocol.Ref{Kind: in.Kind, ID: care.ID(in.Name)}
			_, err := care.Write(d, care.As[shelfLabel](ref.Kind), protocol.Draft{Ref: ref}, &shelfLabel{Place: in.Place})
			return err
		}))
	}
	for _, role := range care.Roles(care.Doctor, care.Nurse, care.Cashier, care.Pharmacist) {
		w := newTwoTownships(t, service)
		desk := w.Station("v01")
		who := w.employ("local", care.StaffMember{Organisation: "v01", Roles: care.Roles(role)})
		w.County().Seed(protocol.Ref{Kind: "owned", ID: "theirs"}, "", &shelfLabel{Place: "v02"})
		w.Settle()
		for _, site := range []*caretest.Site{desk, w.County()} {
			own := labelInput{Kind: "owned", Name: "ours", Place: "v01"}
			site.Do(who, "label.set", own)
			site.Refused("township-wide", who, "label.arrange", own)
			site.Refused("county-wide", who, "label.new", own)
			site.Refused("county-wide", who, "label.unlisted", own)
			site.Refused("county-wide", who, "label.set", labelInput{Kind: "silent", Name: "ours", Place: "v01"})
			site.Refused("other-employer", who, "label.set", labelInput{Kind: "owned", Name: "new", Place: "v02"})
			site.Refused("other-employer", who, "label.set", labelInput{Kind: "owned", Name: "ours", Place: "v02"})
			site.Refused("other-employer", who, "label.set", labelInput{Kind: "owned", Name: "theirs", Place: "v01"})
		}
	}
}
