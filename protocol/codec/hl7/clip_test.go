package hl7

import "testing"

func TestClipCountsEscapes(t *testing.T) {
	for text, want := range map[string]string{
		"":        "",
		"一二三四五六":  "一二三四五六",
		"一二三四五六七": "一二三四五…",
		"ab^c":    "ab^c",
		"ab^cd":   "ab^…",
		"abc^d":   "abc…",
		"a\r\rb":  "a…",
	} {
		if got := Clip(text, 6); got != want {
			t.Errorf("Clip(%q) = %q, want %q", text, got, want)
		}
	}
}
