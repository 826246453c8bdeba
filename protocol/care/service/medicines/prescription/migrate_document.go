package prescription

import (
	"slices"

	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/clinical/diagnosis"
)

// restated reports what release 0.4 got wrong: a stop, a return, a herb's unit, or the name of a code.
func restated(c *rx.Case, lines []LineReading) bool {
	return slices.ContainsFunc(lines, func(l LineReading) bool { return l.Herb || len(lineOutcome(&l)) > 0 }) ||
		slices.ContainsFunc(diagnosis.Split(c.Diagnosis, c.Code), func(e diagnosis.Entry) bool { return e.Name != c.Diagnosis })
}
