package chart

import (
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Prescription is what is signed. Whatever changes it makes another revision, which nobody has signed yet.
type Prescription struct {
	Person    care.ID            `json:"person"`
	Site      protocol.Site      `json:"site"`
	By        care.ID            `json:"by"`
	Note      care.ID            `json:"note"` // the visit that it comes from
	At        time.Time          `json:"at"`   // its day
	Age       string             `json:"age"`  // in words: of infants months or days
	Diagnosis string             `json:"diagnosis"`
	Code      string             `json:"code,omitempty"` // ICD-10
	Lines     []PrescriptionLine `json:"lines,omitempty"`
	Formula   *HerbalFormula     `json:"formula,omitempty"` // of a herbal prescription, whose lines are its herbs
	PrescriptionTerms

	Reconciled bool `json:"reconciled,omitzero"` // its lines list what they overrule; without it, see PrescriberSaw

	Rest protocol.Rest `json:",unknown"`
}

func (p *Prescription) BelongsTo(id care.ID) care.Owner {
	return care.Owner{Site: p.Site, Author: p.By, With: SameID(KindPharmacyChoice, id)}
}

// Until is when the prescription expires.
func (p *Prescription) Until() time.Time {
	return care.StartOfDay(p.At).AddDate(0, 0, max(p.Valid, 1))
}

// PrescriptionLine is one medicine as it was called, packed and priced that day.
type PrescriptionLine struct {
	Dosage
	Name     string   `json:"name"` // generic
	Strength string   `json:"strength"`
	Unit     string   `json:"unit"`  // of the dose
	Packs    int      `json:"packs"` // that hold its quantity; see Pieces
	Fen      care.Fen `json:"fen"`   // of a pack
	Test     string   `json:"test,omitempty"`
	Heed     string   `json:"heed,omitempty"` // the doctor's words for the person
	From     care.ID  `json:"from,omitempty"` // the earlier prescription that it was taken from

	Group   int    `json:"group,omitzero"`    // 组号: lines of one group are mixed and given together
	Rate    int    `json:"rate,omitzero"`     // drops a minute; an intravenous line without it is a push
	Herb    bool   `json:"herb,omitzero"`     // a line of a Formula
	Prepare string `json:"prepare,omitempty"` // of a herb: 先煎, 后下

	PerPack int      `json:"perPack,omitzero"` // pieces in a pack; Read fills it in if it is not stored
	PerKg   care.Fen `json:"perKg,omitzero"`   // price of a herb, in place of Fen

	Pieces int    `json:"pieces,omitzero"` // its whole quantity, if that leaves a part of the last pack
	Piece  string `json:"piece,omitempty"` // 片, 支; likewise

	// Course says that the use ends with Days, as a hospital has advised, also of a medicine that is usually long-term.
	Course bool `json:"course,omitzero"`

	// Overrules has the space-separated IDs of the stops and other doses of the medicine that the prescriber was shown.
	Overrules string `json:"overrules,omitempty"`

	PackUnit string `json:"packUnit,omitempty"` // as the catalogue stated it; see chart.PackUnitOf
}

// EquivalentDose gives a liquid's dose as a volume if it is written as a mass, and the other way round.
func (l *PrescriptionLine) EquivalentDose() string { return l.FormatDose(l.equivalentOf) }

func (l *PrescriptionLine) equivalentOf(dose protocol.Decimal) string {
	switch mg, ml := DoseAmounts(dose, l.Unit, l.Strength); {
	case mg == 0 || ml == 0 || l.Unmeasured:
		return ""
	case strings.EqualFold(l.Unit, "ml"):
		return ShortNumber(mg) + " mg"
	default:
		return ShortNumber(ml) + " ml"
	}
}

// DosesADay is zero for a single dose, and for one that is not taken daily.
func (l *PrescriptionLine) DosesADay() float64 {
	if often, _ := FrequencyOf(l.Often); often.Days == 1 {
		return float64(often.Times)
	}
	return 0
}

func (l *PrescriptionLine) Overruled() (ids []care.ID) {
	for id := range strings.FieldsSeq(l.Overrules) {
		ids = append(ids, care.ID(id))
	}
	return ids
}

// PrescriptionTerms are the prescriber's statements that apply to all lines.
type PrescriptionTerms struct {
	Where    string  `json:"where,omitempty"`    // Here, Online
	Asked    bool    `json:"asked,omitzero"`     // about allergies, today
	Expects  string  `json:"expects,omitempty"`  // "pregnant", "nursing", "no"; empty: not answered here
	Valid    int     `json:"valid,omitzero"`     // days, from today on
	Urgent   bool    `json:"urgent,omitzero"`    // 急诊
	Why      string  `json:"why,omitempty"`      // more than usual is needed
	Guardian string  `json:"guardian,omitempty"` // who is with a small child
	With     care.ID `json:"with,omitempty"`     // the children's doctor who is there too

	Weight protocol.Decimal `json:"weight,omitempty" form:"kg"` // empty: the latest measurement counts
}

// HerbalFormula is what a herbal prescription (中药饮片处方) says of the whole. A line's dose is the grams in one 剂, and its
// packs are the grams of all of them.
type HerbalFormula struct {
	Doses     int    `json:"doses"`               // 剂数; one a day
	Portions  int    `json:"portions"`            // in which a day's decoction is taken
	Decoction string `json:"decoction"`           // 煎煮法
	Use       string `json:"use"`                 // 用药法
	Pattern   string `json:"pattern"`             // 证型
	Principle string `json:"principle,omitempty"` // 治法
	Advice    string `json:"advice,omitempty"`
}

// KindPharmacyChoice is the kind of medicationrequest.Choice. ID: the prescription's.
const KindPharmacyChoice protocol.Kind = "drug-choice"

// SameID gives a prescription and its state both to where it was written and to where it is collected.
func SameID(kind protocol.Kind, id care.ID) []protocol.Ref {
	return []protocol.Ref{{Kind: kind, ID: id}}
}

// PrescriptionKind declares prescriptions. A person decides between two edits. The prescription service adds the signings.
var (
	PrescriptionKind = care.Declare[Prescription](KindPrescription, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Decider: care.Doctor})
	PrescriptionsByPerson = PrescriptionKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
	PrescriptionsByBy     = PrescriptionKind.Index(protocol.Index{Name: "by", Fields: []string{"by"}, Time: "at"})
	AllPrescriptions      = PrescriptionKind.Index(protocol.Index{Name: "all", Time: "at"})
	PrescriptionsByRoute  = PrescriptionKind.Index(protocol.Index{Name: "route", Fields: []string{"lines[].route"}, Time: "at", Prefix: true})
)
