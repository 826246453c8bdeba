package triage

import (
	"embed"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"strings"
	"sync"
	"unicode/utf8"

	"xiangyi/protocol/clinical"
)

// Content holds the tables that ship with the program.
//
//go:embed data
var Content embed.FS

// Engine assesses cases. It is safe for concurrent use; callers must not change it.
type Engine struct {
	Version    string // a checksum of the tables, to store with a result
	Regions    []*Region
	Conditions []*Condition
	Questions  []*Question
	SelfChecks []*SelfCheck

	derived     []*Symptom // symptoms and intermediate facts, in the order of evaluation
	symptoms    map[string]*Symptom
	departments []department
	cues        departmentCues
	vocabulary  *clinical.Vocabulary
	clauses     *clinical.Vocabulary
	errands     *clinical.Vocabulary
	names       *clinical.Vocabulary // of emergencies, by their code
	everyday    []everydayCue
	dictionary  dictionary
	familiar    familiar
	speller     speller
	weights     weights     // of the severity model
	confirming  []*Question // see confirm.go
	tiles       []*Tile

	derivedRules, conditionRules ruleIndex
}

// Default returns the engine for Content, which it loads on first use.
var Default = sync.OnceValue(func() *Engine {
	e, err := Load(Content)
	if err != nil {
		panic("triage: " + err.Error())
	}
	return e
})

// entry is a row of a table with the indented lines below it.
type entry struct {
	cells []string
	when  rule
	words []string

	advice, infantAdvice Text
}

// loader collects what Load needs beyond the engine itself.
type loader struct {
	*Engine
	lexicon, conditionNames strings.Builder
}

// Load builds an engine from tables laid out as in Content.
func Load(content fs.FS) (*Engine, error) {
	l := &loader{Engine: &Engine{
		symptoms:   map[string]*Symptom{},
		dictionary: dictionary{},
		familiar:   familiar{},
		speller:    speller{},
		weights:    weights{},
	}}
	var sum uint32
	for _, table := range []struct {
		name string
		read func(string) error
	}{
		{"lexicon", func(text string) error { _, err := l.lexicon.WriteString(text + "\n"); return err }},
		{"clauses", func(text string) (err error) { l.clauses, err = clinical.ParseVocabulary(text); return err }},
		{"errands", func(text string) (err error) { l.errands, err = clinical.ParseVocabulary(text); return err }},
		{"words", entries(1, l.addWords)},
		{"spelling", entries(1, l.addSpelling)},
		{"regions", entries(3, l.addRegion)},
		{"departments", entries(3, l.addDepartment)},
		{"department_cues", l.addCues},
		{"department_medicines", entries(2, l.addMedicineClass)},
		{"symptoms", entries(6, l.addSymptom)},
		{"conditions", entries(5, l.addCondition)},
		{"everyday", entries(1, l.addEverydayCue)},
		{"questions", entries(4, l.addQuestion)},
		{"confirmation", entries(3, l.addConfirming)},
		{"tiles", entries(5, l.addTile)},
		{"severity", entries(1, l.weights.add)},
		{"familiar", entries(1, l.familiar.add)},
		{"selfchecks", entries(5, l.addSelfCheck)},
		{"selfcheck_items", entries(4, l.addCheckItem)},
	} {
		data, err := fs.ReadFile(content, "data/"+table.name+".txt")
		if err == nil {
			err = table.read(string(data))
		}
		if err != nil {
			return nil, fmt.Errorf("load %s: %w", table.name, err)
		}
		sum = crc32.Update(sum, crc32.IEEETable, data)
	}
	vocabulary, err := clinical.ParseVocabulary(l.lexicon.String())
	if err != nil {
		return nil, fmt.Errorf("load wordings: %w", err)
	}
	if l.names, err = clinical.ParseVocabulary(l.conditionNames.String()); err != nil {
		return nil, fmt.Errorf("load names of emergencies: %w", err)
	}
	l.vocabulary, l.Version = vocabulary, fmt.Sprintf("%08x", sum)
	return l.Engine, nil
}

// entries returns a reader that calls add for each entry of a table.
func entries(columns int, add func(entry) error) func(string) error {
	return func(table string) error {
		var blocks [][]string
		for line := range strings.Lines(table) {
			switch text := strings.TrimSpace(line); {
			case text == "" || text[0] == '#':
			case line[0] == ' ' && blocks != nil:
				blocks[len(blocks)-1] = append(blocks[len(blocks)-1], text)
			default:
				blocks = append(blocks, []string{text})
			}
		}
		for _, lines := range blocks {
			e, err := parseEntry(lines, columns)
			if err == nil {
				err = add(e)
			}
			if err != nil {
				return fmt.Errorf("entry %q: %w", lines[0], err)
			}
		}
		return nil
	}
}

func parseEntry(lines []string, columns int) (e entry, err error) {
	cells := strings.Split(lines[0], "|")
	if len(cells) != columns && len(cells) != 1 {
		return e, fmt.Errorf("want %d cells", columns)
	}
	e.cells = make([]string, columns)
	for i, cell := range cells {
		e.cells[i] = strings.TrimSpace(cell)
	}
	var terms []string
	for _, line := range lines[1:] {
		if advice, ok := strings.CutPrefix(line, "> "); ok {
			e.advice.ZH, e.advice.EN, _ = strings.Cut(advice, " | ")
			continue
		}
		if advice, ok := strings.CutPrefix(line, ">infant "); ok {
			e.infantAdvice.ZH, e.infantAdvice.EN, _ = strings.Cut(advice, " | ")
			continue
		}
		for _, field := range strings.Fields(line) {
			if len(field) == utf8.RuneCountInString(field) && !strings.ContainsAny(field, "({") {
				terms = append(terms, field)
			} else {
				e.words = append(e.words, field)
			}
		}
	}
	e.when, err = parseRule(terms)
	return e, err
}

func (e entry) name() Text { return Text{e.cells[1], e.cells[2]} }

// disposition reads an entry's last two cells.
func (l *loader) disposition(e entry) (disposition, error) {
	level, codes := e.cells[len(e.cells)-2], e.cells[len(e.cells)-1]
	d := disposition{when: e.when, urgency: Urgency(level), departments: strings.Fields(codes)}
	if flag, doubtful := strings.CutSuffix(level, "?"); doubtful && strings.HasPrefix(flag, "RF") {
		d.urgency, d.suspected = Urgent, flag
	} else if strings.HasPrefix(level, "RF") {
		d.urgency, d.flag = Emergency, level
	} else if d.urgency.Rank() < 0 || d.urgency == Emergency {
		return d, errors.New("want self_care, routine, urgent or a red flag")
	}
	for _, code := range d.departments {
		if l.Department(code).ZH == "" {
			return d, fmt.Errorf("unknown department %q", code)
		}
	}
	return d, nil
}

func (l *loader) addSpelling(e entry) error {
	for _, word := range strings.Fields(e.cells[0]) {
		l.speller.add(word)
	}
	return nil
}

func (l *loader) addRegion(e entry) error {
	l.Regions = append(l.Regions, &Region{ID: e.cells[0], Name: e.name()})
	return nil
}

func (l *loader) addDepartment(e entry) error {
	l.departments = append(l.departments, department{e.cells[0], e.name(), e.when})
	return nil
}

func (l *loader) addSymptom(e entry) (err error) {
	s := &Symptom{ID: e.cells[0], Name: e.name(), disposition: disposition{when: e.when}}
	l.derived = append(l.derived, s)
	l.derivedRules.add(s.when, s.ID)
	if s.Name.ZH != "" {
		if s.disposition, err = l.disposition(e); err != nil {
			return err
		}
		l.symptoms[s.ID] = s
		e.words = append(e.words, s.Name.ZH, strings.ReplaceAll(s.Name.EN, " ", "_"))
	}
	if region := l.Region(e.cells[3]); region != nil {
		region.Symptoms = append(region.Symptoms, s)
	} else if e.cells[3] != "" {
		return errors.New("unknown region")
	}
	for _, word := range e.words {
		if utf8.RuneCountInString(word) >= 3 {
			l.speller.add(word)
		}
	}
	if len(e.words) > 0 {
		fmt.Fprintln(&l.lexicon, s.ID, "|", strings.Join(e.words, " "))
	}
	return nil
}

func (l *loader) addCondition(e entry) error {
	d, err := l.disposition(e)
	c := &Condition{Code: e.cells[0], Name: e.name(), Advice: e.advice, disposition: d}
	if e.infantAdvice.ZH != "" {
		c.forInfant = &Condition{Code: c.Code, Name: c.Name, Advice: e.infantAdvice, disposition: d}
	}
	l.Conditions = append(l.Conditions, c)
	l.conditionRules.add(c.when)
	if len(e.words) > 0 {
		fmt.Fprintln(&l.conditionNames, e.cells[0], "|", strings.Join(e.words, " "))
	}
	return err
}

func (l *loader) addQuestion(e entry) error {
	l.Questions = append(l.Questions, e.question())
	return nil
}

func (e entry) question() *Question {
	return &Question{ID: e.cells[0], Text: e.name(), Danger: e.cells[3] == "danger", when: e.when}
}

// Region returns the region with an ID, or nil.
func (e *Engine) Region(id string) *Region {
	for _, r := range e.Regions {
		if r.ID == id {
			return r
		}
	}
	return nil
}

// Symptom returns the symptom with an ID, or nil.
func (e *Engine) Symptom(id string) *Symptom { return e.symptoms[id] }
