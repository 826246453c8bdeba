package screen_test

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

// A literal colour would stay the same in high contrast, in another theme and on paper.
func TestStaffStylesTakeColoursFromTheTheme(t *testing.T) {
	files, err := filepath.Glob("assets/staff*.css")
	if err != nil {
		t.Fatal(err)
	}
	if len(files) == 0 {
		t.Fatal("no staff stylesheets")
	}
	colour := regexp.MustCompile(`(?i)#[0-9a-f]{3,8}\b|\b(?:rgb|hsl|oklch|lab)a?\(|:\s*(?:white|black|red|green|blue|gr[ae]y)\b`)
	for _, file := range files {
		css, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if found := colour.FindAllString(string(css), -1); found != nil {
			t.Errorf("%s holds colours of its own: %v", file, found)
		}
	}
}
