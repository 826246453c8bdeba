package table

import (
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"

	"xiangyi/protocol/codec/charset"
)

// maxRowBytes bounds what encoding/csv holds for one row, which is about 40 bytes for each cell.
const maxRowBytes = 1 << 20

// QuoteError reports a cell that begins with a quotation mark and does not end with its pair. It matches ErrFormat.
type QuoteError struct{ Line int }

func (e *QuoteError) Error() string {
	return fmt.Sprintf("table: unclosed or misplaced quotation mark in line %d", e.Line)
}
func (e *QuoteError) Unwrap() error { return ErrFormat }

// quotedCell finds the equals sign of ="0012", which programs write to keep a spreadsheet from dropping zeros. It matches
// every quoted cell whole, so that nothing inside one is taken for the start of another.
var quotedCell = regexp.MustCompile(`(?m)(^|[,;\t])(?:=| *)("(?:[^"]|"")*")`)

// soundRecord matches a record in which each cell that opens a quotation closes it at its end. LazyQuotes would take the
// following rows into any other.
func soundRecord(r *csv.Reader) *regexp.Regexp {
	lead, first := "", `[^"%[1]c\n]`
	if r.TrimLeadingSpace {
		lead, first = `[\pZ\t]*`, `[^"%[1]c\n\pZ\t]`
	}
	cell := lead + `(?:"(?:[^"]|"")*"|` + first + `[^%[1]c\n]*)?`
	return regexp.MustCompile(fmt.Sprintf(`^[\r\n]*`+cell+`(?:%[1]c`+cell+`)*\r?\n?$`, r.Comma))
}

// scanText keeps a quotation mark inside an unquoted cell as it was typed.
func scanText(raw []byte, limits Limits, visit func(string, Row)) error {
	text, err := charset.Decode(raw)
	if err != nil {
		return fmt.Errorf("%w: %w", ErrFormat, err)
	}
	text = withLineFeeds(text)
	if strings.Contains(text, `="`) {
		text = quotedCell.ReplaceAllString(text, "$1$2")
	}
	if err := scanRecords(text, &rowSink{limits: limits}); err != nil { // reading costs little beside checking the rows
		return err
	}
	return scanRecords(text, &rowSink{limits: limits, visit: visit})
}

func scanRecords(text string, sink *rowSink) error {
	source := &io.LimitedReader{R: strings.NewReader(text)}
	r := csv.NewReader(source)
	r.Comma, r.FieldsPerRecord, r.ReuseRecord = separator(text), -1, true
	r.TrimLeadingSpace = r.Comma != '\t' // or empty cells would be trimmed away
	r.LazyQuotes = true
	sound := soundRecord(r)
	for {
		source.N = maxRowBytes
		start := r.InputOffset()
		cells, err := r.Read()
		if errors.Is(err, io.EOF) && source.N > 0 {
			return nil
		}
		if err != nil {
			return fmt.Errorf("%w: %w", ErrFormat, err)
		}
		line, _ := r.FieldPos(0)
		record, cut := text[start:r.InputOffset()], source.N == 0
		unsound := strings.Contains(record, `"`) && !sound.MatchString(record)
		if cut && (!unsound || closesQuotation(text[r.InputOffset():], r.Comma)) {
			return &LongRowError{Line: line}
		}
		if unsound {
			return &QuoteError{Line: line}
		}
		if err := sink.add(line, cells[:min(len(cells), sink.limits.Columns)]); err != nil {
			return err
		}
	}
}

// closesQuotation reports whether the next single quotation mark ends a cell.
func closesQuotation(text string, comma rune) bool {
	for {
		_, rest, found := strings.Cut(text, `"`)
		if !found {
			return false
		}
		if !strings.HasPrefix(rest, `"`) {
			return rest == "" || strings.ContainsRune("\r\n"+string(comma), rune(rest[0]))
		}
		text = rest[1:]
	}
}

// withLineFeeds converts the line ends that encoding/csv does not know.
func withLineFeeds(text string) string {
	if endsLinesWithCR(text) {
		return strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text)
	}
	return strings.ReplaceAll(text, "\r\r\n", "\n")
}

// endsLinesWithCR recognises Macintosh CSV by its first row. Such a file may still have LF in cells or at its end.
func endsLinesWithCR(text string) bool {
	quoted := false
	for at, c := range text {
		if c == '"' {
			quoted = !quoted
		} else if !quoted && (c == '\r' || c == '\n') {
			return !strings.HasPrefix(strings.TrimLeft(text[at:], "\r"), "\n")
		}
	}
	return !strings.Contains(text, "\n")
}

// separator is the one that most lines at the top have, and then cuts them into most cells. The first lines may be a title.
func separator(text string) rune {
	top, most := strings.SplitN(text, "\n", 11), 0
	top = top[:min(len(top), 10)]
	out, mostLines := ',', 0
	for _, s := range ",;\t" {
		n, lines := 0, 0
		for _, line := range top {
			count := strings.Count(line, string(s))
			n, lines = max(n, count), lines+min(count, 1)
		}
		if lines > mostLines || lines == mostLines && n > most {
			out, most, mostLines = s, n, lines
		}
	}
	return out
}
