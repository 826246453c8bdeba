package advice

import (
	"testing"

	"xiangyi/protocol/care/screen"
)

func TestAnAnswerAboutSomebodyElseOffersNoRelative(t *testing.T) {
	family := []screen.Patient{{Current: true}, {Ward: "p1", Name: "王样例"}}
	page := screen.Page{Chrome: screen.Chrome{Family: func() []screen.Patient { return family }}}
	if offered := (answerPage{OtherPatient: "s1"}).OtherPatientPage(page).Patients(); len(offered) > 0 {
		t.Errorf("offered %v", offered)
	}
}
