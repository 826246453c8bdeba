package captions

import (
	"strings"
	"testing"

	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/unicode"
)

const (
	subRip = "1\n00:00:01,500 --> 00:00:04,000\n<i>盐</i> <5 克\n\n2\n00:00:04,000 --> 00:01:00,000\n{\\an8}请打\n120\n"
	webVTT = "WEBVTT\n\n00:00:01.500 --> 00:00:04.000\n盐 &lt;5 克\n\n00:00:04.000 --> 00:01:00.000\n请打\n120\n"
)

func TestParseReadsFilesAsEditorsSaveThem(t *testing.T) {
	gbk, _ := simplifiedchinese.GBK.NewEncoder().String(subRip)
	utf16, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(subRip)
	for name, text := range map[string]string{
		"SubRip": subRip, "WebVTT": webVTT, "GBK": gbk, "UTF-16": utf16,
		"Notepad":        "\ufeff" + strings.ReplaceAll(subRip, "\n", " \r\n"),
		"no blank lines": strings.ReplaceAll(subRip, "\n\n", "\n"),
		"double-spaced":  strings.ReplaceAll(subRip, "\n", "\n\n"),
		"full-width":     strings.NewReplacer(":", "：", ",", "，").Replace(subRip),
		"notes and settings": "WEBVTT\nKind: captions\n\nNOTE x\ny\n\nlast\n00:04.000 --> 01:00.000 line:0\n请打\n120\n\n" +
			"00:01.5 --> 00:04.000\n<v 医生>盐 &lt;5 克",
	} {
		if cues, err := Parse([]byte(text)); err != nil || WebVTT(cues) != webVTT {
			t.Errorf("%s: %q, %v", name, WebVTT(cues), err)
		}
	}
}

func TestParseNamesTheBadLine(t *testing.T) {
	for text, line := range map[string]LineError{
		"": 1, "WEBVTT\n": 1, "\n只有文字": 2, subRip + "\x00": 9,
		strings.Replace(subRip, "00:01:00", "00:00:02", 1):    6,
		strings.Replace(subRip, "04,000 -->", "04,000 ->", 1): 6,
	} {
		if _, err := Parse([]byte(text)); err != line {
			t.Errorf("%q: %v, want line %d", text, err, line)
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add([]byte(subRip))
	f.Add([]byte(webVTT))
	f.Fuzz(func(t *testing.T, raw []byte) {
		if cues, err := Parse(raw); err == nil && strings.Count(WebVTT(cues), "-->") != len(cues) {
			t.Errorf("text became a cue: %q", WebVTT(cues))
		}
	})
}

func TestParseKeepsACueOfNoLength(t *testing.T) {
	cues, err := Parse([]byte(strings.Replace(subRip, "00:00:01,500", "00:00:04,000", 1)))
	if err != nil || len(cues) != 2 {
		t.Errorf("%v, %v", cues, err)
	}
}
