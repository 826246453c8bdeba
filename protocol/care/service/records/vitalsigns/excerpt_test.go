package vitalsigns

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func TestExcerptSaysThatTheResidentMeasured(t *testing.T) {
	s := newScene(t)
	for technique, want := range map[string]string{techniqueTold: "居民自测后告知", "auscultation": "测量"} {
		input, err := care.FromForm[Entry](map[string][]string{
			"person": {string(grandma)}, "technique": {technique}, "systolic": {"120/80"},
		})
		if err != nil {
			t.Fatal(err)
		}
		about := s.station.Do(doctor, "exam.enter", input).About
		s.station.Look(func(r protocol.Reader) error {
			rec, err := r.Get(about)
			if err != nil {
				return err
			}
			excerpt, err := Excerpt(r, &rec)
			if err != nil {
				return err
			}
			if excerpt.Title != want {
				t.Errorf("%s: the title is %s, want %s", technique, excerpt.Title, want)
			}
			return nil
		})
	}
}
