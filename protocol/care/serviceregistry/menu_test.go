package serviceregistry_test

import (
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/menu"
	"xiangyi/protocol/host/web"
)

func TestATownshipsMenuOffersNothingThatRefuses(t *testing.T) {
	w, services := newTwoTownships(t), serviceregistry.Services()
	w.employ("stranger", care.StaffMember{Organisation: "t2", Roles: care.Roles(care.Doctor)})
	w.prescribe("stranger")
	for _, role := range care.LocalRoles {
		who := w.employ(care.ID(role), care.StaffMember{Organisation: "t1", Roles: care.Roles(role)})
		beyond := w.County().Engine.BeyondReach(t.Context(), who)
		m := menu.For(services, role, care.Portal).Without(func(i menu.Item) bool { return beyond(i.View) })
		for _, item := range slices.Concat(m.Daily, m.More, m.Others) {
			_, err := w.County().Engine.Show(t.Context(), care.Request{Actor: who, Name: item.View})
			if refusal, refused := protocol.AsRefusal(err); refused {
				t.Errorf("%s is offered %s, which answers %s", role, item.Path, refusal.Code)
			}
		}
	}
}

func TestABadgeCountsOnlyWhatTheRoleActsOn(t *testing.T) {
	type fields = map[string]any
	for _, tt := range []struct {
		kind  protocol.Kind
		value fields
		role  care.Role
		path  string
		want  int
	}{
		{"audit-alert", fields{"state": "open"}, care.Security, "/audit", 1},
		{"audit-alert", fields{"state": "open"}, care.Auditor, "/audit", 0},
		{"emergency", fields{"state": "open"}, care.Security, "/identity/emergencies", 1},
		{"emergency", fields{"state": "open"}, care.Auditor, "/identity/emergencies", 0},
		{"drug-appraisal", fields{"state": "sampled"}, care.Supervisor, "/prescription/appraisals", 1},
		{"drug-appraisal", fields{"state": "faulted"}, care.Supervisor, "/prescription/appraisals", 0},
		{"drug-shipment", fields{"place": "c1", "state": "failed"}, care.Pharmacist, "/prescription/shipments", 1},
		{"drug-shipment", fields{"place": "c1", "state": "transit"}, care.Pharmacist, "/prescription/shipments", 0},
		{"dashboard-finding", fields{"state": "open", "due": "2099-01-01"}, care.Supervisor, "/dashboard/findings", 0},
		{"delivery", fields{"to": "hospital", "state": "parked"}, care.Operator, "/delivery", 1},
		{"delivery", fields{"to": "hospital", "state": "parked"}, care.CountyDoctor, "/delivery", 0},
		{"parked", fields{"state": "stuck", "since": "2027-01-01T00:00:00Z"}, care.Operator, "/delivery", 1},
	} {
		w := newTwoTownships(t)
		who := w.employ("reader", care.StaffMember{Organisation: "c1", Roles: care.Roles(tt.role)})
		tt.value["at"] = w.Now()
		w.County().Seed(protocol.Ref{Kind: tt.kind, ID: "r1"}, "", tt.value)
		frame := screen.Chrome{Nav: []screen.NavItem{{Href: tt.path}}}
		caretest.Show[web.Framed](w.County(), who, "today.menu", map[string]any{"paths": []string{tt.path}}).Frame(&frame)
		if got := frame.Nav[0].Count; got != tt.want {
			t.Errorf("%s, %s %v: %s counts %d, want %d", tt.role, tt.kind, tt.value, tt.path, got, tt.want)
		}
	}
}
