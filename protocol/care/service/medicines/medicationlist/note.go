package medicationlist

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/internal/offlineform"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/internal/drugsearch"
)

// Noted is the input of taking.note: what somebody takes that was not handed out here.
type Noted struct {
	Person care.ID          `json:"person"`
	Name   string           `json:"name"` // how the medicine's name begins
	Dose   protocol.Decimal `json:"dose,omitempty"`
	Often  string           `json:"often"`
	Days   int              `json:"days,omitzero"` // none: for good

	Unit    string `json:"unit,omitempty"`   // of Dose; empty: the catalogue's, or else mg
	Outside bool   `json:"outside,omitzero"` // record the name as written, even if nothing is known of it
}

const maxName = 60 // characters

// Subject implements care.Subjected.
func (in Noted) Subject() care.ID { return in.Person }

const mostDays = 366

// Check implements care.Checked.
func (in Noted) Check() error {
	switch {
	case strings.TrimSpace(in.Name) == "":
		return protocol.Refuse("medicine-missing", "请写药名").OnField("name")
	case len([]rune(in.Name)) > maxName:
		return protocol.Refuse("name-long", "药名请写在 60 字以内").OnField("name")
	case in.Unit != "" && !slices.Contains(handover.DoseUnits, in.Unit):
		return protocol.Refuse("unit-unknown", "请选择剂量单位").OnField("unit")
	case in.bareName():
		return nil
	}
	return checkDosage(in.Dose, in.Often, in.Days)
}

func (in Noted) bareName() bool { return in.Outside && in.Dose == "" && in.Often == "" && in.Days == 0 }

// report states a medicine without directions as the patient's own account. That counts in the checks, and replaces no
// order. A long-term medicine that is in use needs none.
func (in Noted) report(d *care.Deed) error {
	use, err := chart.MedicineUse(d, &chart.MedicationStatement{Person: in.Person, Name: strings.TrimSpace(in.Name)})
	if err != nil {
		return err
	}
	s, err := chart.SummaryOf(d, in.Person, summary.Medicine)
	if err != nil {
		return err
	}
	if e, _ := s.Find(summary.Medicine, use.Key); e.Holds() && e.Order.LongTerm {
		return nil
	}
	use.Reporter, use.OpenEnded = summary.ByResident, true
	_, err = chart.RecordStatement(d, use)
	return err
}

// needLiving lets a home visit be filed that took place before the death or move was recorded.
func needLiving(d *care.Deed, person care.ID) error {
	earlier, err := offlineform.PrecedesEnding(d, person)
	if err != nil {
		return err
	}
	if earlier {
		return nil
	}
	return care.NeedLiving(d, person)
}

func checkDosage(typed protocol.Decimal, frequency string, days int) error {
	dose, ok := typed.Float()
	_, often := chart.Dosage{Often: frequency}.Choose()
	switch {
	case !ok || dose <= 0:
		return protocol.Refuse("dose-missing", "请写每次用多少").OnField("dose")
	case !often:
		return protocol.Refuse("often-missing", "请选择频次").OnField("often")
	case days < 0 || days > mostDays:
		return protocol.Refuse("days-wrong", "天数不对，长期用就不填").OnField("days")
	}
	return nil
}

func note() care.Action {
	return care.Do(care.Action{Name: "taking.note", Title: "记下正在用的药", Roles: care.Clinicians, Purpose: care.ForCare, Lane: protocol.Clinical}, func(d *care.Deed, in Noted) error {
		there, err := care.Exists(d, care.ResidentKind.Ref(in.Person))
		if err != nil {
			return err
		}
		if !there {
			return protocol.Refuse("no-such-person", "没有找到这位居民，请先登记").Offer("/identity/register")
		}
		if err := needLiving(d, in.Person); err != nil {
			return err
		}
		if in.bareName() {
			return in.report(d)
		}
		t := chart.MedicationStatement{Person: in.Person}
		t.Dosage, _ = chart.Dosage{Dose: in.Dose, Often: in.Often, Days: in.Days}.Choose()
		if !in.Outside {
			if in.Name, err = in.listedName(d); err != nil {
				return err
			}
		}
		outside, err := onlyOutside(d, in.Name)
		if err != nil {
			return err
		}
		if outside || in.Outside {
			t.Name, t.Amount = strings.TrimSpace(in.Name), string(in.Dose)+" "+cmp.Or(in.Unit, handover.DoseUnits[0])
			return chart.StartOutsideMedication(d, d.NewID(), t)
		}
		m, err := meant(d, in.Name)
		if err != nil {
			return err
		}
		t.Dose, err = in.doseOf(&m.Value)
		if err != nil {
			return err
		}
		if t.Medicine = m.Ref.ID; len(m.Value.Routes) > 0 {
			t.Route = m.Value.Routes[0]
		}
		return chart.StartMedication(d, d.NewID(), t)
	})
}

// doseOf converts the dose to the medicine's own unit, in which it is stored and checked.
func (in Noted) doseOf(m *chart.Medicine) (protocol.Decimal, error) {
	if in.Unit == "" || strings.EqualFold(in.Unit, m.Unit) {
		return in.Dose, nil
	}
	typed, _ := in.Dose.Float()
	each, _ := m.Each.Float()
	mg, _ := chart.DoseAmounts(in.Dose, in.Unit, m.Strength)
	mgPerUnit, _ := chart.DoseAmounts("1", m.Unit, m.Strength)
	var dose float64
	switch {
	case in.Unit == m.Piece:
		dose = typed * each
	case mgPerUnit > 0:
		dose = mg / mgPerUnit
	}
	if dose = math.Round(dose*1e6) / 1e6; dose <= 0 {
		return "", protocol.Refuse("unit-unknown", "这种药按 %s 计量，不能从所选单位换算", m.Unit).OnField("unit")
	}
	return protocol.Decimal(strconv.FormatFloat(dose, 'f', -1, 64)), nil
}

// listedName turns a brand or spoken name into that of the one product that it means. Any other name stays as written:
// a guess between products would put a wrong count of tablets on the resident's list.
func (in Noted) listedName(r protocol.Reader) (string, error) {
	found, err := chart.MatchMedicines(r, in.Name)
	if err != nil {
		return "", err
	}
	drugs := clinical.Drugs()
	named := summary.Product{Substances: drugs.Resolve(in.Name, drugs.Lookup(in.Name), "")}.Codes()
	found = slices.DeleteFunc(found, func(f care.Found[chart.Medicine]) bool {
		m := &f.Value
		return summary.Product{Substances: drugs.Resolve(m.Generic, m.Ingredients, m.Group)}.Codes() != named
	})
	if named == "" || len(found) != 1 {
		return in.Name, nil
	}
	m := &found[0].Value
	product := drugsearch.Product{Generic: m.Generic, Trade: m.Trade, Strength: m.Strength}
	sameForm := drugsearch.Parse(in.Name).Certain([]drugsearch.Product{product}, false)
	if !sameForm || !in.fitsPiece(m) {
		return in.Name, nil
	}
	return m.Generic + " " + m.Strength, nil
}

// fitsPiece reports whether the dose is the mass of half or all of one piece. Any other dose, or a count of pieces, may
// mean another strength or release form of the brand.
func (in Noted) fitsPiece(m *chart.Medicine) bool {
	converted, _ := in.doseOf(m) // empty if it cannot be converted
	dose, _ := converted.Float()
	each, known := m.Each.Float()
	return known && in.Unit != m.Piece && (dose == each || dose == each/2)
}

// onlyOutside reports whether a name means known substances, and no product of the catalogue. A compound that merely
// contains the substance is another medicine.
func onlyOutside(r protocol.Reader, name string) (bool, error) {
	name = strings.TrimSpace(name)
	substances := len(clinical.Drugs().Lookup(name))
	first, _, _ := strings.Cut(name, " ")
	found, err := chart.SearchMedicines(r, first)
	listed := slices.ContainsFunc(found, func(f care.Found[chart.Medicine]) bool {
		return len(f.Value.Ingredients) <= substances || f.Value.Generic == first || f.Value.Trade == first
	})
	return substances > 0 && !listed, err
}

const mostNamed = 4 // medicines that a refusal lists

// meant is the one medicine that somebody names: the only one whose name begins so, or the one that is written out with its strength.
func meant(r protocol.Reader, typed string) (out care.Found[chart.Medicine], err error) {
	plain := func(text string) string { return strings.ToLower(strings.Join(strings.Fields(text), "")) }
	name, _, whole := strings.Cut(strings.TrimSpace(typed), " ")
	found, err := chart.SearchMedicines(r, name)
	if err != nil {
		return out, err
	}
	var names []string
	for i := range found {
		m := &found[i].Value
		if plain(typed) == plain(m.Generic+m.Strength) {
			return found[i], nil
		}
		names = append(names, m.Generic+" "+m.Strength)
	}
	switch {
	case len(found) == 0:
		return out, protocol.Refuse("no-such-medicine", "药品目录里没有这种药，也认不出它的成分。请改写通用名，或勾选“目录外药品”").OnField("name")
	case len(found) == 1 && !whole:
		return found[0], nil
	}
	return out, protocol.Refuse("which-medicine", "请照目录写全药名和规格：%s", strings.Join(names[:min(len(names), mostNamed)], "、")).OnField("name")
}

// Over is the input of taking.stop.
type Over struct {
	Taking care.ID `json:"taking"`
	Why    string  `json:"why"`
}

// Check implements care.Checked.
func (in Over) Check() error {
	if len([]rune(strings.TrimSpace(in.Why))) < 2 {
		return protocol.Refuse("reason-missing", "请写明为什么停药").OnField("why")
	}
	return nil
}

// stop says that somebody takes something no more. It is a doctor's word: people are only asked whether they took it.
func stop() care.Action {
	return care.Do(care.Action{Name: "taking.stop", Title: "记下不再用的药", Roles: care.Clinicians, Purpose: care.ForCare, Lane: protocol.Clinical}, func(d *care.Deed, in Over) error {
		t, err := find(d, in.Taking)
		if err != nil {
			return err
		}
		if err := needOpening(d, in.Taking); err != nil {
			return err
		}
		s, err := chart.SummaryOf(d, t.Person, summary.Medicine)
		if err != nil {
			return err
		}
		for _, u := range decisionsIn(&s) {
			if u.ID == cmp.Or(t.Statement, in.Taking) {
				return u.stateDecision(d, u.stop(in.Why))
			}
		}
		if t.Ended == "" {
			return summaryChanged(t.Person)
		}
		return protocol.Refuse("already-over", "已经停了")
	})
}

// needOpening refuses to change an entry that the actor sees only masked.
func needOpening(d *care.Deed, id care.ID) error { return needOpeningFor(d, d.Actor, id) }

func needOpeningFor(r protocol.Reader, who care.Actor, id care.ID) error {
	rec, err := r.Get(chart.MedicationStatementKind.Ref(id))
	if err != nil {
		return err
	}
	return care.NeedOpening(r, who, rec.Head())
}
