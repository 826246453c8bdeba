package bulkimport

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/medicine"
	"xiangyi/protocol/care/service/people/bulkimport"
	"xiangyi/protocol/codec/table"
)

const maxRuleFaults = 200 // that the page lists

// ruleTables are the two tables of the prescribing rules' workbook.
var ruleTables = []*bulkimport.Table{ruleTable(medicine.RuleColumns), ruleTable(medicine.LabelColumns)}

func ruleTable(columns []medicine.WorkbookColumn) *bulkimport.Table {
	t := &bulkimport.Table{}
	for _, c := range columns {
		head, _, _ := strings.Cut(c.Head, "（") // headings are matched without their remarks
		t.Columns = append(t.Columns, bulkimport.Column{Head: head, Field: c.Field, Must: c.Needed})
	}
	t.Columns = append(t.Columns, bulkimport.Column{Head: "备注", Field: "remark", Prose: true}) // the editor's own, not stored
	return t
}

// ruleUpload is a workbook while it is read.
type ruleUpload struct {
	file      *upload
	unmatched error // the first refusal of a sheet that another choice of columns could mend
	book      medicine.Workbook
	places    []rowPlace // of book.Rows
	faults    []medicine.UploadFault
	text      func(words string, args ...any) string // translates
}

type rowPlace struct {
	sheet string
	table *bulkimport.Table
	head  bulkimport.Heading
	row   table.Row
}

// importRules turns a workbook into the draft of a new rule set. One faulty cell refuses the whole file, because a
// rule set is approved as a whole.
func (d *desk) importRules(w http.ResponseWriter, r *http.Request) {
	u := &ruleUpload{text: func(words string, args ...any) string { return d.Words.Text(d.Lang(r), words, args...) }}
	switch err := d.proposeRules(w, r, u); {
	case err != nil:
		d.Refuse(w, r, err)
	case u.unmatched != nil && u.file.matching != nil:
		d.uploads.refuse(w, r, u.file, u.unmatched)
	case len(u.faults) > 0:
		page := medicine.UploadPage{Faults: u.faults[:min(len(u.faults), maxRuleFaults)], Total: len(u.faults)}
		d.Answer(w, r, http.StatusUnprocessableEntity, "medicine/rules-upload", page, func(c *screen.Chrome) {
			c.Title, c.Back = "导入规则表", "/medicine/rules"
		})
	default:
		http.Redirect(w, r, medicine.RulesDraftPath, http.StatusSeeOther)
	}
}

func (d *desk) proposeRules(w http.ResponseWriter, r *http.Request, u *ruleUpload) (err error) {
	who := d.Actor(d.Sessions.Of(r))
	if !slices.Contains(medicine.RuleKeepers, who.Role) {
		return protocol.Refuse("role", "您没有办理这项业务的权限")
	}
	if u.file, err = d.uploads.receive(w, r, who.ID, medicine.RulesUploadPath); err != nil {
		return err
	}
	d.reading.Lock()
	defer d.reading.Unlock()
	sheets, err := readSheets(u.file.raw)
	if err != nil {
		return err
	}
	for _, s := range sheets {
		u.addSheet(r, s)
	}
	d.uploads.offerMatching(r, u.file)
	if len(u.book.Rows)+len(u.faults) == 0 {
		return emptyFile()
	}
	input, err := json.Marshal(&u.book) // not protocol.Encode, which limits the size to that of a record
	if err != nil {
		return err
	}
	body, err := d.Engine.Show(r.Context(), care.Request{Actor: who, Name: medicine.ViewWorkbook, Input: input})
	if err != nil {
		return err
	}
	reading, ok := body.(medicine.WorkbookReading)
	if !ok {
		return fmt.Errorf("read the rules workbook: got %T", body)
	}
	for _, f := range reading.Faults {
		u.refuse(&u.places[f.Row], f.Field, u.text(f.Message), f.Term)
	}
	if len(u.faults) > 0 {
		return nil
	}
	if input, err = json.Marshal(&reading.Proposal); err != nil {
		return err
	}
	_, err = d.Do(r.Context(), care.Request{Actor: who, Name: medicine.ActProposeRules, Input: input})
	return err
}

// addSheet accounts for a sheet: it is the instructions, one of the two tables, or a fault.
func (u *ruleUpload) addSheet(r *http.Request, s table.Sheet) {
	if s.Name == medicine.HelpSheet {
		return
	}
	var best rowPlace
	found := func(h bulkimport.Heading) int {
		return len(slices.DeleteFunc(slices.Clone(h.Places), func(at int) bool { return at < 0 }))
	}
	for _, t := range ruleTables {
		if head, _ := t.FindIn(s); best.table == nil || found(head) > found(best.head) { // its refusal comes again below
			best = rowPlace{sheet: s.Name, table: t, head: head}
		}
	}
	unknown := u.file.matchSheet(r, best.table, s)
	var problem error
	best.head, problem = best.table.FindIn(s)
	if answered := u.file.token != ""; answered { // the user has chosen to leave these out
		best.head.Unread = slices.DeleteFunc(best.head.Unread, func(head string) bool {
			return slices.ContainsFunc(unknown, func(h bulkimport.UnknownHeading) bool { return h.Text == head })
		})
	}
	if problem == nil && len(best.head.Unread) > 0 {
		problem = protocol.Refuse("columns-unread", "系统不认识这些列：%s。请删除，或改回导出时的列名", strings.Join(best.head.Unread, "、"))
	}
	if why := s.Warning(); problem == nil && why != nil {
		problem = why
	}
	if refusal, refused := protocol.AsRefusal(problem); refused {
		if u.unmatched == nil && unknown != nil && slices.Contains(unmatchedCodes, refusal.Code) {
			u.unmatched = problem
		}
		u.faults = append(u.faults, medicine.UploadFault{Sheet: s.Name, Message: u.text(refusal.Words, refusal.Args...)})
		return
	}
	for _, e := range best.table.Entries(best.head, s.Rows) {
		place := best
		place.row = e.Row
		if e.Err == nil && len(e.Warnings) > 0 { // there is no preview to show it
			e.Err = e.Warnings[0]
		}
		if refusal, refused := protocol.AsRefusal(e.Err); refused {
			u.refuse(&place, refusal.Field, u.text(refusal.Words, refusal.Args...), "")
			continue
		}
		row := medicine.WorkbookRow{}
		for i, c := range best.table.Columns {
			row[c.Field] = strings.TrimPrefix(e.Cell(best.head.Places[i]), "'") // which keeps @nsaid from being a formula
		}
		u.book.Rows, u.places = append(u.book.Rows, row), append(u.places, place)
	}
}

func (u *ruleUpload) refuse(at *rowPlace, field, message, term string) {
	cell := at.table.Quote(at.head, at.row, field)
	if cell == "" {
		cell = fmt.Sprintf("%d:%[1]d", at.row.Line)
	}
	u.faults = append(u.faults, medicine.UploadFault{Sheet: at.sheet, Cell: cell, Message: message, Term: term})
}
