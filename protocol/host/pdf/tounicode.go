package pdf

import (
	"bytes"
	"fmt"
	"regexp"
	"strconv"
	"unicode/utf16"
)

// Entries of gopdf's ToUnicode map: any, and those of characters beyond U+FFFF.
var (
	anyRange  = regexp.MustCompile(`<([0-9A-F]{4})><[0-9A-F]{4}><([0-9A-F]{4,6})>`)
	wideRange = regexp.MustCompile(`<[0-9A-F]{5,6}>`)
)

// fixToUnicode rewrites the map in place. gopdf writes the code point where PDF wants UTF-16 (ISO 32000-1, 9.10.3),
// so that a rare character in a name is extracted as another. Each range holds one glyph, and as a bfchar entry it is
// shorter: padding keeps every offset in the file.
func fixToUnicode(file []byte) {
	const begin, end = "beginbfrange\n", "endbfrange\n"
	from, to := bytes.LastIndex(file, []byte(begin)), bytes.LastIndex(file, []byte(end))
	if from < 0 || to < from || !wideRange.Match(file[from:to]) {
		return
	}
	fixed := []byte("beginbfchar\n")
	for _, entry := range anyRange.FindAllSubmatch(file[from:to], -1) {
		char, _ := strconv.ParseInt(string(entry[2]), 16, 32) // the pattern admits only hexadecimal digits
		fixed = fmt.Appendf(fixed, "<%s><", entry[1])
		for _, unit := range utf16.AppendRune(nil, rune(char)) {
			fixed = fmt.Appendf(fixed, "%04X", unit)
		}
		fixed = append(fixed, ">\n"...)
	}
	section := file[from : to+len(end)]
	copy(section, fmt.Appendf(fixed, "%*s", len(section)-len(fixed), "endbfchar\n"))
}
