package bulkimport

import (
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol/care/internal/discharge"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/normal"
)

// The meanings of a cell that names nothing. They are groups in wordings.txt.
const (
	saysNone    = "none"
	saysUnknown = "unknown"
	saysYes     = "yes"
)

// answerIn is empty for words that say more than yes, none or unknown.
func answerIn(words string) string {
	return wordings()["history"][strings.Trim(fold(plain(words)), "。()")]
}

// isEmpty reports a cell that was left empty or struck out with a dash. It says even less than 不详.
func isEmpty(cell string) bool { return normal.Blank(cell) && answerIn(cell) == "" }

// itemsIn splits a plain list of known names, so that each can be decided and protected alone. Any other cell stays
// whole, since one part can qualify another, as in 华法林，已停. For that reason an allergy history always does.
func itemsIn(fact summary.Fact, cell string) (out []Item) {
	cell = strings.TrimSpace(strings.ReplaceAll(cell, "\r", ""))
	if isEmpty(cell) {
		return nil
	}
	parts := []string{cell}
	switch {
	case answerIn(cell) != "":
	case fact == summary.Condition:
		parts = prose.PastClauses(separateConditions(cell))
	case fact == summary.Medicine:
		parts = splitMedicines(cell)
	}
	for _, words := range parts {
		if words = strings.TrimSpace(words); !isEmpty(words) {
			out = append(out, newItem(fact, words, ""))
		}
	}
	if len(out) < 2 || !slices.ContainsFunc(out, Item.saysMoreThanAName) {
		return out
	}
	var codes []string
	for _, item := range out {
		if item.Code != "" {
			codes = append(codes, item.Code)
		}
	}
	return []Item{{Fact: fact, Words: cell, Code: strings.Join(codes, ",")}}
}

// saysMoreThanAName is false for a listed disease with its grade, and for known medicines with their directions.
func (i Item) saysMoreThanAName() bool {
	if i.Fact == summary.Condition {
		_, listed := i.listedCondition()
		return !listed && !i.isProtectedName()
	}
	names, qualified := i.namesInPart()
	return qualified || slices.ContainsFunc(names, func(name string) bool { return clinical.Drugs().Lookup(name) == nil })
}

var icdCode = regexp.MustCompile(`(?:^|[ (\[])([A-Z]\d\d(?:\.[\dx]+)?)(?:[ )\]]|$)`)

func newItem(fact summary.Fact, words, code string) Item {
	item := Item{Fact: fact, Words: words}
	if fact != summary.Condition {
		return item
	}
	if m := icdCode.FindStringSubmatch(normal.Text(code + " " + words)); m != nil {
		item.Code = m[1]
	}
	return item
}

// conditionGap matches what people put between two names in place of a comma. A space before 1级 or 10年 is none.
var conditionGap = pattern("condition-gap")

func separateConditions(cell string) string {
	if startsList.MatchString(normal.Text(cell)) {
		cell = discharge.WithoutNumbers(normal.Text(cell))
	}
	return conditionGap.ReplaceAllString(cell, "$1、$2") // like a comma, it leaves a denial in force
}

var startsList = regexp.MustCompile(`^(?:\(?1[.、)]|①)`)

var (
	medicinePart = regexp.MustCompile(`(?:[(（][^()（）]*[)）]|[^；;。\n、，,+＋|｜])+`)

	// directions matches what says how a medicine is taken. It only tells a name from the rest: no dose is read.
	directions = pattern("directions")
	notALetter = regexp.MustCompile(`^\P{L}+|\P{L}+$`)
)

// withoutDirections is empty if words say only how something is taken.
func withoutDirections(words string) string {
	return notALetter.ReplaceAllString(directions.ReplaceAllString(normal.Text(words), " "), "")
}

// splitMedicines keeps directions with the name before them: 华法林，2.5mg，每日一次.
func splitMedicines(cell string) (out []string) {
	if startsList.MatchString(normal.Text(cell)) {
		cell = discharge.WithoutNumbers(normal.Text(cell))
	}
	start := 0
	for _, at := range medicinePart.FindAllStringIndex(cell, -1) {
		if len(out) > 0 && withoutDirections(cell[at[0]:at[1]]) == "" {
			out[len(out)-1] = cell[start:at[1]]
			continue
		}
		start, out = at[0], append(out, cell[at[0]:at[1]])
	}
	return out
}

var diseaseSuffix = pattern("disease-suffix")

// isProtectedName knows diseases that the list of diagnoses lacks, such as HIV感染, so that they do not hide their whole cell.
func (i Item) isProtectedName() bool {
	return slices.ContainsFunc(clinical.ProtectedTerms(i.Words, true), func(term string) bool {
		rest, found := strings.CutPrefix(strings.ToUpper(i.Words), term)
		return found && diseaseSuffix.MatchString(rest)
	})
}
