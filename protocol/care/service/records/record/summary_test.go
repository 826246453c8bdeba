package record

import (
	"cmp"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
)

func summaryAt(s *caretest.Site) (out summary.Summary) {
	s.Look(func(r protocol.Reader) (err error) {
		out, err = chart.SummaryOf(s.Engine.Linked(r), granny)
		return err
	})
	return out
}

func decide(s *caretest.Site, fact summary.Fact, key string, status summary.Status) {
	now := summaryAt(s)
	e, _ := now.Find(fact, key)
	s.Do(doctor, "record.decide", decisionInput{care.AboutPerson{Person: granny}, e.Handle(), status, ""})
}

func noteWith(w *caretest.World, s *caretest.Site, change func(*Words)) care.ID {
	w.Advance(time.Minute)
	in := cough()
	in.Allergies = cmp.Or(prefilledAllergies(s), "无")
	change(&in.Words)
	return s.Do(doctor, "record.write", in).About.ID
}

func TestAllergyInAnySectionIsSavedAndWarns(t *testing.T) {
	for _, s := range chart.NoteSections {
		if s.Safety == chart.NotRead || s.Safety == chart.ReadAsAllergies || s.Name == "code" {
			continue
		}
		w, v01 := village(t)
		id := noteWith(w, v01, func(n *Words) { *s.Text(n.Text()) += "，青霉素过敏" })
		if all := summaryAt(v01).Allergies; len(all) != 1 || all[0].Code != "penicillins" || !all[0].Reported() {
			t.Errorf("an allergy in %s gives %+v", s.Name, all)
		}
		if page := caretest.Show[NotePage](v01, doctor, "record.note", noteInput{id}); len(page.Prompts) != 1 {
			t.Errorf("an allergy in %s asks %+v", s.Name, page.Prompts)
		}
	}
}

func TestRelativesAllergyIsAnsweredOnce(t *testing.T) {
	w, v01 := village(t)
	noteWith(w, v01, func(n *Words) { n.Past = "母亲青霉素过敏" })
	decide(v01, summary.Allergy, "penicillins", summary.Refuted)
	noteWith(w, v01, func(n *Words) { n.Past = "母亲青霉素过敏；高血压" })
	if all := summaryAt(v01).Allergies; len(all) > 0 {
		t.Errorf("the carried history raises %+v", all)
	}
	noteWith(w, v01, func(n *Words) { n.Illness = "昨天青霉素过敏" })
	if len(summaryAt(v01).Allergies) != 1 {
		t.Error("a new reaction does not count")
	}
}

func TestWordingsOfOneAllergyAreOneEntry(t *testing.T) {
	w, v01 := village(t)
	for _, words := range []string{"青霉素（皮疹）", "青霉素过敏", "青霉素", "无"} {
		noteWith(w, v01, func(n *Words) { n.Allergies = words })
	}
	if got := prefilledAllergies(v01); got != "青霉素（皮疹）" {
		t.Errorf("got %q", got)
	}
}

func TestRefutationOutlastsACopyButNotANewReaction(t *testing.T) {
	for typed, want := range map[string]string{"青霉素": "", "青霉素（休克）": "青霉素（休克）"} {
		w, v01 := village(t)
		noteWith(w, v01, func(n *Words) { n.Allergies = "青霉素" })
		w.Settle()
		v01.Cut()
		noteWith(w, v01, func(n *Words) { n.Allergies = typed })
		w.Advance(time.Minute)
		decide(w.County(), summary.Allergy, "penicillins", summary.Refuted)
		v01.Restore()
		w.Settle()
		if got := prefilledAllergies(v01); got != want {
			t.Errorf("after %s, got %q, want %q", typed, got, want)
		}
	}
}

func TestStalePageDecidesNothing(t *testing.T) {
	w, v01 := village(t)
	noteWith(w, v01, func(n *Words) { n.Allergies = "青霉素" })
	in := decisionInput{care.AboutPerson{Person: granny}, summaryAt(v01).Allergies[0].Handle(), summary.Refuted, ""}
	noteWith(w, v01, func(n *Words) { n.Allergies = "青霉素（休克）" })
	v01.Refused("summary-changed", doctor, "record.decide", in)
}

func TestOneProblemList(t *testing.T) {
	w, v01 := village(t)
	check := func(want ...string) {
		t.Helper()
		s := summaryAt(v01)
		var got []string
		for _, e := range slices.Concat(s.Problems()) {
			got = append(got, e.Name)
		}
		if !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	id := noteWith(w, v01, func(n *Words) { n.Diagnosis, n.Code = "原发性高血压、2型糖尿病", "I10,E11.9" })
	v01.Do(doctor, "record.mark-problem", problemInput{id, "2型糖尿病", problemInError})
	check("原发性高血压")
	revisit := func(n *Words) {
		n.Diagnosis, n.Code, n.Past = "高血压", "", "冠心病病史10余年，规律服药；否认糖尿病"
	}
	noteWith(w, v01, revisit)
	check("高血压", "冠心病")
	decide(v01, summary.Condition, "I25.1", summary.Resolved)
	noteWith(w, v01, revisit)
	check("高血压")
}
