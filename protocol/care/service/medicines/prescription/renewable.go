package prescription

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// offers gathers a person's renewable lines.
type offers struct {
	r          protocol.Reader
	all, shown summary.Summary  // all is compared, and never shown
	conditions *summary.Summary // read when the first note is
	supplies   []care.Found[chart.MedicationStatement]
	seen       map[care.ID]bool // products
	lines      []Renewable
}

// renewableLines lists the latest signed line of each medicine, and then the other catalogue medicines in use. It leaves out
// what is protected, stopped, disputed, withdrawn or reported by anybody but a hospital, and what needs a new skin test.
// An infusion's bag is offered whole or not at all.
func renewableLines(r protocol.Reader, person care.ID) (_ []Renewable, err error) {
	o := offers{r: r, seen: map[care.ID]bool{}}
	if o.all, err = chart.SummaryOf(r, person, summary.Medicine); err != nil {
		return nil, err
	}
	if o.shown, err = formMedicines(r, person); err != nil {
		return nil, err
	}
	from := r.Now().AddDate(0, 0, -renewalDays)
	if o.supplies, err = chart.MedicationSince(care.Unmasked(r), person, from); err != nil {
		return nil, err
	}
	slices.Reverse(o.supplies)
	written, err := recentlyPrescribed(r, person)
	if err != nil {
		return nil, err
	}
	for _, w := range written {
		hasNew := slices.ContainsFunc(w.medicines, func(id care.ID) bool { return !o.seen[id] })
		if !hasNew || w.at.Before(from) {
			continue
		}
		if err := o.addPrescription(w.id); err != nil {
			return nil, err
		}
	}
	for i := range o.shown.Medicines {
		if err := o.addInUse(&o.shown.Medicines[i]); err != nil {
			return nil, err
		}
	}
	requested, err := renewalRequested(r, person)
	if err != nil {
		return nil, err
	}
	left, err := daysLeft(r, person)
	for i := range o.lines {
		l := &o.lines[i]
		l.Repeat, l.Left = repeatWarning(l.Source, r.Now(), requested), left[l.Medicine]
	}
	return o.lines, err
}

// prescribed tells whether a prescription has to be read. Nothing of it is shown.
type prescribed struct {
	id        care.ID
	at        time.Time
	medicines []care.ID
}

type prescribedKey care.ID

// recentlyPrescribed is newest first. It is derived, since most of a long-term patient's prescriptions repeat the latest.
func recentlyPrescribed(r protocol.Reader, person care.ID) ([]prescribed, error) {
	size := func(list []prescribed) int { return 256 * len(list) }
	return care.Derived(r, prescribedKey(person), size, func(r protocol.Reader) (out []prescribed, _ error) {
		q := chart.PrescriptionsByPerson.For(person).Since(care.Midnight(r).AddDate(0, 0, -renewalDays)).NewestFirst()
		found, err := care.All(r, chart.PrescriptionKind, q)
		for _, f := range found {
			p := prescribed{id: f.Ref.ID, at: f.Value.At}
			for i := range f.Value.Lines {
				p.medicines = append(p.medicines, f.Value.Lines[i].Medicine)
			}
			out = append(out, p)
		}
		return out, err
	})
}

// addPrescription reads with the viewer's own rights.
func (o *offers) addPrescription(id care.ID) (err error) {
	c := &rx.Case{ID: id}
	if c.Prescription, c.Rec, err = rx.Find(o.r, id); err != nil {
		return forms.UnlessRefusal(err)
	}
	if err := rx.LoadState(o.r, c); err != nil {
		return err
	}
	locked, err := care.LockedRef(o.r, c.Rec.Ref)
	if err != nil {
		return err
	}
	if !safety.SignedAndStanding(c) || locked {
		return nil
	}
	if err := o.updateDiagnosis(c, c.Person, c.Note); err != nil {
		return err
	}
	defer o.dropPartialBags(c)
	for i := range c.Lines {
		l := &c.Lines[i]
		at := slices.IndexFunc(o.supplies, func(f care.Found[chart.MedicationStatement]) bool {
			return f.Value.Because.ID == c.ID && f.Value.Medicine == l.Medicine
		})
		if cameBack := at >= 0 && !o.supplies[at].Value.Supplied(); cameBack || o.seen[l.Medicine] {
			continue
		}
		if rx.SingleDose(l.Often) && o.takenLongTerm(l.Medicine) {
			continue
		}
		o.seen[l.Medicine] = true
		stopped := at >= 0 && rx.StopsLine(o.supplies[at].Value.Ended)
		if err := o.addLine(c, l, stopped); err != nil {
			return err
		}
	}
	return nil
}

// updateDiagnosis gives a source the diagnoses that its note has now, without those that are marked as entered in error.
func (o *offers) updateDiagnosis(source *rx.Case, person, note care.ID) error {
	visit, err := care.ReadOrNone(care.WithoutProtected(o.r), chart.VisitNoteKind, note)
	if err := forms.UnlessRefusal(err); err != nil {
		return err
	}
	if visit.Diagnosis != "" {
		source.Diagnosis, source.Code = visit.Diagnosis, visit.Code
	}
	if o.conditions == nil {
		conditions, err := chart.SummaryOf(o.r, person, summary.Condition)
		if err != nil {
			return err
		}
		o.conditions = &conditions
	}
	source.Diagnosis, source.Code = prose.StandingDiagnoses(o.conditions, note, source.Diagnosis, source.Code)
	return nil
}

// dropPartialBags withdraws the rest of a bag if one of its lines is not offered, such as the saline for a medicine that
// needs a new skin test.
func (o *offers) dropPartialBags(c *rx.Case) {
	missing := map[int]int{} // by group
	for _, l := range c.Lines {
		missing[l.Group]++
	}
	for _, r := range o.lines {
		if r.Source == c {
			missing[r.Group]--
		}
	}
	o.lines = slices.DeleteFunc(o.lines, func(r Renewable) bool { return r.Source == c && r.Group > 0 && missing[r.Group] > 0 })
}

func (o *offers) takenLongTerm(product care.ID) bool {
	return slices.ContainsFunc(o.shown.Medicines, func(e summary.Entry) bool {
		return e.Order.Medicine == product && e.Order.LongTerm
	})
}

// addLine offers a line as it was signed, unless the summary has learnt something else of its medicine since.
func (o *offers) addLine(c *rx.Case, l *chart.PrescriptionLine, stopped bool) error {
	listed, err := rx.ReadListed(o.r, c.ID, &o.all, l)
	if err != nil {
		return err
	}
	equal, contrary := listed.Equal, listed.Contrary
	offer := Renewable{Row: rx.RowOf(l), Key: c.Rec.Head().String() + " " + string(l.Medicine), Source: c}
	sameProduct := func(s *summary.Statement) bool { return s.Order.Medicine == l.Medicine }
	later := func(s *summary.Statement) bool { return s.At.After(c.At) && !s.Reported() && s.Order.Medicine != "" }
	if switched := slices.ContainsFunc(equal, later) && !slices.ContainsFunc(equal, sameProduct); switched {
		return nil
	}
	at := slices.IndexFunc(contrary, func(s *summary.Statement) bool {
		endsAnother := s.Status == summary.Completed && len(equal) > 0
		noDose := s.Holds() && s.Order.Dose == "" && !sameProduct(s) // the checks report it as a duplicate
		return !s.Reported() && !endsAnother && !noDose && !rx.PrescriberSaw(&c.Prescription, l, s)
	})
	if at < 0 {
		if stopped && len(equal) == 0 { // a single dose has overruled the stop, and restarted nothing
			return nil
		}
		return o.add(offer, nil)
	}
	now := contrary[at]
	e, _ := o.shown.Find(summary.Medicine, now.Key)
	shown := slices.ContainsFunc(e.Holding(), func(s *summary.Statement) bool { return s.ID == now.ID })
	if !shown || !sameProduct(now) {
		return nil
	}
	offer.Key += " " + string(now.ID)
	return o.add(offer, now)
}

func (o *offers) addInUse(e *summary.Entry) error {
	for _, s := range e.Holding() {
		offered := slices.ContainsFunc(o.lines, func(r Renewable) bool { return r.continues(s.Order) })
		discharged := s.Reporter == summary.ByHospital && !offered
		if !discharged && (s.Reported() || o.seen[s.Order.Medicine]) || s.Order.Medicine == "" {
			continue
		}
		o.seen[s.Order.Medicine] = true
		l := chart.PrescriptionLine{Dosage: chart.DosageOf(s.Order), Strength: s.Order.Strength, Unit: s.Order.Unit}
		if s.Order.Prescription != "" { // its dose is in the unit that the catalogue had then
			p, err := care.ReadOrNone(care.Unmasked(o.r), chart.PrescriptionKind, s.Order.Prescription)
			if err != nil {
				return err
			}
			at := rx.LineIndex(&p, l.Medicine)
			if at < 0 || !s.Order.LongTerm {
				continue
			}
			l = p.Lines[at]
		} else if s.Order.LongTerm && !s.TopUp { // a hospital sends the patient home with a few days' supply
			l.Days = max(l.Days, usualLongDays)
		}
		source := &rx.Case{}
		if s.Source.Kind == chart.KindVisitNote { // that adopted it
			if err := o.updateDiagnosis(source, s.Person, s.Source.ID); err != nil {
				return err
			}
		}
		if err := o.add(Renewable{Row: rx.RowOf(&l), Key: orderKey(e, s), Source: source}, s); err != nil {
			return err
		}
	}
	return nil
}

// add takes the dose from now, unless that is nil.
func (o *offers) add(offer Renewable, now *summary.Statement) error {
	m, listed, err := chart.FindMedicine(o.r, offer.Medicine)
	if err != nil {
		return err
	}
	use, err := chart.MedicineUse(o.r, &chart.MedicationStatement{Dosage: offer.Dosage})
	if err != nil {
		return err
	}
	e, _ := o.all.Find(summary.Medicine, use.Key)
	unchanged := listed && m.Usable(o.r.Now()) && m.SameStrength(offer.Strength, offer.Unit)
	if !unchanged || m.Controlled().SkinTest || m.Herb() || e.Disputed {
		return nil
	}
	if now != nil {
		if err := offer.follow(o.r, now.Order); err != nil {
			return err
		}
		if incomplete := (Entry{Dosage: offer.Dosage}).Check() != nil; incomplete {
			return nil
		}
	}
	offer.use, offer.solvent = use.Key, use.Solvent()
	offer.Indication = summary.TreatedFirst(offer.Source.Diagnosis, offer.Source.Code, use.Substances())
	o.lines = append(o.lines, offer)
	return nil
}

// follow gives the line another dose. Its instructions go, since they may state the old one.
func (r *Renewable) follow(catalogue protocol.Reader, o summary.Order) error {
	o.Days = cmp.Or(r.Days, o.Days)
	l, err := lineOfOrder(catalogue, o)
	l.Group, l.Rate = r.Group, r.Rate
	r.Row = rx.RowOf(&l)
	return err
}

func (r *Renewable) continues(o summary.Order) bool {
	own := summary.Order{Dose: r.Dose, DoseMin: r.DoseMin, Unit: r.Unit, Often: r.Dosage.Often, AsNeeded: r.AsNeeded}
	return r.Medicine == o.Medicine && own.Equal(o)
}

// lineOfOrder prescribes an order. One that was only recorded gets the usual route, and four weeks.
func lineOfOrder(r protocol.Reader, o summary.Order) (chart.PrescriptionLine, error) {
	m, _, err := chart.FindMedicine(r, o.Medicine)
	l := rx.NewLine(&m, chart.DosageOf(o))
	l.Days = min(cmp.Or(l.Days, usualLongDays), rx.MaxDays)
	if l.Route == "" && len(m.Routes) > 0 {
		l.Route = m.Routes[0]
	}
	if needs, known := rx.PacksFor(&m, &l.Dosage); !known { // otherwise saving works the quantity out
		l.Packs = max(needs, 1)
	}
	return l, err
}
