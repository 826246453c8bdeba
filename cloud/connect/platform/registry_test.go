package platform_test

import (
	"strings"
	"testing"
	"testing/synctest"

	"xiangyi/cloud/connect/platform"
	"xiangyi/cmd/sandbox/peer/region"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/delivery"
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
		f.Seed(care.OrganisationRef("v01"), "", &station)
		expect(map[care.DeliveryState]int{delivery.Overtaken: 1, care.DeliveryAcknowledged: 1})
	})
}
