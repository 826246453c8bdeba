package bulkimport

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/people/bulkimport"
)

// maxPreviewed bounds the rows that a preview shows as read. It shows every unsure row.
const maxPreviewed = 500

// preview rehearses a list, and shows how its rows were read.
func (d *desk) preview(w http.ResponseWriter, r *http.Request, l list, matching *bulkimport.Matching) {
	if err := d.try(r.Context(), &l); err != nil {
		d.Refuse(w, r, err)
		return
	}
	if err := d.interpret(r.Context(), &l); err != nil {
		d.Refuse(w, r, err)
		return
	}
	out := bulkimport.Outcome{
		Table:    l.table.Name,
		Faults:   l.faults,
		Warnings: l.warnings,
		Unread:   l.head.Unread,
		Matching: matching,
		Skipped:  l.head.Skipped,
		Sheet:    l.sheet,
		Left:     l.left,
	}
	for _, row := range l.rows {
		row.warn(&out)
		shown := bulkimport.ReadRow{Fault: bulkimport.Fault{Line: row.Line, Who: row.who, Why: row.Doubt}, Reading: row.Reading}
		switch {
		case row.Unchanged:
			out.Unchanged++
		case row.Doubt != nil:
			shown.Cell = l.table.Quote(l.head, row.Row, row.Doubt.Field)
			shown.Text = d.Words.Text(d.Lang(r), row.Doubt.Words, row.Doubt.Args...)
			out.Unsure = append(out.Unsure, shown)
		default:
			if out.Good++; out.Good <= maxPreviewed {
				out.Read = append(out.Read, shown)
			}
		}
	}
	sortRareFirst(out.Unsure)
	if l.rows = slices.DeleteFunc(l.rows, func(r row) bool { return r.Unchanged }); len(l.rows) > 0 {
		var err error
		if out.Token, err = d.keep(l); err != nil {
			d.Refuse(w, r, err)
			return
		}
	}
	d.answer(w, r, out)
}

// keep holds a list for its user's confirmation, without what only the preview shows.
func (d *desk) keep(l list) (token string, err error) {
	l.faults, l.warnings, l.rows = nil, nil, slices.Clone(l.rows)
	for i := range l.rows {
		l.rows[i].Reading = nil
	}
	return d.previews.put(l.rows[0].request.Actor.ID, l)
}

// sortRareFirst keeps a remark that a hundred rows share from burying the one that a single row has.
func sortRareFirst(unsure []bulkimport.ReadRow) {
	count := map[string]int{}
	for _, row := range unsure {
		count[row.Why.Words]++
	}
	slices.SortStableFunc(unsure, func(a, b bulkimport.ReadRow) int { return count[a.Why.Words] - count[b.Why.Words] })
}

// interpret asks the table's service how it understands each row, if it has a view for that.
func (d *desk) interpret(ctx context.Context, l *list) error {
	if l.table.Preview == "" {
		return nil
	}
	for i := range l.rows {
		q := l.rows[i].request
		body, err := d.Engine.Show(ctx, care.Request{Actor: q.Actor, Name: l.table.Preview, Input: q.Input})
		if err != nil {
			return err
		}
		preview, ok := body.(chart.RowPreview)
		if !ok {
			return fmt.Errorf("preview %s: got %T", l.table.Name, body)
		}
		l.rows[i].RowPreview = preview
	}
	return nil
}

// confirm turns the unsure rows whose line was not ticked into faults.
func (l *list) confirm(ticked []string) {
	l.rows = slices.DeleteFunc(slices.Clone(l.rows), func(r row) bool {
		declined := r.Doubt != nil && !slices.Contains(ticked, strconv.Itoa(r.Line))
		if declined {
			l.refuse(r, protocol.Refuse("unconfirmed", "没有勾选确认").OnField(r.Doubt.Field))
		}
		return declined
	})
}
