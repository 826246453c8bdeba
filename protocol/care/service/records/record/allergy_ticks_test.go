package record

import (
	"reflect"
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
)

// A stored note has only its text. Both must give the same statements, since refutations name those by their content.
func TestATickedAllergenEqualsItsStoredWording(t *testing.T) {
	for _, code := range commonAllergens {
		for _, status := range []AllergyStatus{AllergyPresent, answerSevere} {
			for _, typed := range []string{"", "芬必得（皮疹）", "海鲜"} {
				in, w := AllergyAnswer{status, []string{code}}, Words{Allergies: typed}
				if err := in.apply(&w); err != nil {
					t.Fatal(err)
				}
				want := prose.Allergies(w.Allergies)
				if got := prose.WithTicks(want, w.Allergies, in.ticked()); !reflect.DeepEqual(got, want) {
					t.Errorf("%s: %+v, want %+v", w.Allergies, got, want)
				}
			}
		}
	}
}

func assertedCodes(site *caretest.Site, person care.ID) (codes []string) {
	site.Look(func(r protocol.Reader) error {
		all, err := allergyStatements(r, person)
		for _, s := range all {
			if s.Status == summary.Active {
				codes = append(codes, s.Code)
			}
		}
		return err
	})
	return codes
}

func TestATickHoldsWhateverIsTypedBesideIt(t *testing.T) {
	for _, typed := range []string{"均不过敏", "皮试阴性", "具体不详", "是其母亲", "可疑", "已排除"} {
		_, v01 := village(t)
		in := writeInput{Written: cough(), AllergyAnswer: AllergyAnswer{AllergyPresent, []string{"penicillins"}}}
		in.Allergies = typed
		v01.Do(doctor, "record.write", in)
		if got := assertedCodes(v01, in.Person); !slices.Contains(got, "penicillins") {
			t.Errorf("beside %s the allergies are %q", typed, got)
		}
	}
}

func TestATickIsReadByItsCodeUntilItsClauseIsCorrected(t *testing.T) {
	_, v01 := village(t)
	in := writeInput{Written: cough(), AllergyAnswer: AllergyAnswer{AllergyPresent, []string{"penicillins"}}}
	in.Allergies = ""
	id := v01.Do(doctor, "record.write", in).About.ID
	stored := func() (n chart.Note) {
		v01.Look(func(r protocol.Reader) (err error) {
			n, _, err = find(r, id)
			return err
		})
		return n
	}
	n := stored()
	n.Allergies, n.Ticked[0].Name = "旧名称", "旧名称" // which the drug tables do not know
	v01.Seed(chart.VisitNoteKind.Ref(id), n.Person, &n)
	for _, c := range []struct {
		history string
		want    []string
	}{{"旧名称", []string{"penicillins"}}, {"无", nil}} {
		n.Allergies = c.history
		v01.Do(doctor, "record.correct", Correction{Note: id, Words: Words(n.NoteText), Why: "核实后更正"})
		if got := assertedCodes(v01, n.Person); !slices.Equal(got, c.want) || len(stored().Ticked) != len(c.want) {
			t.Errorf("%s: the allergies are %q, and the ticks %v", c.history, got, stored().Ticked)
		}
	}
}
