package consult

import (
	"reflect"
	"testing"

	"xiangyi/protocol/care/internal/prose"
)

// A stored answer has only its text. Both must give the same statements, since refutations name those by their content.
func TestATickedDrugEqualsItsStoredWording(t *testing.T) {
	for name := range allergenCodes {
		for chosen := range 1 << len(commonReactions) {
			in := allergyAnswer{Allergens: []string{name, "海鲜"}}
			for i, o := range commonReactions {
				if chosen&(1<<i) != 0 {
					in.Reactions = append(in.Reactions, o.Value)
				}
			}
			e := Entry{Text: in.history(), Ticked: in.tickedDrugs()}
			if len(prose.StandingTicks(e.Text, e.Ticked)) != 1 {
				t.Errorf("%s has no tick", e.Text)
			}
			if got, want := e.statedAllergies(), prose.StatedAllergies(e.Text); !reflect.DeepEqual(got, want) {
				t.Errorf("%s: %+v, want %+v", e.Text, got, want)
			}
		}
	}
}
