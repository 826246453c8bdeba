package care_test

import (
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestOncePerViewSharesWithinOneScopeOfOneView(t *testing.T) {
	type key string
	runs := 0
	read := func(r protocol.Reader, k key) int {
		n, err := care.OncePerView(r, k, func() (int, error) { runs++; return runs, nil })
		if err != nil {
			t.Error(err)
		}
		return n
	}
	staff := care.Roles(care.Doctor)
	view := care.Show(care.View{Name: "once.page", Roles: staff, Purpose: care.ForCare}, func(l *care.Look, _ struct{}) ([]int, error) {
		return []int{read(l, "a"), read(l, "a"), read(l, "b"), read(care.Unmasked(l), "a"), read(care.Unmasked(l), "a")}, nil
	})
	action := care.Do(care.Action{Name: "once.act", Roles: staff, Purpose: care.ForCare}, func(d *care.Deed, _ struct{}) error {
		if first, second := read(d, "a"), read(d, "a"); first == second {
			t.Error("an action reused a value")
		}
		return nil
	})
	v := caretest.New(t, care.Service{Name: "once", Views: []care.View{view}, Actions: []care.Action{action}}).Station("v01")
	for _, want := range [][]int{{1, 1, 2, 3, 3}, {4, 4, 5, 6, 6}} {
		if got := caretest.Show[[]int](v, doctor, view.Name, struct{}{}); !slices.Equal(got, want) {
			t.Errorf("read %v, want %v", got, want)
		}
	}
	v.Do(doctor, action.Name, struct{}{})
}
