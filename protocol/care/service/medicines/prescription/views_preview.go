package prescription

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/clinical"
)

// previewInput is the order form as it stands. The note's fields are given until the note is saved.
type previewInput struct {
	Person       care.ID `json:"person"`
	Note         care.ID `json:"note,omitempty"`
	Prescription care.ID `json:"prescription,omitempty"` // that the form changes
	Order        Order   `json:"rx,omitzero"`

	Diagnosis string           `json:"diagnosis,omitempty"`
	Code      string           `json:"code,omitempty"`
	Complaint string           `json:"complaint,omitempty"`
	Illness   string           `json:"illness,omitempty"`
	Past      string           `json:"past,omitempty"`
	Findings  string           `json:"findings,omitempty"`
	Results   string           `json:"results,omitempty"`
	Plan      string           `json:"plan,omitempty"`
	Allergies string           `json:"allergies,omitempty"`
	Allergens []string         `json:"allergens,omitempty"`
	Weight    protocol.Decimal `json:"weight,omitempty" form:"kg"` // from the vital signs
	Vitals    typedVitals      `json:"vitals,omitzero"`

	decided []decision // those of Order that are complete
}

// Subject implements care.Subjected.
func (in previewInput) Subject() care.ID { return in.Person }

// orderPreview is what the form shows below an unsaved order. Signing runs the same checks again, and also lists those
// that could not be made.
type orderPreview struct {
	safety.Recheck
	NeedsReason bool
	Reasons     []string // to pick from, if only the length needs one
	Allergic    []string // generic names, for quoteInput.Allergic

	NeedsReview []rx.Said // why the order could not go out before review

	Named, Allergenic []string // handles of the medicines in use that the plan names, and that match an allergy
}

// longCourseReasons follow the cases of 处方管理办法, article 19, as recalled: chronic disease, old age, special circumstances.
var longCourseReasons = []string{"慢性病，需长期用药", "老年病，需连续用药", "病情需要较长疗程", "行动不便或外出，不便复诊"}

func previewView(k *safety.Checker) care.View {
	v := care.View{
		Name:     "prescription.preview",
		Roles:    care.Clinicians,
		Purpose:  care.ForCare,
		Personal: true,
		Consent:  care.ConsentHealth,
	}
	return care.Show(v, func(l *care.Look, in previewInput) (out orderPreview, _ error) {
		l.Saw(in.Person, 1)
		medicines, formula, err := in.drafts(l, &out)
		if err != nil {
			return out, err
		}
		if len(formula.Lines) == 0 && len([]rune(in.Order.Herbal.Herbs)) <= maxHerbText {
			if err := out.addUnlistedHerbs(l, k, in.Order.Herbal.Herbs); err != nil {
				return out, err
			}
		}
		undosed, err := in.Order.undosedLines(l)
		if err != nil {
			return out, err
		}
		whole := medicines
		whole.Lines = slices.Concat(medicines.Lines, formula.Lines, undosed)
		if err := out.addCurrent(l, k, &whole, &in); err != nil {
			return out, err
		}
		if len(whole.Lines) == 0 {
			return out, nil
		}
		if err := out.addAlerts(l, k, &whole, &in); err != nil {
			return out, err
		}
		if err := out.addUnstocked(l, &medicines); err != nil {
			return out, err
		}
		if in.Order.Advises { // the limits of a prescription apply when the village writes one
			return out, nil
		}
		whole.Lines = whole.Lines[:len(whole.Lines)-len(undosed)]
		if out.NeedsReview, err = counter.ForeseeOffline(l, &whole); err != nil {
			return out, err
		}
		for _, c := range []*rx.Case{&medicines, &formula} {
			if err := out.addLongLines(l, c); err != nil {
				return out, err
			}
		}
		serious := slices.ContainsFunc(out.Alerts, func(s rx.Said) bool { return s.Serious })
		if out.NeedsReason && !serious {
			out.Reasons = longCourseReasons
		}
		if err := out.addShortQuantities(l, medicines.Lines); err != nil {
			return out, err
		}
		return out, out.addSupplies(l, &medicines)
	})
}

// drafts reads the lines that are complete. Of the others it tells out a wrong quantity, and saving reports the rest.
func (in *previewInput) drafts(l *care.Look, out *orderPreview) (medicines, formula rx.Case, err error) {
	if medicines, err = in.saved(l); err != nil {
		return medicines, formula, err
	}
	medicines.PrescriptionTerms = in.Order.PrescriptionTerms
	medicines.Weight = cmp.Or(medicines.Weight, in.Weight)
	medicines.By = l.Actor.ID
	in.assumeRates()
	in.decided, err = in.Order.resolve(l, l.Actor, in.Person)
	out.addWrongQuantities(err)
	if err := forms.UnlessRefusal(err); err != nil {
		return medicines, formula, err
	}
	if in.Order.Advises {
		err = in.advised(l, &medicines, out)
		return medicines, formula, err
	}
	if err := forms.UnlessRefusal(in.Order.applyToRenewals(l, in.Person, in.decided)); err != nil {
		return medicines, formula, err
	}
	err = in.Order.replaceLines(l, l.Actor, &medicines.Prescription)
	out.addWrongQuantities(err)
	if err := forms.UnlessRefusal(err); err != nil {
		return medicines, formula, err
	}
	herbal := &in.Order.Herbal
	if herbal.Herbs == "" || len([]rune(herbal.Herbs)) > maxHerbText {
		return medicines, formula, nil
	}
	herbal.Doses = min(max(herbal.Doses, 1), mostDoses)
	formula.Formula, formula.PrescriptionTerms = &herbal.HerbalFormula, in.Order.PrescriptionTerms
	formula.Lines, err = readHerbs(l, &herbal.HerbalFormula, herbal.Herbs)
	return medicines, formula, forms.UnlessRefusal(err)
}

func (p *orderPreview) addWrongQuantities(err error) {
	for _, no := range care.Refusals(err) {
		if strings.HasSuffix(no.Field, "."+quantityField) || no.Code == "dose-unit" {
			p.Alerts = append(p.Alerts, rx.Said{Kind: screen.Warn, Words: no.Words, Args: no.Args})
		}
	}
}

// saved gives the visit's diagnosis, and the lines that the order replaces. Records of another patient do not count.
func (in *previewInput) saved(l *care.Look) (rx.Case, error) {
	c := rx.Case{Prescription: chart.Prescription{Person: in.Person, At: l.Now(), Diagnosis: in.Diagnosis, Code: in.Code}}
	if in.Diagnosis != "" { // saving will code it
		index, err := chart.DiagnosisIndex(l, l.Roster())
		if err != nil {
			return c, err
		}
		codes, _ := clinical.ParseICD10(in.Code) // saving reports a wrong one
		typed := chart.NoteText{Diagnosis: in.Diagnosis, Code: strings.Join(codes, ",")}
		typed.AddCodes(index)
		c.Diagnosis, c.Code = typed.Diagnosis, typed.Code
	}
	if in.Note == "" {
		return c, nil
	}
	note, err := care.ReadOrNone(l, chart.VisitNoteKind, in.Note)
	if err != nil {
		return c, err
	}
	if note.Person != in.Person {
		return c, nil
	}
	if c.Note = in.Note; in.Diagnosis == "" {
		c.Diagnosis, c.Code = note.Diagnosis, note.Code
	}
	if in.Plan == "" {
		in.Plan = note.Plan
	}
	if in.Prescription == "" {
		return c, nil
	}
	before, _, err := rx.Find(l, in.Prescription)
	if err != nil {
		return c, err
	}
	if before.Note == in.Note {
		c.ID, c.Lines = in.Prescription, before.Lines
	}
	return c, nil
}

func (p *orderPreview) addAlerts(l *care.Look, k *safety.Checker, c *rx.Case, in *previewInput) error {
	check, err := k.Load(l, c)
	if err != nil {
		return err
	}
	check.Waiting = slices.DeleteFunc(check.Waiting, func(o safety.OtherOrder) bool { return o.ID == in.Order.Herbal.Prescription })
	course := &check.Course
	p.addWeightDoubt(l.Now(), c.Weight, course)
	in.addTypedHistory(course)
	in.Vitals.addTo(&course.Facts)
	if err := assume(l, course, &c.Prescription, in.decided); err != nil {
		return err
	}
	if err := rx.MarkSeen(l, &c.Prescription, &course.Facts.Summary); err != nil {
		return err
	}
	course.ProposeResults(l.Now(), in.Complaint, in.Illness, in.Findings, in.Results, in.Diagnosis, in.Past)
	if err := check.Run(l); err != nil {
		return err
	}
	for _, f := range check.Found {
		if f.Unchecked && f.Grade == chart.GradeInfo || f.Code == "dosage-missing" { // it is being typed
			continue
		}
		f.Basis = slices.DeleteFunc(f.Basis, func(s care.FactSource) bool { return s.Ref.ID == "" && !s.Protected })
		said, err := safety.AlertOf(l, c, &f, true)
		if err != nil {
			return err
		}
		p.Alerts = append(p.Alerts, said)
		p.NeedsReason = p.NeedsReason || said.Serious
		if f.SeriousAllergy() {
			p.Allergic = append(p.Allergic, c.Lines[f.Lines[0]].Name)
		}
	}
	listed, err := formMedicines(l, in.Person)
	offerStops(&listed, p.Alerts)
	return err
}

// addCurrent checks the adjusted doses, and finds the medicines in use that the note concerns.
func (p *orderPreview) addCurrent(l *care.Look, k *safety.Checker, c *rx.Case, in *previewInput) error {
	for n := range in.decided {
		alerts, err := adjustmentAlerts(l, k, c.Prescription, in.decided, n)
		if err != nil {
			return err
		}
		p.Alerts = append(p.Alerts, alerts...)
	}
	s, err := chart.ShownSummary(care.WithoutProtected(l), in.Person, summary.Medicine, summary.Allergy)
	if err != nil {
		return err
	}
	allergens := slices.Concat(in.Allergens, prose.Allergens(in.Allergies).Allergens)
	for _, a := range slices.Concat(s.Allergies, in.mentionedAllergies()) {
		allergens = append(allergens, strings.Fields(a.Code)...)
	}
	for _, e := range s.Medicines {
		if clinical.Drugs().MatchAllergy(allergens, safety.SubstancesOf(&e.Statement)) == clinical.AllergyDirect {
			p.Allergenic = append(p.Allergenic, e.Handle())
		}
	}
	named, err := namedIn(l, &s, in.Plan)
	for _, e := range named {
		p.Named = append(p.Named, e.Handle())
	}
	return err
}

// addUnlistedHerbs warns of withdrawn herbs in a formula that cannot be saved, as when the catalogue lacks one of them.
func (p *orderPreview) addUnlistedHerbs(r protocol.Reader, k *safety.Checker, text string) error {
	written, _ := readHerbText(text) // saving reports what cannot be read
	for _, herb := range written[:min(len(written), mostHerbs)] {
		found, err := k.Judge(r, chart.Course{UnlistedHerb: herb.name})
		if err != nil {
			return err
		}
		for _, f := range found {
			if !f.Unchecked {
				p.Alerts = append(p.Alerts, rx.Said{Kind: safety.GradeColours[f.Grade], Words: f.Words, With: herb.name})
			}
		}
	}
	return nil
}

func (in *previewInput) narrative() string {
	return strings.Join([]string{in.Complaint, in.Illness, in.Findings, in.Results}, "。")
}

// mentionedAllergies are the reports that saving will make of the note's sections about this visit.
func (in *previewInput) mentionedAllergies() (out []summary.Entry) {
	for _, s := range prose.MentionedAllergies(in.narrative()+"。"+in.Diagnosis, in.Allergies) {
		out = append(out, summary.Entry{Statement: s})
	}
	return out
}

func (in *previewInput) addTypedHistory(course *chart.Course) {
	reports := in.mentionedAllergies()
	for _, s := range prose.MentionedAllergies(in.Past, in.Allergies) {
		clauses := prose.ClausesNaming(in.Past, s.Code)
		carried := func(n chart.Narrative) bool { return strings.Contains(prose.ClausesNaming(n.Text, s.Code), clauses) }
		if !slices.ContainsFunc(course.Facts.Narratives, carried) { // else the summary has it, or its refutation
			reports = append(reports, summary.Entry{Statement: s})
		}
	}
	for _, e := range reports {
		course.Allergens = append(course.Allergens, strings.Fields(e.Code)...)
		if e.Severe {
			course.Facts.Allergies = append(course.Facts.Allergies, chart.Allergy{Severe: e.Code})
		}
	}
	course.Facts.Summary.Allergies = append(course.Facts.Summary.Allergies, reports...)
	typed := chart.Narrative{Text: in.narrative() + "。" + in.Past, Allergies: in.Allergies}
	course.Facts.Narratives = append([]chart.Narrative{typed}, course.Facts.Narratives...)
	if strings.Trim(in.narrative(), "。") != "" {
		course.Note = chart.Narrative{Text: in.narrative()}
	}
	course.Allergens = append(course.Allergens, in.Allergens...)
	if in.Allergies != "" {
		course.Allergies = append(course.Allergies, in.Allergies)
	}
	if in.Past != "" {
		course.Facts.Problems = append(course.Facts.Problems, chart.Problem{Text: in.Past, Past: true})
	}
}

func (p *orderPreview) addLongLines(r protocol.Reader, c *rx.Case) error {
	excess, err := excessOf(r, c, nil)
	if err != nil {
		return err
	}
	for _, e := range excess {
		p.Alerts = append(p.Alerts, rx.Said{Kind: screen.Warn, Words: e.Words, Args: e.Args, With: e.About})
		p.NeedsReason = true
	}
	return nil
}

// addSupplies skips renewed lines, whose tick boxes already say what is left.
func (p *orderPreview) addSupplies(r protocol.Reader, c *rx.Case) error {
	left, err := daysLeft(r, c.Person)
	if err != nil {
		return err
	}
	for _, l := range c.Lines {
		if days := left[l.Medicine]; days > 0 && l.From == "" {
			remark := supplyRemark(days)
			remark.With = l.Name
			p.Alerts = append(p.Alerts, remark)
		}
	}
	return nil
}

// addUnstocked tells the county what the patient's station has run out of. A station hears of a prescription that it can
// fill only in part, since one prescription is collected at one place.
func (p *orderPreview) addUnstocked(r protocol.Reader, c *rx.Case) error {
	who, err := care.ReadOrNone(r, care.ResidentKind, c.Person)
	site, words := r.Site(), "本站没有%s的库存。要到别处取的，请另开一张处方，有效期选 3 天"
	if site == protocol.County {
		site, words = who.Home, "居民所在的卫生站没有%s的库存"
	}
	var lacking []string
	tracked := false
	for _, l := range c.Lines {
		text, packs, err := stockAt(r, site, l.Medicine, l.Days)
		if err != nil {
			return err
		}
		if tracked = tracked || text != ""; packs == 0 && l.Pieces == 0 {
			lacking = append(lacking, l.Name)
		}
	}
	if tracked && len(lacking) > 0 && (r.Site() == protocol.County || len(lacking) < len(c.Lines)) {
		p.Alerts = append(p.Alerts, rx.Said{Kind: screen.Warn, Words: words, Args: []any{strings.Join(lacking, "、")}})
	}
	return err
}
