package alarm_test

import (
	"testing"

	"xiangyi/protocol/care"
)

func TestTheBoardNamesAStationWithTwoNumbers(t *testing.T) {
	f := newFixture(t)
	f.county.Seed(care.OrganisationKind.Ref("shanbei"), "", care.Organisation{Name: "山北村卫生站", Site: "v03", Phone: "0000-5550303"})
	f.station = f.Station("v03")
	patient := f.register("p3")
	f.Settle()
	f.say(f.station, patient, "胸口压着痛，出冷汗")
	f.wait(10)
	if item := f.ringing(f.county, 1); item.Phone != "0000-5550303" {
		t.Errorf("the board gives the phone %q for %s", item.Phone, item.Place)
	}
}
