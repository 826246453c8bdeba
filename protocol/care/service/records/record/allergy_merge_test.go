package record

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

func TestACorrectedAllergyStaysAwayAfterAConcurrentNote(t *testing.T) {
	w, v01 := village(t)
	in := cough()
	in.Allergies = "青霉素"
	id := v01.Do(doctor, "record.write", in).About.ID
	w.Settle()

	v01.Cut()
	w.Advance(time.Minute)
	in.Allergies = "磺胺"
	v01.Do(doctor, "record.correct", Correction{Note: id, Words: in.Words, Why: "听错了"})
	w.Advance(time.Minute)
	in.Allergies = "阿司匹林"
	w.County().Do(doctor, "record.write", in)
	v01.Restore()
	w.Settle()

	for _, s := range []*caretest.Site{v01, w.County()} {
		s.Look(func(r protocol.Reader) error {
			all, err := allergies(s.Engine.Linked(r), granny)
			var words []string
			for _, a := range all {
				words = append(words, a.Words)
			}
			if !slices.Equal(words, []string{"阿司匹林", "磺胺"}) {
				t.Errorf("%s warns of %v", r.Site(), words)
			}
			return err
		})
	}
}

func prefilledAllergies(s *caretest.Site) string {
	fields := caretest.Show[FormPage](s, doctor, "record.form", care.AboutPerson{Person: granny}).Fields
	return fields[slices.IndexFunc(fields, func(f screen.Field) bool { return f.Name == "allergies" })].Value
}

func TestCorrectedAllergyIsReviewedInTheNotesThatCopiedIt(t *testing.T) {
	for name, offline := range map[string]bool{"online": false, "offline": true} {
		t.Run(name, func(t *testing.T) {
			w, v01 := village(t)
			in := cough()
			in.Allergies = "青霉素"
			id := v01.Do(doctor, "record.write", in).About.ID
			w.Settle()
			if offline {
				v01.Cut()
			}
			w.Advance(time.Minute)
			w.County().Do(doctor, "record.write", in)
			w.Settle()
			w.Advance(time.Minute)
			in.Allergies = "磺胺"
			v01.Do(doctor, "record.correct", Correction{Note: id, Words: in.Words, Why: "听错了"})
			v01.Restore()
			w.Settle()
			if got := prefilledAllergies(v01); got != "青霉素；磺胺" {
				t.Errorf("before the review, a new note starts with %q", got)
			}

			w.Advance(time.Minute)
			if page := caretest.Show[NotePage](v01, doctor, "record.note", noteInput{id}); len(page.Prompts) != 1 {
				t.Errorf("the corrected note asks %+v", page.Prompts)
			}
			decide(v01, summary.Allergy, "penicillins", summary.Refuted)
			w.Settle()
			if got := prefilledAllergies(v01); got != "磺胺" {
				t.Errorf("after the review, a new note starts with %q", got)
			}
			w.County().Look(func(r protocol.Reader) error {
				all, err := allergies(w.County().Engine.Linked(r), granny)
				if len(all) != 1 || all[0].Words != "磺胺" {
					t.Errorf("the county warns of %v", all)
				}
				return err
			})
		})
	}
}

func TestRewordedAllergyIsNotReviewed(t *testing.T) {
	w, v01 := village(t)
	in := cough()
	in.Allergies = "青霉素"
	id := v01.Do(doctor, "record.write", in).About.ID
	w.Advance(time.Minute)
	v01.Do(doctor, "record.write", in)
	in.Allergies = "青霉素类（皮疹）"
	v01.Do(doctor, "record.correct", Correction{Note: id, Words: in.Words, Why: "补充反应"})
	w.Settle()
	if summaryAt(v01).Allergies[0].Reported() {
		t.Error("the allergy awaits confirmation")
	}
	if got := prefilledAllergies(v01); got != "青霉素类（皮疹）" {
		t.Errorf("a new note starts with %q", got)
	}
}

func TestCorrectingAnotherFieldLeavesANotesConflictOpen(t *testing.T) {
	w, v01 := village(t)
	id := v01.Do(doctor, "record.write", cough()).About.ID
	w.Settle()
	v01.Cut()
	here, there := cough().Words, cough().Words
	here.Complaint, there.Plan = "咳嗽六天", "多喝水，三天后复诊"
	w.Advance(time.Minute)
	v01.Do(doctor, "record.correct", Correction{Note: id, Words: here, Why: "记错了"})
	w.Advance(time.Minute)
	w.County().Do(doctor, "record.correct", Correction{Note: id, Words: there, Why: "补充医嘱"})
	v01.Restore()
	w.Settle()

	w.Advance(time.Minute)
	there.Illness += "，夜间加重"
	v01.Do(doctor, "record.correct", Correction{Note: id, Words: there, Why: "补充病史"})
	w.Settle()
	v01.Look(func(r protocol.Reader) error {
		n, rec, err := find(r, id)
		if err != nil {
			return err
		}
		warning, err := warningOn(r, &rec, &n)
		if len(rec.Heads) != 2 || warning == nil || n.Illness != there.Illness {
			t.Errorf("%d heads, warning %v, illness %q", len(rec.Heads), warning, n.Illness)
		}
		return err
	})
}
