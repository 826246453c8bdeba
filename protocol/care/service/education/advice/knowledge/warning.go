package knowledge

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"xiangyi/protocol/clinical"
)

// sign is one of the alternatives in a line of an article's warnings.
type sign struct {
	line     string
	concepts []string // of its sites, signs and qualifiers
	numbers  []string // such as a temperature
	rest     []rune   // its other characters
	needs    []string // words of signs.txt, one of which the question must have
	days     float64  // that the complaint must have outlasted
}

var (
	signSeparators = regexp.MustCompile(`[,、;。]|或`)
	signAdvice     = regexp.MustCompile(`(马上|立即|当天|尽快|及时|可能|不要|打120|[都也]?要[看查做请去进]|请|看.{1,4}科|去医院|就医)[^;。]*`)
	signFiller     = regexp.MustCompile(`同时|出现|超过|以上|不见?好|没效果|[伴有在的了又和也很得到里上时发出起像样人]`)
	signSide       = regexp.MustCompile(`一[条侧只边]`)
	signNumber     = regexp.MustCompile(`\d+(\.\d+)?`)
	// The synonyms make every fever 发烧, so a high one is first given a word of its own.
	highFever = regexp.MustCompile(`高[烧热]|烧到? ?(39|4[01])(\.\d)?℃?|(39|4[01])(\.\d)?(度|℃)`)
)

const highFeverWord = "发烧烫手"

// partialSigns is signs.txt, by sign.key.
var partialSigns = sync.OnceValue(func() map[string][]string {
	out := map[string][]string{}
	for _, row := range dataRows("signs.txt") {
		for _, text := range strings.Fields(row[0]) {
			out[readSign(canonical(text), nil).key()] = strings.Fields(canonical(row[1]))
		}
	}
	return out
})

func (s sign) key() string { return string(s.rest) + strings.Join(s.concepts, "") }

// readSigns splits warnings into signs, leaving out what they advise.
func readSigns(a *Article) (out []sign) {
	var subject []string
	for _, t := range readTerms(canonical(a.Title + "\n" + a.Keywords)) {
		subject = append(subject, t.concept)
	}
	for _, line := range Lines(a.Warnings) {
		folded := highFever.ReplaceAllString(strings.ReplaceAll(line, " ", ""), highFeverWord)
		for _, text := range signSeparators.Split(signAdvice.ReplaceAllString(canonical(folded), ""), -1) {
			s := readSign(text, subject)
			needs, partial := partialSigns()[s.key()]
			if s.specific(subject) && (!partial || len(needs) > 0) {
				s.line, s.needs = line, needs
				out = append(out, s)
			}
		}
	}
	return out
}

func readSign(text string, subject []string) (s sign) {
	if s.days = duration(text); s.days > 0 {
		text = durationPattern.ReplaceAllString(text, "")
	}
	rest, at := "", 0
	for _, t := range readTerms(text) {
		if (termWeights[t.kind] >= 1 || t.kind == "qualifier") && !deniedAt(text, t.start) {
			s.concepts, rest, at = append(s.concepts, t.concept), rest+text[at:t.start], t.end
		}
	}
	rest += text[at:]
	if slices.ContainsFunc(s.concepts, func(c string) bool { return c[0] == '@' }) { // people name the leg, not its side
		rest = signSide.ReplaceAllString(rest, "")
	}
	s.numbers = signNumber.FindAllString(rest, -1)
	s.rest = []rune(signFiller.ReplaceAllString(signNumber.ReplaceAllString(rest, ""), ""))
	// Residents seldom say 突然, and a swollen leg need not hurt.
	for _, minor := range []string{"=突然", "+痛"} {
		without := slices.DeleteFunc(slices.Clone(s.concepts), func(c string) bool { return c == minor })
		if len(without) > 1 && !allIn(without, subject) && (minor != "+痛" || slices.Contains(without, "+肿")) {
			s.concepts = without
		}
	}
	return s
}

// specific reports whether a sign says more than a site or the article's own subject.
func (s sign) specific(subject []string) bool {
	further := func(c string) bool {
		return c == "=加重" || !slices.Contains(subject, c) && c[0] != '@' && c[0] != '='
	}
	if len(s.rest) == 0 && allIn(s.concepts, subject) {
		return s.days >= 1
	}
	return s.days >= 1 || len(s.rest)+len(s.concepts) > 1 || slices.ContainsFunc(s.concepts, further)
}

func allIn(concepts, subject []string) bool {
	return !slices.ContainsFunc(concepts, func(c string) bool { return !slices.Contains(subject, c) })
}

// shows reports whether one clause of the complaint has all of a sign's concepts and nearly all of its other words.
func (c *complaint) shows(s sign) bool {
	if s.days >= 1 && duration(c.text) < s.days { // hours are seldom counted
		return false
	}
	if len(s.needs) > 0 && !containsAny(c.text, s.needs) {
		return false
	}
	spare := len(s.rest) / 4
	if len(s.concepts) > 1 && slices.ContainsFunc(s.concepts, func(c string) bool { return c[0] == '+' && c != "+痛" }) {
		spare = max(spare, 1)
	}
	return slices.ContainsFunc(c.clauses, func(clause span) bool {
		text, missing := c.text[clause.start:clause.end], 0
		lacks := func(concept string) bool {
			return !slices.ContainsFunc(c.terms, func(t term) bool {
				return t.concept == concept && t.overlaps(clause) && !c.isAside(t.span)
			})
		}
		for _, r := range s.rest {
			if !strings.ContainsRune(text, r) {
				missing++
			}
		}
		return missing <= spare && !slices.ContainsFunc(s.concepts, lacks) &&
			!slices.ContainsFunc(s.numbers, func(n string) bool { return !strings.Contains(text, n) })
	})
}

var (
	durationPattern = regexp.MustCompile(`(怀孕|孕|出生|第|每|不满|不到|孩子[快才刚]?)?(\d+|[一两二三四五六七八九十半]+)(?:多|几)?个?多?(小时|天|周|星期|月|年)(\d|大|前|内|的|号|份|一次|发作|反复)?`)
	unitDays        = map[string]float64{"小时": 1.0 / 24, "天": 1, "周": 7, "星期": 7, "月": 30, "年": 365}
)

// duration is the longest course that a text states, in days. Ages, dates and weeks of pregnancy are none.
func duration(text string) (days float64) {
	for _, m := range durationPattern.FindAllStringSubmatch(text, -1) {
		if m[1] == "" && m[4] == "" && (m[3] != "月" || strings.Contains(m[0], "个")) && len(m[2]) != len("2024") {
			days = max(days, count(m[2])*unitDays[m[3]])
		}
	}
	return days
}

// count reads 12, 两, 十五 and 半. Of 三四 it gives the larger.
func count(number string) float64 {
	if number == "半" {
		return 0.5
	}
	n, _ := clinical.ParseNumeral(number) // zero is no course
	return float64(n)
}

// Warning is a line of an article's warnings that a question itself describes.
type Warning struct {
	Article *Article
	Line    string
}

// Warn looks for a warning in the article that answers a question, and then in that of its subject, if the question
// names one of its keywords. Either may be nil.
func (x *Index) Warn(question string, answer, subject *Article) *Warning {
	if spoken := clinical.WithDigits(question); highFever.MatchString(spoken) {
		question = spoken
	}
	c := x.interpret(highFever.ReplaceAllString(question, highFeverWord))
	everything := charsOf(c.withImplied())
	for _, a := range []*Article{answer, subject} {
		i := slices.IndexFunc(x.docs, func(d document) bool { return a != nil && d.ID == a.ID })
		if i < 0 {
			continue
		}
		d := &x.docs[i]
		if a != answer && d.match(c, everything, "") <= traitWeight {
			continue
		}
		// How long it has lasted is said of the complaint, which only the answer is known to be about.
		shows := func(s sign) bool { return (a == answer || s.days < 1) && c.shows(s) }
		if at := slices.IndexFunc(d.signs(), shows); at >= 0 {
			return &Warning{a, d.signs()[at].line}
		}
	}
	return nil
}
