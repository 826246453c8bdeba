package conflict

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Decision takes one head as the value, and says why. Without heads to choose from, it records what a check found.
type Decision struct {
	Task   care.ID `json:"task"`
	Rev    string  `json:"rev"`
	Reason string  `json:"reason"`
	Seen   string  `json:"seen,omitempty"` // OnePage.Seen; a check's finding has none
}

// Check implements care.Checked.
func (d Decision) Check() error {
	if len([]rune(d.Reason)) < 2 {
		return protocol.Refuse("reason-missing", "请写明选定的理由").OnField("reason")
	}
	return nil
}

// deciders are everybody who is asked. No kind names an auditor, nurse, cashier or director as its Decider.
var deciders = care.Roles(care.Signers, care.Scheduler, care.Supervisor, care.Operator, care.Security, care.Finance)

// mayDecide refuses whom the task is not for: both values stand on its page.
func mayDecide(r protocol.Reader, a protocol.Actor, t *care.Task) error {
	if t.Reason != "conflict" && !isReview(t) {
		return protocol.ErrNotFound
	}
	if r.Site() != protocol.County && (t.For != care.Doctor || t.Site != r.Site()) {
		return protocol.Refuse("not-your-task", "请到县平台上处理")
	}
	if a.Role == care.Supervisor {
		return nil
	}
	if t.For != a.Role {
		return protocol.Refuse("not-your-task", "这件事由“%s”来决定", string(t.For))
	}
	if r.Site() != protocol.County { // whoever works at its desk, a locum too
		return nil
	}
	station, err := care.StationOf(r, a.ID)
	if err != nil {
		return err
	}
	if t.ForOtherStation(station) {
		return protocol.Refuse("not-your-task", "这件事由居民所在卫生站的医生来决定")
	}
	return nil
}

func decide() care.Action {
	return care.Do(care.Action{
		Name: "conflict.decide", Title: "选定一份内容", Roles: deciders,
		Purpose: care.ForOperations, Lane: protocol.Clinical, Place: care.Everywhere,
	}, func(d *care.Deed, in Decision) error {
		ref := care.TaskKind.Ref(in.Task)
		task, _, err := care.Read(d, care.TaskKind, ref.ID)
		if err != nil {
			return err
		}
		if err := mayDecide(d, d.Actor, &task); err != nil {
			return err
		}
		if isReview(&task) {
			return care.DecideTask(d, in.Task, in.Reason)
		}
		rec, err := d.Get(task.About)
		if err != nil {
			return err
		}
		if task.State == "open" && in.Seen != mark(rec.Ref, rec.Revs()) {
			return protocol.Refuse("heads-changed", "这一页打开以后，记录又有了修改。请重新对照后再选")
		}
		at := slices.IndexFunc(rec.Heads, func(h protocol.Head) bool { return h.Rev.String() == in.Rev })
		if at < 0 || task.State != "open" {
			return protocol.Refuse("already-decided", "已经有人选定过，请刷新后再看")
		}
		if _, err := d.Put(draft(&rec, rec.Heads[at].Value)); err != nil {
			return err
		}
		return care.DecideTask(d, in.Task, in.Reason)
	})
}
