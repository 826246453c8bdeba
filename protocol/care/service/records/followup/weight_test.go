package followup_test

import (
	"testing"

	"xiangyi/protocol/care"
)

func TestAWeightOrGoalInJinIsAskedAbout(t *testing.T) {
	f := setUp(t)
	id := f.enrol("anna", 60, htn)
	f.visit(id, -90, "systolic=130/80 weight=45")
	for _, fields := range []string{"weight=90", "weight=46 goalWeight=94"} {
		f.station.Refused(care.NeedsConfirmation, doctor, "followup.visit", f.input(id, 0, "systolic=130/80 "+fields))
	}
	f.visit(id, -1, "systolic=130/80 weight=92斤 goalWeight=94 goalWeightConfirmed=94")
	f.visit(id, 0, "systolic=130/80 weight=90 weightConfirmed=90")
}
