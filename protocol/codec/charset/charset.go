// Package charset turns the bytes of a file into text. Every reader of files that name no encoding uses it.
package charset

import (
	"bytes"
	"fmt"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"

	"xiangyi/protocol/codec/gb18030"
)

const replacement = string(utf8.RuneError)

// Error says where a file stops being text.
type Error struct {
	Line int // from 1
}

func (e *Error) Error() string {
	return fmt.Sprintf("line %d is not text in UTF-8, GB 18030, or UTF-16 with a byte order mark", e.Line)
}

// Decode reads the encoding that a byte order mark names. Without a mark it reads UTF-8, or else GB 18030, which
// contains GBK. The error is an *Error. The text is returned even then, with U+FFFD for the bytes that did not decode.
func Decode(raw []byte) (string, error) {
	text, damaged := decode(raw)
	at := strings.IndexByte(text, 0) // binary data, or UTF-16 without a mark
	if damaged {
		at = strings.IndexAny(text, "\x00"+replacement)
	}
	if at >= 0 {
		return text, &Error{Line: 1 + strings.Count(text[:at], "\n")}
	}
	return text, nil
}

func decode(raw []byte) (text string, damaged bool) {
	if bytes.HasPrefix(raw, []byte("\xff\xfe")) || bytes.HasPrefix(raw, []byte("\xfe\xff")) {
		wide, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewDecoder().Bytes(raw) // bad units become U+FFFD
		return string(wide), bytes.ContainsRune(wide, utf8.RuneError)
	}
	raw, marked := bytes.CutPrefix(raw, []byte("\ufeff"))
	if utf8.Valid(raw) {
		return string(raw), false
	}
	text = strings.ToValidUTF8(string(raw), replacement)
	if marked {
		return text, true
	}
	// A damaged file is read in the encoding that loses less, so that the error names the damaged line.
	if gb, bad := gb18030.Decode(raw); bad < strings.Count(text, replacement) {
		return strings.TrimPrefix(gb, "\ufeff"), bad > 0
	}
	return text, true
}
