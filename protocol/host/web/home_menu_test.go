package web

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

func TestMoreTileNamesOnlyWhatIsOffered(t *testing.T) {
	for want, paths := range map[string][]string{
		"缴费、体检等":            {"/payment", "/checkup", "/lecture"},
		"/payment、/lecture": {"/payment", "/lecture", "/privacy"},
		"/lecture、/privacy": {"/lecture", "/privacy", "/feedback"},
	} {
		menu := homeMenu{lang: screen.Chinese}
		for _, path := range paths {
			menu.entries = append(menu.entries, servedPage{Page: care.Page{Path: path, Entry: &care.Entry{Label: path}}})
		}
		if got := menu.tiles([]string{moreGroup})[0].Note; got != want {
			t.Errorf("%v: the note is %q, want %q", paths, got, want)
		}
	}
}
