package paper_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/paper"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

func inBrowser(id care.ID) Paper {
	return Paper{BrowserPrint: parts.BrowserPrint{Browser: true}, Prescription: id, On: Page}
}

func reviewedList(v *Village) string {
	return fmt.Sprint(caretest.Show[forms.ListPage](v.County, Pharmacist, "prescription.reviewed", nil).Table.Rows)
}

func TestAPharmacistReopensAndPrintsWhatTheyReviewed(t *testing.T) {
	v := NewVillage(t)
	id, waiting := v.Reviewed(), v.Signed(v.V01)
	v.Settle()
	if list := reviewedList(v); !strings.Contains(list, paths.Sheet(id)) || strings.Contains(list, paths.Sheet(waiting)) {
		t.Errorf("the list is %s", list)
	}
	for id, want := range map[care.ID]int{id: 2, waiting: 0} {
		if got := caretest.Show[prescription.SheetPage](v.County, Pharmacist, "prescription.sheet", forms.PrescriptionInput{Prescription: id}).BrowserPapers; len(got) != want {
			t.Errorf("%d print buttons, want %d", len(got), want)
		}
	}
	v.County.ShowRefused("not-requested", Pharmacist, BrowserFile, forms.PrescriptionInput{Prescription: id})
	v.County.Refused("no-printer", Pharmacist, Ask, Paper{Prescription: id, On: Page})
	v.County.Refused("no-printer", Herself, Ask, inBrowser(id))
	v.County.Do(Pharmacist, Ask, inBrowser(id))
	paper := caretest.Show[parts.Sheet](v.County, Pharmacist, BrowserFile, forms.PrescriptionInput{Prescription: id})
	if paper.Organisation == "" || !strings.Contains(paper.Rows[0][0], "片装）") {
		t.Errorf("the paper of %q lists %v", paper.Organisation, paper.Rows)
	}
	if facts := fmt.Sprint(paper.Facts); !strings.Contains(facts, "[过敏史 青霉素") {
		t.Errorf("the paper omits her allergy: %s", facts)
	}
}

func TestPrintingInTheCountyNeedsConsentAndAnOpening(t *testing.T) {
	v := NewVillage(t)
	ordinary, protected := v.Reviewed(), v.Risperidone()
	v.County.Do(Pharmacist, Ask, inBrowser(protected))
	v.Advance(2 * time.Hour) // the opening ends
	v.County.Refused("special", Pharmacist, Ask, inBrowser(protected))
	v.County.ShowRefused("special", Pharmacist, BrowserFile, forms.PrescriptionInput{Prescription: protected})
	if list := reviewedList(v); strings.Contains(list, "利培酮") || strings.Contains(list, "精神分裂症") {
		t.Errorf("the list discloses %s", list)
	}
	v.County.Seed(care.ConsentRef(Granny, care.ConsentHealth), Granny, &care.Consent{Person: Granny, Purpose: care.ConsentHealth})
	if _, err := v.County.Try(Pharmacist, Ask, inBrowser(ordinary)); err == nil {
		t.Error("it is printed without consent")
	}
	if list := reviewedList(v); strings.Contains(list, "糖尿病") || strings.Contains(list, "二甲双胍") {
		t.Errorf("without consent the list discloses %s", list)
	}
}

func TestAStationPrintsAProtectedPrescriptionOnlyForThoseWhoMayReadIt(t *testing.T) {
	v := NewVillage(t)
	paper := Paper{Prescription: v.Risperidone(), On: Page}
	v.V01.Do(Doctor, Ask, paper)
	v.V01.Do(Herself, Ask, paper)
	v.Advance(2 * time.Hour) // the doctor's opening ends
	v.V01.ShowRefused("special", Doctor, "prescription.sheet", forms.PrescriptionInput{Prescription: paper.Prescription})
	v.V01.Refused("special", Doctor, Ask, paper)
}

func TestACountyPrescriptionNamesItsPrescribersHospital(t *testing.T) {
	v := NewVillage(t)
	v.County.Seed(care.OrganisationKind.Ref("h9"), "", &care.Organisation{Name: "清溪县中医院"})
	v.County.Seed(care.StaffKind.Ref("d9"), "", &care.StaffMember{Name: "曾内科", Organisation: "h9"})
	v.Settle()
	c := rx.Case{Prescription: chart.Prescription{Site: protocol.County, By: "d9", At: v.Now()}}
	v.Advance(time.Hour)
	v.County.Seed(care.StaffKind.Ref("d9"), "", &care.StaffMember{Name: "曾内科", Organisation: "c1"})
	v.County.Look(func(r protocol.Reader) error {
		name, err := InstitutionOf(r, &c)
		if name != "清溪县中医院" {
			t.Errorf("the institution is %q", name)
		}
		return err
	})
}

func TestOnlyItsReviewerReopensAPrescriptionForNinetyDays(t *testing.T) {
	v := NewVillage(t)
	id := v.Reviewed()
	in := forms.PrescriptionInput{Prescription: id}
	v.Advance(89 * Day)
	caretest.Show[prescription.SheetPage](v.County, Pharmacist, "prescription.sheet", in)
	if list := reviewedList(v); !strings.Contains(list, paths.Sheet(id)) {
		t.Errorf("the list is %s", list)
	}
	v.County.ShowRefused("no-tie", caretest.Staff("y02", care.Pharmacist), "prescription.sheet", in)
	v.Advance(2 * Day)
	v.County.ShowRefused("no-tie", Pharmacist, "prescription.sheet", in)
}
