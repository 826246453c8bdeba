package serviceregistry

import (
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/operations/setup"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/care/service/visits/staffhome"
)

func TestEachSetupStepIsTickedByItsOwnRecord(t *testing.T) {
	seeder := caretest.People()
	seeder.Kinds = nil
	w := caretest.New(t, append(Services(), seeder)...)
	county := w.County()
	county.Run(catalogue.Functions()...)
	county.Seed(care.StaffKind.Ref("away"), "", &care.StaffMember{Roles: []care.Role{care.Doctor}, Suspended: true})
	county.Seed(care.AdmissionRef("v09"), "", &care.Admission{Standing: care.Invited, At: w.Now()})
	for _, id := range []care.ID{"operator1", "operator2", "security1", "security2", "auditor1"} {
		county.Seed(care.StaffKind.Ref(id), "", &care.StaffMember{Roles: []care.Role{care.Role(id[:len(id)-1])}})
	}
	ref := func(kind protocol.Kind) protocol.Ref { return protocol.Ref{Kind: kind, ID: "x1"} }
	countyRoles := []care.Role{care.Scheduler, care.CountyDoctor, care.Pharmacist, care.Finance}
	county.Seed(care.StaffKind.Ref("y1"), "", &care.StaffMember{Roles: []care.Role{care.Pharmacist}})
	single := func(kind protocol.Kind, id care.ID) protocol.Ref { return protocol.Ref{Kind: kind, ID: id} }
	type object = map[string]any
	var page setup.Page
	for i, step := range []struct {
		ref     protocol.Ref
		subject care.ID
		record  any
	}{
		{ref(care.KindOrganisation), "", &care.Organisation{Site: "v01"}},
		{care.StaffKind.Ref("q1"), "", &care.StaffMember{Organisation: "c1", Roles: []care.Role{care.Supervisor}}},
		{ref(billing.KindPrice), "", &billing.Price{Organisation: billing.CountyList}},
		{ref("medicine-draft"), "", object{"state": "review", "at": w.Now()}},
		{care.StaffKind.Ref("d1"), "", &care.StaffMember{Roles: []care.Role{care.Doctor}}},
		{care.StaffDossier("d1"), "", &care.Dossier{Papers: []care.Paper{{Sort: care.Qualification}, {Sort: care.Filing}}}},
		{ref(chart.KindMedicine), "", &chart.Medicine{}},
		{single(prescription.KindOfflinePolicy, "county"), "", &prescription.OfflinePolicy{}},
		{care.AdmissionRef("v01"), "", &care.Admission{Standing: care.Admitted, At: w.Now()}},
		{ref(signature.KindKey), "d1", &signature.Key{State: signature.Good, Asked: w.Now()}},
		{ref(prescription.KindStock), "", object{"place": "x1", "at": w.Now()}},
		{ref(care.KindResident), "x1", &care.Person{Name: "王样例", Registered: w.Now()}},
		{ref(chart.KindVisitNote), "x1", map[string]any{"person": "x1", "at": w.Now()}},

		{care.StaffKind.Ref("auditor2"), "", &care.StaffMember{Roles: []care.Role{care.Auditor}}},
		{care.StaffKind.Ref("f1"), "", &care.StaffMember{Roles: countyRoles}},
		{care.DossierPolicyRef, "", &care.DossierPolicy{From: "2099-01-01"}},
		{single("starter-formulary", "county"), "", object{}},
		{single("icd10-list", "icd10"), "", object{}},
		{payment.SettingsRef, "", &payment.Settings{National: true}},
		{care.UseKind.Ref("payment.insurance"), "", &care.Use{At: w.Now(), Terms: []care.Term{{Since: w.Now(), Until: "2099-01-01"}}}},
		{record: payment.Mappings{Codes: []payment.Mapping{
			{Type: payment.CodeInstitution, Own: "x1", Code: "H99010100001"},
			{Type: payment.CodeStaff, Own: "d1", Code: "D990101000001"},
			{Type: payment.CodeMedicine, Own: "x1", Code: "T000100001"},
		}}},
		{ref(care.KindDepartment), "", &care.Department{}},
		{ref(appointment.KindSession), "", &appointment.Session{From: w.Now()}},
		{ref(care.KindItem), "", &care.Item{State: care.ItemOnline}},
		{ref(payment.KindClaim), "x1", object{"settled": w.Now()}},
	} {
		if step.ref.Kind == "" {
			county.Do(caretest.Staff("f1", care.Finance), payment.ActMapCodes, step.record)
		} else {
			county.Seed(step.ref, step.subject, step.record)
		}
		page = caretest.Show[setup.Page](county, caretest.Staff("op", care.Operator), "setup.checklist", nil)
		rows := slices.Concat(page.Steps.Rows, page.Later.Steps.Rows)
		if page.Done+page.Later.Done != i+1 || rows[i].Cells[3].Mark.Kind != screen.Good {
			t.Fatalf("after a %s, %d steps are done and the next is %q", step.ref.Kind, page.Done, page.Next)
		}
	}
	for _, role := range []care.Role{care.Security, care.Supervisor, care.Scheduler, care.Pharmacist} {
		county.Seed(care.StaffKind.Ref("reader"), "", &care.StaffMember{Roles: []care.Role{role}})
		if seen := caretest.Show[setup.Page](county, caretest.Staff("reader", role), "setup.checklist", nil); seen.Done+seen.Later.Done != page.Total+page.Later.Total {
			t.Errorf("a %s sees %d steps done", role, seen.Done)
		}
	}
	if page.Next+page.Later.Next != "" {
		t.Errorf("%q is still open", page.Next+page.Later.Next)
	}
	if open := setupStepsOnHome(county); open != 0 {
		t.Errorf("the home page counts %d open steps", open)
	}
}

func setupStepsOnHome(county *caretest.Site) int {
	for _, tile := range caretest.Show[*staffhome.Page](county, caretest.Staff("op", care.Operator), "today.waiting", nil).Counts.Items {
		if tile.Href == "/setup" {
			return tile.Count
		}
	}
	return 0
}

// A doctor can write a note before prices, medicines and signatures are set up.
func TestOperatorsHomeCountsOpenSetupStepsAfterTheFirstVisit(t *testing.T) {
	w := caretest.New(t, Services()...)
	county := w.County()
	before := setupStepsOnHome(county)
	county.Seed(chart.VisitNoteKind.Ref("x1"), "x1", map[string]any{"at": w.Now()})
	if after := setupStepsOnHome(county); after != before-1 || after == 0 {
		t.Errorf("%d steps are open before the visit, and %d after it", before, after)
	}
}
