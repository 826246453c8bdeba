package care_test

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

type ruleNote struct {
	Person care.ID   `json:"person"`
	At     time.Time `json:"at"`
}

type ruleInput struct {
	Note care.ID `json:"note"`
}

// forgetful is a service that checks nothing itself. Doctor d1 treats Anna, and nobody treats Ben.
func forgetful() care.Service {
	everybody := care.Roles(care.Resident, care.CountyDoctor, care.Scheduler)
	view := func(name protocol.ActionName) care.View {
		return care.View{Name: name, Roles: everybody, Purpose: care.ForCare, Personal: true}
	}
	action := func(name protocol.ActionName) care.Action {
		return care.Action{Name: name, Roles: everybody, Purpose: care.ForCare}
	}
	ids := func(r protocol.Reader, limit int) (out []care.ID, err error) {
		found, err := caretest.Collect[ruleNote](r, protocol.Query{Kind: chart.KindVisitNote, Index: "all", Latest: true, Limit: limit})
		for _, f := range found {
			out = append(out, f.Ref.ID)
		}
		return out, err
	}
	spec := protocol.KindSpec{
		Kind:      chart.KindVisitNote,
		Class:     protocol.ClassHealth,
		Retention: protocol.RetainClinical,
		Indexes:   []protocol.Index{{Name: "all", Time: "at"}},
	}
	return care.Service{
		Name:  "forgetful",
		Kinds: []care.Kind{{KindSpec: spec}},
		Cares: func(_ protocol.Reader, who protocol.Actor, person care.ID) (bool, error) {
			return who.ID == "d1" && person == "anna", nil
		},
		Views: []care.View{
			care.Show(view("forgetful.one"), func(l *care.Look, in ruleInput) (ruleNote, error) {
				return care.ReadOrNone(l, care.As[ruleNote](chart.KindVisitNote), in.Note)
			}),
			care.Show(view("forgetful.newest"), func(l *care.Look, _ struct{}) ([]care.ID, error) { return ids(l, 1) }),
			care.Show(view("forgetful.check"), func(l *care.Look, _ struct{}) ([]care.ID, error) { return ids(care.Unmasked(l), 0) }),
		},
		Actions: []care.Action{
			care.Do(action("forgetful.revise"), func(d *care.Deed, in ruleInput) error {
				_, _ = care.Write(d, care.As[ruleNote](chart.KindVisitNote), protocol.Draft{Ref: chart.VisitNoteKind.Ref(in.Note)}, &ruleNote{At: d.Now()}) // it even drops the error
				return nil
			}),
			care.Do(action("forgetful.rename"), func(d *care.Deed, in care.AboutPerson) error {
				return care.Put(d, care.ResidentKind, in.Person, &care.Person{Name: "x"})
			}),
			care.Do(action("forgetful.invariant"), func(d *care.Deed, _ struct{}) error {
				if all, err := ids(d, 0); err != nil || len(all) == 2 {
					return err
				}
				return protocol.Refuse("hidden", "")
			}),
		},
	}
}

func TestAccessRuleCoversAServiceThatChecksNothing(t *testing.T) {
	w := caretest.New(t, caretest.People(), forgetful())
	county := w.County()
	for _, person := range []care.ID{"anna", "ben"} {
		w.Advance(time.Minute)
		county.Register(person, care.Person{Name: "示例"}, care.ConsentHealth)
		county.Seed(chart.VisitNoteKind.Ref("of-"+person), person, &ruleNote{Person: person, At: w.Now()})
	}
	doctor, annas, bens := caretest.Staff("d1", care.CountyDoctor), ruleInput{"of-anna"}, ruleInput{"of-ben"}
	refused := func(code protocol.Code, who protocol.Actor, in ruleInput) {
		t.Helper()
		county.ShowRefused(code, who, "forgetful.one", in)
		county.Refused(code, who, "forgetful.revise", in)
	}
	refused("no-tie", doctor, bens)
	refused("not-yours", caretest.Resident("anna"), bens)
	refused("label", caretest.Staff("s1", care.Scheduler), annas)

	// A list is filled with what the viewer may read, but nothing is hidden from a check or an invariant.
	if got := caretest.Show[[]care.ID](county, doctor, "forgetful.newest", nil); !slices.Equal(got, []care.ID{"of-anna"}) {
		t.Errorf("the doctor's list is %v", got)
	}
	county.ShowRefused("no-tie", doctor, "forgetful.check", nil)
	county.Do(doctor, "forgetful.invariant", nil)

	county.Do(doctor, "forgetful.revise", annas)
	county.Seed(care.ConsentRef("anna", care.ConsentHealth), "anna", &care.Consent{Person: "anna", Purpose: care.ConsentHealth})
	refused("no-consent", doctor, annas)
	caretest.Show[ruleNote](county, caretest.Resident("anna"), "forgetful.one", annas)

	// An emergency opening shows, and an alarm opens the record that raised it.
	opening := care.Emergency{Person: "anna", By: doctor.ID, At: w.Now(), Until: w.Now().Add(time.Hour)}
	county.Seed(protocol.Ref{Kind: care.KindEmergency, ID: "e1"}, "anna", &opening)
	caretest.Show[ruleNote](county, doctor, "forgetful.one", annas)
	county.Refused("no-consent", doctor, "forgetful.revise", annas)
	alarm := care.Task{For: care.Doctor, Person: "anna", About: chart.VisitNoteKind.Ref("of-anna"), Now: true, State: "open"}
	county.Seed(protocol.Ref{Kind: care.KindTask, ID: "t1"}, "anna", &alarm)
	county.Do(doctor, "forgetful.revise", annas)

	// A stated reason opens the chart, but not the identity.
	county.StateReason(doctor, "ben")
	county.Do(doctor, "forgetful.revise", bens)
	county.Refused("not-attending", doctor, "forgetful.rename", care.AboutPerson{Person: "ben"})
}
