package connecttest

import (
	"testing"

	"xiangyi/protocol/care"
)

func TestNoVersionOfAPatientShowsAnotherStationsEntry(t *testing.T) {
	f := setUp(t)
	person, other := f.resident("visitor"), f.Station("v02")
	f.Settle()
	other.Register(person, care.Person{Name: "外示人", Sex: "1", Birth: "1933-01-01", Registered: f.Now()})
	for _, step := range []func(){other.Upload, f.Settle} {
		step()
		for _, request := range []string{"Patient", "Patient/_history"} {
			f.contains(f.expect(f.demo, 200, request), `"1960`, `!"birthDate":"1933`)
		}
	}
}
