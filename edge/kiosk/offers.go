package kiosk

import (
	"context"
	"slices"

	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/records/report"
)

const (
	pressurePath    = "/exam/measure/" + string(observation.Pressure)
	printReportPath = "/do/" + string(report.Asked)
)

// lacks reports whether a page needs a device that this kiosk does not have.
func (k *Kiosk) lacks(path string) bool {
	return k.Web.Lacks != nil && k.Web.Lacks(path, func(string) string { return "" })
}

// workingTiles leaves booking out while no clinic is scheduled. Without an instrument, earlier readings can still be read.
func (k *Kiosk) workingTiles(ctx context.Context, tiles []screen.Tile) []screen.Tile {
	for i := range tiles {
		if tiles[i].Href == "/exam" && k.lacks(pressurePath) {
			tiles[i] = screen.Tile{Label: "我的测量记录", Icon: "chart-line", Href: "/exam/mine"}
		}
		if tiles[i].Href == "/report" && k.lacks(printReportPath) {
			tiles[i].Label, tiles[i].Note = "看报告||home", "" // the standard's term promises printing
		}
	}
	return slices.DeleteFunc(tiles, func(t screen.Tile) bool {
		return t.Href == "/appointment" && k.HasClinics != nil && !k.HasClinics(ctx)
	})
}
