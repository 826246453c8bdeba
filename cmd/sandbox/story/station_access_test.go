package story

import (
	"testing"
	"time"

	"xiangyi/cmd/sandbox/scripted"
)

// TestAVisitorAndALocumAtRealStations covers what the services' tests only model: the first copy of a scope, and a
// credential that joins a station's scope later.
func TestAVisitorAndALocumAtRealStations(t *testing.T) {
	playInCounty(t, 3*time.Minute, func(s *tale) {
		s.schedules()
		s.villager.Register()

		card, chart := s.villager.Card, "/identity/person/"+s.villager.ID
		desk := openDesk(s.B)
		desk.Press("/identity/register", "identity.register", fields{"name": card.Name, "number": card.Number})
		desk.Await(chart, func(p scripted.Page) { // the banner of a visitor whose record has arrived
			p.Expect("仅显示本站记录")
			p.Lacks("既往史不详")
		})

		if scripted.Try(func() { s.SignIn(s.A.Desk, "doctor2") }) == nil {
			t.Fatal("the next village's doctor signs in without a grant")
		}
		supervisor := s.Staff("supervisor")
		grant := fields{"site": "v01", "doctor": "v12", "until": time.Now().AddDate(0, 0, 3).Format(time.DateOnly)}
		for range 2 { // the second time, the station has missed a revision of the credential
			supervisor.Press("/identity/locums", "identity.grant-locum", grant)
			supervisor.Sees("/identity/locums", "站点已收到")
			locum := s.SignIn(s.A.Desk, "doctor2")
			locum.Sees(chart, card.Name)
			supervisor.Press("/identity/locums", "identity.end-locum", nil)
			supervisor.Sees("/identity/locums", "没有代班安排")
			if locum.Open(chart).Says(card.Name) {
				t.Error("the session outlives the cover")
			}
		}
	})
}
