package kiosk

import (
	"context"
	"slices"
	"testing"

	"xiangyi/protocol/care/screen"
)

func TestHomeLeavesOutMeasuringAndBookingThatCannotWork(t *testing.T) {
	for works, want := range map[bool][]string{true: {"/appointment", "/exam", "/report"}, false: {"/exam/mine", "/report"}} {
		k := &Kiosk{Config: Config{HasClinics: func(context.Context) bool { return works }}}
		k.Web.Lacks = func(string, func(string) string) bool { return !works }
		var got []string
		for _, tile := range k.workingTiles(t.Context(), []screen.Tile{{Href: "/appointment"}, {Href: "/exam"}, {Href: "/report"}}) {
			got = append(got, tile.Href)
		}
		if !slices.Equal(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
	}
}
