package safety

import (
	_ "embed"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/clinical"
)

//go:embed standard_courses.txt
var StandardCourses string

// StandardCourseReason is stated for the doctor. It justifies the length of standard courses and refills, and nothing else.
const StandardCourseReason = "慢性病用药或该病的常规疗程超过 7 天"

// AdvisedReason is prefilled with a specialist's course. It justifies a length, and no alert.
const AdvisedReason = "按上级医师写明的疗程用药"

const insulin = "胰岛素"

// IsStandardCourse reports whether a line, new or renewed, is a usual treatment of the coded diagnosis, and no longer
// than usual. A prescription with the doctor's own reason has none, since a second signature confirms that reason.
func IsStandardCourse(p *chart.Prescription, l chart.PrescriptionLine) bool {
	if p.Urgent || HasOwnReason(p) {
		return false
	}
	most := standardDays(p.Code, &l)
	return most > 0 && l.Days <= most
}

// standardDays is the longest standard course of a line's medicine for a diagnosis; zero if there is none.
func standardDays(code string, l *chart.PrescriptionLine) (most int) {
	codes, _ := clinical.ParseICD10(code)
	diagnosed := func(text string) bool {
		icd, _ := clinical.ParseICDRange(text)
		return slices.ContainsFunc(codes, icd.Contains)
	}
	name := l.Name
	if strings.Contains(name, insulin) { // the tables lack the names of its many mixtures
		name = insulin
	}
	substances := clinical.Drugs().Resolve(name, nil, "")
	for row := range strings.Lines(StandardCourses) {
		cells := strings.Split(strings.TrimSpace(row), " | ")
		if row[0] == '#' || !slices.ContainsFunc(strings.Fields(cells[0]), diagnosed) {
			continue
		}
		other := func(s clinical.Substance) bool { return !clinical.DrugSet(strings.Fields(cells[1])).Contains(s) }
		days, _ := strconv.Atoi(cells[3])                           // a test reads the table
		byName := slices.Contains(strings.Fields(cells[1]), l.Name) // the tables lack most of a patent medicine's herbs
		bySubstance := len(substances) > 0 && !slices.ContainsFunc(substances, other)
		if (byName || bySubstance) && l.Route == cells[2] {
			most = max(most, days)
		}
	}
	return most
}

// HasOwnReason reports whether the reason is the doctor's own words.
func HasOwnReason(p *chart.Prescription) bool {
	return p.Why != "" && p.Why != LongTermReason && p.Why != StandardCourseReason && p.Why != AdvisedReason
}
