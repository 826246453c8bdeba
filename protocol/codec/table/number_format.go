package table

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
	"unicode"
)

// numberFormat is what a cell's format adds to the meaning of a plain number.
type numberFormat struct {
	prefix, suffix   string // words, such as the unit in 0"片"
	digits, decimals int    // that it pads to
	scientific       bool
}

var (
	builtinFormats = map[int]string{2: "0.00", 11: "0.00E+00", 48: "##0.0E+0"}

	formatLayout  = regexp.MustCompile(`\[.*?\]|[_*].`) // colours, conditions and spacing
	formatLiteral = `((?:"[^"]*"|\\.|[^0#?"\\;])*?)`
	// formatParts splits the section for positive numbers into what stands before, in and after the digits.
	formatParts = regexp.MustCompile(
		`^` + formatLiteral + `((?i:general)|G/通用格式|[0#?][0#?,.]*(?:[Ee][+-]0+)?)` + formatLiteral + `(?:;|$)`)
)

// numberFormats reads the format of each cell style, by the style's index.
func (s *stylesXML) numberFormats() map[string]numberFormat {
	custom, byStyle := map[int]string{}, map[string]numberFormat{}
	for _, format := range s.Formats {
		custom[format.ID] = format.Code
	}
	byID := map[int]numberFormat{}
	for i, style := range s.Cells {
		format, parsed := byID[style.Format]
		if !parsed {
			format = parseNumberFormat(cmp.Or(custom[style.Format], builtinFormats[style.Format]))
			byID[style.Format] = format
		}
		byStyle[strconv.Itoa(i)] = format
	}
	return byStyle
}

// maxFormatBytes holds the 255 characters that a spreadsheet allows in a format.
const maxFormatBytes = 1024

func parseNumberFormat(code string) numberFormat {
	m := formatParts.FindStringSubmatch(formatLayout.ReplaceAllString(code[:min(len(code), maxFormatBytes)], ""))
	if m == nil {
		return numberFormat{}
	}
	whole, fraction, _ := strings.Cut(m[2], ".")
	return numberFormat{
		prefix:     formatWords(m[1]),
		suffix:     formatWords(m[3]),
		digits:     strings.Count(whole, "0"),
		decimals:   strings.Count(fraction, "0"),
		scientific: strings.ContainsAny(m[2], "+-"),
	}
}

// formatWords unquotes a literal. One without a letter or %, such as a currency sign, only decorates the number.
func formatWords(literal string) string {
	if !strings.ContainsFunc(literal, unicode.IsLetter) && !strings.Contains(literal, "%") {
		return ""
	}
	return strings.TrimSpace(strings.NewReplacer(`"`, "", `\`, "").Replace(literal))
}

// code writes a number that is an identifier with the zeros that the sheet shows: 052549, 260301.10. A spreadsheet
// turns a typed 26E3 into 26000, so a scientific format keeps its exponent for the caller to refuse.
func (f numberFormat) code(number string) string {
	if f.scientific && !strings.Contains(number, "E") {
		return number + "E+00"
	}
	whole, fraction, _ := strings.Cut(number, ".")
	whole = strings.Repeat("0", max(f.digits-len(whole), 0)) + whole
	if fraction == "" {
		return whole
	}
	return whole + "." + fraction + strings.Repeat("0", max(f.decimals-len(fraction), 0))
}
