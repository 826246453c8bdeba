package sig

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/codec/drugspec"
)

// quantityPattern matches 2片, 0.5g, 1/2片, 半片 and 1片半, also with 每次 before or /次 after.
var quantityPattern = regexp.MustCompile(`^(?:每次|1次)?(?:(\d*\.?\d+)(?:/([2-4]))?|(半))([^\d./半~-]*)(半)?(?:/次|每次)?$`)

// Quantity reads a number and its unit, which may be empty. n is zero if the text is anything else.
func Quantity(text string) (n float64, unit string) {
	m := quantityPattern.FindStringSubmatch(fold(text))
	if m == nil {
		return 0, ""
	}
	n, _ = strconv.ParseFloat(m[1], 64) // zero for 半
	parts, _ := strconv.ParseFloat(m[2], 64)
	half, andAHalf := m[3] != "", m[5] != ""
	switch {
	case parts > 0 && (n >= parts || andAHalf), half && andAHalf: // 11/2 may be 1 1/2
		return 0, ""
	case parts > 0:
		n /= parts
	case half || andAHalf:
		n += 0.5
	}
	return n, strings.TrimSuffix(m[4], "每次")
}

var rangeMark = regexp.MustCompile(`[-~〜–—−至到]+`)

// Range splits 1-2片 into 1片 and 2片. Any other text is returned as high.
func Range(text string) (low, high string) {
	ends := rangeMark.Split(fold(text), -1)
	if len(ends) != 2 {
		return "", text
	}
	from, fromUnit := Quantity(ends[0])
	to, unit := Quantity(ends[1])
	if from == 0 || to == 0 {
		return "", text
	}
	if fromUnit == "" {
		ends[0] += unit
	}
	return ends[0], ends[1]
}

// Unmeasured reports whether a dose is 适量: as much as it takes.
func Unmeasured(text string) bool {
	return slices.Contains(rows["unmeasured"][0], bare(text))
}

// Dose converts a dose with a unit into the medicine's own unit. It is empty unless the catalogue entry determines it.
func Dose(m *chart.Medicine, text string) protocol.Decimal {
	n, unit := Quantity(text)
	const places = 1e6 // rounded down, so that three thirds are no more than one tablet
	dose := math.Floor(n*unitsIn(m, unit)*places+1e-3) / places
	if dose <= 0 {
		return ""
	}
	return protocol.Decimal(strconv.FormatFloat(dose, 'f', -1, 64))
}

// unitsIn is how many of the medicine's dose units another unit holds, or zero.
func unitsIn(m *chart.Medicine, unit string) float64 {
	each, _ := m.Each.Float()
	switch {
	case unit == "":
		return 0
	case SameUnit(unit, m.Unit):
		return 1
	case SameUnit(unit, m.Piece), m.Injectable() && shareRow("container", unit, m.Piece):
		return each
	}
	typed, whole := drugspec.Amounts("1" + unit)
	if !whole || len(typed) != 1 || typed[0].Unit == "%" {
		return 0
	}
	if n, sameDimension := typed[0].In(m.Unit); sameDimension {
		return n
	}
	// The strength relates two dimensions if it states each once, as 100ml:2g does. A compound's does not.
	strength, whole := drugspec.Amounts(m.Strength)
	var from, to []float64
	for _, a := range strength {
		if a.Unit == typed[0].Unit {
			from = append(from, a.Value)
		}
		if n, ok := a.In(m.Unit); ok {
			to = append(to, n)
		}
	}
	if ofOnePiece := m.Unit == m.Piece && !strings.Contains(m.Strength, "/"); ofOnePiece {
		to = []float64{each}
	}
	if !whole || len(from) != 1 || len(to) != 1 || from[0] == 0 {
		return 0
	}
	return typed[0].Value / from[0] * to[0]
}

// Amount matches a strength or dose within a longer text.
const Amount = `(?:\b\d[\d./]*|[半一两二三四]) ?(?i:mg|[uμ]g|g|ml|iu|u|毫克|克|单位|[片粒袋丸喷吸])`

var (
	strengthPattern = regexp.MustCompile(`(` + Amount + `) ?(?:[*×x] ?\d+ ?|/)[片粒袋丸](?:/[盒瓶])?`)
	dosePattern     = regexp.MustCompile(`(?:每次 ?)?(` + Amount + `)(?:/次)?`)
	daysPattern     = regexp.MustCompile(`(?:共|连[服用]|[*×x ])(\d{1,3})天(?: |$)`)
	fillerPattern   = regexp.MustCompile(`[*×x]?\d+[盒瓶]|用法|长期(?:服用)?|[():]`)
)

// Directions is what follows a medicine's name in a hospital's order.
type Directions struct {
	chart.Dosage   // without Medicine and Dose
	Strength, Each string
	LongTerm       bool // it says so
}

// ReadDirections is empty unless it understands every word, since one more can halve a dose or taper it.
func ReadDirections(text string) (d Directions) {
	take := func(pattern *regexp.Regexp) (found []string) {
		for _, m := range pattern.FindAllStringSubmatch(text, -1) {
			found = append(found, m[len(m)-1])
		}
		text = pattern.ReplaceAllString(text, " | ")
		return found
	}
	d.LongTerm = strings.Contains(text, "长期")
	take(fillerPattern)
	strengths, doses, days := take(strengthPattern), take(dosePattern), take(daysPattern)
	if divided := strings.Contains(text, "分"); divided || len(strengths) > 1 || len(doses) != 1 || len(days) > 1 {
		return Directions{}
	}
	d.Strength, d.Each = strings.Join(strengths, ""), doses[0]
	d.Days, _ = strconv.Atoi(strings.Join(days, ""))
	if d.LongTerm && d.Days > 0 {
		return Directions{}
	}
	for part := range strings.SplitSeq(text, "|") {
		if !d.readUsage(strings.TrimSpace(part)) {
			return Directions{}
		}
	}
	return d
}

// readUsage reads at most one route and one frequency, in either order, longest words first.
func (d *Directions) readUsage(text string) bool {
	const maxWord = 48 // bytes
	for end := min(len(text), maxWord); end > 0; end-- {
		if route := Route(text[:end]); route != "" && d.Route == "" {
			d.Route = strings.NewReplacer("drip", "404", "push", "404").Replace(route)
			return d.readUsage(text[end:])
		}
		if often, asNeeded := Frequency(text[:end], ""); often != "" && d.Often == "" {
			d.Often, d.AsNeeded = often, asNeeded
			return d.readUsage(text[end:])
		}
	}
	return text == ""
}
