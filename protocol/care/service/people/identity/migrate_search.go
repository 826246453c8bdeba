package identity

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/normal"
	"xiangyi/protocol/codec/pinyin"
)

// findUnindexed reads one station's residents when the indexes found nobody. Records of early releases have no
// keys for the later parts of a name, and may hold a household number in mixed widths.
func findUnindexed(r protocol.Reader, s Search) ([]care.Found[care.Person], error) {
	typed := normal.Text(s.Q)
	if len(typed) < 2 {
		return nil, nil
	}
	home := string(cmp.Or(s.Home, r.Site()))
	q := care.ResidentsByHome.Where(home)
	found, err := care.All(r, care.ResidentKind, q)
	matches := func(part string) bool { return care.NameKey(typed) != "" && pinyin.Matches(part, typed) }
	found = slices.DeleteFunc(found, func(f care.Found[care.Person]) bool {
		parts := care.NameParts(f.Value.Name)
		named := len(parts) > 1 && slices.ContainsFunc(parts[1:], matches)
		return !s.fits(&f.Value) || !named && !strings.EqualFold(normal.Text(f.Value.Household), typed)
	})
	return found[:min(len(found), mostFound)], err
}
