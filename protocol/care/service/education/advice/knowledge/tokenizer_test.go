package knowledge

import (
	"strings"
	"testing"
)

func TestTerms(t *testing.T) {
	for text, want := range map[string]string{
		"":                  "",
		"高血压":               "高 高血 血 血压 压",
		"咳,发烧37.5度":         "咳 发 发烧 烧 37.5 度",
		"维生素b12 don't eat.": "维 维生 生 生素 素 b12 don't eat",
	} {
		if got := strings.Join(terms(text), " "); got != want {
			t.Errorf("terms(%q) = %q, want %q", text, got, want)
		}
	}
}
