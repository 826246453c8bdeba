package medicine

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/clinical"
)

// condition holds if each of its clauses has a term that holds.
type condition [][]term

// term is one test of the patient or of a prescription line.
type term struct {
	text     string // in the canonical spelling, without ! and ?
	kind     string // a flag, a measure, "route", "diluent", "disease" or "icd"
	not      bool
	optional bool // a missing laboratory result is not reported

	op    string // of a measure
	limit float64
	unit  string

	value string // a route's prefix, a diluent's property, or a disease's code
	icd   clinical.ICDRange
}

// phrase is the Chinese for a term. # stands for its number.
type phrase struct{ term, words string }

var (
	// conditionFlags says for each flag whether it can be negated.
	conditionFlags = map[string]bool{
		"pregnant": false, "nursing": false, "female": false, "male": false, "twice": false, "any-route": false,
		"as-needed": true, "push": true, "undiluted": true, "shares-bag": true, "refill": false, "unprescribed": false,
	}
	amountUnits  = []string{"mg", "mg/kg", "iu", "iu/kg", "ml", "ml/kg"}
	measureUnits = map[string][]string{
		"age": {"y", "m", "d"}, "weight": {"kg"}, "dose": amountUnits, "day": amountUnits, "course": amountUnits,
		"days": {""}, "doses": {""}, "times": {""}, "usual-times": {""}, "times-ratio": {""}, "pieces": {""},
		"egfr": {""}, "potassium": {""}, "alt": {""}, "ast": {""}, "bilirubin": {""}, "platelets": {""},
		"concentration": {"mg/ml", "iu/ml"}, "speed": {"mg/min", "iu/min", "mg/h", "mg/kg/h", "ml/kg/h"},
		"minutes": {""}, "drops": {""}, "additives": {""}, "volume": {"ml", "ml/kg"}, "day-volume": {"ml", "ml/kg"},
	}
	measureSyntax = regexp.MustCompile(`^([a-z-]+)(<=|>=|<|>)(\d+(?:\.\d+)?)([a-z/]*)$`)
	numberSyntax  = regexp.MustCompile(`\d+(?:\.\d+)?`)
	looseMarks    = regexp.MustCompile(`\s*(<=|>=|<|>|,)\s*`)
)

// parseCondition returns the first word that it does not know, if any.
func (ref *reference) parseCondition(text string) (c condition, unknown string) {
	for _, field := range strings.Fields(looseMarks.ReplaceAllString(termMarks.Replace(text), "$1")) {
		var clause []term
		for _, word := range strings.Split(field, ",") {
			t, ok := ref.parseTerm(word)
			if !ok {
				return nil, field
			}
			clause = append(clause, t)
		}
		c = append(c, clause)
	}
	return c, ""
}

func (ref *reference) parseTerm(word string) (t term, ok bool) {
	word, t.not = strings.CutPrefix(word, "!")
	word, t.optional = strings.CutSuffix(word, "?")
	number := numberSyntax.FindString(word)
	pattern := numberSyntax.ReplaceAllString(word, "#")
	if i := slices.IndexFunc(ref.phrases, func(p phrase) bool { return p.words == pattern }); i >= 0 {
		word = strings.Replace(ref.phrases[i].term, "#", number, 1)
	}
	t.text = strings.ToLower(word)
	if negatable, flag := conditionFlags[t.text]; flag {
		t.kind = t.text
		return t, negatable || !t.not
	}
	if m := measureSyntax.FindStringSubmatch(t.text); m != nil {
		var err error
		t.kind, t.op, t.unit = m[1], m[2], m[4]
		t.limit, err = strconv.ParseFloat(m[3], 64)
		return t, err == nil && !t.not && slices.Contains(measureUnits[t.kind], t.unit)
	}
	if route, named := strings.CutPrefix(t.text, "route:"); named {
		t.kind, t.value = "route", route
		known := func(r care.Coded) bool { return strings.HasPrefix(r.Code, route) }
		return t, route != "" && slices.ContainsFunc(chart.Routes, known)
	}
	if diluent, named := strings.CutPrefix(t.text, "diluent:"); named {
		t.kind, t.value = "diluent", "@in-"+diluent
		return t, ref.sets[t.value] != nil
	}
	word = strings.TrimPrefix(strings.TrimPrefix(word, "disease:"), "icd:")
	if t.icd, ok = clinical.ParseICDRange(word); ok {
		t.kind, t.text = "icd", strings.ToUpper(word)
		return t, true
	}
	disease, ok := clinical.FindDisease(word)
	t.kind, t.value, t.text = "disease", disease.Code, disease.Name
	return t, ok
}

// has reports whether any term is of one of the kinds.
func (c condition) has(kinds ...string) bool {
	return slices.ContainsFunc(c, func(clause []term) bool {
		return slices.ContainsFunc(clause, func(t term) bool { return slices.Contains(kinds, t.kind) })
	})
}

func (t *term) perKg() bool { return strings.Contains(t.unit, "/kg") }

func (t *term) compare(value float64) bool {
	margin := t.limit * epsilon
	switch t.op {
	case "<":
		return value < t.limit-margin
	case "<=":
		return value <= t.limit+margin
	case ">":
		return value > t.limit+margin
	}
	return value >= t.limit-margin
}

// phraseOf returns the first Chinese phrase for a term, or "".
func (ref *reference) phraseOf(term string) string {
	if i := slices.IndexFunc(ref.phrases, func(p phrase) bool { return p.term == term }); i >= 0 {
		return ref.phrases[i].words
	}
	return ""
}

func (ref *reference) termText(t *term) string {
	text := t.text
	if words := ref.phraseOf(text); words != "" {
		text = words
	} else if words := ref.phraseOf(numberSyntax.ReplaceAllString(text, "#")); words != "" {
		text = strings.Replace(words, "#", numberSyntax.FindString(text), 1)
	}
	if t.not {
		return ref.phraseOf("not") + text
	}
	return text
}
