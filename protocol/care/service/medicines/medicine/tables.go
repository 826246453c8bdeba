package medicine

import (
	"embed"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"xiangyi/protocol/clinical"
)

//go:embed rules/*.txt bans.txt
var tableFiles embed.FS

// ruleFiles are read in this order, after the definitions. Of equal alerts the first is shown, so labels lead.
var ruleFiles = []string{"labels", "infusions", "interactions", "patients", "diseases", "laboratory", "doses", "herbs"}

// reference is what rules refer to. It is part of the program, and the same under every rule set.
type reference struct {
	*clinical.Formulary
	reviewed string // the day of the last update
	sets     map[string]*drugSet
	phrases  []phrase
	sources  map[string]string
	kidney   []kidneyStage
	signs    []sign
	bans     []ban
	builtin  []Rule

	criticalValues []criticalValue

	exceptionRows []Rule             // of exceptions.txt
	potency       map[string]float64 // units in a milligram, by substance
	labels        map[string]bool    // the citations of the labels that rules were compared with
	memberCache   sync.Map           // term -> names of its substances
}

// aid is a compiled rule set.
type aid struct {
	*reference
	rules      []rule
	exceptions map[Rule][]rule
}

// references panics on a malformed table, which is part of the program; a test reads it too.
var references = sync.OnceValue(func() *reference {
	ref := &reference{
		Formulary: clinical.Drugs(),
		sets:      map[string]*drugSet{},
		sources:   map[string]string{},
		potency:   map[string]float64{},
		labels:    map[string]bool{},
	}
	read := func(name string, take func([]string) error) {
		text, err := tableFiles.ReadFile(name)
		if err == nil {
			err = readRows(string(text), take)
		}
		if err != nil {
			panic(fmt.Errorf("%s: %w", name, err))
		}
	}
	read("bans.txt", ref.ban)
	read("rules/terms.txt", ref.definition)
	read("rules/sources.txt", ref.definition)
	read("rules/properties.txt", ref.definition)
	for _, name := range ruleFiles {
		read("rules/"+name+".txt", ref.ruleRow)
	}
	read("rules/exceptions.txt", ref.exceptionRow)
	return ref
})

// tables is the built-in rule set.
var tables = sync.OnceValue(func() *aid {
	a, faults := compileRules(references().builtin)
	if len(faults) > 0 {
		panic(fmt.Sprintf("built-in rules: %+v", faults))
	}
	return a
})

// BuiltinRules returns the rules that the program comes with.
func BuiltinRules() []Rule { return slices.Clone(references().builtin) }

func readRows(text string, take func(cells []string) error) error {
	for n, line := range strings.Split(text, "\n") {
		if line == "" || line[0] == '#' {
			continue
		}
		cells := strings.Split(line, "|")
		for i := range cells {
			cells[i] = strings.TrimSpace(cells[i])
		}
		if err := take(cells); err != nil {
			return fmt.Errorf("line %d: %w", n+1, err)
		}
	}
	return nil
}

// definition reads a row of terms.txt, sources.txt or properties.txt.
func (ref *reference) definition(f []string) (err error) {
	switch {
	case len(f) == 2 && f[0] == "updated":
		ref.reviewed = f[1]
		_, err = time.Parse(time.DateOnly, f[1])
	case len(f) == 2 && strings.HasPrefix(f[0], "@"):
		set, unknown := ref.parseDrugs(f[1])
		if ref.sets[f[0]] = set; unknown != "" {
			err = fmt.Errorf("no drug is %q", unknown)
		}
	case len(f) == 3 && f[0] == "source":
		ref.sources[f[1]] = f[2]
	case len(f) == 3 && f[0] == "label":
		ref.sources[f[1]], ref.labels[f[2]] = f[2], true
	case len(f) == 3 && f[0] == "potency":
		ref.potency[f[1]], err = strconv.ParseFloat(f[2], 64)
	case len(f) == 3 && f[0] == "phrase":
		for _, words := range strings.Fields(f[2]) {
			ref.phrases = append(ref.phrases, phrase{term: f[1], words: words})
		}
	case len(f) == 3 && f[0] == "sign":
		s := sign{disease: f[1]}
		if _, known := clinical.FindDisease(f[1]); !known {
			return fmt.Errorf("no disease is %q", f[1])
		}
		s.days, err = strconv.Atoi(f[2])
		ref.signs = append(ref.signs, s)
	case len(f) == 5 && f[0] == "critical":
		c, err := parseCriticalValue(f[1:])
		ref.criticalValues = append(ref.criticalValues, c)
		return err
	case len(f) == 4 && f[0] == "kidney":
		stage := kidneyStage{disease: f[1], staged: f[3] == "staged"}
		if _, known := clinical.FindDisease(f[1]); !known {
			return fmt.Errorf("no disease is %q", f[1])
		}
		stage.egfr, err = strconv.ParseFloat(f[2], 64)
		ref.kidney = append(ref.kidney, stage)
	default:
		err = fmt.Errorf("unknown row of %d cells", len(f))
	}
	return err
}

func (ref *reference) ruleRow(f []string) error {
	row, err := ref.readRule(f, ref.builtin)
	ref.builtin = append(ref.builtin, row)
	return err
}

// readRule reads a built-in row. A message of " repeats the one above, and the source is a key of terms.txt or sources.txt.
func (ref *reference) readRule(f []string, above []Rule) (Rule, error) {
	if len(f) != 6 || ref.sources[f[5]] == "" {
		return Rule{}, fmt.Errorf("want six cells and a known source: %q", f)
	}
	r := Rule{ID: f[0], Drugs: f[1], Condition: f[2], Grade: f[3], Message: f[4], Source: ref.sources[f[5]]}
	if r.Message == `"` && len(above) > 0 {
		r.Message = above[len(above)-1].Message
	}
	return r, nil
}
