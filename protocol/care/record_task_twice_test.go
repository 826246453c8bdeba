package care_test

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func TestTasksAndNoticesWrittenAtBothSites(t *testing.T) {
	early := time.Date(2030, 1, 7, 8, 0, 0, 0, time.UTC)
	late := early.Add(time.Hour)
	open := func(at time.Time) care.Task { return care.Task{State: "open", Opened: at} }
	done := func(at time.Time, result string, fen care.Fen) care.Task {
		return care.Task{State: "done", Opened: at, Closed: at, Result: result, Fen: fen}
	}
	for name, tt := range map[string]struct {
		kind       care.Kind
		a, b, want any // want is nil if a person decides
	}{
		"opened twice":    {care.TaskKind.Kind(), open(early), open(late), open(early)},
		"opened again":    {care.TaskKind.Kind(), done(early, "x", 0), open(late), open(late)},
		"closed later":    {care.TaskKind.Kind(), open(early), done(late, "x", 0), done(late, "x", 0)},
		"closed twice":    {care.TaskKind.Kind(), done(early, "x", 0), done(late, "x", 0), done(early, "x", 0)},
		"two results":     {care.TaskKind.Kind(), done(early, "x", 0), done(late, "y", 0), nil},
		"paid twice":      {care.TaskKind.Kind(), done(early, "x", 5), done(late, "x", 5), nil},
		"equal notices":   {care.NoticeKind.Kind(), care.Notice{At: early, Read: early}, care.Notice{At: late}, care.Notice{At: late, Read: early}},
		"unequal notices": {care.NoticeKind.Kind(), care.Notice{At: early, Read: early, Text: "x"}, care.Notice{At: late}, care.Notice{At: late}},
	} {
		heads := make([]protocol.Head, 3)
		for i, record := range []any{tt.a, tt.b, tt.want} {
			heads[i].Value, _ = protocol.Encode(record)
		}
		got, settled := tt.kind.Settle(heads[:2])
		if settled != (tt.want != nil) || settled && string(got) != string(heads[2].Value) {
			t.Errorf("%s: settled %v as %s", name, settled, got)
		}
	}
}
