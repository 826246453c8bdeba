package medicine

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol/cache"
	"xiangyi/protocol/care"
)

// drugIdentity is all that a drugSet reads of a drug, under one rule set.
type drugIdentity struct {
	rules                         *aid
	id                            care.ID
	generic, approval, substances string
}

// rulesByDrug saves testing every rule against every drug in each check, of which a visit's page makes several.
var rulesByDrug = cache.New(1<<20, 12*time.Hour, func(d drugIdentity, rules []int) int {
	return 256 + len(d.substances) + 8*cap(rules)
})

// rulesAbout lists, by index and in order, the rules whose first set selects a drug. The caller must not change the list.
func (a *aid) rulesAbout(d *drug) []int {
	var substances []string
	for _, s := range d.substances {
		substances = append(substances, s.Code+"\x00"+strings.Join(s.ATC, " ")+"\x00"+strings.Join(s.Names, " "))
	}
	key := drugIdentity{a, d.id, d.Generic, d.Approval, strings.Join(substances, "\x00")}
	about, known := rulesByDrug.Get(key)
	if known {
		return about
	}
	for i := range a.rules {
		if sets := a.rules[i].sets; len(sets) > 0 && sets[0].fits(d) {
			about = append(about, i)
		}
	}
	rulesByDrug.Set(key, about)
	return about
}

// rulesAboutAny is rulesAbout for all drugs of a course.
func (h *hearing) rulesAboutAny() (about []int) {
	for i := range h.drugs {
		about = append(about, h.rulesAbout(&h.drugs[i])...)
	}
	slices.Sort(about)
	return slices.Compact(about)
}
