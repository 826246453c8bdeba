package visit

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/normal"
	"xiangyi/protocol/codec/table"
)

// Limits of an import.
const (
	MaxListBytes = 8 << 20
	maxListRows  = 100_000
	maxNameBytes = 450
	partBytes    = 30 << 10 // fits a record even if JSON escapes every byte
	maxReported  = 50
)

// Headings of the national clinical and insurance editions and of hospital exports, the most specific first.
var (
	codeHeadings = table.Named(`(诊断|疾病|疾病诊断|主要)(编码|代码)`, `icd(10)?(编码|代码|码|code)?`, `编码|代码|(diagnosis|disease)?code`)
	nameHeadings = table.Named(`(诊断|疾病|疾病诊断)名称`, `(icd(10)?|中文)?名称|诊断|病名|疾病|(diagnosis|disease)?name|diagnosis|disease|title|description`)
	starHeadings = table.Named(`附加(编码|代码|码)`)
)

// The columns of a file of diagnoses, and a heading for each.
var (
	ListFields = []table.Field{{Fit: codeHeadings, Required: true}, {Fit: nameHeadings, Required: true}, {Fit: starHeadings}}
	ListHeads  = []string{"诊断编码", "诊断名称", "附加编码"}
)

// ListFile is a file of diagnoses that has been read.
type ListFile struct {
	Requests []care.Request // replace the county's list when run in order
	Rows     int
	First    []ListRow // of those, for a preview
	Faults   []ListRow // left out
	Warnings []ListRow // the first of the marked rows and sheets, which are imported
}

// ListRow is a row of a ListFile.
type ListRow struct {
	Line       int
	Code, Name string
	Cell       string // at fault
	Why        *protocol.Refusal
}

// ListTooLarge refuses a file beyond the limits.
func ListTooLarge() error {
	return protocol.Refuse("file-too-large", "诊断目录最多 10 万行、8 MB").OnField("list")
}

// ReadListFile is ImportRequests with what a preview shows. match, unless nil, may rename a sheet's headings.
func ReadListFile(who protocol.Actor, raw []byte, match func(table.Sheet)) (*ListFile, error) {
	r := listReader{seen: map[string]bool{}, match: match}
	text, list, err := r.read(raw)
	if err != nil {
		return nil, err
	}
	add := func(name protocol.ActionName, in any) {
		input, encodeErr := protocol.Encode(in)
		r.Requests, err = append(r.Requests, care.Request{Actor: who, Name: name, Input: input}), cmp.Or(err, encodeErr)
	}
	for list.Digest = digestOf(text); text != ""; list.Parts++ {
		end := strings.LastIndexByte(text[:min(len(text), partBytes)], '\n') + 1
		add(actUpload, &part{Digest: list.Digest, Number: list.Parts, Text: text[:end]})
		text = text[end:]
	}
	add(actPublish, &list)
	return &r.ListFile, err
}

func (r *listReader) read(raw []byte) (string, List, error) {
	sheets, err := table.ReadUpTo(raw, maxListRows)
	switch {
	case errors.Is(err, table.ErrSize) && !errors.Is(err, table.ErrUnpacked):
		return "", List{}, ListTooLarge()
	case err != nil && !errors.Is(err, table.ErrEmpty):
		return "", List{}, table.Explain(err, table.ReadLimits).OnField("list")
	}
	for i := range sheets {
		if r.match != nil {
			r.match(sheets[i])
		}
		r.addSheet(&sheets[i])
	}
	list := List{Skipped: len(r.skipped), Lines: strings.Join(r.skipped[:min(len(r.skipped), maxReported)], ", ")}
	switch {
	case len(r.seen) > maxListRows || r.text.Len() > MaxListBytes:
		return "", list, ListTooLarge()
	case r.void != nil && list.Skipped > len(r.seen):
		return "", list, r.void.OnField("list")
	case len(r.seen) == 0:
		return "", list, protocol.Refuse("columns-missing", "没有读到诊断。表格要有“诊断编码”和“诊断名称”两列").OnField("list")
	case list.Skipped > len(r.seen):
		return "", list, protocol.Refuse("file-faults", "过半的行被隐藏，或缺少名称或有效的 ICD-10 编码，目录未更换。行号：%s", list.Lines).OnField("list")
	}
	return r.text.String(), list, nil
}

type listReader struct {
	ListFile
	match   func(table.Sheet)
	text    strings.Builder
	seen    map[string]bool
	skipped []string
	void    *protocol.Refusal // of a sheet that is left out for its name
}

// unwrapped undoes line breaks inside a cell. White space remains only where neither neighbour is Chinese.
func unwrapped(cell string) string {
	chinese := func(r rune) bool { return r >= '\u2e80' } // characters, and their punctuation
	var out []byte
	for word := range strings.FieldsFuncSeq(cell, func(r rune) bool { return r == ' ' || !unicode.IsPrint(r) }) {
		last, _ := utf8.DecodeLastRune(out)
		first, _ := utf8.DecodeRuneInString(word)
		if len(out) > 0 && !chinese(last) && !chinese(first) {
			out = append(out, ' ')
		}
		out = append(out, word...)
	}
	return string(out)
}

// addSheet reports the rows of a sheet without headings as skipped.
func (r *listReader) addSheet(s *table.Sheet) {
	h := table.FindHeader(s.Rows, ListFields)
	code, name, star, body := h.Column(0), h.Column(1), h.Column(2), s.Rows
	if h.Missing == nil {
		body, _ = table.Body(s.Rows, h.Row)
	}
	void, marked := s.Refusal(), table.Warnings(body)
	r.void = cmp.Or(r.void, void)
	r.warn(ListRow{Line: s.Rows[h.Row].Line, Cell: s.Name, Why: s.Warning()})
	for _, row := range body {
		text := strings.ReplaceAll(normal.Text(row.Cell(code)), "†", "+")
		if text == "" || strings.HasSuffix(text, "+") { // the asterisk code of a pair has its own column
			text += row.Cell(star)
		}
		codes, _ := clinical.ParseICD10(strings.Join(strings.Fields(text), ""))
		title := unwrapped(row.Cell(name))
		invalid := len(codes) != 1 || title == "" || len(codes[0])+len(title) > maxNameBytes
		if excluded := cmp.Or(void, row.Refusal()); invalid || excluded != nil {
			r.skipped = append(r.skipped, strings.TrimSpace(fmt.Sprintf("%.31s %d", s.Name, row.Line)))
			at, why := name, protocol.Refuse("name-wrong", "缺少诊断名称，或名称太长")
			if len(codes) != 1 {
				at, why = code, protocol.Refuse("code-wrong", "不是一个有效的 ICD-10 编码")
			}
			cell := fmt.Sprintf("%s %s%d “%.40s”", s.Name, table.ColumnName(max(at, 0)), row.Line, row.Cell(at))
			r.Faults = append(r.Faults, ListRow{Line: row.Line, Name: fmt.Sprintf("%.40s", title), Cell: cell, Why: cmp.Or(excluded, why)})
		} else if line := codes[0] + " " + title + "\n"; !r.seen[line] {
			r.seen[line] = true
			r.text.WriteString(line)
			r.warn(ListRow{Line: row.Line, Name: title, Cell: s.Name, Why: marked[row.Line]})
			if r.Rows++; r.Rows <= maxReported {
				r.First = append(r.First, ListRow{Line: row.Line, Code: codes[0], Name: title})
			}
		}
	}
}

func (r *listReader) warn(row ListRow) {
	if row.Why != nil && len(r.Warnings) < maxReported {
		r.Warnings = append(r.Warnings, row)
	}
}
