package correction_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/records/correction"
	"xiangyi/protocol/care/service/visits/order"
	"xiangyi/protocol/codec/pinyin"
)

// A fact of the patient summary is entered in every way, read by every reader, and taken back in every way.

type factCase struct {
	fact    summary.Fact
	given   func(*story)                         // what the patient has before; may be nil
	sources map[string]func(*story) protocol.Ref // each gives the record whose withdrawal takes the fact back, if any
	revoke  func(*story)                         // a doctor's decision that takes it back; may be nil
	shows   map[string]string                    // by reader: the text that it then has or, after "!", has no more
}

// story is a clinic with all services online.
type story struct {
	*clinic
	assessed string
}

var resident = caretest.Resident("p1")

func newStory(t *testing.T, c factCase) *story {
	s := new(story)
	assess := care.Action{Name: "probe.assess", Title: "导诊", Roles: care.Roles(care.Resident), Purpose: care.ForCare}
	s.clinic = newClinic(t, care.Service{Name: "probe", Actions: []care.Action{
		care.Do(assess, func(d *care.Deed, in screening.Complaint) error {
			result, err := screening.Assess(d, "p1", &in)
			s.assessed = fmt.Sprint(result.Urgency, result.Reasons)
			return err
		}),
	}})
	for _, item := range []string{"consult", "prescription", "referral", order.TestItem, billing.PaymentItem} {
		s.county.Seed(care.ItemRef(item), "", &care.Item{State: care.ItemOnline})
	}
	s.county.Seed(protocol.Ref{Kind: "department", ID: "c1-03"}, "", form{"org": "c1", "code": "03", "name": "内科"})
	staff := read[care.StaffMember](s.county, care.StaffKind.Ref(countyDoctor.ID))
	staff.Department, staff.Title, staff.Since = "c1-03", "231", 2001
	s.county.Seed(care.StaffKind.Ref(countyDoctor.ID), "", &staff)
	online := care.Paper{Sort: care.Online, Organisation: "c1", From: "2020-01-01"}
	s.county.Seed(care.StaffDossier(countyDoctor.ID), "", &care.Dossier{Papers: []care.Paper{online}})
	patient := read[care.Person](s.station, care.ResidentKind.Ref("p1"))
	patient.Vouched = doctor.ID
	s.station.Seed(care.ResidentKind.Ref("p1"), "p1", &patient)
	for id, name := range map[care.ID]string{
		"amoxicillin": "阿莫西林片", "ibuprofen": "布洛芬片", "warfarin": "华法林钠片", "prednisone": "醋酸泼尼松片",
	} {
		m := read[chart.Medicine](s.county, chart.MedicineKind.Ref("amlodipine"))
		m.Generic, m.Ingredients, m.Keys = name, []string{string(id)}, pinyin.Index(name)
		s.county.Seed(chart.MedicineKind.Ref(id), "", &m)
	}
	s.Settle()
	s.do("followup.enrol", form{"condition": "hypertension"})
	if c.given != nil {
		c.given(s)
	}
	return s
}

// do is an action of the village doctor about the patient.
func (s *story) do(name protocol.ActionName, in form) protocol.Ref {
	s.t.Helper()
	s.Advance(time.Minute)
	defer s.Settle()
	return s.station.Do(doctor, name, merged(form{"person": "p1"}, in)).About
}

func merged(base, changes form) form {
	maps.Copy(base, changes)
	return base
}

func (s *story) visit(changes form) protocol.Ref {
	s.t.Helper()
	return s.do("record.write", merged(form{
		"complaint": "复诊", "illness": "同前", "allergies": "无", "findings": "神清", "diagnosis": "腰痛", "plan": "随诊",
	}, changes))
}

func (s *story) today() string { return s.Now().In(care.Zone).Format(time.DateOnly) }

// handle names the newest entry of a fact.
func (s *story) handle(fact summary.Fact) (handle string) {
	s.station.Look(func(r protocol.Reader) error {
		now, err := chart.SummaryOf(r, "p1", fact)
		for _, e := range slices.Backward(now.Entries()) {
			if e.Name != "腰痛" && e.Key != "I10" {
				handle = e.Handle()
			}
		}
		return err
	})
	return handle
}

func (s *story) check(c factCase, holds bool) {
	s.t.Helper()
	s.Advance(time.Minute)
	s.Settle()
	for _, r := range readers {
		want, reads := c.shows[r.name]
		if !reads {
			continue
		}
		text, gone := strings.CutPrefix(want, "!")
		got := r.read(s)
		failed := strings.HasPrefix(got, "refused: ") || strings.HasPrefix(got, "error: ")
		if failed || strings.Contains(got, text) != (holds != gone) {
			s.t.Errorf("%s: the fact holds: %t, sign %q, in %.900q", r.name, holds, want, got)
		}
	}
}

func TestEveryFactFromEverySourceReachesEveryReader(t *testing.T) {
	for name, c := range factCases {
		t.Run(name+"/absent", func(t *testing.T) { newStory(t, c).check(c, false) })
		for source, enter := range c.sources {
			t.Run(name+"/"+source, func(t *testing.T) { c.play(t, enter) })
		}
	}
}

// play begins anew for each outcome, since some readers write.
func (c factCase) play(t *testing.T, enter func(*story) protocol.Ref) {
	s := newStory(t, c)
	withdrawable := !enter(s).IsZero()
	s.check(c, true)
	if !withdrawable && c.revoke == nil {
		t.Error("nothing takes the fact back")
	}
	if c.revoke != nil {
		t.Run("revoked", func(t *testing.T) {
			s := newStory(t, c)
			enter(s)
			c.revoke(s)
			s.check(c, false)
		})
	}
	if withdrawable {
		t.Run("withdrawn", func(t *testing.T) {
			s := newStory(t, c)
			s.county.Do(supervisor, correction.Withdraw, wrong(enter(s)))
			s.Settle()
			s.answerTasks()
			s.check(c, false)
		})
	}
}

func TestEveryFactAndReaderHasACase(t *testing.T) {
	facts, used := map[summary.Fact]bool{}, map[string]bool{}
	for _, c := range factCases {
		facts[c.fact] = true
		for name := range c.shows {
			used[name] = true
		}
	}
	if len(facts) != len(summary.Facts) {
		t.Errorf("the cases cover %v of %v", facts, summary.Facts)
	}
	for _, r := range readers {
		if !used[r.name] {
			t.Errorf("no case has the reader %s", r.name)
		}
		delete(used, r.name)
	}
	if len(used) > 0 {
		t.Errorf("there are no readers %v", used)
	}
}

func TestPrescribingAReportedMedicineIsNoDuplicate(t *testing.T) {
	s := newStory(t, factCase{})
	before := s.preview()
	discharged("出院带药：布洛芬 5 mg、阿莫西林 5 mg，每天一次")(s)
	if after := s.preview(); after != before {
		t.Errorf("alerts %q, want %q", after, before)
	}
}

func TestDischargeWarnsOnlyOfANewDanger(t *testing.T) {
	s := newStory(t, factCase{})
	s.dispenseWarfarin()
	dangers := func() int {
		reconciles := func(f care.Found[care.Task]) bool { return f.Value.Reason == "discharge" } // every discharge has one
		return len(slices.DeleteFunc(openTasks(s.station, care.Doctor), reconciles))
	}
	before := dangers()
	for i, orders := range []string{"华法林钠片 5mg qd；华法林 5mg qd；缬沙坦 80mg qd；缬沙坦胶囊", "布洛芬"} {
		s.Advance(time.Minute)
		discharged("出院带药：" + orders)(s)
		if got := dangers() - before; got != i {
			t.Errorf("%s opens %d tasks", orders, got)
		}
	}
}
