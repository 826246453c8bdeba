package main

import (
	"strings"
	"testing"
	"unicode/utf8"
)

func TestEveryCommandHasGroupedHelpThatFitsATerminal(t *testing.T) {
	for _, c := range append([]command{{}}, commands...) {
		words := strings.Fields(c.words)
		code, _, text := ctl(append(words, "--help")...)
		if code != 0 || !strings.Contains(text, "Examples:") || len(words) > 0 && groupOf(words[0]) == "" {
			t.Errorf("%q has no help, example or group: %d %s", c.words, code, text)
		}
		for line := range strings.Lines(text) {
			if utf8.RuneCountInString(line) > 101 {
				t.Errorf("%q has a long line: %s", c.words, line)
			}
		}
		for _, m := range synopsisFlag.FindAllStringSubmatch(c.args, -1) {
			if flagHelp[m[1]] == "" {
				t.Errorf("%s --%s is missing from flagHelp", c.words, m[1])
			}
		}
	}
}

func TestSpellingsAndExitCodes(t *testing.T) {
	for _, c := range []struct {
		args string
		code int
		want string
	}{
		{"", 2, "Back up and recover:"},
		{"keys", 2, "rotate"},
		{"keys nothing", 2, `unknown command "nothing"`},
		{"doctr", 2, "doctor"},
		{"--version", 0, "xyctl devel"},
		{"-version", 0, "xyctl devel"},
		{"help backup now", 0, "--whole"},
		{"restore -paper report -config=absent.json", 2, "xyctl restore: configuration"},
		{"completion bash", 0, "__start_xyctl"},
		{"__complete backup pr", 0, "prove"},
		{"__complete backup now --wh", 0, "--whole"},
	} {
		if code, _, text := ctl(strings.Fields(c.args)...); code != c.code || !strings.Contains(text, c.want) {
			t.Errorf("xyctl %s: %d %s", c.args, code, text)
		}
	}
}
