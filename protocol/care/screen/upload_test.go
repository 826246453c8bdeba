package screen_test

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

func TestEveryFormWithAPhotoOrRecordingUsesTheUploadScript(t *testing.T) {
	form := regexp.MustCompile(`(?s)<form[^>]*multipart/form-data.*?</form>`)
	takesMedia := regexp.MustCompile(`name="photo"|template "[a-z]+/(photo|photo-field|voice|files|evidence-fields)"`)
	script := regexp.MustCompile(`template "ui/upload"`)
	templates, err := filepath.Glob("../service/*/*/screens/*.html")
	if err != nil {
		t.Fatal(err)
	}
	forms := 0
	for _, path := range templates {
		source, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		for _, found := range form.FindAll(source, -1) {
			if !takesMedia.Match(found) {
				continue
			}
			forms++
			if !script.Match(found) {
				t.Errorf("%s: %.90s lacks ui/upload", path, found)
			}
		}
	}
	if forms < 8 {
		t.Errorf("only %d forms were recognised", forms)
	}
}
