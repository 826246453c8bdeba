package knowledge

import (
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
