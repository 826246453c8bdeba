package alarm_test

import (
	"testing"

	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func TestAFormOfAnEarlierTurnRingsOnlyForAnEmergency(t *testing.T) {
	first, f := webtest.Browser(t, 800, 600), newFixture(t)
	b := f.serve(first, pagetest.ElderKiosk(), anna)
	for ringing, text := range []string{swollenCalf, chestPain} {
		b.Open("/triage/describe")
		webtest.Eval[string](t, b.Tab, `document.querySelector('.triage-form [name=_for]').value = 'earlier'`)
		b.Fill("text", text)
		b.Press(".triage-form button.primary")
		f.ringing(f.station, ringing)
	}
}
