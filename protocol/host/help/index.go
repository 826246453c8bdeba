package help

import (
	"io/fs"
	"maps"
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol/care"
)

// commonGuide is the guide for all staff, and for somebody who has not signed in.
const commonGuide = "guides/staff.md"

// directive matches the comments by which a guide declares its readers, below its title, and the pages that a section
// describes, below that section's heading. After "=>" stands a section of the runbook that describes them instead:
//
//	<!-- roles: security auditor -->
//	<!-- pages: /audit /identity/person/*/edit -->
//	<!-- pages: /fleet => runbook/upgrade.md#anchor -->
//
// A page also stands for the pages below it, except for "/". A star stands for one path segment. A guide without roles
// covers a topic that several roles share.
var directive = regexp.MustCompile(`^<!-- (roles|pages): (.+?)(?: => (\S+))? -->$`)

// Section is a place in the manual. Without an Anchor it is the top of the file.
type Section struct {
	File   string // "guides/finance.md"
	Anchor string
}

// Index maps roles and pages to the sections of the guides.
type Index struct {
	guides  map[care.Role]string
	entries []entry
}

type entry struct {
	page    string
	guide   string // that declares it
	section Section
}

// ReadIndex collects the directives of all guides.
func ReadIndex(manual fs.FS) (*Index, error) {
	names, err := fs.Glob(manual, "guides/*.md")
	if err != nil {
		return nil, err
	}
	index := &Index{guides: map[care.Role]string{}}
	for _, name := range names {
		doc, err := parse(manual, name)
		if err != nil {
			return nil, err
		}
		for anchor, comment := range doc.comments() {
			index.add(Section{name, anchor}, comment)
		}
	}
	return index, nil
}

func (x *Index) add(at Section, comment string) {
	match := directive.FindStringSubmatch(comment)
	if match == nil {
		return
	}
	kind, values, elsewhere := match[1], match[2], match[3]
	section := at
	if elsewhere != "" {
		section.File, section.Anchor, _ = strings.Cut(elsewhere, "#")
	}
	for value := range strings.FieldsSeq(values) {
		if kind == "roles" {
			x.guides[care.Role(value)] = at.File
		} else {
			x.entries = append(x.entries, entry{value, at.File, section})
		}
	}
}

// Guide is the file that a role reads first.
func (x *Index) Guide(role care.Role) string {
	if name, ok := x.guides[role]; ok {
		return name
	}
	return commonGuide
}

// Find returns the section about the page at a path, or the top of the role's guide if no guide describes the page.
func (x *Index) Find(role care.Role, path string) Section {
	if e, ok := x.match(role, path); ok {
		return e.section
	}
	return Section{File: x.Guide(role)}
}

// match prefers the role's own and the shared guides to those of other roles, then the most specific page, and then
// the role's own guide.
func (x *Index) match(role care.Role, path string) (entry, bool) {
	own := x.Guide(role)
	rank := func(e entry) []int {
		r := []int{0, strings.Count(e.page, "/"), 0}
		if e.guide == own || x.isShared(e.guide) {
			r[0] = 1
		}
		if e.guide == own {
			r[2] = 1
		}
		return r
	}
	matches := slices.DeleteFunc(slices.Clone(x.entries), func(e entry) bool { return !covers(e.page, path) })
	if len(matches) == 0 {
		return entry{}, false
	}
	return slices.MaxFunc(matches, func(a, b entry) int { return slices.Compare(rank(a), rank(b)) }), true
}

func (x *Index) isShared(guide string) bool {
	return !slices.Contains(slices.Collect(maps.Values(x.guides)), guide)
}

// covers reports whether a directive's page is at or above a path.
func covers(page, path string) bool {
	want, got := strings.Split(page, "/"), strings.Split(path, "/")
	if len(got) < len(want) {
		return false
	}
	return slices.EqualFunc(want, got[:len(want)], func(w, g string) bool { return w == g || w == "*" })
}
