package chart

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/pinyin"
	"xiangyi/protocol/internal/drugsearch"
)

// MatchMedicines is SearchMedicines for a person who picks from the results. It also knows trade, old and spoken names.
// The medicine that the text names comes first, and those that only contain the text or that medicine come last.
func MatchMedicines(r protocol.Reader, text string) ([]care.Found[Medicine], error) {
	if pinyin.Normal(text) == "" {
		return nil, nil
	}
	indexed, err := care.IDs(r, MedicineQuery(text))
	if err != nil {
		return nil, err
	}
	all, err := care.All(r, MedicineKind, AllMedicines)
	if err != nil {
		return nil, err
	}
	query, matches := drugsearch.Parse(text), map[care.ID]drugsearch.Match{}
	wantsPlaster := slices.Contains([]string{"膏药", "gaoyao"}, pinyin.Normal(text))
	all = slices.DeleteFunc(all, func(f care.Found[Medicine]) bool {
		// 膏 alone may be an ointment or a syrup, and the form alone a transdermal patch.
		const patch = "65" // CV08.50.002
		plaster := wantsPlaster && f.Value.Form == patch && strings.Contains(f.Value.Generic, "膏")
		product := drugsearch.Product{Generic: f.Value.Generic, Trade: f.Value.Trade, Strength: f.Value.Strength}
		matches[f.Ref.ID] = query.Match(product, plaster || slices.Contains(indexed, f.Ref.ID))
		return !matches[f.Ref.ID].Found() || !f.Value.Usable(r.Now())
	})
	slices.SortFunc(all, func(a, b care.Found[Medicine]) int {
		return cmp.Or(matches[a.Ref.ID].Compare(matches[b.Ref.ID]), cmp.Compare(a.Ref.ID, b.Ref.ID))
	})
	return all[:min(len(all), mostMedicines)], nil
}
