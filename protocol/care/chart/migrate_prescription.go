package chart

import (
	"fmt"
	"math"
	"slices"
	"strings"
)

// Migrate implements protocol.Migrator.
func (p *Prescription) Migrate() { DropRepeatedFields(p.Lines) }

// DropRepeatedFields leaves only the doctor's words in the instructions. Up to 0.6 they also repeated, for the stations
// that could not read them, the fields AsNeeded, Unmeasured, DoseMin and Pieces, and some frequencies. No signed text
// shows those repetitions.
func DropRepeatedFields(lines []PrescriptionLine) {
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

// leadingRepetitions are the phrases that stood before the doctor's words, in their order.
func leadingRepetitions(l *PrescriptionLine) (out []string) {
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
		often, _ := FrequencyOf(l.Often)
		out = append(out, fmt.Sprintf("%s，共 %d 次", often.Label, DoseCount(l)))
	}
	return out
}

// repeatedFrequencies are those that 0.5 did not know.
var repeatedFrequencies = []string{"q4h", "6iw", "5iw", "4iw", "tiw"}

// DoseCount is the number of doses in the whole course.
func DoseCount(l *PrescriptionLine) int {
	often, _ := FrequencyOf(l.Often)
	if often.Times == 0 {
		return 1
	}
	return int(math.Ceil(float64(often.Times*l.Days) / float64(often.Days)))
}
