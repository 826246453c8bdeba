package identity

import (
	"os"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
)

func TestTheScreensAreSound(t *testing.T) {
	caretest.SoundScreens(t, screens, os.DirFS("."), "accounts.go", "birth_age.go")
}

// TestEveryPageRenders shows each page as its view fills it, in every language
// and mode, and with nothing in it.
func TestEveryPageRenders(t *testing.T) {
	set := caretest.PagesOf(t, Service())
	for _, p := range filled(t) {
		for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
			for _, mode := range []screen.Mode{{}, {Elder: true, Contrast: true}} {
				page := screen.Page{Chrome: screen.Chrome{Title: p.title, Channel: p.channel, Lang: lang, Mode: mode}, Body: p.body}
				var out strings.Builder
				if err := set.Render(&out, p.template, page); err != nil {
					t.Errorf("%s: %v", p.template, err)
				}
				if lang == screen.English {
					caretest.OnlyEnglish(t, p.template, out.String(), own)
				}
			}
		}
	}
	if err := care.Check([]care.Service{Service()}); err != nil {
		t.Error(err)
	}
}
