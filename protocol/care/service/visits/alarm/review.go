package alarm

import (
	"cmp"
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

const (
	reviewPath  = Path + "/review"
	reviewTitle = "待复核的警报"
)

// awaitingReview lists the viewer's alarms that are open and will not ring again, oldest first.
func (s service) awaitingReview(l *care.Look) (out []care.Found[care.Task], _ error) {
	inbox, err := care.NewTaskInbox(l, s.types, l.Actor)
	if err != nil {
		return nil, err
	}
	for t, err := range inbox.Open() {
		if err != nil {
			return nil, err
		}
		if !t.Value.Now { // the urgent ones come first
			break
		}
		if !s.types.AwaitsReview(t.Value) {
			continue
		}
		waiting, err := inbox.Waiting(t.Value)
		if err != nil {
			return nil, err
		}
		if waiting {
			out = append(out, t)
		}
	}
	return out, nil
}

func (s service) countReview(l *care.Look) ([]care.Count, error) {
	if !l.MayOpen(reviewPath) {
		return nil, nil
	}
	tasks, err := s.awaitingReview(l)
	if errors.Is(err, protocol.ErrNoIndex) { // while it is built
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	if len(tasks) == 0 {
		return nil, nil
	}
	return []care.Count{{Label: reviewTitle, Icon: "bell-ring", Path: reviewPath, Count: len(tasks)}}, nil
}

// showReview names no patient and no sign. Taking an alarm opens its page, and makes it ring again if it stays open.
func (s service) showReview(l *care.Look, in list.Query) (screen.Table, error) {
	tasks, err := s.awaitingReview(l)
	if err != nil {
		return screen.Table{}, err
	}
	row := func(f care.Found[care.Task]) (list.Values, error) {
		t := f.Value
		place, err := placeOf(l, t)
		var page string
		if l.MayOpen(t.Path) {
			page = t.Path
		}
		take := screen.Button{Label: "我来接手", Action: "/do/today.take", Fields: []screen.Hidden{
			{Name: "task", Value: string(f.Ref.ID)}, {Name: "next", Value: cmp.Or(page, Path)},
		}}
		return list.Row("", []screen.Cell{
			{Text: s.types.Of(t).Label},
			{Text: place},
			{Text: care.StaffLabel(l, t.TakenBy)},
			{Text: screen.Stamp(t.Taken)},
			{Buttons: []screen.Button{take}},
		}), err
	}
	return list.List[list.Values]{
		Title: reviewTitle,
		Empty: "没有待复核的警报",
		Path:  reviewPath,
		Columns: list.Headed([]screen.Column{
			{Label: "事项"}, {Label: "站点"}, {Label: "认领人"}, {Label: "接手时间"},
			{Label: "去处理", Hidden: true},
		}),
		Rows: list.Mapped(list.Of(tasks), row),
	}.Show(l, in)
}
