package printing

import (
	"cmp"
	"errors"
	"iter"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/mask"
)

// Jobs is the station's paper, for the desk: what needs somebody, and what was
// printed lately.
type Jobs struct {
	Due  screen.Table
	Done screen.Table
}

func jobs() care.View {
	return care.Show(care.View{
		Name: "printing.jobs", Reads: 4, Purpose: care.ForOperations, Roles: care.Roles(care.Reception, care.Operator), Personal: true,
	}, func(l *care.Look, in list.Query) (Jobs, error) {
		due := jobList(l, WaitingPaper, WaitingPrinter, InDoubt, Failed, Printing, Queued)
		due.Title, due.Empty, due.Hint = "打印队列", "暂无打印任务", "缺纸、打印失败和状态不明的任务在此显示"
		done := jobList(l, Printed, Cancelled)
		done.Name, done.Title, done.Empty = "done", "最近打印", "尚未打印过"
		tables, err := list.ShowAll(l, in, due.Show, done.Show)
		return Jobs{Due: tables[0], Done: tables[1]}, err
	})
}

func jobList(l *care.Look, of ...State) list.List[list.Values] {
	return list.List[list.Values]{
		Path:    "/printing",
		History: true,
		Columns: list.Headed([]screen.Column{
			{Label: "时间"}, {Label: "文件"}, {Label: "居民"}, {Label: "打印状态"}, {Label: "说明"},
			{Label: "次数", Numeric: true}, {Label: "操作", Hidden: true},
		}),
		Rows:   list.Mapped(newestJobs(l, of), func(f care.Found[Job]) (list.Values, error) { return row(l, f.Ref.ID, &f.Value) }),
		Person: (*list.Values).Patient,
	}
}

// newestJobs merges the indexes of some states, newest first. It reads each only as far as the caller does.
func newestJobs(r protocol.Reader, states []State) iter.Seq2[care.Found[Job], error] {
	return func(yield func(care.Found[Job], error) bool) {
		q := JobsByState.Where(string(r.Site()), string(states[0])).NewestFirst()
		if len(states) == 1 {
			care.Each(r, JobKind, q)(yield)
			return
		}
		next, stop := iter.Pull2(newestJobs(r, states[1:]))
		defer stop()
		other, otherErr, more := next()
		for f, err := range care.Each(r, JobKind, q) {
			for ; more && other.Value.Asked.After(f.Value.Asked); other, otherErr, more = next() {
				if !yield(other, otherErr) {
					return
				}
			}
			if !yield(f, cmp.Or(err, otherErr)) {
				return
			}
		}
		for more && yield(other, otherErr) {
			other, otherErr, more = next()
		}
	}
}

func row(l *care.Look, id care.ID, j *Job) (list.Values, error) {
	name, err := whose(l, j.Person)
	document := screen.Cell{Text: j.called()}
	if j.Copy > 0 {
		document.Note = "补打"
	}
	buttons := screen.Cell{Buttons: jobButtons(l, j, string(id))}
	return list.Values{Person: j.Person, Cells: []any{j.Asked, document, name, j.mark(), list.Word(j.note()), j.Tries, buttons}}, err
}

func whose(l *care.Look, person care.ID) (string, error) {
	if person == "" || l.Actor.Role == care.Operator { // who minds the printers need not know whose papers they print
		return "", nil
	}
	p, _, err := care.Read(l, care.ResidentKind, person)
	if errors.Is(err, protocol.ErrNotFound) {
		return "", nil
	}
	return mask.Call(p.Name), err
}

func jobButtons(l *care.Look, j *Job, id string) []screen.Button {
	const here = "/printing"
	if l.Actor.Role == care.Operator {
		return nil
	}
	var out []screen.Button
	if j.State == InDoubt {
		out = append(out, button("纸已经出来了", "check", "printing.confirm", screen.Secondary, id, here))
	}
	if j.Retriable() {
		out = append(out, button("再打一张", "printer", "printing.retry", screen.Secondary, id, here))
	}
	if j.Cancellable() {
		out = append(out, button("不打了", "x", "printing.cancel", screen.Quiet, id, here))
	}
	return out
}
