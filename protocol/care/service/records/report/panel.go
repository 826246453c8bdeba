package report

import (
	"slices"
	"strings"
	"unicode/utf8"

	"xiangyi/protocol/care/records/diagnosticreport"
)

// section is a panel with its items.
type section struct {
	diagnosticreport.Panel
	items []diagnosticreport.Item
}

// split gives each panel its items. Content without panels is one.
func split(c *diagnosticreport.Content, panels []diagnosticreport.Panel) []section {
	if !diagnosticreport.Covers(panels, len(c.Items)) {
		panels = []diagnosticreport.Panel{c.AsPanel()}
	}
	out, rest := make([]section, len(panels)), c.Items
	for i, p := range panels {
		out[i], rest = section{p, slices.Clone(rest[:p.Items])}, rest[p.Items:]
	}
	return out
}

// Join makes one report of the parts of a message that have the same number and patient.
func Join(first diagnosticreport.Incoming, more ...diagnosticreport.Incoming) diagnosticreport.Incoming {
	all := split(&first.Content, first.Panels)
	for i := range more {
		all = append(all, split(&more[i].Content, more[i].Panels)...)
	}
	composeIncoming(&first, all)
	return first
}

// statusRank orders the versions of one report time.
var statusRank = map[diagnosticreport.Status]int64{diagnosticreport.Preliminary: 1, diagnosticreport.Final: 2, diagnosticreport.Amended: 3, diagnosticreport.Corrected: 4, diagnosticreport.Cancelled: 5}

const titleSeparator = "、"

// composeIncoming sets the content from panels. A report is only as far as its least finished panel, and reviewed when all
// are; cancelled panels count for neither.
func composeIncoming(in *diagnosticreport.Incoming, all []section) {
	var titles, conclusions, comments []string
	standing := slices.ContainsFunc(all, func(s section) bool { return s.Status != diagnosticreport.Cancelled })
	in.Items, in.Panels, in.Status, in.Collected = nil, nil, diagnosticreport.Cancelled, all[0].Collected
	for _, s := range all {
		if !slices.Contains(titles, s.Title) {
			titles = append(titles, s.Title)
		}
		if s.Issued.After(in.Issued) {
			in.Issued = s.Issued
		}
		if s.Status == diagnosticreport.Cancelled && standing {
			for i := range s.items {
				s.items[i].Status = diagnosticreport.Cancelled
			}
		} else {
			conclusions = append(conclusions, s.Conclusion)
			advanceContent(&in.Content, &s.Panel)
		}
		comments = append(comments, s.Comment, s.keptNote())
		s.Items = len(s.items)
		in.Items, in.Panels = append(in.Items, s.items...), append(in.Panels, s.Panel)
	}
	in.Title = clip(strings.Join(titles, titleSeparator), diagnosticreport.MaxLine)
	in.Conclusion, in.Comment = paragraphs(conclusions), paragraphs(comments)
	// Hospitals do not count versions, and many give only the day.
	in.Version = in.Issued.Unix()*8 + statusRank[in.Status]
}

// advanceContent takes one more panel into the report's status and reviewer.
func advanceContent(c *diagnosticreport.Content, p *diagnosticreport.Panel) {
	if c.Status == diagnosticreport.Cancelled || p.Reviewer == "" {
		c.Reviewer, c.ReviewerName = p.Reviewer, p.ReviewerName
	}
	if c.Status == diagnosticreport.Cancelled || p.Status == diagnosticreport.Preliminary || c.Status != diagnosticreport.Preliminary && statusRank[p.Status] > statusRank[c.Status] {
		c.Status = p.Status
	}
}

func (s *section) keptNote() string {
	if s.Kept == 0 || s.Status == diagnosticreport.Cancelled {
		return ""
	}
	var names []string
	for _, item := range s.items[len(s.items)-s.Kept:] {
		names = append(names, item.Name)
	}
	return keptWords + clip(strings.Join(names, titleSeparator), diagnosticreport.MaxValue)
}

func paragraphs(texts []string) string {
	return strings.Join(slices.DeleteFunc(texts, func(t string) bool { return t == "" }), "\n")
}

// clip shortens text to at most n bytes, ending in an ellipsis.
func clip(text string, n int) string {
	if len(text) <= n {
		return text
	}
	n -= len("…")
	for n > 0 && !utf8.RuneStart(text[n]) {
		n--
	}
	return text[:n] + "…"
}
