package visiting_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func TestEachUnreviewedChartIsListed(t *testing.T) {
	w := newVillages(t)
	other := w.County().Register("p2", care.Person{Name: "张样例", Home: "v01"}, care.ConsentHealth).ID
	w.BeforeUpgrade(func() {
		for _, person := range []care.ID{w.person, other} {
			w.host.Seed(care.FollowRef("v02", person), "", &protocol.Follow{Site: "v02", Scope: protocol.PersonScope(person)})
		}
		w.sync()
	})
	w.FinishUpgrade()
	w.shows(w.County(), supervisor, "visiting.station", form{"site": "v02"}, card.Name, "张样例")
	w.shows(w.County(), supervisor, "visiting.station", form{"site": "v02", "q": "张样例"}, "!"+card.Name)
}
