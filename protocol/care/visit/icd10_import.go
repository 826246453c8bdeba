package visit

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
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
	headingRows  = 20 // searched for the headings
)

// Headings of the national clinical and insurance editions and of hospital exports, the most specific first.
var (
	codeHeadings = headings(`(诊断|疾病|疾病诊断|主要)(编码|代码)`, `icd(10)?(编码|代码|码|code)?`, `编码|代码|(diagnosis|disease)?code`)
	nameHeadings = headings(`(诊断|疾病|疾病诊断)名称`, `(icd(10)?|中文)?名称|诊断|病名|疾病|(diagnosis|disease)?name|diagnosis|disease|title|description`)
	starHeadings = headings(`附加(编码|代码|码)`)
	headingNoise = regexp.MustCompile(`\(.*\)|[\s*:_-]`)
)

func headings(patterns ...string) (out []*regexp.Regexp) {
	for _, p := range patterns {
		out = append(out, regexp.MustCompile("^(?:"+p+")$"))
	}
	return out
}

func column(row *table.Row, names []*regexp.Regexp) int {
	for _, name := range names {
		for i, cell := range row.Cells {
			if name.MatchString(headingNoise.ReplaceAllString(strings.ToLower(normal.Text(cell)), "")) {
				return i
			}
		}
	}
	return -1
}

// ListTooLarge refuses a file beyond the limits.
func ListTooLarge() error {
	return protocol.Refuse("file-too-large", "诊断目录最多 10 万行、8 MB").OnField("list")
}

// ImportRequests turns an xlsx or CSV file into the requests that replace the county's list, to be run in order.
func ImportRequests(who protocol.Actor, raw []byte) (out []care.Request, err error) {
	text, list, err := readList(raw)
	if err != nil {
		return nil, err
	}
	add := func(name protocol.ActionName, in any) {
		input, encodeErr := protocol.Encode(in)
		out, err = append(out, care.Request{Actor: who, Name: name, Input: input}), cmp.Or(err, encodeErr)
	}
	for list.Digest = digestOf(text); text != ""; list.Parts++ {
		end := strings.LastIndexByte(text[:min(len(text), partBytes)], '\n') + 1
		add(actUpload, &part{Digest: list.Digest, Number: list.Parts, Text: text[:end]})
		text = text[end:]
	}
	add(actPublish, &list)
	return out, err
}

func readList(raw []byte) (string, List, error) {
	sheets, err := table.ReadUpTo(raw, maxListRows)
	var quote *table.QuoteError
	switch {
	case errors.Is(err, table.ErrSize):
		return "", List{}, ListTooLarge()
	case errors.As(err, &quote):
		return "", List{}, protocol.Refuse("file-format", "第 %d 行的引号没有成对，请补上或删掉", quote.Line).OnField("list")
	case err != nil && !errors.Is(err, table.ErrEmpty):
		return "", List{}, protocol.Refuse("file-format", "读不懂这个文件，请另存为 xlsx 或 csv 再试").OnField("list")
	}
	r := listReader{seen: map[string]bool{}}
	for i := range sheets {
		r.addSheet(&sheets[i])
	}
	list := List{Skipped: len(r.skipped), Lines: strings.Join(r.skipped[:min(len(r.skipped), maxReported)], ", ")}
	switch {
	case len(r.seen) > maxListRows || r.text.Len() > MaxListBytes:
		return "", list, ListTooLarge()
	case len(r.seen) == 0:
		return "", list, protocol.Refuse("file-empty", "没有读到诊断。表格要有“诊断编码”和“诊断名称”两列").OnField("list")
	case list.Skipped > len(r.seen):
		return "", list, protocol.Refuse("file-faults", "过半的行缺少名称或有效的 ICD-10 编码，目录未更换。行号：%s", list.Lines).OnField("list")
	}
	return r.text.String(), list, nil
}

type listReader struct {
	text    strings.Builder
	seen    map[string]bool
	skipped []string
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
	code, name, star := -1, -1, -1
	head := slices.IndexFunc(s.Rows[:min(len(s.Rows), headingRows)], func(row table.Row) bool {
		code, name, star = column(&row, codeHeadings), column(&row, nameHeadings), column(&row, starHeadings)
		return code >= 0 && name >= 0
	})
	for _, row := range s.Rows[head+1:] {
		text := strings.ReplaceAll(normal.Text(row.Cell(code)), "†", "+")
		if text == "" || strings.HasSuffix(text, "+") { // the asterisk code of a pair has its own column
			text += row.Cell(star)
		}
		codes, _ := clinical.ParseICD10(strings.Join(strings.Fields(text), ""))
		title := unwrapped(row.Cell(name))
		if len(codes) != 1 || title == "" || len(codes[0])+len(title) > maxNameBytes {
			r.skipped = append(r.skipped, strings.TrimSpace(fmt.Sprintf("%.31s %d", s.Name, row.Line)))
		} else if line := codes[0] + " " + title + "\n"; !r.seen[line] {
			r.seen[line] = true
			r.text.WriteString(line)
		}
	}
}
