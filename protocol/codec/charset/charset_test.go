package charset

import (
	"errors"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/unicode"
)

const sample = "姓名,住址\r\n张试用,青石村\r\n"

func encoded(t *testing.T, e encoding.Encoding, text string) string {
	t.Helper()
	out, err := e.NewEncoder().String(text)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func TestDecodeReadsWhatEditorsSave(t *testing.T) {
	for name, raw := range map[string]string{
		"UTF-8":                sample,
		"UTF-8 with a mark":    "\ufeff" + sample,
		"UTF-16LE":             encoded(t, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), sample),
		"UTF-16BE":             encoded(t, unicode.UTF16(unicode.BigEndian, unicode.UseBOM), sample),
		"GBK":                  encoded(t, simplifiedchinese.GBK, sample),
		"GB 18030 with a mark": encoded(t, simplifiedchinese.GB18030, "\ufeff"+sample),
	} {
		if got, err := Decode([]byte(raw)); err != nil || got != sample {
			t.Errorf("%s: %q, %v", name, got, err)
		}
	}
}

func TestDecodeNamesTheFirstUnreadableLine(t *testing.T) {
	gbk := encoded(t, simplifiedchinese.GBK, sample)
	for name, c := range map[string]struct {
		raw  string
		line int
	}{
		"UTF-8 cut short":           {sample + "李\xe8\r\n", 3},
		"GBK cut short":             {gbk + "\xc0\r\n", 3},
		"GBK after a mark of UTF-8": {"\ufeffa,b\n" + gbk, 2},
		"half a surrogate pair":     {"\xff\xfea\x00\n\x00\x40\xd8b\x00", 2},
		"UTF-16 without a mark":     {"a\x00,\x00b\x00", 1},
		"a picture":                 {"\x89PNG\r\n\x1a\n\x00\x00\x00\rIHDR", 3},
	} {
		_, err := Decode([]byte(c.raw))
		if got, ok := errors.AsType[*Error](err); !ok || got.Line != c.line {
			t.Errorf("%s: %v, want line %d", name, err, c.line)
		}
	}
}
