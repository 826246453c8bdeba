package triage

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Rules miss descriptions that nobody foresaw. The severity model is a second opinion on free text: a logistic
// regression over its characters, pairs of characters and facts. It can only raise urgency.
const (
	emergencyScore = 0.30
	overruleScore  = 0.46 // needed instead where the rules explain the case or the text reassures
	selfCareScore  = 0.15 // from which self-care is not advised
	minGrams       = 12   // six characters: anything shorter is left to the questions
	generalFlag    = "RF15"
)

var resemblesEmergency = Text{"这样的描述和急症相似，需要医生判断", "This resembles descriptions of emergencies; a doctor should judge it"}

// weights maps features to their log odds of an emergency.
type weights map[string]float64

func (w weights) score(features []string) float64 {
	sum := 0.0
	for _, f := range features {
		sum += w[f]
	}
	return 1 / (1 + math.Exp(-w["bias"]-sum*featureScale(features)))
}

// featureScale keeps a long description from scoring high by its length alone.
func featureScale(features []string) float64 { return 1 / math.Sqrt(float64(max(len(features), 50))) }

func (l *loader) addWeights(e entry) (err error) {
	for _, pair := range strings.Fields(e.cells[0]) {
		feature, value, _ := strings.Cut(pair, "=")
		if l.weights[feature], err = strconv.ParseFloat(value, 64); err != nil {
			return fmt.Errorf("weight of %s: %w", feature, err)
		}
	}
	return nil
}

// grams lists the characters and pairs of a passage, without what it denies or tells of the past, and its denials.
func (p passage) grams() (out []string) {
	absent := p.covered(func(m mention) bool { return !m.Present() })
	for _, m := range p.mentions {
		if m.Negated {
			out = append(out, "denial", "no:"+m.Concept)
		}
	}
	previous := ""
	for i, r := range p.text {
		if absent[i] || !unicode.Is(unicode.Han, r) {
			previous = ""
			continue
		}
		out = append(out, string(r), previous+string(r))
		previous = string(r)
	}
	return out
}

func (a *assessment) features() []string {
	out := slices.Concat(a.names(), a.grams, a.breadth())
	// The same word weighs differently in these groups: 湿 in pregnancy, 软 of a child.
	for _, group := range []string{"pregnant", "child", "old"} {
		if !a.holds[group] {
			continue
		}
		for _, gram := range a.grams {
			if utf8.RuneCountInString(gram) == 1 {
				out = append(out, gram+group)
			}
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// breadth counts the specialties and urgent symptoms of a new complaint, since mild signs add up to danger.
func (a *assessment) breadth() (out []string) {
	if a.holds["stable"] {
		return nil
	}
	specialties, urgent := map[string]bool{}, 0
	for _, s := range a.Symptoms {
		if len(s.departments) > 0 {
			specialties[s.departments[0]] = true
			out = append(out, "specialties:"+strconv.Itoa(len(specialties)))
		}
		if s.urgency == Urgent {
			urgent++
			out = append(out, "urgent:"+strconv.Itoa(urgent))
		}
	}
	return out
}

// secondOpinion raises a result whose description resembles those of emergencies.
func (e *Engine) secondOpinion(a *assessment) {
	if len(a.grams) < minGrams || a.Urgency == Emergency {
		return
	}
	// ICD-10's chapter R holds symptoms, which explain nothing.
	explained := a.holds["stable"] || a.holds["well"] || a.holds["better"] ||
		slices.ContainsFunc(a.Conditions, func(c *Condition) bool {
			return c.urgency == Urgent && !strings.HasPrefix(c.Code, "R")
		})
	switch score := e.weights.score(a.features()); {
	case score >= overruleScore || score >= emergencyScore && !explained:
		a.raise(Emergency, generalFlag)
		a.doubt(Emergency, resemblesEmergency)
	case score >= selfCareScore && a.Urgency == SelfCare:
		a.doubt(Routine, notUnderstood)
	}
}
