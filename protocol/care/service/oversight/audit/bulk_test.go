package audit

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

var security = care.Actor{ID: "e01", Role: care.Security, Assurance: 2, Terminal: "portal"}

func (s *scene) bulk(id care.ID) (b care.Bulk) {
	s.t.Helper()
	s.county.Look(func(r protocol.Reader) (err error) {
		b, _, err = care.Read(r, care.BulkKind, id)
		return err
	})
	return b
}

func TestAnotherPersonDecidesWhoSeesMany(t *testing.T) {
	s := newScene(t)
	decider := supervisor
	decider.Assurance = 2
	good := Asking{Why: "老年人体检日", Most: 800, Until: "2027-03-06"}
	for code, spoil := range map[protocol.Code]func(*Asking){
		"reason-missing": func(in *Asking) { in.Why = "看" },
		"people-wrong":   func(in *Asking) { in.Most = 0 },
		"day-wrong":      func(in *Asking) { in.Until = "2028-03-06" },
	} {
		in := good
		spoil(&in)
		s.v01.Refused(code, doctor, "audit.ask-bulk", in)
	}
	s.v01.Refused("role", auditor, "audit.ask-bulk", good)
	id := s.v01.Do(doctor, "audit.ask-bulk", good).About.ID
	s.Settle()
	page := caretest.Show[BulkPage](s.county, decider, "audit.bulk", nil)
	if len(page.Open) != 1 || page.Open[0].Name != "区村医" || page.Open[0].Most != 800 || page.Open[0].Until != "2027-03-06" {
		t.Fatalf("the supervisor reads %+v", page.Open)
	}
	s.county.Refused("note-missing", decider, "audit.decide-bulk", Decision{Bulk: id})
	s.county.Do(decider, "audit.decide-bulk", Decision{Bulk: id, Granted: true})
	s.county.Refused("no-request", security, "audit.decide-bulk", Decision{Bulk: id, Granted: true})
	s.Settle()
	if page := caretest.Show[BulkPage](s.v01, doctor, "audit.bulk", nil); page.Table.Rows[0].Cells[5].Mark.Text != "已批准" {
		t.Errorf("at the station the doctor reads %+v", page.Table.Rows)
	}
	if b := s.bulk(id); b.By != doctor.ID || b.Approver != decider.ID || b.Why != good.Why || b.Most != 800 {
		t.Errorf("on record is %+v", b)
	}

	own := s.county.Do(decider, "audit.ask-bulk", good).About.ID
	s.county.Refused("two-people", decider, "audit.decide-bulk", Decision{Bulk: own, Granted: true})
	s.county.Do(security, "audit.decide-bulk", Decision{Bulk: own, Note: "没有必要"})
	late := s.county.Do(office, "audit.ask-bulk", good).About.ID
	s.Advance(48 * time.Hour)
	s.county.Refused("bulk-over", security, "audit.decide-bulk", Decision{Bulk: late, Granted: true})
	s.Chores()
	if refused, lapsed := s.bulk(own).State, s.bulk(late).State; refused != care.BulkRefused || lapsed != care.BulkLapsed {
		t.Errorf("on record one is %s and one %s", refused, lapsed)
	}
}

// A node that was started again, or another one, knows what was looked at before it.
func TestTheDayGoesOnWhereAnotherHostCounted(t *testing.T) {
	s := newScene(t)
	s.county.Refused("people-wrong", security, "audit.limit-bulk", Limit{3})
	s.county.Do(security, "audit.limit-bulk", Limit{20})
	s.Settle()
	look := func(from, to int) {
		for i := from; i < to; i++ {
			caretest.Show[whose](s.v01, doctor, "notes.read", whose{care.ID("p" + string(rune('a'+i)))})
		}
	}
	look(0, 20)
	s.keep()
	s.county.ShowRefused("bulk", doctor, "notes.read", whose{"p-new"})
	caretest.Show[whose](s.county, doctor, "notes.read", whose{"pa"})
}
