package notifiable

import (
	_ "embed"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"xiangyi/protocol/clinical"
)

//go:embed diseases.txt
var diseaseTable string

type disease struct {
	name, class string
	deadline    time.Duration
	episodeDays int // in which another visit is the same case; zero: for good
	codes       []string
	words       []string
	subtypes    []string // of which the card names one
	unnamed     bool     // the card's remark says what it is
}

// withSubtype is how the form and the card name a subtype: 乙型肝炎（急性）.
func (d *disease) withSubtype(subtype string) string { return d.name + "（" + subtype + "）" }

type catalogue struct {
	diseases   []disease
	ignored    []string
	typeLast   []*regexp.Regexp // capture a name, its type and the next character
	vocabulary *clinical.Vocabulary
}

var diseases = sync.OnceValue(func() *catalogue {
	c, err := parseDiseases(diseaseTable)
	if err != nil {
		panic(fmt.Errorf("diseases.txt: %w", err))
	}
	return c
})

func parseDiseases(table string) (*catalogue, error) {
	var (
		c                     catalogue
		rows                  strings.Builder
		lookalikes, otherwise []string
	)
	for line := range strings.Lines(table) {
		switch cells := strings.Split(line, "|"); {
		case line[0] == '#':
		case line[0] == '{' || line[0] == '*':
			rows.WriteString(strings.TrimPrefix(line, "*"))
		case line[0] == '-':
			lookalikes = append(lookalikes, strings.Fields(line[1:])...)
		case line[0] == '=':
			c.ignored = append(c.ignored, strings.Fields(line[1:])...)
		case line[0] == '<':
			pattern, err := regexp.Compile(strings.TrimSpace(line[1:]))
			if err != nil {
				return nil, fmt.Errorf("%q: %w", line, err)
			}
			c.typeLast = append(c.typeLast, pattern)
		case line[0] == '~':
			otherwise = append(otherwise, strings.Fields(line[1:])...)
		case line[0] == '>' || line[0] == '?':
			if err := c.qualify(line[0], strings.Fields(line[1:])); err != nil {
				return nil, fmt.Errorf("%q: %w", line, err)
			}
		case len(cells) != 6:
			return nil, fmt.Errorf("%q: want six cells", line)
		default:
			d := disease{name: strings.TrimSpace(cells[0]), class: strings.TrimSpace(cells[1]), codes: strings.Fields(cells[4])}
			d.words = append(strings.Fields(cells[5]), d.name)
			var err error
			if d.deadline, err = time.ParseDuration(strings.TrimSpace(cells[2]) + "h"); err != nil {
				return nil, err
			}
			if d.episodeDays, err = strconv.Atoi(strings.TrimSpace(cells[3])); err != nil {
				return nil, err
			}
			c.diseases = append(c.diseases, d)
		}
	}
	for _, d := range c.diseases {
		fmt.Fprintln(&rows, d.name, "|", strings.Join(d.words, " "))
		for _, word := range d.words {
			// No word is found inside these: neither 流感 in 禽流感, nor in 流感疫苗.
			lookalikes = append(lookalikes, word, word+"("+strings.Join(otherwise, "/")+")")
		}
	}
	fmt.Fprintln(&rows, "- |", strings.Join(lookalikes, " "))
	var err error
	c.vocabulary, err = clinical.ParseVocabulary(rows.String())
	return &c, err
}

// qualify applies a row of subtypes (>), or of entries that name no disease (?), to the diseases above it.
func (c *catalogue) qualify(kind byte, words []string) error {
	for _, name := range words {
		at := slices.IndexFunc(c.diseases, func(d disease) bool { return d.name == name })
		if at < 0 {
			return fmt.Errorf("no disease %s", name)
		}
		if kind == '>' {
			c.diseases[at].subtypes = words[1:]
			return nil
		}
		c.diseases[at].unnamed = true
	}
	return nil
}

// named lists the diseases of these names, in the table's order.
func (c *catalogue) named(names []string) (out []disease) {
	for _, d := range c.diseases {
		if slices.Contains(names, d.name) {
			out = append(out, d)
		}
	}
	return out
}

// chosen finds the disease of a form's choice, which may include a subtype.
func (c *catalogue) chosen(choice string) (disease, bool) {
	for _, d := range c.diseases {
		isSubtype := slices.ContainsFunc(d.subtypes, func(s string) bool { return d.withSubtype(s) == choice })
		if d.name == choice || isSubtype {
			return d, true
		}
	}
	return disease{}, false
}

// diagnosed lists the diseases that a diagnosis states or suspects, by code or in words, in the table's order.
func (c *catalogue) diagnosed(text, code string) []disease {
	var names []string
	for _, word := range c.ignored {
		text = strings.ReplaceAll(text, word, "")
	}
	for _, name := range c.typeLast {
		text = name.ReplaceAllString(text, "${2}${1}${3}")
	}
	for _, m := range c.vocabulary.Find(text) {
		if !m.Negated && !m.Past && !m.Family {
			names = append(names, m.Concept)
		}
	}
	codes, _ := clinical.ParseICD10(code)
	for _, code := range codes {
		hasCode := func(d disease) bool {
			return slices.ContainsFunc(d.codes, func(prefix string) bool { return strings.HasPrefix(code, prefix) })
		}
		if i := slices.IndexFunc(c.diseases, hasCode); i >= 0 { // narrower codes stand first
			names = append(names, c.diseases[i].name)
		}
	}
	return c.named(names)
}
