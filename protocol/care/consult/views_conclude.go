package consult

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screen/workqueue"
	"xiangyi/protocol/triage"
)

// caseForm is embedded in the page of a form that belongs to a case.
type caseForm struct{ Case *Case }

// Frame leads back to the case.
func (f caseForm) Frame(c *screen.Chrome) { c.Back = f.Case.Path() }

type concludePage struct {
	caseForm
	Fields   []screen.Field // none if no note is due
	KeepOpen bool           // the note comes first, so that the doctor can prescribe
	Alarmed  bool           // an emergency alert is open, so the queue's key does not close the case
	Pane     *workqueue.Pane
}

func concludeView(chart Chart) care.View {
	v := careView("consult.conclude", care.InCounty, countyDoctor)
	return care.Show(v, func(l *care.Look, in ByCase) (p concludePage, err error) {
		if _, err = viewCase(l, in.Case); err != nil {
			return p, err
		}
		c, err := doctorsCase(l, l.Actor, in.Case, Active)
		if p.Case = c; err != nil {
			return p, err
		}
		alarms, err := c.alarms(l)
		if err != nil {
			return p, err
		}
		p.Alarmed, p.Pane = len(alarms) > 0, workbenchPane(l, c)
		if _, err = l.Heads(care.VisitRef(c.ID)); c.rules().StaffOnly || err == nil {
			return p, c.check(l, c.rules().MayComplete)
		} else if !errors.Is(err, protocol.ErrNotFound) {
			return p, err
		}
		p.KeepOpen = c.rules().Diagnoses
		text, err := c.draftNote(l, chart)
		p.Fields = noteFields(text, p.KeepOpen)
		return p, cmp.Or(err, c.check(l, c.rules().MayNote))
	})
}

// draftNote copies what the patient and the doctor wrote, for the doctor to edit. It infers nothing.
func (c *Case) draftNote(l *care.Look, chart Chart) (NoteText, error) {
	items, err := c.timeline(l, chart)
	said := map[string]string{}
	var results, illness []string
	for i := range items {
		switch e := &items[i]; {
		case e.Excerpt != nil:
			results = append(results, excerptLine(e.Excerpt))
		case e.Role == care.Resident && e.Text != "":
			if said[e.Label] = e.Text; !e.Past {
				illness = append(illness, e.Text)
			}
		}
	}
	if said[labelRenewal] == "" && said[labelMedicines] != "" {
		said[labelRenewal] = "复诊续方：" + said[labelMedicines]
	}
	text := NoteText{
		Complaint: strings.TrimSpace(said[labelRenewal] + said[labelComplaint] + " " + said[labelDuration]),
		Illness:   strings.Join(illness, "\n"),
		Past:      said[labelHistory],
		Allergies: said[labelAllergies],
		Results:   strings.Join(results, "\n"),
	}
	if err == nil {
		text.Diagnosis, text.Code, err = c.confirmedDiagnosis(l)
	}
	if err == nil && !c.Signed.IsZero() {
		var e Explanation
		e, err = care.ReadOrNone[Explanation](l, explanationRef(c.ID))
		text.Plan = e.Text
	}
	return text, err
}

// noteFields are the sections that a doctor can write without the patient present.
func noteFields(t NoteText, diagnoses bool) (out []screen.Field) {
	for _, s := range care.NoteSections {
		if s.Examined || s.Diagnoses && !diagnoses {
			continue
		}
		f := screen.Field{Name: s.Name, Label: s.Label, Value: *s.Text((*care.NoteText)(&t)), Type: s.Input}
		f.Optional = s.Optional && !s.Diagnoses // a revisit's code is checked against the first visit's
		if s.Input == "text" {
			f.Value = strings.Join(strings.Fields(f.Value), " ")
		}
		if s.Safety == care.ReadAsAllergies {
			f.Hint = "请向本人核实；没有写“无”，没问到写“不详”"
		}
		out = append(out, f)
	}
	return out
}

type alarmPage struct {
	Case  *Case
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
		alarms, err := p.Case.alarms(l)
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
		screenings, err := p.Case.allScreenings(l)
		if err != nil {
			return p, err
		}
		p.Screenings, p.WhoIsIll = urgentAndLatest(screenings), whoIsIll(screenings)
		entries, err := p.Case.entries(l)
		for _, e := range entries {
			if e.Value.Text != "" && (e.Value.Role == care.Resident || e.Value.Event) {
				p.Said = append(p.Said, e.Value)
			}
		}
		return p, err
	})
}
