package triage

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"xiangyi/protocol/clinical"
)

// No list of danger words is complete, so a short statement is asked about unless all of it is known to be harmless.
const (
	shortStatement = 20 // Chinese characters
	unscorable     = 8  // so few give the model too little to go on

	familiarScore = -6.0 // below it the model vouches for a statement in which nothing is recognised
	harmlessScore = -4.0 // and below this, for unknown words beside a symptom, a disease or a question
)

// harmlessFacts are the keys of lexicon.txt that give no cause for concern. Any other, such as an exposure or
// "sudden", leaves its words unexplained.
var harmlessFacts = strings.Fields(`plain idiom filler recent now unchanged marked mild well better days week weeks
	recurrent not-duration exertion relieved fleeting tender night meals overuse strain positional one-sided
	says-infant says-newborn says-child says-old says-pregnant lactating menopausal bad-food vaccinated thyroid enquiry
	compressed staining-food refill s:pregnant s:child s:newborn has-diabetes has-hypertension has-heart-disease
	has-lung-disease has-liver-disease has-kidney-disease has-statin has-cancer`)

// notMinor are the symptoms that the tables rate routine, but that a few words cannot show to be so.
var notMinor = strings.Fields(`pallor listless face-droop speech-loss one-side-weak unsteady seizure vision-loss
	air-hunger breathless chest-unease radiation vaginal-bleeding sting hydrophobia dysphagia`)

// contact matches a name with a common surname before a mobile number.
var contact = regexp.MustCompile(`[王李张刘陈杨黄赵吴周徐孙马朱胡郭何林罗郑梁谢宋唐许韩冯邓曹]\p{Han}{1,2} ?1\d\d ?\d{4} ?\d{4}`)

func (a *assessment) onlyMinor() bool {
	return !slices.ContainsFunc(a.Symptoms, func(s *Symptom) bool {
		return s.urgency.Rank() >= Urgent.Rank() || slices.Contains(notMinor, s.ID)
	})
}

// leavesUnexplained reports whether the free text is a reason to ask because it is not known to be harmless. Readings
// and chosen symptoms are left out: they are understood.
func (e *Engine) leavesUnexplained(m message, c Case, score float64) bool {
	c = Case{Patient: c.Patient, Region: c.Region, History: c.History}
	if size := m.size(); size > 0 && size <= shortStatement {
		written := e.gather(m, c, background)
		if slices.ContainsFunc(m.texts, func(p passage) bool { return e.shortAndUnexplained(p, size, written, score) }) {
			return true
		}
	}
	return e.hasStrayStatement(m, c)
}

// shortAndUnexplained reports whether a text of a few words holds anything that is not known to be harmless.
// size counts the whole message, of which p may be one phrase.
func (e *Engine) shortAndUnexplained(p passage, size int, written *assessment, score float64) bool {
	doubted := score >= harmlessScore
	if !written.onlyMinor() && doubted && !written.holds["stable"] {
		return true
	}
	open, clauses := e.unexplained(p, written), e.splitClauses(p)
	topical := slices.ContainsFunc(e.Subjects(string(p.text)), func(s Subject) bool {
		return s.Kind == "disease" || s.Kind == "medicine"
	})
	unclear := written.holds["unclear"]
	bare := unclear && !topical && !slices.ContainsFunc(clauses, clause.asks) // nothing says what it is about
	fewWords := size <= unscorable
	return slices.ContainsFunc(clauses, func(c clause) bool {
		switch n := countMarked(open[c.start:c.end]); {
		case n == 0, n == 1 && !unclear && !fewWords: // one character beside a symptom is the end of its wording
			return false
		case c.states():
			return doubted || size <= wordLength || bare && (fewWords || score >= familiarScore)
		}
		// A question about somebody is a statement too: 老人睡了两天正常吗.
		happened := unclear && slices.Contains(p.text[c.start:c.end], '了')
		return c.cues["person"] > 0 && !topical && (doubted || happened)
	})
}

func countMarked(marks []bool) (n int) {
	for _, marked := range marks {
		if marked {
			n++
		}
	}
	return n
}

// unexplained marks the Chinese characters of a passage that nothing harmless accounts for. A sensation is accounted for
// only by a symptom that rests on it: the tables know 手 and 瘫, but make nothing of the two together.
func (e *Engine) unexplained(p passage, a *assessment) []bool {
	var evidence []string
	for _, s := range a.Symptoms {
		facts, _ := s.when.match(a.facts)
		evidence = append(evidence, facts...)
	}
	known := p.covered(func(m mention) bool {
		switch {
		case isSite(m), e.symptoms[m.Concept] != nil, slices.Contains(harmlessFacts, m.Concept):
			return true
		case !m.Present():
			return e.isComplaint(m) || m.Concept == "term"
		}
		return isSensation(m) && slices.ContainsFunc(evidence, func(f string) bool { return strings.HasSuffix(f, m.Concept) })
	})
	text := string(p.text)
	cues := slices.DeleteFunc(e.clauses.Locate(text), func(m mention) bool { return m.Concept == "now" }) // 突然, 不止
	words := passage{text: p.text, mentions: append(e.harmless.Locate(text), cues...)}
	for _, s := range e.Subjects(text) {
		if s.Kind != "hint" {
			words.mentions = append(words.mentions, s.Located)
		}
	}
	phrases := contact.FindAllString(text, -1)
	for _, drug := range clinical.Drugs().Mentioned(text) {
		for _, name := range drug.Names {
			phrases = append(phrases, name, "没吃"+name)
		}
	}
	for _, phrase := range phrases {
		if before, _, found := strings.Cut(text, phrase); found {
			start := utf8.RuneCountInString(before)
			words.mentions = append(words.mentions, mention{Start: start, End: start + utf8.RuneCountInString(phrase)})
		}
	}
	for _, m := range p.mentions {
		denied := m.Negated && e.isComplaint(m)
		for i := m.Start - 1; denied && i >= 0 && strings.ContainsRune("没有无不冇唔", p.text[i]); i-- {
			known[i] = true
		}
	}
	out := words.covered(func(mention) bool { return true })
	for i := 1; i < len(p.text) && !a.holds["unclear"]; i++ { // the wording of minor complaints, as the model learned it
		if e.weights[string(p.text[i-1:i+1])] < 0 {
			out[i-1], out[i] = true, true
		}
	}
	for i, r := range p.text {
		out[i] = unicode.Is(unicode.Han, r) && !out[i] && !known[i] && !p.renewal[i]
	}
	return out
}

// size counts the Chinese characters of the free text.
func (m message) size() (n int) {
	for _, p := range m.texts {
		n += countHan(p.text)
	}
	return n
}

func countHan(text []rune) (n int) {
	for _, r := range text {
		if unicode.Is(unicode.Han, r) {
			n++
		}
	}
	return n
}

var latinWord = regexp.MustCompile(`[a-z]{2,}`)

// hasUnknownEnglish reports whether a text in Latin letters has a word that neither the tables nor harmless.txt know.
// The models read only Chinese, so nothing can vouch for it.
func (e *Engine) hasUnknownEnglish(p passage) bool {
	if countHan(p.text) > 0 || len(latinWord.FindAllString(string(p.text), 2)) < 2 {
		return false
	}
	p.mentions = slices.Concat(p.mentions, e.harmless.Locate(string(p.text)))
	rest := slices.Clone(p.text)
	for i, known := range p.covered(func(mention) bool { return true }) {
		if known {
			rest[i] = ' '
		}
	}
	return latinWord.MatchString(string(rest))
}
