package prose

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

const (
	resultLink  = `(?:\([^)\d]{0,12}\)|[ :=+⁺(]|计数|测定|水平|结果|复查|[值为约是达仅示偏最高低升降增上下至到由从↑↓])*`
	resultValue = `((?:[<>]=?|[≤≥])? ?\d+(?:\.\d+)?) ?([×x*]? ?10[\^*e]?[9⁹](?:/l)?|[a-zµμ]+/\(?[a-zµμ]+|万)?`
)

var (
	// A change such as 由90升至186 gives its second value.
	afterAnalyte = regexp.MustCompile(`^` + resultLink + resultValue + `(?: ?(?:→|->|[上下升降增高低]+[至到为]) ?` + resultValue + `)?`)
	// Another specimen, a ratio or a medicine.
	otherAnalyte = regexp.MustCompile(`(?:[a-z]|尿液? ?|抗|输注?|维生素 ?|维|vit ?|[^\dln²]/)$`)
	// An ICD-10 code such as K02.9, which is no potassium.
	digestiveCode = regexp.MustCompile(`^k\d\d`)
	// A duration, dose or date.
	otherNumber = regexp.MustCompile(`^(?:[-~]\d+)?(?:[余多个]?[天日周月年]|[次倍片粒袋支项级期%]|小时|m?g\b|h\b|[-./]\d+[-./]\d)`)
	sampleDate  = regexp.MustCompile(`(20\d\d)[-./年](\d\d?)[-./月](\d\d?)|(\d\d?)月(\d\d?)[日号]|今`)
	bedsideSign = regexp.MustCompile(`(血压|血糖|体温|脉搏|心率|血氧|体重|bp)[ :]*\d`)
)

// Results proposes each measure, and each other analyte with critical limits, that a text of some day names with a
// number. A missing unit is taken as the standard one. A value that is then impossible, or a measure whose unit is not
// understood, has the status Unknown.
func Results(text string, day time.Time) []summary.Statement {
	if !strings.ContainsFunc(text, unicode.IsDigit) {
		return nil
	}
	key := reading{reader: "results", text: text, day: day.Format(time.RFC3339Nano)}
	return remembered(key, func() []summary.Statement { return readResults(text, day) })
}

func readResults(text string, day time.Time) []summary.Statement {
	text = clinical.FoldText(text)
	all := resultsIn(text, clinical.Analytes())
	var out []summary.Statement
	for _, s := range all {
		if a := clinical.FindAnalyte(s.Key); a.IsMeasure || mayBeCritical(a, &s, text, all) {
			out = append(out, s)
		}
	}
	for i := range out {
		out[i].Sample.Day = sampledOn(text[:out[i].Position], day)
	}
	return out
}

// resultsIn takes a folded text.
func resultsIn(text string, analytes []clinical.Analyte) (out []summary.Statement) {
	for _, a := range analytes {
		for _, name := range a.Names {
			for end := 0; strings.Contains(text[end:], name); {
				start := end + strings.Index(text[end:], name)
				end = start + len(name)
				if s, found := resultAt(&a, text[:start], name, text[end:]); found {
					s.Position = start
					out = append(out, s)
				}
			}
		}
	}
	slices.SortStableFunc(out, func(a, b summary.Statement) int { return a.Position - b.Position })
	return out
}

func resultAt(a *clinical.Analyte, before, name, after string) (s summary.Statement, found bool) {
	m := afterAnalyte.FindStringSubmatch(after)
	if m == nil || digestiveCode.MatchString(name+after) {
		return s, false
	}
	previous, _ := utf8.DecodeLastRuneInString(before)
	if salt := strings.Contains("钾钠氯钙镁磷", name) && unicode.Is(unicode.Han, previous) && !strings.ContainsRune("查示质", previous); salt {
		return s, false
	}
	if chinese := name[0] >= utf8.RuneSelf; chinese && unicode.IsLower(previous) { // after another result's unit
		before = ""
	}
	text, unit := strings.ReplaceAll(cmp.Or(m[3], m[1]), " ", ""), cmp.Or(m[4], m[2])
	rest := after[len(m[0]):]
	ownPercent := a.Units[0] == "%" && strings.HasPrefix(rest, "%")
	if otherAnalyte.MatchString(before) || unit == "" && !ownPercent && otherNumber.MatchString(rest) {
		return s, false
	}
	sample := summary.Sample{Text: text, Unit: unitOf(a, unit)}
	sample.Value, _ = a.Convert(text, sample.Unit)
	if !a.IsMeasure && !slices.Contains(a.Units, sample.Unit) { // grading converts it
		q, _ := clinical.ParseQuantity(text, "")
		sample.Value = q.Value
	}
	if sample.Value == 0 {
		sample.Unit = unit
	}
	s = summary.NewResult(a.Key, sample)
	s.Reporter, s.Passage = summary.ByProse, strings.TrimSpace(name+m[0])
	return s, true
}

// unitOf spells a unit as the analyte's row does, if it has it.
func unitOf(a *clinical.Analyte, written string) string {
	if powerOfTen := strings.Contains(written, "10"); powerOfTen {
		written = "10*9/L"
	}
	code, _ := clinical.ParseUnit(written)
	for _, unit := range a.Units {
		known, _ := clinical.ParseUnit(unit)
		if known == code || strings.HasPrefix(strings.ToLower(unit), strings.ReplaceAll(written, "(", "")) {
			return unit
		}
	}
	return written
}

// sampledOn is the last date in the sentence so far, or else the day of the text.
func sampledOn(before string, day time.Time) string {
	today := day.Format(time.DateOnly)
	dates := sampleDate.FindAllStringSubmatch(before[max(0, strings.LastIndex(before, "。")):], -1)
	if len(dates) == 0 {
		return today
	}
	m := dates[len(dates)-1]
	for _, year := range []int{day.Year(), day.Year() - 1} {
		stated := fmt.Sprintf("%s-%02s-%02s", cmp.Or(m[1], fmt.Sprint(year)), m[2]+m[4], m[3]+m[5])
		if _, err := time.Parse(time.DateOnly, stated); err != nil {
			continue
		}
		if stated <= today {
			return stated
		}
	}
	return today
}

// Measured lists the bedside measurements, such as 血压, that a text names with a number.
func Measured(text string) (names []string) {
	for _, m := range bedsideSign.FindAllStringSubmatch(clinical.FoldText(text), -1) {
		names = append(names, strings.Replace(m[1], "bp", "血压", 1))
	}
	return names
}
