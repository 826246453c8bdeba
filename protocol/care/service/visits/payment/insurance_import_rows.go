package payment

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/codec/normal"
	sheet "xiangyi/protocol/codec/table"
)

// rowState says whether a row's code is in force today. Of several signs in a row, the highest counts.
type rowState int

const (
	rowActive  rowState = iota
	rowPending          // its start date is ahead
	rowEnding           // it is stopped from a day ahead
	rowExpired          // this version of it is over; another row may hold the next
	rowStopped
)

var (
	// roundedNumber is how a spreadsheet shows a code that it has turned into a number and lost digits of.
	roundedNumber = regexp.MustCompile(`^\d(\.\d+)?E\+?\d{2}$`)
	shortNumber   = regexp.MustCompile(`^\d{12,14}$`)
	timeOfDay     = regexp.MustCompile(`[T ]\d{1,2}:\d\d.*$`)
)

// Why a sheet is not read.
const (
	noCodeColumn = "这个工作表没有“医保编码”一列，整个没有读"
	noNameColumn = "这个工作表没有“名称”“批准文号”或“本地编码”一列，整个没有读"
)

// listRow is a row of a bureau's list that has a code.
type listRow struct {
	ListPlace
	codeType      CodeType // empty: a medicine or a service
	code, oldCode string
	state         rowState
	end           string // yyyy-mm-dd, or empty
	doubt         string // zh-CN: why its code needs a tick

	own, approval, institution, institutionCode string
	pack                                        float64 // zero: the list does not say
}

func (r *listRow) isOver() bool { return r.state >= rowExpired }

// listReader hands on the rows that have a code, and counts the others.
type listReader struct {
	preview       *CodePreview
	today         string
	match         func(top sheet.Sheet)
	use           func(*listRow)
	foundHeadings bool

	sheetName string
	marks     sheet.Marks // of that sheet
}

func (l *listReader) startSheet(top sheet.Sheet) func(sheet.Row) {
	l.endSheet()
	written := slices.Clone(top.Rows)
	if l.match != nil {
		l.match(top)
	}
	h, why := findListHeader(top.Rows)
	if why != "" {
		l.show(UnreadRow{ListPlace: ListPlace{Sheet: top.Name}, Why: why})
		return func(sheet.Row) { l.preview.UnreadCount++ }
	}
	l.foundHeadings, l.sheetName = true, top.Name
	if why := top.Warning(); why != nil {
		l.warn(0, why.Words)
	}
	// A bureau's update has sheets such as 新增, 变更 and 停用.
	isStopSheet := stopWord.MatchString(top.Name)
	return func(cells sheet.Row) {
		if cells.Line <= h.headings.Line || cells.IsFooter(h.headings) || cells.IsFooter(written[h.Row]) {
			return
		}
		l.marks.Add(&cells)
		r := &listRow{ListPlace: ListPlace{top.Name, cells.Line, excerpt(cells.Cell(h.Column(columnName)))}}
		if isStopSheet {
			r.state = rowStopped
		}
		h.ended = h.ended || cells.IsHeading(CodeListFields)
		if why, cell := l.read(r, &h, &cells); why != "" {
			l.preview.UnreadCount++
			l.show(UnreadRow{r.ListPlace, why, excerpt(cell)})
			return
		}
		l.preview.Rows++
		if r.state != rowActive {
			l.preview.Inactive++
		}
		l.use(r)
	}
}

// endSheet names the first marked rows of the sheet that was read.
func (l *listReader) endSheet() {
	marked := l.marks.Warnings()
	lines := sorting.Sorted(maps.Keys(marked))
	for _, line := range lines[:min(len(lines), maxShownRows)] {
		l.warn(line, marked[line].Words)
	}
	l.marks = sheet.Marks{}
}

func (l *listReader) warn(line int, why string) {
	l.preview.Notices = append(l.preview.Notices, CodeChange{ListPlace: ListPlace{Sheet: l.sheetName, Line: line}, Why: why})
}

func (l *listReader) show(r UnreadRow) {
	if len(l.preview.Unread) < maxShownRows {
		l.preview.Unread = append(l.preview.Unread, r)
	}
}

// excerpt copies the start of a cell, so that a preview does not keep the whole file in memory.
func excerpt(cell string) string { return fmt.Sprintf("%.100s", cell) }

// read gives the reason and the cell at fault if it cannot fill in r.
func (l *listReader) read(r *listRow, h *listHeader, cells *sheet.Row) (why, at string) {
	cell := func(column int) string { return cells.Cell(h.Column(column)) }
	if h.ended {
		return "这里起是另一张表，请把它存成另一个工作表", ""
	}
	if no := cells.Refusal(); no != nil {
		return no.Words, ""
	}
	for _, other := range h.Columns[columnCode][1:] {
		if cells.Cell(other) != cell(columnCode) {
			return "有两列都是医保编码，内容不同。请删除不用的一列", cell(columnCode) + " / " + cells.Cell(other)
		}
	}
	if why := r.readCode(h, cell(columnCode)); why != "" {
		return why, cell(columnCode)
	}
	if at, ok := r.readStatus(h, cells); !ok {
		return "读不懂状态", at
	}
	start, ok := readDay(cell(columnStart))
	if !ok {
		return "读不懂日期", cell(columnStart)
	}
	if r.end, ok = readDay(cell(columnEnd)); !ok {
		return "读不懂日期", cell(columnEnd)
	}
	r.applyDates(start, l.today)
	r.oldCode, r.own, r.approval = tidyCode(cell(columnOldCode)), excerpt(cell(columnOwn)), excerpt(cell(columnApproval))
	r.institution, r.institutionCode = excerpt(cell(columnInstitution)), tidyCode(cell(columnInstitutionCode))
	r.pack, _ = strconv.ParseFloat(fold(cell(columnPack)), 64) // optional
	if r.codeType == CodeDiagnosis {
		r.own = cmp.Or(r.own, excerpt(cell(columnClinicalCode)))
	}
	return "", ""
}

func (r *listRow) readCode(h *listHeader, cell string) (why string) {
	r.code = strings.Clone(tidyCode(cell))
	switch {
	case normal.Blank(cell):
		return "没有编码"
	case roundedNumber.MatchString(r.code):
		return "编码被电子表格改成了数字。请用原文件，或把这一列设为文本后重新粘贴"
	case !wellFormed(r.code):
		return "不是编码"
	}
	if r.codeType = typeOfCode(r.code); r.codeType != "" {
		return ""
	}
	if code, _ := tidyDiagnosis(r.code); editionCode.MatchString(code) {
		r.code, r.codeType = code, CodeDiagnosis
		return ""
	}
	switch r.codeType = h.codeType; {
	case len(strings.Fields(cell)) > 1: // perhaps two codes
		return "不是编码"
	case r.codeType == CodeDiagnosis:
		return "不是医保版的诊断编码"
	case shortNumber.MatchString(r.code):
		r.doubt = "编码不足 15 位，开头的 0 可能丢了"
	case !h.national:
		r.doubt = "编码的格式不常见，列名也没有写明是医保编码"
	}
	return ""
}

func (r *listRow) readStatus(h *listHeader, cells *sheet.Row) (at string, ok bool) {
	for _, column := range slices.Concat(h.Columns[columnStatus], h.Columns[columnStopFlag]) {
		word, isStopFlag := fold(cells.Cell(column)), slices.Contains(h.Columns[columnStopFlag], column)
		switch {
		case normal.Blank(word), isStopFlag && voidWord.MatchString(word), word == notStopped:
		case stopWord.MatchString(word), isStopFlag && yesWord.MatchString(word):
			r.state = rowStopped
		case voidWord.MatchString(word):
			r.state = max(r.state, rowExpired)
		case !activeWord.MatchString(word):
			return cells.Cell(column), false
		}
	}
	return "", true
}

// applyDates counts the start and the end day as in force.
func (r *listRow) applyDates(start, today string) {
	switch {
	case today == "" && start+r.end != "":
		r.state = max(r.state, rowPending)
	case r.end != "" && r.end < today:
		r.state = max(r.state, rowExpired)
	case r.state == rowStopped && r.end != "" && r.end < openEnd:
		r.state = rowEnding
	case start > today:
		r.state = max(r.state, rowPending)
	}
}

// openEnd is the first of the dates that lists give for "no end", such as 2099-12-31 and 9999-12-31.
const openEnd = "2099"

func readDay(cell string) (day string, ok bool) {
	if normal.Blank(cell) || cell == noEnd {
		return "", true
	}
	day, err := normal.Day(timeOfDay.ReplaceAllString(cell, ""))
	return day, err == nil
}

// fold ignores width, case, spaces and the prefix of approval numbers.
func fold(text string) string {
	return strings.TrimPrefix(strings.ToLower(strings.ReplaceAll(normal.Text(text), " ", "")), approvalPrefix)
}
