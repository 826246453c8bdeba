package homevisit

import (
	"cmp"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/bodyweight"
	"xiangyi/protocol/care/internal/offlineform"
	"xiangyi/protocol/care/internal/summary"
)

// Round is the part of a pack that names no resident.
type Round struct {
	Login    string // of the doctor, whose password the host checks
	Station  protocol.Site
	Numbers  []Number
	Forms    []offlineform.Form // the clinical ones
	Consents []ConsentForm
	Advice   offlineform.Advice
}

// Number is a telephone to ring in an emergency, besides 120.
type Number struct{ Name, Phone string }

// Pack is the body of the template homevisit/pack.
type Pack struct {
	Round
	Key       string // the county's SM2 public key, in hexadecimal
	Residents []Resident
}

// Households groups the residents.
func (p Pack) Households() []Household[Resident] { return byHousehold(p.Residents) }

// AsksConsent reports whether the phone needs the consent texts.
func (p Pack) AsksConsent() bool {
	return slices.ContainsFunc(p.Residents, func(r Resident) bool { return r.NoConsent })
}

// Resident is what a phone keeps of one person. It has nothing from a specially protected record, and nothing from the
// chart of somebody without health consent.
type Resident struct {
	Dweller
	Home                             protocol.Site
	Address, Phone                   string
	Allergies, Conditions, Medicines []Fact
	Pregnancy                        string // zh-CN; empty unless pregnant or breastfeeding
	Readings                         []chart.Item
	Forms                            string // JSON: a residentForm by the name of each form that is offered
	Weights                          string // JSON: the bodyweight.Ranges outside which the phone asks

	Token string // set by the host
}

// Fact is one line of a summary.
type Fact struct {
	Text  string   // as recorded
	Terms []string // zh-CN, each translated
}

type residentForm struct {
	*offlineform.Fit
	Previous url.Values `json:"previous,omitempty"`
}

func clinicalForms(roster []care.Service) []offlineform.Form {
	return slices.DeleteFunc(offlineform.Of(roster), func(f offlineform.Form) bool { return purposeOf(f.Name) != "" })
}

func (ports Ports) roundOf(l *care.Look, _ struct{}) (Round, error) {
	round := Round{Forms: clinicalForms(l.Roster()), Advice: offlineform.Advice{}}
	for _, f := range consentForms {
		text, err := ports.ConsentText(l, f.Purpose)
		if err != nil {
			return round, err
		}
		f.Text = text
		round.Consents = append(round.Consents, f)
	}
	for _, advice := range care.Contributions[offlineform.Advice](l.Roster()) {
		maps.Copy(round.Advice, advice)
	}
	doctor, err := care.ReadOrNone(l, care.StaffKind, l.Actor.ID)
	if err != nil {
		return round, err
	}
	round.Login = doctor.Login
	if round.Station, err = care.StationOf(l, l.Actor.ID); err != nil {
		return round, err
	}
	township, err := care.TownshipOf(l, round.Station)
	if err != nil {
		return round, err
	}
	places, err := care.All(l, care.OrganisationKind, care.AllOrganisations)
	for _, p := range places {
		takesEmergencies := p.Ref.ID == township || !p.Value.IsLocal()
		if takesEmergencies && p.Value.Phone != "" {
			round.Numbers = append(round.Numbers, Number{p.Value.Name, p.Value.Phone})
		}
	}
	return round, err
}

// residentOf is a view of its own for each resident, so that packing shows in everybody's access log.
func residentOf(l *care.Look, in care.AboutPerson) (Resident, error) {
	noConsent, err := askedAtDoor(l, in.Person)
	if err != nil {
		return Resident{}, err
	}
	if !noConsent {
		if err := l.NeedConsent(in.Person, care.ConsentHealth); err != nil {
			return Resident{}, err
		}
	}
	p, _, err := care.Read(l, care.ResidentKind, in.Person)
	if err != nil {
		return Resident{}, err
	}
	if err := care.NeedLiving(l, in.Person); err != nil {
		return Resident{}, err
	}
	l.Saw(in.Person, 1)
	out := Resident{Dweller: dwellerOf(l, in.Person, &p), Home: p.Home, Address: p.Address, Phone: cmp.Or(p.Phone, p.Landline)}
	out.NoConsent = noConsent
	forms := formsBeforeConsent
	var lastWeight chart.Measurement
	if !noConsent {
		forms = formsOf
		if err := out.addChart(l); err != nil {
			return out, err
		}
		if lastWeight, err = unprotectedWeight(l, in.Person); err != nil {
			return out, err
		}
	}
	weights, err := json.Marshal(bodyweight.Ranges(l.Now(), p.Birth, lastWeight))
	if err != nil {
		return out, err
	}
	out.Weights = string(weights)
	offered, err := forms(l, in.Person)
	if err != nil {
		return out, err
	}
	text, err := json.Marshal(offered, json.Deterministic(true))
	out.Forms = string(text)
	return out, err
}

// unprotectedWeight is the weight with which the county will compare an entry's, unless its record is protected.
func unprotectedWeight(l *care.Look, person care.ID) (none chart.Measurement, _ error) {
	facts, err := chart.FactsOf(l, l.Roster(), person)
	if err != nil {
		return none, err
	}
	if !facts.Weight.Known() {
		return none, nil
	}
	rec, err := care.NewSummaryReader(l).Get(facts.Weight.Source.Ref)
	if err != nil {
		return none, err
	}
	protected, err := care.IsProtected(l, care.StrictestHead(&rec))
	if err != nil {
		return none, err
	}
	if protected {
		return none, nil
	}
	return facts.Weight, nil
}

func (r *Resident) addChart(l *care.Look) error {
	unprotected := care.WithoutProtected(l)
	if err := r.summarise(unprotected); err != nil {
		return err
	}
	for _, panel := range care.Contributions[chart.PanelItems](l.Roster()) {
		if panel.Panel != chart.PanelVitals {
			continue
		}
		items, err := panel.Items(unprotected, r.ID)
		if err != nil {
			return err
		}
		r.Readings = append(r.Readings, items...)
	}
	return nil
}

var pregnancyWords = map[summary.Status]string{summary.Active: "妊娠期", summary.Breastfeeding: "哺乳期"}

func (r *Resident) summarise(unprotected protocol.Reader) error {
	s, err := chart.ShownSummary(unprotected, r.ID, summary.Allergy, summary.Condition, summary.Medicine, summary.Pregnancy)
	if err != nil {
		return err
	}
	fact := func(e *summary.Entry, text string, terms ...string) Fact {
		if e.Reported() {
			terms = append(terms, "待核实")
		}
		return Fact{text, terms}
	}
	for _, e := range s.Allergies {
		r.Allergies = append(r.Allergies, fact(&e, e.AllergyWords()))
	}
	chronic, other := s.Problems()
	for _, e := range append(chronic, other...) {
		r.Conditions = append(r.Conditions, fact(&e, e.Name))
	}
	for _, e := range s.Medicines {
		for _, o := range e.Orders() {
			text := strings.TrimSpace(o.Title() + " " + o.Order.Amount)
			r.Medicines = append(r.Medicines, fact(&e, text, chart.DosageOf(o.Order).FrequencyLabel()))
		}
	}
	r.Pregnancy = pregnancyWords[s.Pregnancy.Status]
	if s.Pregnancy.Passage != "" {
		r.Pregnancy = "妊娠期（待核实）"
	}
	return nil
}

func formsOf(l *care.Look, person care.ID) (map[string]residentForm, error) {
	offered := map[string]residentForm{}
	for _, f := range clinicalForms(l.Roster()) {
		fit, err := f.FitFor(care.WithoutProtected(l), person)
		if err != nil {
			return nil, fmt.Errorf("fit the form %s: %w", f.Name, err)
		}
		if fit.Closed {
			continue
		}
		form := residentForm{Fit: fit}
		if f.Previous != nil {
			if form.Previous, err = f.Previous(l, person); err != nil {
				return nil, fmt.Errorf("fill the form %s: %w", f.Name, err)
			}
		}
		offered[f.Name] = form
	}
	return offered, nil
}

// Rows draws a group: once, or once for each of its rows.
func (Pack) Rows(g offlineform.Group) (rows [][]offlineform.Control) {
	for n := range max(g.Rows, 1) {
		var row []offlineform.Control
		for _, c := range g.Controls {
			c.Apart = "-" + strconv.Itoa(n)
			row = append(row, c)
		}
		rows = append(rows, row)
	}
	return rows
}
