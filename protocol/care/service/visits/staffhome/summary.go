package staffhome

import (
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
)

// Summary is a parts.HomeSummary with its figures.
type Summary struct {
	Title, Link, Path string
	parts.KeyFigures
	Unread bool // the figures could not be read
}

// summaries reads those of the viewer's role. They come from the host's roster, in which a node has replaced the
// fleet service with one that knows the machines' reports.
func summaries(l *care.Look) (out []Summary, _ error) {
	for _, source := range care.Contributions[parts.HomeSummary](l.Roster()) {
		if source.Role != l.Actor.Role || !l.MayOpen(source.Path) {
			continue
		}
		s := Summary{Title: source.Title, Link: source.Link, Path: source.Path}
		unknown, err := l.Section(func() (err error) {
			s.KeyFigures, err = source.Read(l)
			return err
		})
		_, refused := protocol.AsRefusal(err)
		if unknown || refused { // the tasks must still be shown
			s.KeyFigures, s.Unread = parts.KeyFigures{}, true
		} else if err != nil {
			return nil, fmt.Errorf("summarise %s: %w", source.Path, err)
		}
		out = append(out, s)
	}
	return out, nil
}
