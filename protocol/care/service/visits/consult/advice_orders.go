package consult

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/noteplan"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/clinical"
)

const (
	useField = "medicines"
	useKeep  = "keep"
	useStop  = "stop"
	maxStops = 10 // each takes up to three of a Change's 64 writes

	terminatePrefix = "orders." // of the fields in consult.terminate, whose form shares a page with the note's

	stopReason     = "网上问诊"
	stationAdvice  = "请到村卫生站找村医当面看。"
	stationToSee   = "县级医生在网上问诊中请居民到卫生站面诊。请查看医嘱，并联系本人"
	stationBoth    = "县级医生在网上问诊中停用了在用药品，并请居民到卫生站面诊。请查看医嘱和用药清单，并联系本人"
	stationChanged = "县级医生在网上问诊中停用或调整了在用药品。请查看医嘱和用药清单，并向本人核实"

	prescriberChanged = "县级医生在网上问诊中停用或调整了本站开的药。请查看医嘱和用药清单"
	colleagueChanged  = "同事在网上问诊中停用或调整了您开的药。请查看医嘱和用药清单"
)

// adviceOrders is what a doctor orders besides words when they end a case without a prescription.
type adviceOrders struct {
	Medicines string              `json:"medicines,omitempty"` // useKeep: all continue; useStop: but those in Use
	Use       map[string]useInput `json:"use,omitempty"`       // by the handles of summary entries
	Station   bool                `json:"station,omitzero"`    // the patient is to see their village doctor
}

type useInput struct {
	Decision string `json:"decision,omitempty"` // useStop
}

// ordersForm has the fields of adviceOrders.
type ordersForm struct {
	Prefix     string // of their names
	Person     care.ID
	Medicines  []medicineInUse
	HasStation bool
}

type medicineInUse struct {
	Field string
	Lines []care.ToldLine
	Names string // by which the page marks it in the doctor's text; separated by |
}

// medicinesInUse leaves out protected medicines, since the note would name them.
func medicinesInUse(r protocol.Reader, person care.ID) (summary.Summary, error) {
	return chart.ShownSummary(care.WithoutProtected(r), person, summary.Medicine)
}

func ordersFormOf(r protocol.Reader, c *consultation.Case, prefix string) (*ordersForm, error) {
	patient, err := care.ReadOrNone(r, care.ResidentKind, c.Person)
	if err != nil {
		return nil, err
	}
	s, err := medicinesInUse(r, c.Person)
	if err != nil {
		return nil, err
	}
	form := &ordersForm{Prefix: prefix, Person: c.Person, HasStation: patient.Home != ""}
	for i := range s.Medicines {
		e, alone := &s.Medicines[i], s
		alone.Medicines = s.Medicines[i : i+1]
		field := prefix + "use." + e.Handle() + ".decision"
		names, err := namesOf(r, &e.Statement)
		if err != nil {
			return nil, err
		}
		use := medicineInUse{Field: field, Lines: chart.MedicineLines(&alone), Names: strings.Join(names, "|")}
		form.Medicines = append(form.Medicines, use)
	}
	return form, nil
}

// namesOf lists what a doctor may call a medicine: its name, its ingredients and their brands.
func namesOf(r protocol.Reader, s *summary.Statement) ([]string, error) {
	m, _, err := chart.FindMedicine(r, s.Order.Medicine)
	if err != nil {
		return nil, err
	}
	names := []string{s.Name}
	if m.Trade != "" {
		names = append(names, m.Trade)
	}
	for _, substance := range s.Substances() {
		names = append(names, substance.Names...)
	}
	isNamed := func(generic string) bool { return slices.Contains(names, generic) }
	for _, alias := range clinical.Drugs().Aliases() {
		if !alias.Inferred && slices.ContainsFunc(alias.Generics, isNamed) {
			names = append(names, alias.Names...)
		}
	}
	return names, nil
}

// decidedInCase reports whether the case's doctor made a statement during the case.
func decidedInCase(c *consultation.Case, s *summary.Statement) bool {
	return s.Stored && s.By == c.Doctor && !s.At.Before(c.Accepted)
}

// stops reads the answer about the medicines in use. No words of the doctor's are read as a decision.
func (o adviceOrders) stops(d *care.Deed, c *consultation.Case, prefix string) (out []summary.Statement, _ error) {
	field, ticked := prefix+useField, 0
	for _, use := range o.Use {
		if use.Decision == useStop {
			ticked++
		}
	}
	switch {
	case ticked > maxStops:
		return nil, protocol.Refuse("too-many", "一次最多停用 %d 种药", maxStops).OnField(field)
	case ticked > 0 && o.Medicines == useKeep, ticked == 0 && o.Medicines == useStop:
		return nil, unansweredMedicines(field)
	case ticked == 0 && o.Medicines == useKeep:
		return nil, nil
	}
	err := care.NeedConsent(d, d.Actor, c.Person, care.ConsentHealth)
	if ticked == 0 && isRefusal(err) { // the doctor cannot see the list, and the case ends all the same
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	s, err := medicinesInUse(d, c.Person)
	if err != nil {
		return nil, err
	}
	if ticked == 0 && len(s.Medicines) > 0 {
		return nil, unansweredMedicines(field)
	}
	for i := range s.Medicines {
		if e := &s.Medicines[i]; o.Use[e.Handle()].Decision == useStop {
			out = append(out, e.Decide(summary.Stopped, stopReason))
		}
	}
	if len(out) < ticked {
		return nil, protocol.Refuse("summary-changed", "正在用的药刚有变动，请核对后重新选择").OnField(field)
	}
	return out, nil
}

func unansweredMedicines(field string) error {
	const words = "请选「都照旧」，或勾选要停的药。只写在文字里，用药清单和提醒不会变"
	return protocol.Refuse("medicines-unanswered", words).OnField(field)
}

func stopLine(s *summary.Statement) string { return fmt.Sprintf("停用%s", s.Title()) + "。" }

// writeAdvice files the note with its orders in its plan, so that the signature covers them.
func writeAdvice(d *care.Deed, c *consultation.Case, records Chart, in closeInput) error {
	stops, err := in.stops(d, c, "")
	if err != nil {
		return err
	}
	if in.Station {
		in.Plan = strings.TrimSpace(in.Plan + "\n" + stationAdvice)
	}
	for i := range stops {
		in.Plan = noteplan.Add(in.Plan, stopLine(&stops[i]))
	}
	if err := in.Recheck.AddTo(&in.Plan, d); err != nil {
		return err
	}
	if err := writeNote(d, c, records, in.NoteText); err != nil {
		return err
	}
	return fileOrders(d, c, chart.VisitNoteKind.Ref(c.ID), stops, in.Station)
}

// terminateCase ends a case for care in person. It has no note, so its orders go into the reason that the patient reads.
func terminateCase(d *care.Deed, c *consultation.Case, in terminateInput) error {
	if c.State != consultation.Active || rulesOf(c).StaffOnly {
		return finishCase(d, c, consultation.Referred, in.Text)
	}
	stops, err := in.Orders.stops(d, c, terminatePrefix)
	if in.Cause == causeEmergency && isRefusal(err) { // an alarm is never refused
		err = nil
	}
	if err != nil {
		return err
	}
	if in.Orders.Station {
		in.Text += "\n" + stationAdvice
	}
	for i := range stops {
		in.Text += "\n" + stopLine(&stops[i])
	}
	if err := finishCase(d, c, consultation.Referred, in.Text); err != nil {
		return err
	}
	if err := fileOrders(d, c, consultation.CaseKind.Ref(c.ID), stops, in.Orders.Station); err != nil {
		return err
	}
	return tellOfEarlierDecisions(d, c, consultation.CaseKind.Ref(c.ID))
}

// fileOrders takes as source the record that words them: the note, or the case.
func fileOrders(d *care.Deed, c *consultation.Case, source protocol.Ref, stops []summary.Statement, station bool) error {
	for _, s := range stops {
		s.Source = source
		if _, err := chart.RecordStatement(d, s); err != nil {
			return err
		}
	}
	if err := tellPrescribers(d, c, source, stops); err != nil {
		return err
	}
	switch {
	case station && len(stops) > 0:
		return tellHomeStation(d, c, source, stationBoth)
	case station:
		return tellHomeStation(d, c, source, stationToSee)
	case len(stops) > 0:
		return tellHomeStation(d, c, source, stationChanged)
	}
	return nil
}

// tellOfEarlierDecisions covers what the doctor decided before ending the case: in a renewal's note, or on the
// medication list.
func tellOfEarlierDecisions(d *care.Deed, c *consultation.Case, source protocol.Ref) error {
	err := care.NeedConsent(d, d.Actor, c.Person, care.ConsentHealth)
	if isRefusal(err) { // the case ends all the same
		return nil
	}
	if err != nil {
		return err
	}
	s, err := chart.SummaryOf(d, c.Person, summary.Medicine)
	if err != nil {
		return err
	}
	var changed []summary.Statement
	for _, e := range s.Entries() {
		for _, decision := range e.Current {
			if decidedInCase(c, decision) && e.Changes(decision) {
				changed = append(changed, *cmp.Or(e.Before(decision), decision))
			}
		}
	}
	if len(changed) == 0 {
		return nil
	}
	if err := tellPrescribers(d, c, source, changed); err != nil {
		return err
	}
	return tellHomeStation(d, c, source, stationChanged)
}

// adviceTask brings the orders of a case to the patient's village doctor, and to a station whose prescription they change.
var adviceTask = care.TaskType{
	Reason:        "consult-advice",
	Label:         "网上问诊后续",
	For:           []care.Role{care.Doctor},
	Paths:         []string{"/consult/case/{id}", "/record/note/{id}"},
	Within:        24 * time.Hour,
	FollowsMove:   true,
	ClosesAtDeath: true,
	ClosedByHand:  true, // a telephone call may be enough
	OpenWhile:     care.TaskRule{Reads: []protocol.Kind{chart.KindVisitNote}, Result: adviceResult},
}

// tellHomeStation opens at most one task for a case.
func tellHomeStation(d *care.Deed, c *consultation.Case, source protocol.Ref, words string) error {
	patient, err := care.ReadOrNone(d, care.ResidentKind, c.Person)
	if err != nil {
		return err
	}
	if patient.Home == "" {
		return nil
	}
	t := adviceFor(patient.Home, c, source, words)
	t.Now = words != stationChanged // the advice may say today, and only a recorded contact or a visit ends it
	return adviceTask.Open(d, "consult-advice-"+c.ID, t)
}

// tellPrescribers opens at most one task for each other station or county doctor that prescribed one of the orders. A
// station whose access to the chart has ended gets none: it could not read the advice, and sees the change when it looks
// the patient up.
func tellPrescribers(d *care.Deed, c *consultation.Case, source protocol.Ref, orders []summary.Statement) error {
	patient, err := care.ReadOrNone(d, care.ResidentKind, c.Person)
	if err != nil {
		return err
	}
	opensChart := func(b care.FollowBasis) bool { return b.Type.OpensChart() && b.Stands(d.Now()) }
	for i := range orders {
		id := orders[i].Order.Prescription
		if id == "" {
			continue
		}
		p, err := care.ReadOrNone(care.Unmasked(d), chart.PrescriptionKind, id) // for its site and author only
		if err != nil && !isRefusal(err) {
			return err
		}
		if p.Site == protocol.County {
			if err := tellColleague(d, c, source, p.By); err != nil {
				return err
			}
			continue
		}
		if p.Site == "" || p.Site == patient.Home {
			continue
		}
		follow, err := care.FollowOf(care.Unmasked(d), p.Site, c.Person)
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(follow.Bases, opensChart) {
			continue
		}
		task := "consult-advice-" + c.ID + "-" + care.ID(p.Site)
		if err := adviceTask.Open(d, task, adviceFor(p.Site, c, source, prescriberChanged)); err != nil {
			return err
		}
	}
	return nil
}

// colleagueTask tells a county doctor that a case has changed their prescription.
var colleagueTask = care.TaskType{
	Reason:        "consult-prescriber",
	Label:         "所开药品有变动",
	For:           []care.Role{care.CountyDoctor},
	Paths:         adviceTask.Paths,
	OpensChart:    true, // they may have prescribed longer ago than a relationship lasts
	ClosesAtDeath: true,
	ClosedByHand:  true,
}

func tellColleague(d *care.Deed, c *consultation.Case, source protocol.Ref, prescriber care.ID) error {
	member, err := care.ReadOrNone(d, care.StaffKind, prescriber)
	if err != nil {
		return err
	}
	if prescriber == d.Actor.ID || !slices.Contains(member.Roles, care.CountyDoctor) {
		return nil
	}
	t := adviceFor(protocol.County, c, source, colleagueChanged)
	t.Staff, t.Organisation = prescriber, member.Organisation // with both, it opens the chart to no other doctor
	return colleagueTask.Open(d, summary.DerivedID("consult-prescriber", string(c.ID), string(prescriber)), t)
}

func adviceFor(site protocol.Site, c *consultation.Case, source protocol.Ref, words string) care.Task {
	path := c.Path()
	if source.Kind == chart.KindVisitNote {
		path = "/record/note/" + string(c.ID)
	}
	return care.Task{Site: site, About: source, Person: c.Person, Path: path, Words: words}
}

// adviceResult waits for a later visit at the task's station.
func adviceResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	q := chart.VisitNotesByPerson.For(t.Person).Since(t.Opened)
	visits, err := care.All(r, chart.VisitNoteKind, q)
	if err != nil {
		return "", err
	}
	if slices.ContainsFunc(visits, func(v care.Found[chart.Note]) bool { return v.Value.Site == t.Site }) {
		return "followed-up", nil
	}
	return "", nil
}
