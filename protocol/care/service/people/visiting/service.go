// Package visiting is the county's oversight of stations that hold the record of somebody who belongs elsewhere. It
// tells the resident, gives each such copy an end, and lets a supervisor review those without a recorded basis.
package visiting

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed screens words
var screens embed.FS

const (
	actAnnounce  protocol.ActionName = "visiting.announce"
	actAskReview protocol.ActionName = "visiting.ask-review"
	actReview    protocol.ActionName = "visiting.review"

	reviewPath = "/visiting/review"
)

// Service declares everything that the hosts serve.
func Service() care.Service {
	return withTownships(care.Service{
		Name:    "visiting",
		Title:   "跨站存档核查",
		Screens: screens,
		Kinds:   []care.Kind{accessKind.Kind()},
		Actions: []care.Action{
			care.Do(action(actAnnounce, "记录跨站存档", care.System), announce),
			care.Do(action(actAskReview, "提请核查跨站存档", care.System), askReview),
			care.Do(action(actReview, "跨站存档核查", care.Supervisor), review),
		},
		Views: []care.View{stationsView(), stationView()},
		Pages: []care.Page{{
			Path:     reviewPath,
			Channels: "portal",
			View:     "visiting.stations",
			Template: "visiting/review",
			Title:    "跨站存档核查",
			Entry:    &care.Entry{Icon: "shield-check", Label: "跨站存档核查", Order: 9},
		}, {
			Path:     reviewPath + "/{site}",
			Channels: "portal",
			View:     "visiting.station",
			Template: "visiting/review",
			Title:    "跨站存档核查",
			Back:     reviewPath,
		}},
		Reactions: []care.Reaction{{
			Name:   "visiting",
			Place:  care.InCounty,
			Unread: true,
			Do:     watchFollows,
		}},
		Contributes: []care.Contribution{care.StationAccesses(accessesOf), reviewTask, reviewPass},
	})
}

func action(name protocol.ActionName, title string, role care.Role) care.Action {
	return care.Action{
		Name:    name,
		Title:   title,
		Roles:   []care.Role{role},
		Place:   care.InCounty,
		Purpose: care.ForIdentity,
		Lane:    protocol.Clinical,
		Assured: 2,
	}
}

func request(name protocol.ActionName, in any) (care.Request, error) {
	raw, err := protocol.Encode(in)
	return care.Request{Actor: care.Machine("visiting"), Name: name, Input: raw}, err
}
