package knowledge

import (
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol/clinical"
	"xiangyi/protocol/triage"
)

// groupLabels name the groups of the danger screen in Article.Groups.
var groupLabels = map[triage.Group]string{
	triage.Adult: "成人", triage.Child: "儿童", triage.Infant: "婴儿", triage.Maternal: "孕产妇",
}

var groupWords = vocabulary("groups.txt")

func unknownGroup(label string) bool {
	return !slices.ContainsFunc(triage.Groups(), func(g triage.Group) bool { return groupLabels[g] == label })
}

// WrittenFor lists the groups that the article's home care is for. Without a declaration, a starter article's steps
// keep the starter's groups, and any other article is for its Audience or else for adults.
func (a *Article) WrittenFor() []triage.Group {
	labels := a.Groups
	if labels == "" {
		labels = a.starter().Groups
	}
	switch audience := TraitOf(a.Audience).Code; {
	case labels != "":
		return slices.DeleteFunc(triage.Groups(), func(g triage.Group) bool { return !strings.Contains(labels, groupLabels[g]) })
	case audience == Child:
		return []triage.Group{triage.Child}
	case audience == Pregnant:
		return []triage.Group{triage.Maternal}
	}
	return []triage.Group{triage.Adult}
}

// starter is the starter article with the same ID and steps, or the zero value.
func (a *Article) starter() Article {
	for _, s := range Starters() {
		if s.ID == a.ID && s.Steps == a.Steps {
			return s
		}
	}
	return Article{}
}

// Fits reports whether the article may be offered for a patient of the group. For an unknown group it may, beside
// WrittenFor.
func (a *Article) Fits(g triage.Group) bool { return g == "" || slices.Contains(a.WrittenFor(), g) }

// GroupIn is the patient's group as far as a question tells it, or "". Pregnancy comes first, since a mother calls her
// unborn child 宝宝.
func GroupIn(question string) triage.Group {
	traits, named := ReadCues(question).Traits, concepts(groupWords(), clinical.FoldText(question))
	switch {
	case slices.Contains(traits, Pregnant):
		return triage.Maternal
	case slices.Contains(named, string(triage.Infant)):
		return triage.Infant
	case slices.Contains(traits, Child), slices.Contains(named, string(triage.Child)):
		return triage.Child
	case slices.Contains(named, string(triage.Maternal)):
		return triage.Maternal
	}
	return ""
}

var (
	statedAge     = regexp.MustCompile(`(\d+|[一两二三四五六七八九十]+|半)(?:多|周)?(岁|个[多半]?月)`)
	statedAllergy = regexp.MustCompile(`([^,。;?!]*过敏)([^,。;?!]?)`)
	// askedAllergy asks about an allergy, or denies it.
	askedAllergy = regexp.MustCompile(`(会|不|没有?|怕|容易|抗)过敏.?$|过敏[吗不么药]$`)
)

// StatedAge is the first age that a question gives, in months. Years come first, since months can be a duration.
func StatedAge(question string) (months int, stated bool) {
	for _, m := range statedAge.FindAllStringSubmatch(clinical.FoldText(question), -1) {
		if m[2] == "岁" {
			return int(12 * count(m[1])), true
		}
		if !stated {
			months, stated = int(count(m[1])), true
		}
	}
	return months, stated
}

// StatedAllergies gives each clause that tells of an allergy, without the medicine that it goes on to ask about.
func StatedAllergies(question string) (out []string) {
	for _, m := range statedAllergy.FindAllStringSubmatch(clinical.FoldText(question), -1) {
		if !askedAllergy.MatchString(m[0]) {
			out = append(out, m[1])
		}
	}
	return out
}
