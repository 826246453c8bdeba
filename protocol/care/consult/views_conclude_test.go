package consult

import (
	"testing"

	"xiangyi/protocol/care"
)

func TestARenewalCarriesOverOnlyAnAnsweredAllergyHistory(t *testing.T) {
	for charted, want := range map[string]string{"": "", notAsked: "", "无": "无", "青霉素": "青霉素"} {
		chart := Chart{History: func(*care.Look, care.ID) (NoteText, error) { return NoteText{Allergies: charted}, nil }}
		var c Case
		var text NoteText
		c.Type = Renewal
		if err := c.addDefaults(nil, chart, &text); err != nil {
			t.Fatal(err)
		}
		if text.Allergies != want {
			t.Errorf("with %q in the chart the note starts with %q, want %q", charted, text.Allergies, want)
		}
	}
}
