package rx

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care/chart"
)

// Migrate implements protocol.Migrator.
func (p *Prescription) Migrate() { dropRepeatedFields(p.Lines) }

// Migrate implements protocol.Migrator.
func (c *Choice) Migrate() {
	if c.Sheet != nil {
		dropRepeatedFields(c.Sheet.Lines)
	}
}

// dropRepeatedFields leaves only the doctor's words in the instructions. Up to 0.6 they also repeated, for the stations
// that could not read them, the fields AsNeeded, Unmeasured, DoseMin and Pieces, and some frequencies. No signed text
// shows those repetitions.
func dropRepeatedFields(lines []Line) {
	for i := range lines {
		l := &lines[i]
		if l.Herb || l.Heed == "" {
			continue
		}
		parts := strings.Split(l.Heed, "；")
		split := fmt.Sprintf("拆零发药，共 %d %s", l.Pieces, l.Piece)
		if last := len(parts) - 1; l.Pieces > 0 && parts[last] == split {
			parts = parts[:last]
		}
		for _, repeated := range leadingRepetitions(l) {
			if len(parts) > 0 && parts[0] == repeated {
				parts = parts[1:]
			}
		}
		l.Heed = strings.Join(parts, "；")
	}
}

// repeatedFrequencies are those that 0.5 did not know.
var repeatedFrequencies = []string{"q4h", "6iw", "5iw", "4iw", "tiw"}

// leadingRepetitions are the phrases that stood before the doctor's words, in their order.
func leadingRepetitions(l *Line) (out []string) {
	if l.AsNeeded {
		out = append(out, "必要时才用")
	}
	if l.Unmeasured {
		out = append(out, "每次适量，所写剂量仅供参考")
	}
	if l.DoseMin != "" {
		out = append(out, fmt.Sprintf("每次 %s %s，所写剂量是上限", l.DoseRange(), l.Unit))
	}
	if slices.Contains(repeatedFrequencies, l.Often) {
		often, _ := chart.FrequencyOf(l.Often)
		out = append(out, fmt.Sprintf("%s，共 %d 次", often.Label, DoseCount(l)))
	}
	return out
}

// withUnits takes from the catalogue the PerPack and Piece that lines lacked up to 0.4. It needs that other record, so it
// is not part of Migrate, and a signed text, which is rendered from the decoded revision alone, stays as it was.
func withUnits(r protocol.Reader, stored []Line) ([]Line, error) {
	lines := slices.Clone(stored)
	for i := range lines {
		l := &lines[i]
		if l.PerPack > 0 && l.Piece != "" {
			continue
		}
		m, _, err := chart.FindMedicine(r, l.Medicine)
		if err != nil {
			return nil, fmt.Errorf("read the units of %s: %w", l.Medicine, err)
		}
		l.PerPack, l.Piece = cmp.Or(l.PerPack, m.Pack, 1), cmp.Or(l.Piece, m.Piece)
	}
	return lines, nil
}
