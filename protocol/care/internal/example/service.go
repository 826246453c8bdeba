// Package example is a small, complete service that docs/development/adding-a-service.md explains: a village doctor records a
// vaccination and gets a task to observe the resident, who is told and can look it up. It is tested, but not on the roster.
package example

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

//go:embed screens words
var screens embed.FS

const (
	chartPath = "/example/person/"
	minePath  = "/example"
)

// Service declares everything that the hosts serve.
func Service() care.Service {
	return care.Service{
		Name:    "example",
		Title:   "预防接种",
		Screens: screens,
		Kinds:   []care.Kind{immunizationKind.Kind()},
		Actions: []care.Action{recordAction(), observeAction()},
		Views:   []care.View{personView(), mineView()},
		Pages: []care.Page{{
			Path:     chartPath + "{person}",
			Channels: "desk",
			View:     "example.person",
			Template: "example/person",
			Title:    "预防接种",
		}, {
			Path:     minePath,
			Channels: "kiosk",
			View:     "example.mine",
			Template: "example/mine",
			Title:    "我打过的疫苗",
			Entry:    &care.Entry{Icon: "syringe", Label: "我打过的疫苗", Order: 95},
			Live:     []protocol.Kind{kindImmunization},
		}},
		Contributes: []care.Contribution{
			observationTask,
			care.ChartLink{Label: "预防接种", Icon: "syringe", Path: chartPath},
			chart.Timeline(chart.TimelineSource{Label: "预防接种", Icon: "syringe", Kind: kindImmunization}, chartItem),
		},
	}
}

func chartItem(_ protocol.Reader, _ care.ID, v *Immunization) (chart.Item, error) {
	return chart.Item{At: v.At, Title: "预防接种", Detail: v.Vaccine, Path: chartPath + string(v.Person)}, nil
}
