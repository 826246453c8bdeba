package triage

import (
	"cmp"
	"maps"
	"slices"
	"strings"
)

// Codes of the departments that the ranking treats specially.
const (
	GeneralPractice     = "02"
	EmergencyDepartment = "20"
	internalMedicine    = "03"
	orthopaedics        = "04.03"
	womensHealth        = "05"
	obstetrics          = "05.02"
	paediatrics         = "07"
	dermatology         = "13"
)

const (
	maxDepartments  = 5
	conditionWeight = 3   // against 1 for a symptom
	siteWeight      = 0.6 // of a body site that was only named
)

type department struct {
	code  string
	name  Text
	sites rule
}

// Department returns the name for a 诊疗科目 code, empty if the tables do not use it.
func (e *Engine) Department(code string) Text {
	for _, d := range e.departments {
		if d.code == code {
			return d.name
		}
	}
	return Text{}
}

// rankDepartments lets every finding vote, and every site, disease and medicine that the case names. A finding's vote
// doubles with each level of urgency, and any vote falls along its list.
func (e *Engine) rankDepartments(a *assessment, c Case) []string {
	score := map[string]float64{}
	vote := func(codes []string, weight float64) {
		for i, code := range codes {
			if a.holds["child"] && (code == GeneralPractice || strings.HasPrefix(code, internalMedicine)) {
				code = paediatrics
			}
			if !a.holds["male"] || !strings.HasPrefix(code, womensHealth) {
				score[code] += weight / float64(i+1)
			}
		}
	}
	for i, x := range a.Conditions {
		if x.urgency == SelfCare && a.Urgency != SelfCare {
			break
		}
		vote(x.departments, float64(int(conditionWeight)<<x.urgency.Rank())/float64(i+1))
	}
	for _, s := range a.Symptoms {
		vote(s.departments, float64(int(1)<<s.urgency.Rank()))
	}
	voteSite := func(codes []string, weight float64) {
		if a.onlySkin() { // a rash on the back says nothing about the spine
			codes = slices.DeleteFunc(slices.Clone(codes), func(code string) bool { return code == orthopaedics })
		}
		vote(codes, weight)
	}
	for _, d := range e.departments {
		if d.sites.holds(a.facts) {
			voteSite([]string{d.code}, siteWeight)
		}
	}
	byFindings := rankByScore(score)
	e.voteCues(strings.Join(append([]string{c.Text, c.BodyPart}, c.Phrases...), "。"), vote, voteSite)
	ranked := rankByScore(score)
	promote := func(when bool, code string, place int) {
		if at := slices.Index(ranked, code); when && (at < 0 || at > place) {
			ranked = slices.DeleteFunc(ranked, func(other string) bool { return other == code })
			ranked = slices.Insert(ranked, min(place, len(ranked)), code)
		}
	}
	if len(a.Conditions) > 0 && len(byFindings) > 0 { // a word said in passing does not outvote a danger
		promote(a.Urgency.Rank() >= Urgent.Rank(), byFindings[0], 0)
	}
	if codes := a.syndromeDepartments(); len(codes) > 0 && score[codes[0]] > 0 {
		promote(!slices.Contains(codes, ranked[0]), codes[0], 0)
	}
	promote(a.Urgency == SelfCare || len(ranked) == 0, GeneralPractice, 0)
	promote(a.holds["child"], paediatrics, 1)
	promote(a.holds["pregnant"], obstetrics, 1)
	promote(a.Urgency == Emergency, EmergencyDepartment, 0)
	promote(a.Urgency == Urgent, EmergencyDepartment, maxDepartments-2)
	promote(a.Urgency != Emergency, GeneralPractice, maxDepartments-1)
	return ranked[:min(len(ranked), maxDepartments)]
}

// syndromeDepartments are those of a routine result's first condition, if it explains several symptoms together. One of
// those could otherwise outvote it, by counting again as a site, a word and a lesser condition. A condition that rests
// on one symptom is wrong too often to lead.
func (a *assessment) syndromeDepartments() []string {
	if a.Urgency != Routine || len(a.Conditions) == 0 {
		return nil
	}
	evidence, _ := a.Conditions[0].when.match(a.facts)
	explained := 0
	for _, s := range a.Symptoms {
		if slices.Contains(evidence, s.ID) {
			explained++
		}
	}
	if explained < 2 {
		return nil
	}
	return a.Conditions[0].departments
}

// onlySkin reports whether there are symptoms, and each is first of all a matter for dermatology.
func (a *assessment) onlySkin() bool {
	other := func(s *Symptom) bool { return slices.Index(s.departments, dermatology) != 0 }
	return len(a.Symptoms) > 0 && !slices.ContainsFunc(a.Symptoms, other)
}

func rankByScore(score map[string]float64) []string {
	return slices.SortedFunc(maps.Keys(score), func(x, y string) int {
		return cmp.Or(cmp.Compare(score[y], score[x]), cmp.Compare(x, y))
	})
}
