package web

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
)

// A patch is a live region as a JSON array of its pieces, which live-worker.js joins. A piece is its HTML, or, if the
// stream's previous region had it too, its index there. So an unchanged row costs a number, wherever it has moved, and
// the page morphs the whole region as it would without patches.

// pieceStarts are the tags before which a region is cut. A form has a new key each time, so it is apart from its row.
var pieceStarts = []string{"<tr", "<li", "<section", "<form", "</form>", "<template"}

// sendRegion sends a patch if the browser asked for those, and otherwise the HTML.
func (s *stream) sendRegion(html []byte) error {
	if shared, ok := s.w.(*subscription); !ok || !shared.patches {
		return s.message(html)
	}
	var message strings.Builder
	message.WriteString("data: ")
	encoder := json.NewEncoder(&message) // writes one line
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(s.patch(string(html))); err != nil {
		return fmt.Errorf("encode a patch: %w", err)
	}
	message.WriteString("id: patch\n\n")
	return s.send(message.String())
}

// patch remembers the region's pieces, with their indexes, for the next one.
func (s *stream) patch(html string) (patch []any) {
	previous := s.pieces
	s.pieces = make(map[string]int, len(previous))
	for i, piece := range piecesOf(html) {
		s.pieces[piece] = i
		if index, sent := previous[piece]; sent {
			patch = append(patch, index)
		} else {
			patch = append(patch, piece)
		}
	}
	return patch
}

func piecesOf(html string) (pieces []string) {
	start := 0
	for at := 1; at < len(html); at++ {
		if html[at] == '<' && startsPiece(html[at:]) {
			pieces, start = append(pieces, html[start:at]), at
		}
	}
	return append(pieces, html[start:])
}

func startsPiece(html string) bool {
	return slices.ContainsFunc(pieceStarts, func(tag string) bool { return strings.HasPrefix(html, tag) })
}
