package chart

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/pinyin"
)

// KindMedicine is the kind of the county's medicines. The medicine service owns it; who prescribes, dispenses and reminds reads it.
const KindMedicine protocol.Kind = "medicine"

// Medicine is one that may be prescribed in the county, in one form, strength and pack. ID: short and stable, as the county keeps its list.
// Amounts of what is taken are in Unit; Each says how many of them a piece has.
type Medicine struct {
	Generic     string             `json:"generic"`         // 通用名, with its form
	Trade       string             `json:"trade,omitempty"` // 商品名
	Form        string             `json:"form"`            // CV08.50.002, see Forms
	Strength    string             `json:"strength"`        // 规格, as printed on the pack
	Unit        string             `json:"unit"`            // of a dose: mg, g, ml, IU
	Piece       string             `json:"piece"`           // what people take: 片, 粒, 袋, 支
	Each        protocol.Decimal   `json:"each"`            // units in a piece
	Pack        int                `json:"pack"`            // pieces in a pack
	Approval    string             `json:"approval"`        // 国药准字
	Maker       string             `json:"maker,omitempty"`
	Ingredients []string           `json:"ingredients"`          // substance codes of package clinical; unknown ones by name
	Group       string             `json:"group,omitempty"`      // ATC, as far as it is known: C08CA01
	Special     string             `json:"special,omitempty"`    // see SpecialMedicines
	Antibiotic  string             `json:"antibiotic,omitempty"` // see AntibioticLevels
	SkinTest    bool               `json:"skinTest,omitzero"`    // a skin test comes before the first dose
	Routes      []string           `json:"routes"`               // CV06.00.102, the usual one first; none: unknown
	Usual       protocol.Decimal   `json:"usual"`                // single dose of an adult; none: unknown
	Often       string             `json:"often"`                // how often that, see Frequencies
	Most        protocol.Decimal   `json:"most,omitempty"`       // on one day, for an adult; none: nobody said
	Fen         care.Fen           `json:"fen"`                  // of a pack
	Leaflet     Leaflet            `json:"leaflet,omitzero"`
	Keys        []string           `json:"keys,omitempty"` // search keys of the names (pinyin)
	Version     int                `json:"version"`        // 1, 2, 3: each was reviewed by somebody else than its writer
	By          care.ID            `json:"by"`             // who reviewed it, or withdrew it
	At          time.Time          `json:"at"`
	Withdrawn   *MedicineWithdrawn `json:"withdrawn,omitzero"`

	PackUnit string `json:"packUnit,omitempty"` // one of PackUnits; read it through PackedIn
	Split    string `json:"split,omitempty"`    // SplitYes or SplitNo; empty: by form, see Splittable
	Supply   string `json:"supply,omitempty"`   // of SupplyClasses; empty: not stated
	Loosened string `json:"loosened,omitempty"` // why the entry is less strict than its substance demands

	InsuranceCode string `json:"insuranceCode,omitempty"` // from the hospital's list; a mapping of the payment service overrules it

	// Of a herb. Fen is PerKg for one gram, rounded down.
	PerKg        care.Fen         `json:"perKg,omitzero"`         // zero: Fen is exact
	Handling     string           `json:"handling,omitempty"`     // that its line must state, such as 先煎; empty: as the substance demands
	Counted      string           `json:"counted,omitempty"`      // what it may be counted in: 片, 枚
	CountedGrams protocol.Decimal `json:"countedGrams,omitempty"` // the weight of one of those

	Rest protocol.Rest `json:",unknown"`
}

// ProductEdits: a product is approved as a whole, so only its forms merge by field. Their "price" is in yuan a pack.
var ProductEdits = care.MergeRules{
	Whole:    true,
	Together: [][]string{{"strength", "unit", "piece", "each", "usual", "most"}, {"pack", "price"}},
}

var (
	MedicineKind = care.Declare[Medicine](KindMedicine, protocol.ClassPublic, protocol.RetainClinical,
		care.Kind{Edits: ProductEdits, Decider: care.Pharmacist})
	AllMedicines        = MedicineKind.Index(protocol.Index{Name: "all"})
	MedicinesByKeys     = MedicineKind.Index(protocol.Index{Name: "keys", Fields: []string{"keys[]"}, Prefix: true})
	MedicinesByRecalled = MedicineKind.Index(protocol.Index{Name: "recalled", Fields: []string{"withdrawn.recall"}, Time: "withdrawn.from"})
)

// Leaflet is what the person reads, in plain words.
type Leaflet struct {
	For  string `json:"for"`  // what it is for
	How  string `json:"how"`  // how it is taken
	Heed string `json:"heed"` // what to look out for, and when to see the doctor
}

// MedicineWithdrawn says from which day on (yyyy-mm-dd, that day included) a medicine is not used, and why. A recall is also about packs that people have at home.
type MedicineWithdrawn struct {
	From   string `json:"from"`
	Why    string `json:"why"`
	Recall bool   `json:"recall,omitzero"`
}

// Usable reports whether it may be prescribed and handed out at a time.
func (m *Medicine) Usable(at time.Time) bool {
	return m.Withdrawn == nil || at.In(care.Zone).Format(time.DateOnly) < m.Withdrawn.From
}

// FindMedicine gives a medicine, also one that is withdrawn (Usable tells); false: the county has none of this name. Of several heads a withdrawal wins.
func FindMedicine(r protocol.Reader, id care.ID) (m Medicine, found bool, err error) {
	if !id.Valid() {
		return m, false, nil
	}
	rec, err := r.Get(MedicineKind.Ref(id))
	if errors.Is(err, protocol.ErrNotFound) {
		return m, false, nil
	}
	if err != nil {
		return m, false, err
	}
	for i := range rec.Heads {
		var head Medicine
		if err := rec.Heads[i].Decode(&head); err != nil {
			return m, false, err
		}
		if i == 0 || m.Withdrawn == nil && head.Withdrawn != nil {
			m = head
		}
	}
	return m, true, nil
}

// mostMedicines is how many a search opens.
const mostMedicines = 50

// indexedRunes is how much of a key an index of prefixes knows (protocol.Index). A name with a digit or letter in it,
// such as 维生素C注射液, is keyed in pinyin and soon longer.
const indexedRunes = 12

// MedicineQuery finds the medicines, also withdrawn ones, with a name that begins like a text, as far as the index knows.
func MedicineQuery(text string) protocol.Query {
	key := []rune(pinyin.Normal(text))
	return MedicinesByKeys.Where(string(key[:min(len(key), indexedRunes)]))
}

// SearchMedicines finds those that may be used now by how one of their names begins, in characters, pinyin or initials: the shortest name first.
func SearchMedicines(r protocol.Reader, text string) ([]care.Found[Medicine], error) {
	key := pinyin.Normal(text)
	if key == "" {
		return nil, nil
	}
	today := care.Midnight(r)
	// Another letter narrows the list.
	found, _, err := care.ListWhere(r, MedicineKind, MedicineQuery(text), mostMedicines, "", func(m *Medicine) bool {
		begins := slices.ContainsFunc(m.Keys, func(k string) bool { return strings.HasPrefix(k, key) })
		return begins && m.Usable(today)
	})
	slices.SortStableFunc(found, func(a, b care.Found[Medicine]) int {
		return cmp.Or(len(a.Value.Generic)-len(b.Value.Generic), cmp.Compare(a.Value.Generic, b.Value.Generic), cmp.Compare(a.Ref.ID, b.Ref.ID))
	})
	return found, err
}
