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

type weighing struct {
	Person care.ID   `json:"person"`
	Grams  []int     `json:"grams"`
	At     time.Time `json:"at"`
}

var (
	weighingKind = care.Declare[weighing]("weighing", protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person"})
	weighingsByPerson = weighingKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

// scales is a station at which an action of the system does what a test asks for.
func scales(t *testing.T, run func(*care.Deed) error) *caretest.Site {
	action := care.Action{Name: "scales.run", Roles: []care.Role{care.System}, Purpose: care.ForCare}
	station := caretest.New(t, care.Service{
		Name:    "scales",
		Kinds:   []care.Kind{weighingKind.Kind()},
		Actions: []care.Action{care.Do(action, func(d *care.Deed, _ struct{}) error { return run(d) })},
	}).Station("v01")
	station.Do(care.Machine("scales"), action.Name, struct{}{})
	return station
}

func TestACollectionWritesUnderItsSubjectAndFindsByItsIndex(t *testing.T) {
	station := scales(t, func(d *care.Deed) error {
		for i, person := range []care.ID{"anna", "ben", "anna"} {
			w := weighing{Person: person, Grams: []int{i}, At: d.Now().Add(time.Duration(i) * time.Hour)}
			if err := care.Put(d, weighingKind, d.NewID(), &w); err != nil {
				return err
			}
		}
		return nil
	})
	station.Look(func(r protocol.Reader) error {
		for range 2 { // the second round reads what the first has changed in memory
			rows, err := care.All(r, weighingKind, weighingsByPerson.For("anna").NewestFirst())
			if err != nil {
				return err
			}
			var grams []int
			for _, row := range rows {
				if subject := row.Head().Subject; subject != "anna" {
					t.Errorf("the subject is %q", subject)
				}
				grams = append(grams, row.Value.Grams...)
				row.Value.Grams[0] = -1
			}
			if !slices.Equal(grams, []int{2, 0}) {
				t.Errorf("Anna's weighings are %v", grams)
			}
		}
		return nil
	})
}

func TestACollectionRefusesAnotherKind(t *testing.T) {
	scales(t, func(d *care.Deed) error {
		_, scanErr := care.All(d, weighingKind, care.TasksByAbout.For("anna"))
		_, writeErr := care.Write(d, weighingKind, protocol.Draft{Ref: care.TaskKind.Ref("t1")}, &weighing{})
		for _, err := range []error{scanErr, writeErr} {
			if err == nil || !strings.Contains(err.Error(), `does not hold "task"`) {
				t.Errorf("a task as a weighing gave %v", err)
			}
		}
		return nil
	})
}
