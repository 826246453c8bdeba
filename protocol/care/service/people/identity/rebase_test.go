package identity

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/conflict"
)

func correctAt(s *caretest.Site, id care.ID, edit func(*Correction)) {
	p := whole(s, id)
	in := &Correction{
		Person:     id,
		Name:       p.Name,
		Sex:        p.Sex,
		Birth:      p.KnownBirth(),
		Phone:      p.Phone,
		Household:  p.Household,
		Group:      p.Group,
		Address:    p.Address,
		Occupation: p.Occupation,
	}
	edit(in)
	s.Do(doctor, "identity.edit", in)
}

// detailEdits each alter a different detail.
var detailEdits = map[string]struct {
	do    func(*caretest.Site, care.ID)
	holds func(care.Person) bool
}{
	"phone removed": {
		func(s *caretest.Site, id care.ID) { correctAt(s, id, func(in *Correction) { in.Phone = "" }) },
		func(p care.Person) bool { return p.Phone == "" },
	},
	"number removed": {
		func(s *caretest.Site, id care.ID) { correctAt(s, id, func(in *Correction) { in.NoDocument = true }) },
		func(p care.Person) bool { return p.Document.Number == "" && p.Last4 == "" },
	},
	"move": {
		func(s *caretest.Site, id care.ID) { s.Do(doctor, "identity.move", Move{id, "v02", "二组2号"}) },
		func(p care.Person) bool { return p.Home == "v02" && p.Address == "二组2号" },
	},
	"death": {
		func(s *caretest.Site, id care.ID) { s.Do(doctor, "identity.death", Death{id, "2030-01-06"}) },
		func(p care.Person) bool { return p.Died != "" },
	},
}

func TestConcurrentChangesOfDifferentDetailsBothStand(t *testing.T) {
	for first, a := range detailEdits {
		for second, b := range detailEdits {
			w, v01, _, id := atHome(t)
			w.County().Employ(doctor, "v01")
			v01.Cut()
			a.do(v01, id)
			w.Advance(time.Minute)
			b.do(w.County(), id)
			v01.Restore()
			w.Settle()
			if p := whole(v01, id); !a.holds(p) || !b.holds(p) {
				t.Errorf("%s offline, %s in the county: %+v", first, second, p)
			}
		}
	}
}

func TestEndingAConflictKeepsUncontestedChanges(t *testing.T) {
	for name, change := range detailEdits {
		for _, end := range []string{"decision", "edit"} {
			w, v01, _, id := atHome(t)
			county := w.County()
			county.Employ(doctor, "v01")
			v01.Cut()
			correctAt(v01, id, func(in *Correction) { in.Household = "1" })
			change.do(v01, id)
			w.Advance(time.Minute)
			correctAt(county, id, func(in *Correction) { in.Household = "2" })
			v01.Restore()
			w.Settle()
			decision := conflict.Decision{Reason: "问过家属"}
			county.Look(func(r protocol.Reader) error {
				open, err := openTasksAbout(r, id)
				for _, f := range open {
					if f.Value.Reason == "conflict" {
						decision.Task, decision.Rev = f.Ref.ID, f.Value.Heads[0]
					}
				}
				return err
			})
			if end == "edit" {
				correctAt(v01, id, func(in *Correction) { in.Group = "三组" })
				v01.Look(func(r protocol.Reader) error {
					heads, err := r.Heads(care.ResidentKind.Ref(id))
					if stillHome := name != "move"; stillHome && len(heads) != 2 {
						t.Errorf("%s: an edit of the group decided the household", name)
					}
					return err
				})
			} else {
				decide(county, countyReviewer, decision)
			}
			w.Settle()
			p := whole(county, id)
			if !change.holds(p) || p.Household != "2" {
				t.Errorf("%s, ended by %s: %+v", name, end, p)
			}
			if readAt[protocol.Follow](county, care.FollowRef(p.Home, id)).Site == "" {
				t.Errorf("%s, ended by %s: %s does not follow its resident", name, end, p.Home)
			}
		}
	}
}

func TestANumberThatContradictsAConcurrentCorrectionIsAConflict(t *testing.T) {
	for side := range 2 {
		w, v01, _, id := atHome(t)
		county, was := w.County(), whole(v01, id)
		county.Employ(doctor, "v01")
		correctAt(v01, id, func(in *Correction) { in.NoDocument = true })
		w.Settle()
		v01.Cut()
		correctAt(county, id, func(in *Correction) { in.Birth, in.Group = "1940-01-01", "三组" })
		w.Advance(time.Minute)
		correctAt(v01, id, func(in *Correction) { in.Number = was.Document.Number })
		v01.Restore()
		w.Settle()
		decision := conflict.Decision{Reason: "看过证件"}
		v01.Look(func(r protocol.Reader) error {
			open, err := openTasksAbout(r, id)
			for _, f := range open {
				if f.Value.Reason == "conflict" {
					decision.Task, decision.Rev = f.Ref.ID, f.Value.Heads[side]
				}
			}
			return err
		})
		decide(v01, doctor, decision)
		w.Settle()
		p := whole(county, id)
		if (p.Birth == was.Birth) != (side == 0) || (p.Document.Number != "") != (side == 0) || p.Group != "三组" {
			t.Errorf("side %d: %+v", side, p)
		}
		county.Look(func(r protocol.Reader) error {
			_, filed, err := care.RecordOfDocument(r, was.Document)
			if filed != (side == 0) {
				t.Errorf("side %d: the number has a record: %v", side, filed)
			}
			return err
		})
	}
}

// decide opens a conflict's page and posts its form.
func decide(s *caretest.Site, who protocol.Actor, decision conflict.Decision) {
	decision.Seen = caretest.Show[conflict.OnePage](s, who, "conflict.one", map[string]any{"id": decision.Task}).Seen
	s.Do(who, "conflict.decide", decision)
}
