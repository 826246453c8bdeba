package main

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"xiangyi/docs"
)

var markdownLink = regexp.MustCompile(`\[([^\]]+)\]\([^)]+\)`)

// runbookSteps gives the sections of the runbook's upgrade steps that apply to a release, as plain text.
func runbookSteps(from string) (string, error) {
	page, err := docs.Chinese.ReadFile("runbook/upgrade-steps.md")
	if err != nil {
		return "", fmt.Errorf("read the upgrade steps: %w", err)
	}
	var b strings.Builder
	for section := range strings.SplitSeq(string(page), "\n## ") {
		release, _, _ := strings.Cut(strings.TrimPrefix(section, "从 "), " ")
		if slices.Index(releases, release) >= slices.Index(releases, from) {
			b.WriteString("\n## " + markdownLink.ReplaceAllString(section, "$1"))
		}
	}
	return b.String(), nil
}
