package care_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// note is kept of a person, under whichever of their names.
type note struct {
	Person care.ID   `json:"person"`
	Text   string    `json:"text"`
	At     time.Time `json:"at"`
}

func notes() care.Service {
	kind := care.Kind{KindSpec: protocol.KindSpec{Kind: "note", Class: protocol.ClassHealth, Retention: protocol.RetainClinical,
		Indexes: []protocol.Index{{Name: "person", Fields: []string{"person"}, Time: "at"}}}}
	everybody := care.Roles(care.Resident, care.Doctor)
	return care.Service{Name: "notes", Kinds: []care.Kind{kind}, Actions: []care.Action{
		care.Do(care.Action{Name: "notes.add", Roles: []care.Role{care.Doctor}, Purpose: care.ForCare}, func(d *care.Deed, in note) error {
			_, err := care.Write(d, care.As[note]("note"), protocol.Draft{Ref: protocol.Ref{Kind: "note", ID: d.NewID()}, Subject: in.Person}, &in)
			return err
		}),
		care.Do(care.Action{Name: "notes.same", Roles: []care.Role{care.Doctor}, Purpose: care.ForCare}, func(d *care.Deed, in care.Same) error {
			return care.Put(d, care.SameKind, in.Other, &in)
		})},
		Views: []care.View{care.Show(care.View{Name: "notes.list", Roles: everybody, Purpose: care.ForCare, Personal: true}, func(l *care.Look, in protocol.Query) (string, error) {
			in.Kind, in.Index = "note", "person"
			found, err := caretest.Collect[note](l, in)
			var out []string
			for _, f := range found {
				if err == nil {
					err = l.Own(f.Value.Person)
				}
				out = append(out, f.Value.Text)
			}
			return strings.Join(out, " "), err
		})}}
}

// TestWhatIsKeptUnderBothNamesIsFoundUnderEach: she was registered without a card, an allergy was
// noted, and she comes with the card.
func TestWhatIsKeptUnderBothNamesIsFoundUnderEach(t *testing.T) {
	v := caretest.New(t, notes()).Station("v01")
	day := func(n int) time.Time { return time.Date(2027, 1, n, 8, 0, 0, 0, time.UTC) }
	for i, n := range []note{{"anna", "first", day(1)}, {"vouched", "allergy", day(2)}, {"anna", "third", day(3)}, {"other", "nothing", day(2)}} {
		n.At = n.At.Add(time.Duration(i))
		v.Do(doctor, "notes.add", n)
	}
	list := func(who care.Actor, id string, q protocol.Query) string {
		q.Match = []string{id}
		return caretest.Show[string](v, who, "notes.list", q)
	}
	if got := list(anna, "anna", protocol.Query{}); got != "first third" {
		t.Fatalf("before anybody said so: %q", got)
	}
	v.Do(doctor, "notes.same", care.Same{Person: "anna", Other: "vouched", On: true, At: day(4)})
	for _, id := range []string{"anna", "vouched"} {
		if got := list(anna, id, protocol.Query{}); got != "first allergy third" {
			t.Errorf("under %s: %q", id, got)
		}
	}
	if got := list(doctor, "anna", protocol.Query{Latest: true, Limit: 2}); got != "third allergy" {
		t.Errorf("the two newest are %q", got)
	}
	if got := list(doctor, "anna", protocol.Query{From: day(2), To: day(3)}); got != "allergy" {
		t.Errorf("of the second day: %q", got)
	}
	if got := list(doctor, "other", protocol.Query{}); got != "nothing" {
		t.Errorf("of somebody else: %q", got)
	}
	v.Do(doctor, "notes.same", care.Same{Person: "anna", Other: "vouched", At: day(5)})
	if got := strings.Fields(list(anna, "anna", protocol.Query{})); !slices.Equal(got, []string{"first", "third"}) {
		t.Errorf("after it was taken back: %q", got)
	}
}
