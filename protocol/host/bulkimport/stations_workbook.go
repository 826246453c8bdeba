package bulkimport

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/onboarding"
	"xiangyi/protocol/care/service/people/bulkimport"
	"xiangyi/protocol/codec/table"
)

var (
	stationTable = tableOf("stations", "批量开站", onboarding.Columns)
	staffTable   = tableOf("staff", "工作人员名册", onboarding.StaffColumns)
)

func tableOf(name, title string, columns []onboarding.Column) *bulkimport.Table {
	t := &bulkimport.Table{Name: name, Title: title}
	for _, c := range columns {
		t.Columns = append(t.Columns, bulkimport.Column{
			Head: c.Head, Field: c.Field, Must: c.Must, Words: c.Words, Also: c.Also, Day: c.Day, Many: c.Many,
			Mobile: c.Mobile, Lenient: c.Lenient,
		})
	}
	return t
}

// workbook is a file of stations or of staff while it is checked.
type workbook struct {
	list
	lines    map[int]table.Row
	rows     []onboarding.Row
	faults   []onboarding.Fault
	warnings []onboarding.Fault
}

// readWorkbook reads each cell by itself, so that one pass shows every fault of a row.
func readWorkbook(t *bulkimport.Table, sheets []table.Sheet) (*workbook, error) {
	b := &workbook{list: list{table: t}, lines: map[int]table.Row{}}
	lines, head, err := b.choose(sheets)
	if err != nil {
		return nil, err
	}
	b.head = head
	for _, f := range b.list.warnings {
		b.warnings = append(b.warnings, onboarding.Fault{Line: f.Line, Why: f.Why})
	}
	for _, e := range t.Entries(head, lines) {
		b.lines[e.Line] = e.Row
		if why, refused := protocol.AsRefusal(e.Err); refused && why.Field == "" {
			b.refuse(onboarding.Fault{Line: e.Line, Why: why})
			continue
		}
		for _, why := range e.Warnings {
			b.warnings = append(b.warnings, onboarding.Fault{Line: e.Line, Field: why.Field, Why: why})
		}
		row := onboarding.Row{Line: e.Line, Cells: map[string]string{}}
		for i, c := range t.Columns {
			one := bulkimport.Table{Columns: t.Columns[i : i+1]}
			values, err := one.Values(head.Places[i:i+1], e.Cell)
			if c.Mobile && e.Err == nil { // the one mobile number of all such columns
				values = e.Values
			}
			if why, refused := protocol.AsRefusal(err); refused {
				b.refuse(onboarding.Fault{Line: e.Line, Field: c.Field, Why: why})
			} else if values[c.Field] != nil && values[c.Field][0] != bulkimport.NoCode {
				row.Cells[c.Field] = strings.Join(values[c.Field], " ")
			}
		}
		b.rows = append(b.rows, row)
	}
	if len(b.lines) == 0 {
		return nil, emptyFile()
	}
	return b, nil
}

// refuse keeps the first fault of each cell. A fault that names no column is dropped if its line has the same refusal.
func (b *workbook) refuse(f onboarding.Fault) {
	hasColumn := slices.ContainsFunc(b.table.Columns, func(c bulkimport.Column) bool { return c.Field == f.Field })
	repeats := func(g onboarding.Fault) bool {
		sameRefusal := !hasColumn && g.Why.Code == f.Why.Code
		return g.Line == f.Line && (g.Field == f.Field || sameRefusal)
	}
	if !slices.ContainsFunc(b.faults, repeats) {
		b.faults = append(b.faults, f)
	}
}

// consequences are refusals that only follow from another cell's fault.
var consequences = []protocol.Code{"organisation-missing", "no-holder", "no-staff", "no-such-staff"}

// check compares the rows with each other and the records, and rehearses every step in the role that will do it.
func (s *stations) check(ctx context.Context, who protocol.Actor, b *workbook) error {
	// Not protocol.Encode, which limits the size to a record's.
	input, err := json.Marshal(onboarding.Workbook{Rows: b.rows, Staff: b.table == staffTable})
	if err != nil {
		return err
	}
	body, err := s.Engine.Show(ctx, care.Request{Actor: who, Name: onboarding.ViewCheck, Input: input})
	if err != nil {
		return err
	}
	checked, ok := body.(onboarding.Checked)
	if !ok {
		return fmt.Errorf("check the workbook: got %T", body)
	}
	b.rows, b.warnings = checked.Rows, append(b.warnings, checked.Warnings...)
	for _, f := range checked.Faults {
		b.refuse(f)
	}
	type origin struct {
		line int
		call onboarding.Call
	}
	blame := func(o origin, err error) {
		why, _ := protocol.AsRefusal(err)
		known := slices.ContainsFunc(b.faults, func(f onboarding.Fault) bool { return f.Line <= o.line })
		if !known || !slices.Contains(consequences, why.Code) {
			b.refuse(onboarding.Fault{Line: o.line, Field: o.call.Columns[why.Field], Why: why})
		}
	}
	var requests []care.Request
	var origins []origin
	for _, row := range b.rows {
		for _, step := range []onboarding.Step{onboarding.Accounts, onboarding.Roles, onboarding.Papers, onboarding.Quotas} {
			actor := who
			if step.Role() != who.Role {
				actor = protocol.Actor{ID: "rehearsal.", Role: step.Role(), Method: care.ByItself, Assurance: who.Assurance}
			}
			for _, call := range row.Calls(step) {
				q, _, err := s.request(actor, call, true)
				if _, refused := protocol.AsRefusal(err); refused {
					blame(origin{row.Line, call}, err)
					continue
				} else if err != nil {
					return err
				}
				requests, origins = append(requests, q), append(origins, origin{row.Line, call})
			}
		}
	}
	verdicts, err := s.Engine.Rehearse(ctx, requests)
	for i := 0; err == nil && i < len(verdicts); i++ {
		if verdicts[i] != nil {
			blame(origins[i], verdicts[i])
		}
	}
	return err
}

func (s *stations) previewPage(r *http.Request, b *workbook) onboarding.PreviewPage {
	page := onboarding.PreviewPage{Stations: onboarding.CountStations(b.rows), Unread: b.head.Unread, Sheet: b.sheet, Left: b.left}
	page.Faults, page.Warnings = s.byCell(r, b, b.faults), s.byCell(r, b, b.warnings)
	for _, row := range b.rows {
		role, papers := onboarding.RoleWord(row.Cells["role"]), row.Credentials()
		page.Rows = append(page.Rows, onboarding.PreviewRow{Row: row, Role: role, Papers: papers})
	}
	return page
}

func (s *stations) byCell(r *http.Request, b *workbook, faults []onboarding.Fault) (out []onboarding.CellFault) {
	slices.SortStableFunc(faults, func(f, g onboarding.Fault) int { return f.Line - g.Line })
	for _, f := range faults {
		cell := b.table.Quote(b.head, b.lines[f.Line], f.Field)
		if at := slices.IndexFunc(b.table.Columns, func(c bulkimport.Column) bool { return c.Field == f.Field }); cell == "" && at >= 0 {
			cell = b.table.Columns[at].Head // the file lacks the column
		}
		out = append(out, onboarding.CellFault{Line: f.Line, Cell: cell, Text: s.text(r, f.Why)})
	}
	return out
}
