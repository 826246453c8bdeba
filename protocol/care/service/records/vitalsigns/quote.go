package vitalsigns

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/observation"
)

// quotation is one sign of an observation.
type quotation struct {
	*past
	what observation.What
}

// TodaysReadings words the day's latest vital signs for a visit note, and any earlier critical ones, oldest first.
// Each stands under its time, place and source. The caller checks consent.
func TodaysReadings(r protocol.Reader, person care.ID) (string, error) {
	all, err := todaysQuotations(r, person)
	if err != nil {
		return "", err
	}
	var sentences []string
	var last string
	for _, q := range all {
		from, err := originOf(r, &q.Obs)
		if err != nil {
			return "", err
		}
		origin := originWords(from)
		if origin == last {
			sentences[len(sentences)-1] += "，" + q.words(person)
			continue
		}
		sentences, last = append(sentences, origin+"："+q.words(person)), origin
	}
	return passageOf(sentences), nil
}

const passageFormat = "今日 %s。"

func passageOf(sentences []string) string {
	if len(sentences) == 0 {
		return ""
	}
	return fmt.Sprintf(passageFormat, strings.Join(sentences, "；"))
}

// withoutQuotes takes the readings that stay on a chart out of a text, wherever the doctor's editing has left their words.
// Words that also fit a reading which moves are kept.
func withoutQuotes(r protocol.Reader, text string, staying, moving []observation.Observation) (string, error) {
	kept, err := quotePatterns(r, moving)
	if err != nil {
		return "", err
	}
	patterns, err := quotePatterns(r, staying)
	if err != nil {
		return "", err
	}
	before := text
	for _, pattern := range patterns {
		if !slices.Contains(kept, pattern) {
			text = regexp.MustCompile(pattern).ReplaceAllString(text, "")
		}
	}
	if text == before {
		return text, nil
	}
	text = strings.NewReplacer("，。", "。", "；。", "。").Replace(text)
	return strings.TrimLeft(emptyPassage.ReplaceAllString(text, ""), "。"), nil
}

var emptyPassage = regexp.MustCompile(strings.Replace(passageFormat, "%s。", "(。|$)", 1))

// quotePatterns match the origin of each reading, and each of its signs with its mark and separator.
func quotePatterns(r protocol.Reader, readings []observation.Observation) (patterns []string, _ error) {
	for i := range readings {
		from, err := originOf(r, &readings[i])
		if err != nil {
			return nil, err
		}
		patterns = append(patterns, regexp.QuoteMeta(originWords(from)+"："))
		for _, w := range Whats() {
			if figure, unit := figureOf(&readings[i], w); figure != "" {
				patterns = append(patterns, regexp.QuoteMeta(w.Name()+" "+figure+" "+unit)+`(（[^（）]*）)?[，；]?`)
			}
		}
	}
	return patterns, nil
}

func originWords(from care.Told) string {
	return from.At.In(care.Zone).Format("15:04 ") + from.Where + from.Title
}

// TodaysOrigins gives the time, place and source of the readings that TodaysReadings quotes, each with the names of
// its signs.
func TodaysOrigins(r protocol.Reader, person care.ID) (out []care.Told, _ error) {
	all, err := todaysQuotations(r, person)
	if err != nil {
		return nil, err
	}
	for _, q := range all {
		from, err := originOf(r, &q.Obs)
		if err != nil {
			return nil, err
		}
		at := slices.IndexFunc(out, func(t care.Told) bool {
			return t.At.Equal(from.At) && t.Where == from.Where && t.Title == from.Title
		})
		if at < 0 {
			at, out = len(out), append(out, from)
		}
		out[at].Lines = append(out[at].Lines, care.ToldLine{Name: vitalItem(person, q.what, []*past{q.past}).Title})
	}
	return out, nil
}

func todaysQuotations(r protocol.Reader, person care.ID) (out []quotation, _ error) {
	decoded := decodedReadings{}
	for _, w := range Whats() {
		readings, err := decoded.recent(r, person, w, care.Midnight(r), math.MaxInt)
		if err != nil {
			return nil, err
		}
		for i, p := range readings {
			if flag, _, _ := summaryOf(&p.Obs, w); flag.Alarming() || i == len(readings)-1 {
				out = append(out, quotation{p, w})
			}
		}
	}
	sorting.SortStableFunc(out, func(a, b quotation) int { return comparePast(a.past, b.past) })
	return out, nil
}

func (q quotation) words(person care.ID) string {
	item := vitalItem(person, q.what, []*past{q.past})
	text := item.Title + " " + strings.Join(item.Terms, " ")
	if status, _, _ := strings.Cut(item.Status, "||"); item.Level != chart.LevelPlain {
		text += "（" + status + "）"
	}
	return text
}

// originOf gives when, where and, as the zh-CN title, how an observation was made.
func originOf(r protocol.Reader, o *observation.Observation) (out care.Told, err error) {
	out = care.Told{At: o.ObservedAt, Title: "仪器测得"}
	if o.Technique == techniqueTold { // the place is unknown
		out.Title = techniqueLabel(o.Technique)
		return out, nil
	}
	if o.Method == observation.ByHand {
		out.Title = typedSource(o.Technique)
	}
	out.Where, err = o.PlaceName(r)
	return out, err
}

// typedSource is the zh-CN source of a reading that was typed in.
func typedSource(technique string) string {
	if technique == TechniqueHomeVisit {
		return techniqueLabel(technique)
	}
	return "手工录入"
}
