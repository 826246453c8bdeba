package consult

import (
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/consultation"
)

// Kinds of other services that can be attached.
const (
	reportKind  protocol.Kind = "report"
	readingKind protocol.Kind = "observation"
	homeKind    protocol.Kind = "home-reading" // typed in by the resident; chosen in the same field as readingKind
)

func attachable(kind protocol.Kind) bool {
	return kind == reportKind || kind == readingKind || kind == homeKind
}

const maxAttached = 10

// excerpt returns nil if the record is absent, withdrawn, unreleased or of another kind.
func (chart Chart) excerpt(r protocol.Reader, ref protocol.Ref) (*parts.Excerpt, error) {
	source := map[protocol.Kind]parts.ExcerptSource{
		reportKind:  chart.Report,
		readingKind: chart.Reading,
		homeKind:    chart.Reading,
	}[ref.Kind]
	if source == nil || !ref.ID.Valid() {
		return nil, nil
	}
	rec, err := r.Get(ref)
	if errors.Is(err, protocol.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return source(r, &rec)
}

// ownExcerpt is excerpt, but nil for another person's record.
func ownExcerpt(r protocol.Reader, c *consultation.Case, chart Chart, ref protocol.Ref) (*parts.Excerpt, error) {
	x, err := chart.excerpt(r, ref)
	if x == nil || err != nil {
		return nil, err
	}
	if own, err := c.Concerns(r, x.Person); !own {
		return nil, err
	}
	return x, nil
}

// recent lists a patient's newest records of a kind that the viewer may read.
func (chart Chart) recent(r protocol.Reader, kind protocol.Kind, person care.ID, n int) (out []*parts.Excerpt, err error) {
	q := care.ByPerson(kind).For(person).NewestFirst()
	found, _, err := care.First(r, care.As[struct{}](kind), q, n) // the caller asks for the newest n
	for i := range found {
		x, err := chart.excerpt(r, found[i].Ref)
		if err != nil && !isRefusal(err) {
			return nil, err
		}
		if x != nil {
			out = append(out, x)
		}
	}
	return out, err
}

// attachRecords checks the records chosen in a form field and gives their entries for open. A dangerous result makes the
// case urgent; a recent reading that met an emergency rule is a red flag until a clinician has handled it.
func attachRecords(d *care.Deed, c *consultation.Case, chart Chart, kind protocol.Kind, field string, ids []care.ID) (out []Entry, err error) {
	if len(ids) > maxAttached {
		return nil, protocol.Refuse("too-many-attached", "一次最多选 10 项").OnField(field)
	}
	for _, id := range slices.Compact(sorting.Sorted(slices.Values(ids))) {
		x, err := ownExcerpt(d, c, chart, protocol.Ref{Kind: kind, ID: id})
		if err != nil {
			return nil, err
		}
		if x == nil && kind == readingKind {
			if x, err = ownExcerpt(d, c, chart, protocol.Ref{Kind: homeKind, ID: id}); err != nil {
				return nil, err
			}
		}
		if x == nil {
			return nil, protocol.Refuse("not-attachable", "有一项已作废或正在更正，请重新选择").OnField(field)
		}
		c.Urgent = c.Urgent || slices.ContainsFunc(x.Lines, func(l care.ToldLine) bool { return l.Bad })
		if x.RedFlag != "" && d.Now().Sub(x.At) < alarmPeriod {
			c.Cause = x.RedFlag
		}
		out = append(out, Entry{About: x.Ref})
	}
	return out, nil
}

// excerptLine is an excerpt as a visit note cites it: a report without its normal results.
func excerptLine(x *parts.Excerpt) string {
	pieces := []string{x.At.In(care.Zone).Format("2006-01-02 15:04"), x.Title}
	for _, l := range x.Lines {
		if x.Ref.Kind != reportKind {
			pieces = append(pieces, l.Name, l.Value)
		} else if l.Note != "" {
			pieces = append(pieces, l.Name, l.Value, l.Note)
		}
	}
	return strings.TrimSpace(strings.Join(pieces, " ") + " " + x.Words)
}
