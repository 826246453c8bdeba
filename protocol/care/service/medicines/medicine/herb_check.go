package medicine

import (
	"slices"
	"strings"

	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/clinical"
)

// handlingWaived is the Medicine.Handling of an entry that demands none.
const handlingWaived = "无"

// herbHandling reports a herb that is to be drunk without the handling that makes it safe.
func (h *hearing) herbHandling(d *drug) {
	if !d.Herb() || d.local() || d.Handling == handlingWaived {
		return
	}
	if !strings.Contains(d.preparation.Handling, d.Handling) {
		h.say(chart.GradeNeedsReason, "herb-handling", "这味药须注明“%s”，处方上没有写", d.line, d.Handling)
	}
}

// herbMaximum reports grams above the entry's maximum. The substance's own maximum is for use by mouth.
func (h *hearing) herbMaximum(d *drug, grams float64) {
	if d.local() && string(d.Most) == d.Control().MaxGrams {
		h.unchecked("dose-unchecked", "超过内服的上限，外用剂量未核对，请叮嘱不可内服", d)
		return
	}
	h.say(chart.GradeNeedsReason, "dose-high", "一天用到 %s g，超过这味药的上限（%s g）", d.line, chart.ShortNumber(grams), string(d.Most))
}

// foldHerbNotices gives the harmless herbs of a formula one notice of each kind, so that they do not bury the others.
func (h *hearing) foldHerbNotices() {
	harmless := map[int]bool{}
	for i := range h.drugs {
		d := &h.drugs[i]
		harmless[d.line] = d.Herb() && len(h.unclassified(d)) == 0 && d.Control() == clinical.DrugControl{} &&
			!h.sets["@toxic-herb"].fits(d)
	}
	var kept, folded []chart.Finding
	for _, f := range h.found {
		plain := f.Unchecked && len(f.Lines) == 1 && len(f.Args)+len(f.With)+len(f.Basis) == 0
		at := slices.IndexFunc(folded, func(g chart.Finding) bool { return g.Words == f.Words })
		switch {
		case !plain || !harmless[f.Lines[0]]:
			kept = append(kept, f)
		case at < 0:
			folded = append(folded, f)
		default:
			folded[at].Lines = append(folded[at].Lines, f.Lines[0])
		}
	}
	h.found = append(kept, folded...)
}
