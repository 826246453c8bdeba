package visit

import (
	"net/url"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
)

const (
	kindSet protocol.Kind = "order-set"

	maxSets     = 20 // of one doctor at one site
	maxSetName  = 12 // characters
	maxSetLines = 10
	adultAge    = 18
)

// OrderSet is a doctor's usual combination of medicines. It names no patient, and prescribes nothing by itself: the
// doctor takes each line over singly. Each site keeps its own, so two sites never write one.
type OrderSet struct {
	Name    string        `json:"name"`
	Doctor  care.ID       `json:"doctor"`
	Site    protocol.Site `json:"site"`
	Lines   []SetLine     `json:"lines,omitempty"` // none, and no formula: it was deleted
	Formula *SetFormula   `json:"formula,omitempty"`
	Rest    protocol.Rest `json:",unknown"`
}

// SetLine is one medicine of a set.
type SetLine struct {
	chart.Dosage        // without a dose if it was saved from a child's prescription
	Unit         string `json:"unit"`
	Group        int    `json:"group,omitzero"`
	Rate         int    `json:"rate,omitzero"`
	Strength     string `json:"strength,omitempty"` // that the dose was written for; empty: unknown
}

// SetFormula is a herbal formula of a set, without its pattern. It is taken over as one line.
type SetFormula struct {
	Herbs     string `json:"herbs"` // as typed into the form, which checks them against the catalogue again
	Doses     int    `json:"doses"`
	Portions  int    `json:"portions"`
	Decoction string `json:"decoction"`
	Use       string `json:"use"`
}

// Values is the formula by form field, encoded as a query.
func (f *SetFormula) Values() string {
	return url.Values{
		"herbs": {f.Herbs}, "doses": {strconv.Itoa(f.Doses)}, "portions": {strconv.Itoa(f.Portions)},
		"decoction": {f.Decoction}, "use": {f.Use},
	}.Encode()
}

// SetOffer is a set on the visit page.
type SetOffer struct {
	Name    string
	Lines   []any // each a prescription.Proposal
	Formula *SetFormula

	Shared  bool     // by the county's pharmacist; otherwise it is the doctor's own
	Missing []string // medicines of a shared set that the catalogue lacks
}

// SharedSet is an order set of the county, written for its present products.
type SharedSet struct {
	Name    string
	Lines   []chart.Dosage
	Missing []string
}

func (s *OrderSet) empty() bool { return len(s.Lines) == 0 && s.Formula == nil }

var (
	setKind = care.Declare[OrderSet](kindSet, protocol.ClassInternal, protocol.RetainOperational, care.Kind{
		Edits:   care.MergeRules{Together: [][]string{{"lines", "formula"}}},
		Decider: care.Doctor,
		Stands:  true,
	})
	setsByDoctor = setKind.Index(protocol.Index{Name: "doctor", Fields: []string{"doctor", "site"}})
)

func setsOf(r protocol.Reader, doctor care.ID) ([]care.Found[OrderSet], error) {
	all, err := care.All(r, setKind, setsByDoctor.Where(string(doctor), string(r.Site())))
	all = slices.DeleteFunc(all, func(f care.Found[OrderSet]) bool { return f.Value.empty() })
	sorting.SortFunc(all, func(a, b care.Found[OrderSet]) int { return strings.Compare(a.Value.Name, b.Value.Name) })
	return all, err
}

type (
	ownOffersKey    struct{ doctor care.ID }
	sharedOffersKey struct{}
)

func offersSize(offers []SetOffer) (bytes int) {
	const lineBytes = 1024 // an estimate
	for i := range offers {
		bytes += lineBytes * (1 + len(offers[i].Lines))
	}
	return bytes
}

// offerSets lists the doctor's own sets, then the county's. They are the same for every patient.
func (ports Ports) offerSets(l *care.Look) ([]SetOffer, error) {
	doctor := l.Actor.ID
	own, err := care.Derived(l, ownOffersKey{doctor}, offersSize, func(r protocol.Reader) ([]SetOffer, error) {
		return ports.offerOwn(r, doctor)
	})
	if err != nil {
		return nil, err
	}
	shared, err := care.Derived(l, sharedOffersKey{}, offersSize, ports.offerShared)
	return slices.Concat(own, shared), err
}

func (ports Ports) offerOwn(r protocol.Reader, doctor care.ID) (out []SetOffer, _ error) {
	own, err := setsOf(r, doctor)
	if err != nil {
		return nil, err
	}
	for i := range own {
		offer := SetOffer{Name: own[i].Value.Name, Formula: own[i].Value.Formula}
		for _, line := range own[i].Value.Lines {
			if err := ports.offerSaved(r, &offer, line); err != nil {
				return nil, err
			}
		}
		out = append(out, offer)
	}
	return out, nil
}

// offerSaved withholds a line unless its dose still means what it did. A line without a Strength counts only if the
// entry has always had one strength.
func (ports Ports) offerSaved(r protocol.Reader, offer *SetOffer, line SetLine) error {
	m, found, err := chart.FindMedicine(r, line.Medicine)
	if err != nil {
		return err
	}
	same := m.SameStrength(line.Strength, line.Unit)
	if found && line.Strength == "" {
		if same, err = strengthNeverChanged(r, line.Medicine, &m); err != nil {
			return err
		}
	}
	if !same {
		line.Unit = "" // Propose withholds a line whose unit is not the entry's
	}
	proposal, err := ports.Propose(r, line)
	offer.Lines = append(offer.Lines, proposal)
	return err
}

func strengthNeverChanged(r protocol.Reader, id care.ID, now *chart.Medicine) (bool, error) {
	versions, err := r.History(chart.MedicineKind.Ref(id))
	if err != nil {
		return false, err
	}
	for i := range versions {
		var was chart.Medicine
		if err := versions[i].Decode(&was); err != nil {
			return false, err
		}
		if !now.SameStrength(was.Strength, was.Unit) {
			return false, nil
		}
	}
	return true, nil
}

func (ports Ports) offerShared(r protocol.Reader) (out []SetOffer, _ error) {
	sets, err := ports.SharedSets(r)
	if err != nil {
		return nil, err
	}
	for _, set := range sets {
		offer := SetOffer{Name: set.Name, Shared: true, Missing: set.Missing}
		for _, dosage := range set.Lines {
			m, _, err := chart.FindMedicine(r, dosage.Medicine)
			if err != nil {
				return nil, err
			}
			proposal, err := ports.Propose(r, SetLine{Dosage: dosage, Unit: m.Unit})
			if err != nil {
				return nil, err
			}
			offer.Lines = append(offer.Lines, proposal)
		}
		out = append(out, offer)
	}
	return out, nil
}

// OwnSets are those that the doctor can delete.
func (p Page) OwnSets() []SetOffer {
	return slices.DeleteFunc(slices.Clone(p.Sets), func(s SetOffer) bool { return s.Shared })
}

// OffersSharedSets is false for a child, since the county's sets are for adults.
func (p Page) OffersSharedSets() bool { return !p.Child && len(p.OwnSets()) < len(p.Sets) }

func putSet(d *care.Deed, name string, set OrderSet) error {
	ref := setKind.Ref(care.ID(digestOf(string(d.Site()) + "\n" + string(d.Actor.ID) + "\n" + name)))
	set.Name, set.Doctor, set.Site = name, d.Actor.ID, d.Site()
	_, err := care.Write(d, setKind, protocol.Draft{Ref: ref, Scopes: []protocol.Scope{protocol.SiteScope(d.Site())}}, &set)
	return err
}

func setAction(name protocol.ActionName, title string) care.Action {
	return care.Action{Name: name, Title: title, Roles: care.Clinicians, Purpose: care.ForCare, Lane: protocol.Administrative}
}

type setInput struct {
	Note care.ID `json:"note,omitempty"` // whose medicines are saved
	Name string  `json:"name"`
}

// Check implements care.Checked.
func (in setInput) Check() error {
	if n := len([]rune(strings.TrimSpace(in.Name))); n == 0 || n > maxSetName {
		return protocol.Refuse("name-missing", "请给组套起个名字，最多 12 个字").OnField("name")
	}
	return nil
}

// saveSet replaces the doctor's set of the same name.
func (ports Ports) saveSet() care.Action {
	return care.Do(setAction("visit.save-set", "保存组套"), func(d *care.Deed, in setInput) error {
		set, err := ports.setFrom(d, in.Note)
		if err != nil {
			return err
		}
		name := strings.TrimSpace(in.Name)
		sets, err := setsOf(d, d.Actor.ID)
		if err != nil {
			return err
		}
		if len(sets) >= maxSets && !slices.ContainsFunc(sets, func(f care.Found[OrderSet]) bool { return f.Value.Name == name }) {
			return protocol.Refuse("sets-many", "最多保存 20 个组套，请先删去不用的").OnField("name")
		}
		return putSet(d, name, set)
	})
}

// setFrom takes no dose from a child's prescription, and so no formula.
func (ports Ports) setFrom(d *care.Deed, note care.ID) (set OrderSet, err error) {
	var v chart.Note
	if note.Valid() {
		if v, err = care.ReadOrNone(d, chart.VisitNoteKind, note); err != nil {
			return set, err
		}
	}
	if v.By != d.Actor.ID {
		return set, protocol.Refuse("not-author", "只能把自己开的处方存为组套")
	}
	if set.Lines, err = ports.SetLines(d, v.Person, note); err != nil {
		return set, err
	}
	who, err := care.ReadOrNone(d, care.ResidentKind, v.Person)
	if err != nil {
		return set, err
	}
	if who.Age(d.Now()) < adultAge {
		for i := range set.Lines {
			set.Lines[i].Dose, set.Lines[i].DoseMin, set.Lines[i].Rate = "", "", 0
		}
	} else if set.Formula, err = ports.SetFormula(d, v.Person, note); err != nil {
		return set, err
	}
	if set.empty() || len(set.Lines) > maxSetLines {
		const words = "组套要有 1 到 10 种药或一张饮片方；受特别保护的处方和儿童的饮片方不能存为组套"
		return set, protocol.Refuse("no-lines", words).OnField("name")
	}
	return set, nil
}

func deleteSet() care.Action {
	return care.Do(setAction("visit.delete-set", "删除组套"), func(d *care.Deed, in setInput) error {
		sets, err := setsOf(d, d.Actor.ID)
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(sets, func(f care.Found[OrderSet]) bool { return f.Value.Name == in.Name }) {
			return protocol.Refuse("not-found", "没有这个组套，可能已经删除")
		}
		return putSet(d, in.Name, OrderSet{})
	})
}
