package privacy_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/oversight/privacy"
	"xiangyi/protocol/care/service/visits/staffhome"
)

func TestSecurityOfficersHomeCountsPartnersAwaitingApproval(t *testing.T) {
	w, _, _ := village(t)
	county := w.County()
	expect := func(who care.Actor, want int) {
		t.Helper()
		got := 0
		for _, tile := range caretest.Show[*staffhome.Page](county, who, "today.waiting", nil).Counts.Items {
			if tile.Label == "待批准的用途和合作方" {
				got = tile.Count
			}
		}
		if got != want {
			t.Errorf("the home page of %s counts %d, want %d", who.Role, got, want)
		}
	}
	use := county.Do(supervisor, "privacy.register", privacy.NewUse{
		Partner:  true,
		Title:    "示范检验公司",
		Data:     "样本编号",
		Why:      "送检血样",
		Ground:   care.Ground(care.ConsentHealth),
		Contract: "示范-2030-1",
		Until:    "2031-01-01",
	}).About.ID
	expect(guard, 0)
	county.Do(supervisor, "privacy.assess", privacy.Assessment{Use: use, Risk: "编号可能和人对上", Measures: "不给姓名"})
	expect(guard, 1)
	expect(supervisor, 0)
	county.Do(guard, "privacy.admit", privacy.Named{Use: use})
	expect(guard, 0)
}
