package record

import (
	_ "embed"
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed past_history.txt
var pastPatterns string

var noIllness, scoped, treatment = pastPattern("no-illness"), pastPattern("scoped"), pastPattern("treatment")

func pastPattern(name string) *regexp.Regexp {
	_, rest, _ := strings.Cut(pastPatterns, "\n"+name+" ")
	return regexp.MustCompile(strings.Fields(rest)[0])
}

// pastClauses splits a past history so that each illness can be decided alone, and means alone what it meant there.
func pastClauses(history string) (out []clause) {
	for _, sentence := range cut(history, "；;。\n") {
		governed := false
		for i, part := range cut(sentence.text, "，,、") {
			if governed || i > 0 && treatment.MatchString(part.text) {
				last := &out[len(out)-1]
				last.text, last.separator = last.text+last.separator+part.text, part.separator
			} else {
				out = append(out, part)
			}
			governed = governed || scoped.MatchString(part.text)
		}
		out[len(out)-1].separator = sentence.separator
	}
	return out
}

func statesIllness(text string) bool {
	return slices.ContainsFunc(cut(text, "，,"), func(c clause) bool {
		part := strings.TrimSpace(c.text)
		return part != "" && !noIllness.MatchString(part)
	})
}

// statementsIn lists the clauses of a past history, each once, denials included.
func statementsIn(history string) (out []string) {
	for _, c := range pastClauses(history) {
		if text := strings.TrimSpace(c.text); text != "" && !slices.Contains(out, text) {
			out = append(out, text)
		}
	}
	return out
}

func withoutStatements(history string, removed []string) string {
	if len(removed) == 0 {
		return history
	}
	var b strings.Builder
	for _, c := range pastClauses(history) {
		if !slices.Contains(removed, strings.TrimSpace(c.text)) {
			b.WriteString(c.text + c.separator)
		} else if c.separator != "" && !strings.Contains("，,、", c.separator) { // the sentence still ends here
			kept := strings.TrimRight(b.String(), pastSeparators)
			b.Reset()
			b.WriteString(kept + c.separator)
		}
	}
	return strings.Trim(b.String(), pastSeparators)
}

const pastSeparators = "；;。，,、 \n"

// withStatements adds what a history lacks. That replaces a plain 无.
func withStatements(history string, more []string) string {
	for _, text := range more {
		switch {
		case history == "" || history == "无":
			history = text
		case text != "无" && !slices.Contains(statementsIn(history), text):
			history += "；" + text
		}
	}
	return history
}

// past is a note's past history without what it can only have copied from a withdrawn note.
func (all allergyReviews) past(n *Note) string {
	var refuted []string
	for _, v := range all {
		refuted = append(refuted, v.refutedAmong(v.Past, later(n.At, n.Changed))...)
	}
	return withoutStatements(n.Past, refuted)
}

// standingPast lists the past illnesses of withdrawn notes that still count.
func (all allergyReviews) standingPast() (out []care.Problem) {
	for _, v := range all {
		source := care.FactSource{Ref: allergyReviewRef(v.Note), At: v.At, Protected: v.Protected}
		for _, words := range wordsExcept(v.Past, AllergyRemove) {
			out = append(out, care.Problem{Text: words, Past: true, Source: source})
		}
	}
	return out
}

// pastStatements is all that a person's past history says.
func pastStatements(r protocol.Reader, person care.ID) ([]string, error) {
	reviews, err := allergyReviewsOf(r, person)
	if err != nil {
		return nil, err
	}
	notes, err := notesOf(r, person)
	if err != nil {
		return nil, err
	}
	var texts []string
	for i := range notes {
		texts = append(texts, reviews.past(&notes[i].Value))
	}
	for _, p := range reviews.standingPast() {
		texts = append(texts, p.Text)
	}
	var out []string
	for _, text := range slices.Compact(texts) {
		out = append(out, statementsIn(text)...)
	}
	return out, nil
}

// carriedPast collects the past history for a new note, from the newest note back. A visited station writes one without
// seeing the chart, so its latest adds to the earlier history and does not replace it.
type carriedPast struct {
	home     protocol.Site
	text     string
	visited  []protocol.Site
	complete bool
}

func (p *carriedPast) addOlder(site protocol.Site, history string) {
	if history == "" || p.complete || slices.Contains(p.visited, site) {
		return
	}
	p.text = withStatements(history, statementsIn(p.text))
	p.visited = append(p.visited, site)
	p.complete = p.home == "" || site == p.home || site == protocol.County
}
