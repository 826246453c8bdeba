package medicine

import (
	"slices"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/clinical"
)

// drugSet is one side of a rule's Drugs cell, or a named property.
type drugSet struct {
	all, herbal bool
	terms       clinical.DrugSet // substance codes and ATC prefixes
	names       []string         // parts of a generic name
	products    []care.ID
	include     []*drugSet
	exclude     *drugSet
}

// termMarks folds the punctuation of a Chinese keyboard.
var termMarks = strings.NewReplacer(
	"＋", "+", "，", ",", "、", ",", "：", ":", "＜", "<", "＞", ">", "≥", ">=", "≤", "<=", "？", "?", "；", " ", ";", " ",
)

// parseDrugs returns the first word that it does not know, if any.
func (ref *reference) parseDrugs(text string) (set *drugSet, unknown string) {
	set = &drugSet{}
	for _, word := range strings.Fields(strings.ReplaceAll(text, ",", " ")) {
		into := set
		term, excluded := strings.CutPrefix(word, "-")
		if excluded {
			if set.exclude == nil {
				set.exclude = &drugSet{}
			}
			into = set.exclude
		}
		if !ref.addDrugs(into, term) {
			return set, word
		}
	}
	return set, ""
}

func (ref *reference) addDrugs(set *drugSet, term string) bool {
	kind, value, _ := strings.Cut(term, ":")
	switch {
	case term == "*":
		set.all = true
	case term == "herbal":
		set.herbal = true
	case ref.sets[term] != nil:
		set.include = append(set.include, ref.sets[term])
	case kind == "name" && value != "":
		set.names = append(set.names, value)
	case kind == "product" && plainID.MatchString(value):
		set.products = append(set.products, care.ID(value))
	case class.MatchString(term), len(term) == 1 && term >= "A" && term <= "V", len(ref.Substance(term).Names) > 0:
		set.terms = append(set.terms, term)
	default:
		// A compound would put the rule on each of its ingredients, which is not what its author means.
		codes := ref.Ingredient(term)
		if len(codes) == 0 || len(codes) > 1 && !ref.IsPatent(codes[0]) {
			return false
		}
		set.terms = append(set.terms, codes[0])
	}
	return true
}

func (s *drugSet) empty() bool {
	return !s.all && !s.herbal && len(s.terms)+len(s.names)+len(s.products)+len(s.include) == 0
}

// hasProduct reports whether the set selects a drug as a whole, whatever it contains.
func (s *drugSet) hasProduct(d *drug) bool {
	if s == nil {
		return false
	}
	return (slices.Contains(s.products, d.id) || s.herbal && strings.Contains(d.Approval, "Z") ||
		slices.ContainsFunc(s.names, d.nameHas) ||
		slices.ContainsFunc(s.include, func(t *drugSet) bool { return t.hasProduct(d) })) && !s.exclude.hasProduct(d)
}

func (d *drug) nameHas(part string) bool {
	return strings.Contains(d.Generic, part) || strings.Contains(d.folded, part)
}

// has reports whether the set selects one substance of a drug.
func (s *drugSet) has(d *drug, substance clinical.Substance) bool {
	if s == nil {
		return false
	}
	selected := s.all && (!isStandIn(substance) || len(d.substances) == 1) || s.terms.Contains(substance) ||
		s.herbal && isHerb(substance) ||
		slices.ContainsFunc(s.include, func(t *drugSet) bool { return t.has(d, substance) })
	return selected && !s.exclude.has(d, substance) && !s.exclude.hasProduct(d)
}

func isHerb(s clinical.Substance) bool { return len(s.Names) > 0 && len(s.ATC) == 0 }

// isStandIn reports whether s is only the ATC code of a catalogue entry.
func isStandIn(s clinical.Substance) bool { return len(s.Names) == 0 && len(s.ATC) > 0 }

// selects lists what the set finds in a drug: substance codes, and "" for the product itself or its ATC group.
func (s *drugSet) selects(d *drug) (codes []string) {
	if s.hasProduct(d) {
		codes = append(codes, "")
	}
	for _, substance := range d.substances {
		switch {
		case !s.has(d, substance):
		case substance.IsGroup():
			codes = append(codes, "")
		default:
			codes = append(codes, substance.Code)
		}
	}
	return codes
}

func (s *drugSet) fits(d *drug) bool { return len(s.selects(d)) > 0 }

// covers reports whether the set has the product, or everything in it.
func (s *drugSet) covers(d *drug) bool {
	outside := func(t clinical.Substance) bool { return !isStandIn(t) && !s.has(d, t) }
	return s.hasProduct(d) || s.fits(d) && !slices.ContainsFunc(d.substances, outside)
}

// spell lists a set by name.
func (ref *reference) spell(s *drugSet) string {
	names := slices.DeleteFunc(ref.members(s), func(name string) bool { return name == "" })
	slices.Sort(names)
	text := strings.Join(slices.Compact(names), "、")
	if s.exclude != nil && (s.all || s.herbal) {
		text += strings.Replace(ref.phraseOf("except"), "#", ref.spell(s.exclude), 1)
	}
	return text
}

func (ref *reference) members(s *drugSet) (names []string) {
	if s == nil {
		return nil
	}
	if s.all {
		names = append(names, ref.phraseOf("*"))
	}
	if s.herbal {
		names = append(names, ref.phraseOf("herbal"))
	}
	for _, name := range s.names {
		names = append(names, strings.Replace(ref.phraseOf("name"), "#", name, 1))
	}
	for _, id := range s.products {
		names = append(names, strings.Replace(ref.phraseOf("product"), "#", string(id), 1))
	}
	for _, term := range s.terms {
		names = append(names, ref.termMembers(term)...)
	}
	for _, t := range s.include {
		names = append(names, ref.members(t)...)
	}
	excluded := ref.members(s.exclude)
	return slices.DeleteFunc(names, func(name string) bool { return slices.Contains(excluded, name) })
}

// termMembers saves the scan of all substances for each term of each rule. Terms that select nothing are not kept, so
// the substance table bounds the cache.
func (ref *reference) termMembers(term string) []string {
	if names, cached := ref.memberCache.Load(term); cached {
		return names.([]string)
	}
	names := ref.Members(clinical.DrugSet{term})
	if len(names) > 0 {
		ref.memberCache.Store(term, names)
	}
	return names
}
