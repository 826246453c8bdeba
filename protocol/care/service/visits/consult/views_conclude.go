package consult

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screen/workqueue"
	"xiangyi/protocol/triage"
)

// caseForm is embedded in the page of a form that belongs to a case.
type caseForm struct{ Case *consultation.Case }

// Frame leads back to the case.
func (f caseForm) Frame(c *screen.Chrome) { c.Back = f.Case.Path() }

type concludePage struct {
	caseForm
	Fields   []screen.Field // none if no note is due
	KeepOpen bool           // the note comes first, so that the doctor can prescribe
	Alarmed  bool           // an emergency alert is open, so the queue's key does not close the case
	Pane     *workqueue.Pane
	Orders   any // the body of the order form; nil: the case cannot prescribe

	Advice *ordersForm    // in place of Orders, if the case gives only advice
	Doubts []allergyDoubt // to answer with Orders
	Held   screen.Table   // see Chart.Held
}

// OrderPage is the page for the order form's templates.
func (p concludePage) OrderPage(page screen.Page) screen.Page {
	page.Body = p.Orders
	return page
}

// Closing is the form that completes a case from the page of its note.
type Closing struct {
	Case care.ID
	Next string
}

// ClosingOf is nil unless the note belongs to an active case of the viewer's.
func ClosingOf(l *care.Look, note care.ID) (*Closing, error) {
	if l.Site() != protocol.County || l.Actor.Role != care.CountyDoctor {
		return nil, nil
	}
	c, err := doctorsCase(l, l.Actor, note, consultation.Active)
	if isRefusal(err) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	alarms, err := alarmsOf(l, c)
	if err != nil {
		return nil, err
	}
	if len(alarms) > 0 { // the case's page leads to them
		return &Closing{Case: c.ID, Next: c.Path()}, nil
	}
	return &Closing{Case: c.ID, Next: workqueue.DonePath(workbenchPath)}, nil
}

func concludeView(records Chart) care.View {
	v := careView("consult.conclude", care.InCounty, countyDoctor)
	return care.Show(v, func(l *care.Look, in ByCase) (p concludePage, err error) {
		if _, err = viewCase(l, in.Case); err != nil {
			return p, err
		}
		c, err := doctorsCase(l, l.Actor, in.Case, consultation.Active)
		if p.Case = c; err != nil {
			return p, err
		}
		alarms, err := alarmsOf(l, c)
		if err != nil {
			return p, err
		}
		p.Alarmed, p.Pane = len(alarms) > 0, workbenchPane(l, c)
		if _, err = l.Heads(chart.VisitNoteKind.Ref(c.ID)); rulesOf(c).StaffOnly || err == nil {
			return p, checkRule(l, c, rulesOf(c).MayComplete)
		} else if !errors.Is(err, protocol.ErrNotFound) {
			return p, err
		}
		p.KeepOpen = rulesOf(c).Diagnoses
		items, err := timelineOf(l, c, records)
		if err != nil {
			return p, err
		}
		text, err := draftNote(l, c, records, items)
		if err != nil {
			return p, err
		}
		p.Fields = noteFields(text, p.KeepOpen)
		if err := checkRule(l, c, rulesOf(c).MayNote); err != nil {
			return p, err
		}
		if !p.KeepOpen {
			p.Advice, err = ordersFormOf(l, c, "")
			return p, err
		}
		if records.OrderForm == nil {
			return p, nil
		}
		if p.Doubts, err = allergyDoubtsOf(l, c); err != nil {
			return p, err
		}
		if p.Held, err = records.heldItems(l, c.Person); err != nil {
			return p, err
		}
		p.Orders, err = renewalOrderForm(l, c, records)
		return p, err
	})
}

func (records Chart) heldItems(l *care.Look, person care.ID) (none screen.Table, _ error) {
	consented, err := l.MayShow(person, care.ConsentHealth)
	if err != nil {
		return none, err
	}
	if !consented || records.Held == nil {
		return none, nil
	}
	return records.Held(l, person)
}

func reportedBy(relative bool) string {
	if relative {
		return "家属代述"
	}
	return "自述"
}

// draftNote copies what the patient and the doctor wrote, for the doctor to edit.
func draftNote(l *care.Look, c *consultation.Case, chart Chart, items []TimelineItem) (NoteText, error) {
	said := map[string]string{}
	var results, illness, advice, asked []string
	names, err := care.Names(l, c.Person)
	if err != nil {
		return NoteText{}, err
	}
	for i := range items {
		byRelative := items[i].Role == care.Resident && !slices.Contains(names, items[i].By)
		switch e := &items[i]; {
		case strings.Contains(e.Text, care.Withheld):
		case e.Excerpt != nil:
			results = append(results, excerptLine(e.Excerpt))
		case e.Role == care.Resident && e.Text != "":
			if said[e.Label] = e.Text; !e.Past {
				illness, asked = append(illness, historyLine(asked, &e.Entry, byRelative, l.Now())), nil
			}
		case e.Event && (e.Label == labelWorsening || slices.Contains(slices.Collect(maps.Values(feelings)), e.Label)):
			illness = append(illness, reportedBy(byRelative)+e.Label+"。")
		case e.Role == care.CountyDoctor && !e.Event && !e.IsCard():
			questions, advised := splitMessage(&e.Entry)
			if asked = append(asked, questions...); e.Mine && advised != "" {
				advice = append(advice, advised)
			}
		}
	}
	if said[labelTaking] != "" {
		line, err := takingLine(l, c, said[labelTaking], !slices.Contains(names, c.By))
		if err != nil {
			return NoteText{}, err
		}
		illness = append(illness, line)
	}
	if said[labelRenewal] == "" && said[labelMedicines] != "" {
		said[labelRenewal] = "复诊续方：" + said[labelMedicines]
	}
	text := NoteText{
		Complaint: strings.TrimSpace(said[labelRenewal] + chiefComplaint.FindString(said[labelComplaint]) + " " + said[labelDuration]),
		Illness:   strings.Join(illness, "\n"),
		Past:      said[labelHistory],
		Allergies: said[labelAllergies],
		Results:   strings.Join(results, "\n"),
		Plan:      strings.Join(advice, "\n"),
	}
	err = addDefaults(l, c, chart, &text)
	if err != nil {
		return text, err
	}
	reported, err := allergiesOf(l, c, l)
	if err != nil {
		return text, err
	}
	text.Allergies = reported.history(text.Allergies)
	if text.Diagnosis, text.Code, err = proposedDiagnosis(l, c); err != nil {
		return text, err
	}
	if c.Type != consultation.Interpretation {
		return text, nil
	}
	e, err := care.ReadOrNone(l, InterpretationKind, c.ID)
	if !c.Signed.IsZero() || e.By == l.Actor.ID {
		text.Plan = e.Text
	}
	return text, err
}

// notAsked is the allergy history of a note whose doctor did not ask. It answers no later note's question.
const notAsked = "不详"

const renewalAdvice = "按处方用药，不要自行停药或改量。药用完前复诊，有不舒服随时就诊。"

// addDefaults fills in what the request does not say. An allergy history that nobody has given is unknown, not negative.
func addDefaults(l *care.Look, c *consultation.Case, chart Chart, text *NoteText) (err error) {
	var known NoteText
	if chart.History != nil {
		if known, err = chart.History(l, c.Person); err != nil {
			return err
		}
	}
	if text.Past, err = pastHistoryOf(l, c, known.Past, text.Past); err != nil {
		return err
	}
	// Allergies come from the summary, which has the doctor's decisions. The resident's 没有 stands only if it has none.
	if len(prose.StatedAllergies(text.Allergies)) > 0 || len(prose.StatedAllergies(known.Allergies)) > 0 {
		text.Allergies = ""
	}
	if known.Allergies != notAsked {
		text.Allergies = cmp.Or(text.Allergies, known.Allergies)
	}
	if c.Type == consultation.Renewal { // a prescriber must ask about allergies
		text.Plan = cmp.Or(text.Plan, renewalAdvice)
		return nil
	}
	text.Allergies = cmp.Or(text.Allergies, notAsked)
	if c.Type == consultation.Interpretation {
		text.Complaint, text.Illness = cmp.Or(text.Complaint, "报告解读"), cmp.Or(text.Illness, "申请解读所附报告。")
	}
	return nil
}

// pastHistoryOf adds the resident's answer to the chart's. It leaves out any medicines in use that the answer lists,
// which the summary would take for illnesses.
func pastHistoryOf(r protocol.Reader, c *consultation.Case, charted, answer string) (string, error) {
	if answer == "" {
		return charted, nil
	}
	s, err := chart.SummaryOf(r, c.Person, summary.Medicine)
	if err != nil {
		return "", err
	}
	var medicines []string
	for _, e := range s.Entries() {
		medicines = append(medicines, e.Name)
	}
	answer = prose.WithoutPast(answer, medicines)
	if charted == "" {
		return answer, nil
	}
	return prose.WithPast(charted, prose.PastClauses(answer)), nil
}

// noteFields are the sections that a doctor can write without the patient present.
func noteFields(t NoteText, diagnoses bool) (out []screen.Field) {
	for _, s := range chart.NoteSections {
		if s.Examined || s.Diagnoses && !diagnoses {
			continue
		}
		f := screen.Field{Name: s.Name, Label: s.Label, Value: *s.Text((*chart.NoteText)(&t)), Type: s.Input}
		f.Optional = s.Optional && !s.Diagnoses // a revisit's code is checked against the first visit's
		if s.Input == "text" {
			f.Value = strings.Join(strings.Fields(f.Value), " ")
		}
		if s.Safety == chart.ReadAsAllergies {
			f.Hint = "请向本人核实；没有写“无”，没问到写“不详”"
		}
		out = append(out, f)
	}
	return append(out, chart.RecheckFields()...)
}

type alarmPage struct {
	Case  *consultation.Case
	Said  []Entry
	Open  bool
	Text  screen.Field
	Seen  string
	Joint string // the page of the task that the patient's alarms have joined

	Screenings []screeningPane
	WhoIsIll   triage.Text
}

// alarmView shows any clinician who cares for the patient the words and ticks that raised an open alarm.
func alarmView() care.View {
	v := careView("consult.alarm", care.Everywhere, care.Clinicians)
	return care.Show(v, func(l *care.Look, in ByCase) (p alarmPage, err error) {
		if p.Case, err = Load(l, in.Case); err != nil {
			return p, err
		}
		l.Saw(p.Case.Person, 1)
		alarms, err := alarmsOf(l, p.Case)
		if p.Seen = seenAlarms(alarms); slices.ContainsFunc(alarms, isJoint) {
			p.Joint = care.AlarmPath(p.Case.Person)
		}
		if p.Open = len(alarms) > 0; !p.Open {
			return p, cmp.Or(err, l.NeedConsent(p.Case.Person, care.ConsentHealth))
		}
		p.Text = screen.Field{Name: "text", Label: "了解到的情况和处理", Type: "textarea"}
		if may, err := l.MayShow(p.Case.Person, care.ConsentHealth); !may {
			return p, err
		}
		screenings, err := allScreenings(l, p.Case)
		if err != nil {
			return p, err
		}
		p.Screenings, p.WhoIsIll = urgentAndLatest(screenings), whoIsIll(screenings)
		entries, err := entriesOf(l, p.Case)
		for _, e := range entries {
			if e.Value.Text != "" && (e.Value.Role == care.Resident || e.Value.Event) {
				p.Said = append(p.Said, e.Value)
			}
		}
		return p, err
	})
}
