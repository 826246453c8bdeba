package consult

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/noteplan"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
)

const (
	useField = "use"
	useKeep  = "keep"
	useStop  = "stop"
	maxStops = 10 // each takes up to three of a Change's 64 writes

	stopReason     = "网上问诊"
	stationAdvice  = "请到村卫生站找村医当面看。"
	stationToSee   = "县级医生在网上问诊中请居民到卫生站面诊。请查看医嘱，并联系本人"
	stationBoth    = "县级医生在网上问诊中停用了在用药品，并请居民到卫生站面诊。请查看医嘱和用药清单，并联系本人"
	stationChanged = "县级医生在网上问诊中停用或调整了在用药品。请查看医嘱和用药清单，并向本人核实"
)

// adviceOrders is what the note of an advice-only case orders besides its words.
type adviceOrders struct {
	Use     map[string]useInput `json:"use,omitempty"`    // by the handles of summary entries
	Listed  bool                `json:"listed,omitzero"`  // the form listed the medicines in use, so it can be asked about them
	Station bool                `json:"station,omitzero"` // the patient is to see their village doctor
}

type useInput struct {
	Decision string `json:"decision,omitempty"` // useKeep or useStop
}

// ordersForm has the fields of adviceOrders.
type ordersForm struct {
	Person     care.ID
	Medicines  []medicineInUse
	HasStation bool
}

type medicineInUse struct {
	Field string
	Lines []care.ToldLine
	Named bool // by the note, so it needs an answer
}

// medicinesInUse leaves out protected medicines, since the note would name them.
func medicinesInUse(r protocol.Reader, person care.ID) (summary.Summary, error) {
	return care.ShownSummary(care.WithoutProtected(r), person, summary.Medicine)
}

func (c *Case) ordersForm(r protocol.Reader, note *NoteText) (*ordersForm, error) {
	patient, err := care.ReadOrNone[care.Person](r, care.ResidentRef(c.Person))
	if err != nil {
		return nil, err
	}
	s, err := medicinesInUse(r, c.Person)
	if err != nil {
		return nil, err
	}
	form := &ordersForm{Person: c.Person, HasStation: patient.Home != ""}
	for i := range s.Medicines {
		e, alone := &s.Medicines[i], s
		alone.Medicines = s.Medicines[i : i+1]
		row := medicineInUse{Field: useField + "." + e.Handle() + ".decision", Lines: care.MedicineLines(&alone)}
		if row.Named, err = c.needsDecision(r, note, e); err != nil {
			return nil, err
		}
		form.Medicines = append(form.Medicines, row)
	}
	return form, nil
}

// needsDecision reports whether a note names a medicine that the doctor has not already adjusted. The patient's words
// count, since a reply may only say "this medicine". No words are read as a decision.
func (c *Case) needsDecision(r protocol.Reader, note *NoteText, e *summary.Entry) (bool, error) {
	m, _, err := care.FindMedicine(r, e.Order.Medicine)
	if err != nil {
		return false, err
	}
	text := strings.Join([]string{note.Complaint, note.Illness, note.Plan}, "\n")
	return !c.decidedInCase(&e.Statement) && prose.NamesMedicine(text, &e.Statement, m.Trade), nil
}

// decidedInCase reports whether the case's doctor made a statement during the case.
func (c *Case) decidedInCase(s *summary.Statement) bool {
	return s.Stored && s.By == c.Doctor && !s.At.Before(c.Accepted)
}

// stops reads the ticked stops. It refuses a form that leaves open a medicine which the note names.
func (o adviceOrders) stops(d *care.Deed, c *Case, note *NoteText) (out []summary.Statement, _ error) {
	ticked := 0
	for _, use := range o.Use {
		if use.Decision == useStop {
			ticked++
		}
	}
	if ticked == 0 && !o.Listed {
		return nil, nil
	}
	if ticked > maxStops {
		return nil, protocol.Refuse("too-many", "一次最多停用 %d 种药", maxStops).OnField(useField)
	}
	if err := care.NeedConsent(d, d.Actor, c.Person, care.ConsentHealth); err != nil {
		return nil, err
	}
	s, err := medicinesInUse(d, c.Person)
	if err != nil {
		return nil, err
	}
	var open []string
	for i := range s.Medicines {
		e := &s.Medicines[i]
		named, err := c.needsDecision(d, note, e)
		if err != nil {
			return nil, err
		}
		if use := o.Use[e.Handle()].Decision; use == useStop {
			out = append(out, e.Decide(summary.Stopped, stopReason))
		} else if named && use != useKeep {
			open = append(open, e.Name)
		}
	}
	if len(out) < ticked {
		return nil, protocol.Refuse("summary-changed", "正在用的药刚有变动，请核对后重新选择").OnField(useField)
	}
	if len(open) > 0 {
		const words = "病历提到了%s。请选「照旧」或「停用」，用药清单和提醒以所选为准"
		return nil, protocol.Refuse("medicine-named", words, strings.Join(open, "、")).OnField(useField)
	}
	return out, nil
}

// writeAdvice files the note with its orders in its plan, so that the signature covers them.
func (c *Case) writeAdvice(d *care.Deed, chart Chart, in closeInput) error {
	stops, err := in.stops(d, c, &in.NoteText)
	if err != nil {
		return err
	}
	if in.Station {
		in.Plan = strings.TrimSpace(in.Plan + "\n" + stationAdvice)
	}
	for i := range stops {
		in.Plan = noteplan.Add(in.Plan, fmt.Sprintf("停用%s", stops[i].Title())+"。")
	}
	if err := in.Recheck.AddTo(&in.Plan, d); err != nil {
		return err
	}
	if err := c.writeNote(d, chart, in.NoteText); err != nil {
		return err
	}
	for _, s := range stops {
		s.Source = care.VisitRef(c.ID)
		if _, err := care.State(d, s); err != nil {
			return err
		}
	}
	switch {
	case in.Station && len(stops) > 0:
		return c.tellHomeStation(d, stationBoth)
	case in.Station:
		return c.tellHomeStation(d, stationToSee)
	case len(stops) > 0:
		return c.tellHomeStation(d, stationChanged)
	}
	return nil
}

// tellOfEarlierDecisions covers what the doctor decided before ending the case: in a renewal's note, or on the
// medication list.
func (c *Case) tellOfEarlierDecisions(d *care.Deed) error {
	err := care.NeedConsent(d, d.Actor, c.Person, care.ConsentHealth)
	if isRefusal(err) { // the case ends all the same
		return nil
	}
	if err != nil {
		return err
	}
	s, err := care.SummaryOf(d, c.Person, summary.Medicine)
	if err != nil {
		return err
	}
	for _, e := range s.Entries() {
		if slices.ContainsFunc(e.Current, func(s *summary.Statement) bool { return c.decidedInCase(s) && e.Changes(s) }) {
			return c.tellHomeStation(d, stationChanged)
		}
	}
	return nil
}

// adviceTask brings the note of a case to the patient's village doctor.
var adviceTask = care.TaskType{
	Reason:        "consult-advice",
	Label:         "网上问诊后续",
	For:           []care.Role{care.Doctor},
	Paths:         []string{"/record/note/{id}"},
	Within:        24 * time.Hour,
	FollowsMove:   true,
	ClosesAtDeath: true,
	ClosedByHand:  true, // a telephone call may be enough
	OpenWhile:     care.TaskRule{Reads: []protocol.Kind{care.KindVisitNote}, Result: adviceResult},
}

// tellHomeStation opens at most one task for a case.
func (c *Case) tellHomeStation(d *care.Deed, words string) error {
	patient, err := care.ReadOrNone[care.Person](d, care.ResidentRef(c.Person))
	if err != nil {
		return err
	}
	if patient.Home == "" {
		return nil
	}
	return adviceTask.Open(d, "consult-advice-"+c.ID, care.Task{
		Site:   patient.Home,
		About:  care.VisitRef(c.ID),
		Person: c.Person,
		Path:   "/record/note/" + string(c.ID),
		Words:  words,
	})
}

// adviceResult waits for a later visit at the task's station.
func adviceResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	q := protocol.Query{Kind: care.KindVisitNote, Index: "person", Match: []string{string(t.Person)}, From: t.Opened}
	visits, err := care.All[care.Visit](r, q)
	if err != nil {
		return "", err
	}
	if slices.ContainsFunc(visits, func(v care.Found[care.Visit]) bool { return v.Value.Site == t.Site }) {
		return "followed-up", nil
	}
	return "", nil
}
