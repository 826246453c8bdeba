package followup

import (
	"os"
	"testing"

	"xiangyi/protocol/care/caretest"
)

func TestScreensAreTranslated(t *testing.T) {
	caretest.SoundScreens(t, screens, os.DirFS("."), "codes.go", "shared.go") // CDA documents are Chinese only
	var labels []string
	for field, set := range valueSets {
		for _, o := range set {
			if field != "offScale" {
				labels = append(labels, o.Label)
			}
		}
	}
	caretest.HasEnglish(t, screens, labels...)
}
