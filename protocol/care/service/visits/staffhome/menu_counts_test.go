package staffhome

import (
	"maps"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
)

// counting is a service with one desk page, /NAME, for one role.
func counting(name string, role care.Role, contributions ...care.Contribution) care.Service {
	view := care.View{Name: protocol.ActionName(name + ".page"), Roles: []care.Role{role}, Purpose: care.ForOperations}
	return care.Service{
		Name:        name,
		Views:       []care.View{care.Show(view, func(*care.Look, struct{}) (int, error) { return 0, nil })},
		Pages:       []care.Page{{Path: "/" + name, Channels: "desk", View: view.Name}},
		Contributes: contributions,
	}
}

func counts(list ...care.Count) care.WorkCounts {
	return care.WorkCounts{Count: func(*care.Look) ([]care.Count, error) { return list, nil }}
}

// showDamaged runs a view as the doctor, on a store that isolates errLost.
func showDamaged(t *testing.T, services []care.Service, view protocol.ActionName, input string) any {
	t.Helper()
	station := caretest.New(t, works()).Station("v02")
	roster := append([]care.Service{works(), Service(services)}, services...)
	engine, err := care.NewEngine(damagedStore{station.Model}, care.AtStation, nil, roster)
	if err != nil {
		t.Fatal(err)
	}
	body, err := engine.Show(t.Context(), care.Request{Actor: doctor, Name: view, Input: []byte(input)})
	if err != nil {
		t.Fatal(err)
	}
	return body
}

func TestMenuCountsOnlyWaitingWorkThatTheRoleMayOpen(t *testing.T) {
	homeRuns := false
	spared := func(*care.Look) ([]care.Count, error) {
		if !homeRuns {
			t.Error("the menu ran a count that it does not show")
		}
		return nil, nil
	}
	guest := counts(care.Count{Path: "/queue", Count: 10})
	guest.Page = "/queue"
	services := []care.Service{
		counting("queue", care.Doctor,
			counts(care.Count{Path: "/queue", Count: 3}, care.Count{Path: "/queue", Count: 40, Figure: true}),
			counts(care.Count{Path: "/queue", Count: 2}),
			care.WorkCounts{Count: spared, HomeOnly: true}),
		counting("forbidden", care.Finance, counts(care.Count{Path: "/forbidden", Count: 9})),
		counting("lost", care.Doctor, care.WorkCounts{Count: func(*care.Look) ([]care.Count, error) { return nil, errLost }}),
		counting("guest", care.Doctor, guest),
		counting("seldom", care.Doctor, care.WorkCounts{Count: spared}),
	}
	want := menuCounts{"/queue": {waiting: 15}, "/lost": {unknown: true}}
	got := showDamaged(t, services, "today.menu", `{"paths": ["/queue", "/forbidden", "/lost"]}`).(menuCounts)
	if !maps.Equal(got, want) {
		t.Errorf("the menu has %v, want %v", got, want)
	}

	homeRuns = true
	frame := screen.Chrome{Nav: []screen.NavItem{{Href: "/queue"}, {Href: "/lost"}}, More: []screen.NavItem{{Href: "/queue"}}}
	showDamaged(t, services, "today.waiting", "{}").(*Page).Frame(&frame)
	if nav := frame.Nav; nav[0].Count != 15 || !nav[1].CountUnknown || frame.More[0].Count != 0 {
		t.Errorf("the home page's menu is %+v", nav)
	}
}
