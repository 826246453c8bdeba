package sample

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/dashboard"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/care/serviceregistry"
)

func (h *history) employ(role care.Role, employer care.ID) care.Actor {
	id := string(role)[:4] + string(employer)
	who := care.Actor{ID: care.ID(id), Role: role, Method: care.ByPassword, Assurance: 2}
	if read(h, h.county.site, care.StaffKind, who.ID).Name != "" {
		return who
	}
	const password = "Qingshi-2027-x"
	h.do(h.county.site, care.Machine("setup"), "identity.enrol-staff", identity.Enrolment{
		ID: care.ID(id), Login: id, Name: "职工示例", Roles: []string{string(role)}, Organisation: employer, Phone: "13800000878",
		Secret: identity.Secret{Text: password, Again: password, Salt: strings.Repeat("ab", 16)},
	})
	return who
}

// checkReach opens every page of the menu as the staff of 石坝镇, which has 青石村 and not 竹溪村.
func checkReach(t *testing.T, h *history) {
	synced := func(protocol.Reader) (map[protocol.Site]time.Time, error) { return nil, nil }
	check(t, (&payment.Aggregator{Store: h.county.store, Synced: synced}).CatchUp(h.ctx))
	check(t, serviceregistry.DashboardAggregator(h.county.store).CatchUp(h.ctx))
	figures := []string{
		"/dashboard", "/followup/rates", "/feedback/figures", "/payment/month", "/payment/revenue", "/payment/till",
	}
	for _, role := range care.LocalRoles {
		who := h.employ(role, "c2")
		check(t, h.err)
		for _, s := range serviceregistry.Services() {
			for _, p := range s.Pages {
				view, _ := h.county.engine.View(p.View)
				if inMenu := p.Entry != nil || p.Path == "/"; !inMenu || !p.Channels.Has(care.Portal) || !slices.Contains(view.Roles, role) {
					continue
				}
				body, err := h.county.engine.Show(h.ctx, care.Request{Actor: who, Name: p.View})
				if no, refused := protocol.AsRefusal(err); refused && no.Code == "county-wide" {
					continue
				}
				if err != nil {
					t.Errorf("%s %s: %v", role, p.Path, err)
				}
				if ownTill := p.Path == "/payment/till" && role != care.Finance; !ownTill && slices.Contains(figures, p.Path) {
					shown, err := json.Marshal(body)
					check(t, err)
					if strings.Contains(string(shown), "竹溪村") || !strings.Contains(string(shown), "青石村") {
						t.Errorf("%s %s does not show its own village alone", role, p.Path)
					}
				}
			}
		}
		if role == care.Director {
			checkTownshipTotal(t, h, who)
		}
	}
}

func checkTownshipTotal(t *testing.T, h *history, director care.Actor) {
	bars := func(who care.Actor, input string) []dashboard.Bar {
		body, err := h.county.engine.Show(h.ctx, care.Request{Actor: who, Name: "dashboard.overview", Input: []byte(input)})
		check(t, err)
		return body.(dashboard.Overview).Charts[0].Bars
	}
	got, village, county := bars(director, `{}`), bars(staff("supervisor"), `{"site":"v01"}`), bars(staff("supervisor"), `{}`)
	if !slices.Equal(got, village) || slices.Equal(got, county) {
		t.Errorf("the township's total is %v, its only village's %v and the county's %v", got, village, county)
	}
}
