package chart

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/drugspec"
)

var (
	namePercent  = regexp.MustCompile(`^[\d.]+%`)
	nameExtras   = regexp.MustCompile(`^[\d.]+%|[(\[【][^)\]】]*[)\]】]`)
	companyWords = regexp.MustCompile(`集团|股份|有限|责任|公司|药业|制药|[省市()]`)
)

// FindProduct finds the one usable entry that a row of a list names. The name may carry a list's marks, a percentage
// and a brand in brackets. Specification and maker may be empty, and the maker may be abbreviated. A herb has one entry
// whoever makes it. A refusal is on the field name, specification or maker.
func FindProduct(r protocol.Reader, name, specification, maker string) (none care.Found[Medicine], _ error) {
	row := productRow{nameKey(name), ProductKey(maker), drugspec.Parse(specification)}
	found, err := SearchMedicines(r, row.name)
	if err != nil {
		return none, err
	}
	if one, err := row.match(found); err == nil {
		return one, nil
	}
	// The search keys lack other spellings, and an entry with many keys may lack that of its trade name.
	found, err = row.resembling(r)
	if err != nil {
		return none, err
	}
	return row.match(found)
}

// resembling reads the usable entries of the whole catalogue whose name is like the row's.
func (p productRow) resembling(r protocol.Reader) (found []care.Found[Medicine], _ error) {
	names, err := catalogueNames(r)
	if err != nil {
		return nil, err
	}
	stem := nameStem(p.name)
	for _, name := range names {
		if !name.resembles(p.name, stem) {
			continue
		}
		m, rec, err := care.Read(r, MedicineKind, name.id)
		if err != nil {
			return nil, err
		}
		if m.Usable(r.Now()) {
			found = append(found, care.Found[Medicine]{Record: rec, Value: m})
		}
	}
	return found, nil
}

// foldedName is an entry's names as they are compared with a row's.
type foldedName struct {
	id          care.ID
	stem, trade string
}

func foldName(id care.ID, m *Medicine) foldedName {
	return foldedName{id: id, stem: nameStem(nameKey(m.Generic)), trade: nameKey(m.Trade)}
}

func (n foldedName) resembles(name, stem string) bool { return n.trade == name || n.stem == stem }

type catalogueNamesKey struct{}

// catalogueNames is derived, so that a list with many unknown rows decodes the catalogue once.
func catalogueNames(r protocol.Reader) ([]foldedName, error) {
	const nameBytes = 128 // an estimate
	size := func(names []foldedName) int { return nameBytes * len(names) }
	return care.Derived(r, catalogueNamesKey{}, size, func(r protocol.Reader) (names []foldedName, _ error) {
		for f, err := range care.Each(r, MedicineKind, AllMedicines) {
			if err != nil {
				return nil, err
			}
			names = append(names, foldName(f.Ref.ID, &f.Value))
		}
		return names, nil
	})
}

func nameStem(key string) string { return nameExtras.ReplaceAllString(key, "") }

func nameKey(name string) string { return ProductKey(drugspec.CleanName(name)) }

// productRow is a product as a list writes it, with name and maker folded.
type productRow struct {
	name, maker string
	spec        drugspec.Spec
}

// match narrows the entries by one property after another. A property that none has is skipped, so that the refusal
// can name the nearest entry.
func (p productRow) match(found []care.Found[Medicine]) (none care.Found[Medicine], _ error) {
	narrow := func(fits func(*Medicine) bool) bool {
		kept := slices.DeleteFunc(slices.Clone(found), func(f care.Found[Medicine]) bool { return !fits(&f.Value) })
		if len(kept) > 0 {
			found = kept
		}
		return len(kept) > 0
	}
	if p.name == "" || !narrow(p.resembles) {
		return none, protocol.Refuse("product-unknown", "药品目录里没有这个名称，或尚未启用。请写通用名，或请县药师加入目录").OnField("name")
	}
	sameName := narrow(p.sameName)
	sameStrength := narrow(p.sameStrength)
	samePack := narrow(func(m *Medicine) bool { return m.hasPack(p.spec.Count) })
	exactMaker := func(m *Medicine) bool { return ProductKey(m.Maker) == p.maker }
	sameMaker := p.maker == "" || narrow(exactMaker) || narrow(p.sameMaker)

	m := &found[0].Value
	nearest := strings.TrimSpace(fmt.Sprintf("%s %s*%d%s %s", m.Generic, m.Strength, m.Pack, m.Piece, m.Maker))
	differs := protocol.Refuse("product-unknown", "与药品目录不符，最接近的是“%s”。是同一产品的，请照目录改写；不是的，请县药师先加入目录", nearest)
	switch {
	case !sameName:
		return none, differs.OnField("name")
	case !sameStrength, !samePack:
		return none, differs.OnField("specification")
	case !sameMaker:
		return none, differs.OnField("maker")
	case len(found) > 1:
		return none, protocol.Refuse("product-ambiguous", "药品目录里有几种同名药品，请写全规格、包装和生产企业").OnField("specification")
	}
	return found[0], nil
}

// resembles ignores percentages and brackets.
func (p productRow) resembles(m *Medicine) bool {
	return foldName("", m).resembles(p.name, nameStem(p.name))
}

// sameName accepts only a known brand in brackets, because (Ⅱ) or (无糖型) names another product.
func (p productRow) sameName(m *Medicine) bool {
	generic, trade := namePercent.ReplaceAllString(nameKey(m.Generic), ""), nameKey(m.Trade)
	before, after, hasGeneric := strings.Cut(namePercent.ReplaceAllString(p.name, ""), generic)
	brand := strings.Trim(before+after, "()[]【】")
	namesMaker := len(brand) > len("iii") && strings.Contains(ProductKey(m.Maker), brand)
	isAlias := func(a clinical.DrugAlias) bool {
		return slices.ContainsFunc(a.Generics, func(g string) bool {
			spells := func(name string) bool { return strings.EqualFold(strings.TrimSuffix(name, g), brand) }
			return strings.Contains(m.Generic, g) && slices.ContainsFunc(a.Names, spells)
		})
	}
	ownBrand := brand == "" || brand == trade || namesMaker
	knownBrand := ownBrand || trade == "" && slices.ContainsFunc(clinical.Drugs().Aliases(), isAlias)
	return p.name == trade || hasGeneric && knownBrand
}

// sameStrength reads a percentage in a name as part of the strength.
func (p productRow) sameStrength(m *Medicine) bool {
	written, listed := namePercent.FindString(p.name), namePercent.FindString(nameKey(m.Generic))
	samePercent := written == listed || p.name == nameKey(m.Trade)
	a, b := written+":"+p.spec.Strength, listed+":"+m.Strength
	sameContent := strings.Contains(a+b, "%") && solutionKey(a) == solutionKey(b)
	return samePercent && m.hasStrength(p.spec.Strength) || sameContent
}

// solutionKey is equal for 250ml:2.25g and 0.9%:250ml. A percentage is grams in 100 ml or 100 g of the first amount.
func solutionKey(strength string) string {
	amounts, whole := drugspec.Amounts(strength)
	total := slices.IndexFunc(amounts, func(a drugspec.Amount) bool { return a.Unit == "ml" || a.Unit == "mg" })
	if !whole || total < 0 {
		return strength
	}
	mgPerPercent := amounts[total].Value * map[string]float64{"ml": 10, "mg": 0.01}[amounts[total].Unit]
	var parts []string
	for _, a := range amounts {
		if a.Unit == "%" {
			a = drugspec.Amount{Value: a.Value * mgPerPercent, Unit: "mg"}
		}
		parts = append(parts, fmt.Sprintf("%.9g%s", a.Value, a.Unit))
	}
	slices.Sort(parts)
	return strings.Join(slices.Compact(parts), ":")
}

// sameMaker accepts a part of the name, and the name without its region and legal form: 石药欧意, 罗欣制药.
func (p productRow) sameMaker(m *Medicine) bool {
	listed := ProductKey(m.Maker)
	a, b := companyWords.ReplaceAllString(listed, ""), companyWords.ReplaceAllString(p.maker, "")
	sameCore := a != "" && b != "" && (strings.HasSuffix(a, b) || strings.HasSuffix(b, a))
	return m.Herb() || strings.Contains(listed, p.maker) || strings.Contains(p.maker, listed) || sameCore
}
