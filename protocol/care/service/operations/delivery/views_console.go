package delivery

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// Status is how the link to one external system stands.
type Status struct {
	System   care.ID
	Title    string
	Waiting  int
	More     bool
	Oldest   time.Time
	Problems []Queue

	Parked, InDoubt, Refused int // each counted up to mostOpen
	LastIn, LastOut          Message
}

// statuses lists the systems that have a queue or messages.
func statuses(l *care.Look) (out []Status, err error) {
	known, err := systems(l)
	if err != nil {
		return nil, err
	}
	for _, list := range care.Contributions[care.Recipients](l.Roster()) {
		partners, err := list(l)
		if err != nil {
			return nil, err
		}
		for _, p := range partners {
			known = append(known, system{p.Name, p.Title})
		}
	}
	queues, err := currentQueues(l)
	if err != nil {
		return nil, err
	}
	own := map[care.ID][]Queue{}
	for _, q := range queues {
		known, own[q.System] = append(known, system{q.System, cmp.Or(q.Title, string(q.System))}), append(own[q.System], q)
	}
	seen := map[care.ID]bool{}
	for _, sys := range known {
		if seen[sys.name] {
			continue
		}
		seen[sys.name] = true
		s, err := statusOf(l, sys, own[sys.name])
		if err != nil {
			return nil, err
		}
		if own[sys.name] != nil || s.LastIn.Outcome != "" || s.LastOut.Outcome != "" || s.Parked+s.InDoubt > 0 {
			out = append(out, s)
		}
	}
	return out, nil
}

func statusOf(r protocol.Reader, sys system, queues []Queue) (s Status, err error) {
	s.System, s.Title = sys.name, sys.title
	for _, q := range queues {
		s.Waiting, s.More = s.Waiting+q.Waiting, s.More || q.More
		if !q.Oldest.IsZero() && (s.Oldest.IsZero() || q.Oldest.Before(s.Oldest)) {
			s.Oldest = q.Oldest
		}
		if q.Reason != "" {
			s.Problems = append(s.Problems, q)
		}
	}
	for count, q := range map[*int]protocol.Query{
		&s.Parked:  inState(s.System, care.DeliveryParked),
		&s.InDoubt: inState(s.System, care.DeliveryInDoubt),
		&s.Refused: WithOutcome(s.System, Refused),
	} {
		if *count, _, err = care.TallyUpTo(r, q, mostOpen); err != nil { // shown as "at least"
			return s, err
		}
	}
	for direction, last := range map[Direction]*Message{Inbound: &s.LastIn, Outbound: &s.LastOut} {
		found, _, err := newest(r, LogQuery{System: s.System}, 1, MessagesByDirection, string(direction))
		if err != nil {
			return s, err
		}
		if len(found) > 0 {
			*last = found[0].Value
		}
	}
	return s, nil
}

// Failing reports whether a problem is the link's, as opposed to an approval that the recipient lacks.
func (s Status) Failing() bool {
	return slices.ContainsFunc(s.Problems, func(q Queue) bool { return !q.Paused })
}

func (s *Status) mark() *screen.Mark {
	switch {
	case s.Failing():
		return &screen.Mark{Kind: screen.Bad, Text: "接口异常"}
	case len(s.Problems) > 0:
		return &screen.Mark{Kind: screen.Warn, Text: "已暂停传送"}
	case s.Parked+s.InDoubt+s.Refused > 0:
		return &screen.Mark{Kind: screen.Warn, Text: "需人工处理"}
	case s.Waiting > 0:
		return &screen.Mark{Kind: screen.Calm, Text: "等待传送"}
	case s.LastIn.Outcome == Failed, s.LastOut.Outcome == Failed:
		return &screen.Mark{Kind: screen.Warn, Text: "最近一次失败"}
	case s.LastIn.Outcome == "" && s.LastOut.Outcome == "":
		return &screen.Mark{Kind: screen.Calm, Text: "尚无消息"}
	}
	return &screen.Mark{Kind: screen.Good, Text: "无积压"}
}

func stamp(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.In(screen.China).Format(time.DateTime)
}

func atLeast(n int, more bool) string {
	if more {
		return fmt.Sprint(n, "+")
	}
	return fmt.Sprint(n)
}

func countCell(n int, href string) screen.Cell {
	if n == 0 {
		href = ""
	}
	return screen.Cell{Text: atLeast(n, n >= mostOpen), Href: href}
}

func statusTable(all ...Status) screen.Table {
	t := screen.Table{
		Caption: "接口状态",
		Empty:   &screen.Empty{Icon: "send", Title: "尚未连接外部系统"},
		Columns: []screen.Column{
			{Label: "外部系统"}, {Label: "传送状态"}, {Label: "队列积压"}, {Label: "待重发"},
			{Label: "待重放"}, {Label: "最近发出"}, {Label: "最近收到"},
		},
	}
	for _, s := range all {
		page := systemPath + string(s.System)
		t.Rows = append(t.Rows, screen.Row{Cells: []screen.Cell{
			{Text: s.Title, Href: page}, {Mark: s.mark()}, {Text: atLeast(s.Waiting, s.More)},
			countCell(s.Parked+s.InDoubt, consolePath+"#undelivered"), countCell(s.Refused, page+"?show=refused"),
			{Text: stamp(s.LastOut.At)}, {Text: stamp(s.LastIn.At)},
		}})
	}
	return t
}

// Backlog is Waiting as text.
func (s Status) Backlog() string { return atLeast(s.Waiting, s.More) }

// Since is Oldest as text.
func (s Status) Since() string { return stamp(s.Oldest) }

func failingCount(l *care.Look) ([]care.Count, error) {
	if !slices.Contains(integrators, l.Actor.Role) || l.Site() != protocol.County {
		return nil, nil
	}
	queues, err := Queues(l)
	failing := care.Count{Label: "接口异常", Icon: "triangle-alert", Path: consolePath}
	paused := care.Count{Label: "已暂停传送", Icon: "send", Path: consolePath}
	for _, q := range queues {
		switch {
		case q.Paused:
			paused.Count++
		case q.Reason != "":
			failing.Count++
		}
	}
	return slices.DeleteFunc([]care.Count{failing, paused}, func(c care.Count) bool { return c.Count == 0 }), err
}
