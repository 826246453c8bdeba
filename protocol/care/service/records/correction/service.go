// Package correction withdraws clinical records that were entered in error, and moves a visit to the right patient.
// The services say what that undoes (care.Retractable, visitmove.Part), and the engine hides the records.
// See docs/reference/privacy.md#withdraw-a-record.
package correction

import (
	"embed"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/visitmove"
)

//go:embed screens words
var screens embed.FS

// Actions that other packages follow.
const (
	Withdraw protocol.ActionName = "correction.withdraw"
	Follow   protocol.ActionName = "correction.follow"
)

const (
	personPath     = "/correction/person/"
	recordPagePath = "/correction/record/{kind}/{id}"
)

type service struct {
	kinds   []care.Retractable
	after   []care.AfterRetraction
	reviews []care.FactReview
	parts   []visitmove.Part // by stage
	others  []care.Service
}

// Service builds it from the declarations of all other services.
func Service(others []care.Service) care.Service {
	s := &service{
		kinds:   append(care.Retractables(others), pregnancy),
		after:   care.Contributions[care.AfterRetraction](others),
		reviews: care.Contributions[care.FactReview](others),
		parts:   partsOf(others),
		others:  others,
	}
	staff, system := care.Roles(care.Clinicians, care.Supervisor), care.Roles(care.System)
	action := func(name protocol.ActionName, title string, place care.Place, roles []care.Role) care.Action {
		return care.Action{Name: name, Title: title, Place: place, Roles: roles, Purpose: care.ForCare, Lane: protocol.Clinical}
	}
	view := func(name protocol.ActionName, roles []care.Role) care.View {
		return care.View{Name: name, Roles: roles, Purpose: care.ForCare, Personal: true}
	}
	const office care.Channels = "desk,portal"
	return care.Service{
		Name: "correction", Title: "作废录入有误的记录", Screens: screens, Kinds: []care.Kind{care.RetractionKind.Kind(), visitmove.MoveKind.Kind()},
		Actions: []care.Action{
			care.Do(action(Withdraw, "作废录入有误的记录", care.Everywhere, staff), s.withdraw),
			care.Do(action(Follow, "处理作废记录的关联事项", care.InCounty, system), s.follow),
			care.Do(action(actStep, "转移就诊的一项记录", care.Everywhere, system), s.runStep),
			care.Do(action(actCheckMove, "核对就诊的转移", care.Everywhere, system), checkMove),
			care.Do(action(actDismiss, "关闭不再需要的待办", care.Everywhere, system), dismiss),
		},
		Views: []care.View{
			care.Show(view("correction.record", staff), s.recordPage),
			care.Show(view("correction.person", staff), s.personPage),
			care.Show(view("correction.recent", care.Roles(care.Supervisor)), s.recentPage),
		},
		Pages: []care.Page{{
			Path: recordPagePath, Channels: office, View: "correction.record",
			Template: "correction/record", Title: "作废录入有误的记录", Live: []protocol.Kind{visitmove.Kind},
		}, {
			Path: personPath + "{person}", Channels: office, View: "correction.person",
			Template: "correction/person", Title: "作废录入有误的记录",
		}, {
			Path: "/correction", Channels: office, View: "correction.recent", Template: "correction/recent", Title: "作废的记录",
			Entry: &care.Entry{Icon: "trash-2", Label: "作废的记录", Order: 80},
		}},
		Reactions: []care.Reaction{
			{Name: "correction-follow", Place: care.InCounty, Unread: true, Do: s.react},
			{Name: "correction-move", Place: care.Everywhere, Unread: true, Do: continueMoves},
			{Name: "correction-dismiss", Place: care.Everywhere, Unread: true, Do: obsoleteTasksOnArrival},
		},
		Chores: obsoleteTasks,
		Contributes: []care.Contribution{
			pregnancy,
			pregnancyPart,
			unfinishedTask,
			followUpTask,
			upgradePass,
			care.ChartLink{Label: "作废记录", Icon: "trash-2", Path: personPath},
			chart.Timeline(chart.TimelineSource{Label: "已作废", Icon: "trash-2", Kind: care.KindRetraction}, s.timelineItem),
		},
	}
}

// kind returns nil if records of the kind cannot be withdrawn.
func (s *service) kind(kind protocol.Kind) *care.Retractable {
	if i := slices.IndexFunc(s.kinds, func(k care.Retractable) bool { return k.Kind == kind }); i >= 0 {
		return &s.kinds[i]
	}
	return nil
}

// label also names a kind that no service here declares.
func (s *service) label(kind protocol.Kind) string {
	if k := s.kind(kind); k != nil {
		return k.Label
	}
	return "其他记录"
}

func (s *service) timelineItem(_ protocol.Reader, _ care.ID, t *care.Retraction) (chart.Item, error) {
	if t.Part {
		return chart.Item{}, nil
	}
	return chart.Item{
		At: t.Written, Title: s.label(t.About.Kind), Status: "录入有误", Detail: care.Abridge(t.Reason),
		Path: care.RetractionPath(t.About),
	}, nil
}
