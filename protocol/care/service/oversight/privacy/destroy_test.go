package privacy_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/datarequest"
	"xiangyi/protocol/care/service/oversight/privacy"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/serviceregistry"
)

var guard = protocol.Actor{ID: "e01", Role: care.Security, Method: care.ByPassword, Assurance: 2, Terminal: "portal"}

func certificates(s *caretest.Site) []string {
	var out []string
	for _, row := range caretest.Show[privacy.OverPage](s, guard, "privacy.over", nil).Done.Rows {
		out = append(out, row.Cells[3].Mark.Text)
	}
	return out
}

func TestRecordsAreDestroyedWhenTheLawLetsThemGoAndTwoPeopleSaySo(t *testing.T) {
	w, v01, who := village(t)
	county, name := w.County(), privacy.Naming{Person: who.ID}
	w.At(time.Date(2035, 1, 7, 8, 0, 0, 0, care.Zone))
	v01.Do(doctor, "exam.enter", vitalsigns.Entry{Person: who.ID, Systolic: "131", Diastolic: "84", Technique: "auscultation"})
	w.Settle()
	w.At(time.Date(2046, 1, 7, 8, 0, 0, 0, care.Zone)) // sixteen years after the first reading, eleven after the last
	county.Refused("law-keeps", supervisor, "privacy.propose", name)
	if page := caretest.Show[privacy.OverPage](county, supervisor, "privacy.over", nil); len(page.Due.Rows) != 0 {
		t.Errorf("%+v is due", page.Due.Rows)
	}

	w.At(time.Date(2050, 1, 8, 8, 0, 0, 0, care.Zone))
	county.Do(supervisor, "privacy.hold", privacy.Holding{Person: who.ID, On: true, Why: "（2049）示范法院 7 号"})
	county.Refused("on-hold", supervisor, "privacy.propose", name)
	county.Do(supervisor, "privacy.hold", privacy.Holding{Person: who.ID, Why: "案件已经结束"})
	if page := caretest.Show[privacy.OverPage](county, supervisor, "privacy.over", nil); len(page.Due.Rows) != 1 {
		t.Errorf("%+v is due, want one person", page.Due.Rows)
	}
	id := county.Do(supervisor, "privacy.propose", name).About.ID
	alone := supervisor
	alone.Role = care.Security
	county.Refused("two-people", alone, "privacy.destroy", privacy.Approval{Destruction: id})
	county.Do(guard, "privacy.destroy", privacy.Approval{Destruction: id})
	county.Refused("destroyed", guard, "privacy.destroy", privacy.Approval{Destruction: id})
	county.Refused("under-way", supervisor, "privacy.propose", name)
	if got := certificates(county); len(got) != 1 || got[0] != "正在销毁" {
		t.Errorf("nothing is gone yet, and the certificates say %v", got)
	}
	w.Chores() // destroys
	w.Chores() // finds that nothing is left

	for _, s := range []*caretest.Site{v01, county} {
		s.Look(func(r protocol.Reader) error {
			if _, err := r.Get(care.ResidentKind.Ref(who.ID)); !errors.Is(err, protocol.ErrNotFound) {
				t.Errorf("%s still knows her: %v", r.Site(), err)
			}
			left, err := r.AllAbout(who.ID)
			for _, h := range left {
				if care.LabelOf(h.Class) == 4 && h.Retention != protocol.RetainAudit && h.HLC.Time().Year() < 2036 {
					t.Errorf("%s keeps %s", r.Site(), h.Ref.Kind)
				}
			}
			return err
		})
	}
	if got := certificates(county); len(got) != 1 || got[0] != "已销毁" {
		t.Errorf("the certificates are %v", got)
	}
	county.Refused("not-here", supervisor, "privacy.propose", name)
}

// Notices and the like are kept for three years and then go by themselves, while she goes on coming; care's own
// records stay, and so does what still stands: her PIN.
func TestWhatServedSomebodyIsDestroyedAfterThreeYears(t *testing.T) {
	w, v01, who := village(t)
	county := w.County()
	about := func(s *caretest.Site, short bool) (n int) {
		s.Look(func(r protocol.Reader) error {
			all, err := r.AllAbout(who.ID)
			for _, h := range all {
				if (h.Retention.Years() == 3) == short && h.HLC.Time().Year() == 2030 {
					n++
				}
			}
			return err
		})
		return n
	}
	id := v01.Do(who, "privacy.ask", privacy.Asking{Person: who.ID, About: datarequest.Correct, Words: "住址写错了"}).About.ID
	v01.Do(doctor, "privacy.answer", privacy.Reply{Request: id, Granted: true, Answer: "已经改正"}) // and a notice of it
	w.Settle()
	short, long := about(county, true), about(county, false)
	if short < 3 {
		t.Fatalf("only %d short-lived revisions are kept of her", short)
	}
	w.At(time.Date(2032, 12, 1, 8, 0, 0, 0, care.Zone))
	w.Chores()
	w.At(time.Date(2033, 6, 1, 8, 0, 0, 0, care.Zone))
	county.Do(supervisor, "privacy.hold", privacy.Holding{Person: who.ID, On: true, Why: "（2033）示范法院 7 号"})
	w.Chores()
	if n := about(county, true); n != short {
		t.Errorf("before its time, or while a court asks, %d of %d are gone", short-n, short)
	}
	county.Do(supervisor, "privacy.hold", privacy.Holding{Person: who.ID, Why: "案件已经结束"})
	w.At(time.Date(2033, 7, 15, 8, 0, 0, 0, care.Zone))
	for range 4 {
		w.Chores()
	}
	for _, s := range []*caretest.Site{county, v01} {
		s.Look(func(r protocol.Reader) error {
			all, err := r.AllAbout(who.ID)
			for _, h := range all {
				if h.Retention.Years() == 3 && h.HLC.Time().Year() == 2030 && h.Ref.Kind != identity.KindCredential && h.Ref.Kind != care.KindWayIn && h.Ref.Kind != protocol.KindFollow {
					t.Errorf("%s still has a %s of 2030", r.Site(), h.Ref.Kind)
				}
			}
			return err
		})
		if n := about(s, false); n != long {
			t.Errorf("of %d records of care %d are left", long, n)
		}
	}
	if _, err := identity.ByPIN(t.Context(), v01.Engine, "v01-k1", "13800138000", "739218"); err != nil {
		t.Errorf("her PIN is gone: %v", err)
	}
	page := caretest.Show[privacy.OverPage](county, guard, "privacy.over", nil)
	if len(page.Served.Rows) != 2 || page.Served.Rows[1].Value == "0" {
		t.Errorf("the page says %+v", page.Served)
	}
}

// Somebody who was looked after for years has more than one Change can end. What is approved is
// carried out piece by piece; a court that asks in between stops it, and the certificate says
// how far it came.
func TestADestructionGoesOnPieceByPieceUntilACourtAsks(t *testing.T) {
	w, _, who := village(t)
	county := w.County()
	county.Employ(doctor, "v01")
	for i := range 150 {
		county.Do(doctor, "identity.contact", map[string]any{"person": who.ID, "phone": "13800138000", "address": fmt.Sprint("一村", i)})
	}
	w.At(time.Date(2050, 1, 8, 8, 0, 0, 0, care.Zone))
	id := county.Do(supervisor, "privacy.propose", privacy.Naming{Person: who.ID}).About.ID
	if again := county.Do(supervisor, "privacy.propose", privacy.Naming{Person: who.ID}).About.ID; again != id {
		t.Errorf("a proposal that nobody approved stands beside the next: %s, %s", id, again)
	}
	county.Do(guard, "privacy.destroy", privacy.Approval{Destruction: id})

	certificate := func() (c privacy.Destruction) {
		county.Look(func(r protocol.Reader) (err error) {
			c, _, err = care.Read(r, privacy.DestructionKind, id)
			return err
		})
		return c
	}
	var pieces []care.Request
	county.Look(func(r protocol.Reader) (err error) {
		for _, s := range serviceregistry.Services() {
			if s.Name == "privacy" {
				pieces, err = s.Chores(r)
			}
		}
		return err
	})
	county.Run(pieces[0]) // and the node dies
	if c := certificate(); c.Gone != protocol.MostDestroyed || c.Revisions <= 2*protocol.MostDestroyed || c.State != privacy.Begun {
		t.Errorf("after one piece: %+v", c)
	}
	county.Do(supervisor, "privacy.hold", privacy.Holding{Person: who.ID, On: true, Why: "（2050）示范法院 8 号"})
	w.Chores()
	if c := certificate(); c.Gone != protocol.MostDestroyed {
		t.Errorf("a court asked, and %d are gone", c.Gone)
	}
	county.Do(supervisor, "privacy.hold", privacy.Holding{Person: who.ID, Why: "案件已经结束"})
	w.Chores()
	w.Chores()
	if c := certificate(); c.Gone != c.Revisions || c.State != privacy.Done {
		t.Errorf("at the end: %+v", c)
	}
}
