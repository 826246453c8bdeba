package bulkimport

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/codec/normal"
	"xiangyi/protocol/codec/table"
)

// legend gives the words for the codes that a heading explains, as in 性别（0男 1女）.
type legend map[string]string

const (
	legendCode = `(\d{1,2}|[A-Z])`
	legendWord = `(\p{Han}+)`
	legendLink = `[ .:=、\-]*`
	legendGap  = `[ ,;、/|]*`
)

var (
	// A legend has the code first or last in each of its entries, and ends the heading.
	codeFirst = regexp.MustCompile(legendCode + legendLink + legendWord + legendGap)
	codeLast  = regexp.MustCompile(legendWord + legendLink + legendCode + legendGap)

	codeCell  = regexp.MustCompile(`^` + legendCode + `(?:[ ,;、/|]+` + legendCode + `)*$`)
	cellCodes = regexp.MustCompile(legendCode)
	bracketed = regexp.MustCompile(`^[^(\[【]*[(\[【](.*)[)\]】]$`)
)

// legendOf is nil unless the heading's remark consists of several entries with different codes and words, and of nothing else.
func legendOf(heading string) legend {
	text := strings.ToUpper(normal.Text(heading))
	if m := bracketed.FindStringSubmatch(text); m != nil {
		text = strings.TrimSpace(m[1])
	} else if at := cellCodes.FindStringIndex(text); at != nil {
		text = text[at[0]:]
	}
	for code, entry := range []*regexp.Regexp{codeFirst, codeLast} {
		entries, l := entry.FindAllStringSubmatch(text, -1), legend{}
		for _, m := range entries {
			l[m[1+code]] = m[2-code]
		}
		words := slices.Compact(sorting.Sorted(maps.Values(l)))
		if len(words) > 1 && len(words) == len(entries) && entry.ReplaceAllString(text, "") == "" {
			return l
		}
	}
	return nil
}

func isCodes(cell string) bool {
	return codeCell.MatchString(strings.ToUpper(normal.Text(plain(cell))))
}

func isDigit(cell string) bool { return len(cell) == 1 && cell[0] >= '0' && cell[0] <= '9' }

// decode leaves a cell as it is unless the legend has all of its codes.
func (l legend) decode(cell string) string {
	if l == nil || !isCodes(cell) {
		return cell
	}
	var words []string
	for _, code := range cellCodes.FindAllString(strings.ToUpper(plain(cell)), -1) {
		if l[code] == "" {
			return cell
		}
		words = append(words, l[code])
	}
	return strings.Join(words, "、")
}

func unexplainedCode(e *Entry, at int) error {
	const words = "%s%d 的代码“%s”看不出意思。请改成文字，或在列名后写全代码表，例如 性别（1男 2女）、高血压（1是 2否）"
	return protocol.Refuse("code-unexplained", words, table.ColumnName(at), e.Line, e.Cell(at))
}
