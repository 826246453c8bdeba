package report

import (
	"slices"
	"strings"
	"time"
	"unicode/utf8"
)

// Panel is one of the examinations that share a report number. Hospitals send, correct and cancel each separately.
// Panels stay outside Content, so that the digests of stored reports stay valid.
type Panel struct {
	Key          string       `json:"key"` // the examination's code, qualified where it occurs more than once
	Title        string       `json:"title"`
	Order        string       `json:"order,omitempty"` // placer order number
	Specimen     string       `json:"specimen,omitempty"`
	Status       Status       `json:"status"`
	Reviewer     string       `json:"reviewer,omitempty"`
	ReviewerName string       `json:"reviewerName,omitempty"`
	Collected    time.Time    `json:"collected,omitzero"`
	Issued       time.Time    `json:"issued"`
	Sent         time.Time    `json:"sent,omitzero"` // of the message, which orders corrections
	Items        int          `json:"items"`         // how many of the report's items, in order, are its own
	Kept         int          `json:"kept,omitzero"` // how many at their end an update omitted
	Conclusion   string       `json:"conclusion,omitempty"`
	Comment      string       `json:"comment,omitempty"`
	Attachments  []Attachment `json:"attachments,omitempty"`
	Study        Study        `json:"study,omitzero"`
	Seen         []string     `json:"seen,omitempty"` // fingerprints of its last versions, the current one last

	// The hospital's own times, where they lay in the future. Issued and Sent are then the arrival.
	StatedIssued time.Time `json:"statedIssued,omitzero"`
	StatedSent   time.Time `json:"statedSent,omitzero"`
}

// section is a panel with its items.
type section struct {
	Panel
	items []Item
}

// AsPanel describes the whole content as one panel.
func (c *Content) AsPanel() Panel {
	return Panel{
		Key: c.Service, Title: c.Title, Status: c.Status, Reviewer: c.Reviewer, ReviewerName: c.ReviewerName,
		Collected: c.Collected, Issued: c.Issued, Items: len(c.Items), Conclusion: c.Conclusion, Comment: c.Comment,
	}
}

// covers reports whether panels account for exactly n items.
func covers(panels []Panel, n int) bool {
	for _, p := range panels {
		if p.Kept < 0 || p.Kept > p.Items {
			return false
		}
		n -= p.Items
	}
	return n == 0 && len(panels) > 0
}

// split gives each panel its items. Content without panels is one.
func split(c *Content, panels []Panel) []section {
	if !covers(panels, len(c.Items)) {
		panels = []Panel{c.AsPanel()}
	}
	out, rest := make([]section, len(panels)), c.Items
	for i, p := range panels {
		out[i], rest = section{p, slices.Clone(rest[:p.Items])}, rest[p.Items:]
	}
	return out
}

// Join makes one report of the parts of a message that have the same number and patient.
func Join(first Incoming, more ...Incoming) Incoming {
	all := split(&first.Content, first.Panels)
	for i := range more {
		all = append(all, split(&more[i].Content, more[i].Panels)...)
	}
	first.compose(all)
	return first
}

// statusRank orders the versions of one report time.
var statusRank = map[Status]int64{Preliminary: 1, Final: 2, Amended: 3, Corrected: 4, Cancelled: 5}

const titleSeparator = "、"

// compose sets the content from panels. A report is only as far as its least finished panel, and reviewed when all
// are; cancelled panels count for neither.
func (in *Incoming) compose(all []section) {
	var titles, conclusions, comments []string
	standing := slices.ContainsFunc(all, func(s section) bool { return s.Status != Cancelled })
	in.Items, in.Panels, in.Status, in.Collected = nil, nil, Cancelled, all[0].Collected
	for _, s := range all {
		if !slices.Contains(titles, s.Title) {
			titles = append(titles, s.Title)
		}
		if s.Issued.After(in.Issued) {
			in.Issued = s.Issued
		}
		if s.Status == Cancelled && standing {
			for i := range s.items {
				s.items[i].Status = Cancelled
			}
		} else {
			conclusions = append(conclusions, s.Conclusion)
			in.advance(&s.Panel)
		}
		comments = append(comments, s.Comment, s.keptNote())
		s.Items = len(s.items)
		in.Items, in.Panels = append(in.Items, s.items...), append(in.Panels, s.Panel)
	}
	in.Title = clip(strings.Join(titles, titleSeparator), maxLine)
	in.Conclusion, in.Comment = paragraphs(conclusions), paragraphs(comments)
	// Hospitals do not count versions, and many give only the day.
	in.Version = in.Issued.Unix()*8 + statusRank[in.Status]
}

// advance takes one more panel into the report's status and reviewer.
func (c *Content) advance(p *Panel) {
	if c.Status == Cancelled || p.Reviewer == "" {
		c.Reviewer, c.ReviewerName = p.Reviewer, p.ReviewerName
	}
	if c.Status == Cancelled || p.Status == Preliminary || c.Status != Preliminary && statusRank[p.Status] > statusRank[c.Status] {
		c.Status = p.Status
	}
}

func (s *section) keptNote() string {
	if s.Kept == 0 || s.Status == Cancelled {
		return ""
	}
	var names []string
	for _, item := range s.items[len(s.items)-s.Kept:] {
		names = append(names, item.Name)
	}
	return keptWords + clip(strings.Join(names, titleSeparator), maxValue)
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
