package record

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/summary"
)

// store writes a record as it was stored by release 0.6. Each %[1]q in it is the time now, and %[2]q the patient.
func store(t *testing.T, w *caretest.World, at *caretest.Site, ref protocol.Ref, stored string) {
	t.Helper()
	value := protocol.Value(fmt.Sprintf(stored, w.Now().Format(time.RFC3339Nano), granny))
	_, err := at.Model.Do(t.Context(), protocol.Order{Action: "test.store"}, func(tx protocol.Tx) error {
		_, err := tx.Put(protocol.Draft{Ref: ref, Subject: granny, Value: value})
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func expectWarnings(t *testing.T, want string, sites ...*caretest.Site) {
	t.Helper()
	for _, at := range sites {
		var got []string
		for _, e := range summaryAt(at).Allergies {
			got = append(got, e.Name)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("the summary warns of %v, want %q", got, want)
		}
	}
}

func TestAllergiesAreStoredOnlyInTheirSources(t *testing.T) {
	w, v01 := village(t)
	in := cough()
	in.Allergies = "青霉素"
	v01.Do(doctor, "record.write", in)
	v01.Do(doctor, "record.state-allergy", map[string]any{"person": granny, "allergen": "布洛芬"})
	decide(v01, summary.Allergy, "penicillins", summary.Refuted)
	w.Settle()
	expectWarnings(t, "布洛芬", v01, w.County())
	w.County().Look(func(r protocol.Reader) error {
		all, err := r.AllAbout(granny)
		for _, h := range all {
			if h.Ref.Kind == KindAllergies || h.Ref.Kind == KindAllergyReview {
				t.Errorf("%s was written", h.Ref)
			}
		}
		return err
	})
}

func TestAStoredAllergyListKeepsOnlyWhatHasNoOtherSource(t *testing.T) {
	w, v01 := village(t)
	in := cough()
	in.Allergies = "青霉素"
	id := v01.Do(doctor, "record.write", in).About.ID
	store(t, w, v01, AllergiesKind.Ref(granny),
		`{"person":%[2]q,"said":[{"at":%[1]q,"words":"青霉素"},{"at":"2010-03-01T00:00:00Z","words":"磺胺"}]}`)
	w.Settle()
	expectWarnings(t, "青霉素 磺胺", v01, w.County())

	v01.Cut()
	w.Advance(time.Minute)
	in.Allergies = "无"
	v01.Do(doctor, "record.correct", Correction{Note: id, Words: in.Words, Why: "听错了"})
	expectWarnings(t, "磺胺", v01)
	v01.Restore()
	w.Settle()
	expectWarnings(t, "磺胺", v01, w.County())

	decide(v01, summary.Allergy, "sulfonamides", summary.Refuted)
	w.Settle()
	expectWarnings(t, "", v01, w.County())
}

func TestAStoredCopyDoesNotBringBackARefutedAllergy(t *testing.T) {
	w, v01 := village(t)
	v01.Do(doctor, "record.state-allergy", map[string]any{"person": granny, "allergen": "布洛芬"})
	stated := w.Now()
	w.Advance(time.Minute)
	decide(v01, summary.Allergy, "ibuprofen", summary.Refuted)
	w.Settle()

	// The copies come late, so the refutation has not seen them.
	at := stated.Format(time.RFC3339Nano)
	store(t, w, v01, AllergyReviewKind.Ref("statement-s1"),
		`{"at":"`+at+`","items":[{"at":%[1]q,"decision":"keep","words":"布洛芬"}],"note":"statement-s1","person":%[2]q}`)
	store(t, w, v01, AllergiesKind.Ref(granny), `{"person":%[2]q,"said":[{"at":"`+at+`","words":"布洛芬"}]}`)
	expectWarnings(t, "", v01)
	w.Settle()
	expectWarnings(t, "", v01, w.County())
}
