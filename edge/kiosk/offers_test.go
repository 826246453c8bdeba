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

func TestReportTilePromisesPrintingOnlyWithAPrinter(t *testing.T) {
	for printer, want := range map[bool]string{true: "报告查询及打印", false: ""} {
		k := &Kiosk{}
		k.Web.Lacks = func(path string, _ func(string) string) bool { return path == "/do/report.print" && !printer }
		tile := screen.Tile{Href: "/report", Label: "看报告||home", Note: "报告查询及打印"}
		if got := k.workingTiles(t.Context(), []screen.Tile{tile})[0].Note; got != want {
			t.Errorf("printer %v: the note is %q, want %q", printer, got, want)
		}
	}
}
