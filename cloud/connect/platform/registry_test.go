package platform_test

import (
	"strings"
	"testing"
	"testing/synctest"

	"xiangyi/cloud/connect/platform"
	"xiangyi/cmd/sandbox/peer/region"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/care/service/people/licensing"
)

func TestPatientRegisteredByAgeHasAnAgeAndNoBirthDate(t *testing.T) {
	inBubble(t, "note and prescription", func(f fixture) {
		peer := &region.Platform{}
		f.put(care.KindResident, "p1", &care.Person{Name: "刘桂香", Sex: "2", Birth: "1961-07-07", BirthEstimate: "1961"})
		f.join("city", peer, platform.Mapping{Standard: platform.WST790})
		f.note("n1", "p1", "多喝水")
		f.prescribe()
		f.expect(peer, "p1", "C0002 C0004")
		for _, m := range peer.Filed() {
			text := string(m.Document)
			if m.Type != "" && (!strings.Contains(text, `<age value="68" unit="岁"/>`) || strings.Contains(text, "birthTime")) {
				t.Errorf("%s is\n%s", m.Type, text)
			}
		}
	})
}

func TestParkedRegistrationClosesWhenItsSuccessorIsDelivered(t *testing.T) {
	inBubble(t, "a credit code is added", func(f fixture) {
		expect := func(want map[care.DeliveryState]int) {
			f.t.Helper()
			synctest.Wait()
			got := f.receipts(care.KindOrganisation, "v01")
			for _, d := range got {
				want[d.State]--
			}
			for state, n := range want {
				if n != 0 {
					f.t.Errorf("wrong number of %s in %+v", state, got)
				}
			}
		}
		f.join("city", &region.Platform{}, platform.Mapping{Standard: platform.WST790})
		expect(map[care.DeliveryState]int{care.DeliveryParked: 1})
		station := care.Organisation{Name: "青石村卫生站", Type: "village", Site: "v01", Code: "12990101000000019T"}
		f.Seed(care.OrganisationKind.Ref("v01"), "", &station)
		expect(map[care.DeliveryState]int{delivery.Overtaken: 1, care.DeliveryAcknowledged: 1})
	})
}

func TestDoctorIsRegisteredWithATrueStatus(t *testing.T) {
	inBubble(t, "no licence, licence, suspension", func(f fixture) {
		peer := &region.Platform{}
		expect := func(want string, tasks int) {
			f.t.Helper()
			synctest.Wait()
			var got []string
			for _, m := range peer.Filed() {
				for _, status := range []string{"Active", "Suspended", "Terminated", "Nullified"} {
					if m.Service == "PractitionerFeed" && strings.Contains(string(m.Body), status) {
						got = append(got, status)
					}
				}
			}
			if strings.Join(got, " ") != want {
				f.t.Errorf("the platform was told %v, want %s", got, want)
			}
			f.Look(func(r protocol.Reader) error {
				task, _, err := care.Read(r, care.TaskKind, "platform-licence-d01")
				if open := task.State == "open"; open != (tasks == 1) {
					f.t.Errorf("the task is %q", task.State)
				}
				return err
			})
		}
		f.join("city", peer, platform.Mapping{Standard: platform.WST790})
		expect("", 1)
		f.license()
		expect("Active", 0)
		if got := f.receipts(care.KindStaff, "d01"); len(got) != 1 || got[0].State != delivery.Overtaken {
			f.t.Errorf("the parked registration is %+v", got)
		}
		doctor := care.StaffMember{Name: "曾内科", Roles: []care.Role{care.CountyDoctor}, Organisation: "c1", Suspended: true}
		f.Seed(care.StaffKind.Ref("d01"), "", &doctor)
		expect("Active Suspended", 0)
	})
}

func TestReviewingPharmacistIsRegistered(t *testing.T) {
	inBubble(t, "no certificate, certificate, another role", func(f fixture) {
		peer := &region.Platform{}
		expect := func(want, task string) {
			f.t.Helper()
			synctest.Wait()
			var got []string
			for _, m := range peer.Filed() {
				for _, status := range []string{"Active", "Terminated"} {
					if body := string(m.Body); strings.Contains(body, "药示范") && strings.Contains(body, status) {
						got = append(got, status)
					}
				}
			}
			f.Look(func(r protocol.Reader) error {
				stored, err := care.ReadOrNone(r, care.TaskKind, "platform-licence-y01")
				if strings.Join(got, " ") != want || string(stored.State) != task {
					f.t.Errorf("the platform was told %v and the task is %q, want %s and %q", got, stored.State, want, task)
				}
				return err
			})
		}
		pharmacist := care.StaffMember{Name: "药示范", Roles: []care.Role{care.Pharmacist}, Organisation: "c1"}
		f.Seed(care.StaffKind.Ref("y01"), "", &pharmacist)
		f.join("city", peer, platform.Mapping{Standard: platform.WST790})
		expect("", "open")
		f.Do(caretest.Staff("q01", care.Supervisor), "dossier.add", licensing.Entry{
			Holder: licensing.Holder{Of: "staff", ID: "y01"}, Sort: care.Pharmacy, Number: "P-1", From: "2012-01-01",
		})
		expect("Active", "done")
		pharmacist.Roles = []care.Role{care.Finance}
		f.Seed(care.StaffKind.Ref("y01"), "", &pharmacist)
		expect("Active Terminated", "done")
	})
}

func (f fixture) license() {
	f.Do(caretest.Staff("q01", care.Supervisor), "dossier.add", licensing.Entry{
		Holder: licensing.Holder{Of: "staff", ID: "d01"}, Sort: care.Registration, Number: "R-1", Organisation: "c1", From: "2012-01-01",
	})
}
