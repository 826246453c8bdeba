// Package captions reads SubRip and WebVTT files and writes plain WebVTT. Styling and positions are dropped.
package captions

import (
	"cmp"
	"fmt"
	"html"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/text/width"

	"xiangyi/protocol/codec/charset"
)

// Cue is one caption.
type Cue struct {
	Start, End time.Duration
	Text       string
}

// LineError is the number of the first line that cannot be read, from 1.
type LineError int

func (e LineError) Error() string { return fmt.Sprintf("captions: cannot read line %d", int(e)) }

const timestamp = `(?:(\d{1,2}):)?([0-5]?\d):([0-5]?\d)(?:[.,](\d{1,3}))?`

var (
	timing     = regexp.MustCompile(`^` + timestamp + ` ?--> ?` + timestamp + `(?: .*)?$`)
	nearTiming = regexp.MustCompile(`-->|^\d+:\d+:\d+[.,]\d+`)
	metadata   = regexp.MustCompile(`^(WEBVTT|NOTE|STYLE|REGION)( |$)`)
	markup     = regexp.MustCompile(`(?i)</?(b|i|u|c|v|font|lang|ruby|rt)([ .][^<>]*)?>|<\d+:[\d:.]+>|\{\\[^{}]*\}`)
)

// Parse reads a file in an encoding that package charset reads, and gives its cues in order of time. Its error is a LineError.
func Parse(raw []byte) ([]Cue, error) {
	var cues []Cue
	lines, skipping := splitLines(raw), false
	for i, line := range lines {
		narrow := width.Fold.String(line)
		startsBlock := i == 0 || lines[i-1] == ""
		switch m := timing.FindStringSubmatch(narrow); {
		case strings.ContainsAny(line, "\x00\ufffd"):
			return nil, LineError(i + 1)
		case m != nil && duration(m[1:5]) <= duration(m[5:9]): // editors export cues of no length
			cues, skipping = append(cues, Cue{Start: duration(m[1:5]), End: duration(m[5:9])}), false
		case nearTiming.MatchString(narrow):
			return nil, LineError(i + 1)
		case line == "":
			skipping = false
		case skipping || startsBlock && metadata.MatchString(line):
			skipping = true
		case identifier(lines, i):
		case len(cues) == 0:
			return nil, LineError(i + 1)
		default:
			cue := &cues[len(cues)-1]
			text := strings.Fields(html.UnescapeString(markup.ReplaceAllString(line, "")))
			cue.Text = strings.TrimSpace(cue.Text + "\n" + strings.Join(text, " "))
		}
	}
	if cues = slices.DeleteFunc(cues, func(c Cue) bool { return c.Text == "" }); len(cues) == 0 {
		return nil, LineError(1)
	}
	slices.SortStableFunc(cues, func(a, b Cue) int { return cmp.Compare(a.Start, b.Start) })
	return cues, nil
}

// identifier reports whether line i numbers or names the next cue.
func identifier(lines []string, i int) bool {
	timed := func(n int) bool {
		return n >= 0 && n < len(lines) && nearTiming.MatchString(width.Fold.String(lines[n]))
	}
	_, err := strconv.Atoi(width.Fold.String(lines[i]))
	number, startsBlock := err == nil, i == 0 || lines[i-1] == ""
	return timed(i+1) && (number || startsBlock) || number && startsBlock && timed(i+2) && lines[i+1] == ""
}

func splitLines(raw []byte) []string {
	text, _ := charset.Decode(raw) // Parse names the line, whatever ends it, by its NUL or U+FFFD
	clean := strings.NewReplacer("\r\r\n", "\n", "\r\n", "\n", "\r", "\n", "\ufeff", "", "\u200b", "", "\x1a", "")
	lines := strings.Split(clean.Replace(text), "\n")
	for i := range lines {
		lines[i] = strings.Join(strings.Fields(lines[i]), " ")
	}
	return lines
}

func duration(parts []string) time.Duration {
	// The pattern admits only digits.
	d, _ := time.ParseDuration(fmt.Sprintf("0%sh%sm%s.%s0s", parts[0], parts[1], parts[2], parts[3]))
	return d
}

// WebVTT writes cues.
func WebVTT(cues []Cue) string {
	var b strings.Builder
	b.WriteString("WEBVTT\n")
	clock := func(d time.Duration) string {
		return fmt.Sprintf("%02d:%s", int(d.Hours()), time.Time{}.Add(d).Format("04:05.000"))
	}
	escape := strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;")
	for _, c := range cues {
		fmt.Fprintf(&b, "\n%s --> %s\n%s\n", clock(c.Start), clock(c.End), escape.Replace(c.Text))
	}
	return b.String()
}
