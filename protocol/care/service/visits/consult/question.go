package consult

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
)

func questionType() caseType {
	return caseType{Title: "图文问诊", Price: "online-question", Request: "/consult/ask"}
}

func questions(chart Chart) care.Service {
	enquiry := screening.Enquiry{Kind: consultation.KindCase, Resubmit: chart.resubmit, Cancel: cancelForOtherPatient, Files: caseFiles}
	return care.Service{
		Actions:     []care.Action{askAction(chart)},
		Contributes: []care.Contribution{onEmergency, enquiry},
		Views:       []care.View{askView(chart)},
		Pages: []care.Page{{
			Path: "/consult/ask/{doctor}", Channels: "kiosk", View: "consult.ask-form", Template: "consult/ask",
			Title: "图文问诊", Back: "/consult/doctors/" + string(consultation.Question), NamesPatient: true, Restart: care.SamePage,
		}},
	}
}

// Labels of a request's entries. The note form is prefilled from them.
const (
	labelComplaint = "哪里不舒服，想问什么"
	labelDuration  = "有多久了"
	labelHistory   = "得过什么病，在吃什么药" // stored entries may have both under this label
	labelTaking    = "在吃什么药"
	labelAllergies = "对什么过敏"
	labelWorsening = "越来越重"
)

// Ask is the input of consult.ask. Who cannot type describes their complaint in Voice.
type Ask struct {
	Opening
	Text      string    `json:"text,omitempty"`
	Duration  string    `json:"duration,omitempty"`
	Worsening bool      `json:"worsening,omitzero"`
	History   string    `json:"history,omitempty"`
	Allergies string    `json:"allergies,omitempty"`
	Readings  []care.ID `json:"readings,omitempty"`
	Photo     care.Blob `json:"photo,omitzero"`
	Voice     care.Blob `json:"voice,omitzero"`
	Taking    string    `json:"taking,omitempty"` // medicines, which History would turn into past illnesses
}

// Check implements care.Checked.
func (in Ask) Check() error {
	described := needText
	if in.Voice.Ref != "" {
		described = limitText
	}
	return cmp.Or(described("text", in.Text), limitText("duration", in.Duration),
		limitText("history", in.History), limitText("taking", in.Taking), limitText("allergies", in.Allergies))
}

func askAction(chart Chart) care.Action {
	return care.Do(requestAction("consult.ask", "图文问诊"), func(d *care.Deed, in Ask) error {
		c := in.draft(consultation.Question)
		// An emergency named in the history may be past or present: the doctor sees the case first and decides.
		c.Urgent = in.Worsening || screening.RedFlag(in.History) != "" || screening.RedFlag(in.Taking) != ""
		entries := []Entry{
			{Label: labelComplaint, Text: in.Text},
			{Label: labelDuration, Text: in.Duration},
			{Label: labelHistory, Text: in.History, Past: true},
			{Label: labelTaking, Text: in.Taking, Past: true},
			{Label: labelAllergies, Text: in.Allergies, Past: true},
			{Label: labelWorsening, Event: in.Worsening},
		}
		readings, err := attachRecords(d, c, chart, readingKind, "readings", in.Readings)
		if err := unlessEmergency(d, c, in.Text, err); err != nil {
			return err
		}
		if err := startCase(d, c, append(entries, readings...)...); err != nil {
			return err
		}
		if err := postFile(d, c, chart, Entry{}, in.Voice); err != nil {
			return err
		}
		return postFile(d, c, chart, Entry{}, in.Photo)
	})
}

type askPage struct {
	RequestForm
	Text     screen.Field
	Details  []screen.Field
	Readings []*parts.Excerpt
	Open     *consultation.Case // with this doctor; the form then adds to it
}

const (
	readingsOffered = 4
	readingDays     = 30
)

func askView(chart Chart) care.View {
	return care.Show(careView("consult.ask-form", care.Everywhere, resident), func(l *care.Look, in requestInput) (p askPage, err error) {
		if p.RequestForm, err = requestForm(l, consultation.Question, in); err != nil {
			return p, err
		}
		p.Text = screen.Field{Name: "text", Label: labelComplaint, Hint: "不方便打字，可以在下面录音", Type: "textarea"}
		if p.Text.Value, err = triagedComplaint(l, p.Person); err != nil {
			return p, err
		}
		cases, err := casesOf(l, p.Person)
		if err != nil {
			return p, err
		}
		if p.Open = openWith(cases, consultation.Question, p.Doctor); p.Open != nil {
			return p, nil
		}
		p.Details = []screen.Field{
			{Name: "duration", Label: labelDuration, Optional: true},
			{Name: "history", Label: "得过什么病", Optional: true},
			{Name: "taking", Label: labelTaking, Optional: true},
			{Name: "allergies", Label: labelAllergies, Optional: true},
		}
		taken, err := usualMedicines(l, p.Person)
		if err != nil {
			return p, err
		}
		var names []string
		for _, m := range taken {
			names = append(names, m.Name)
		}
		p.Details[2].Value = strings.Join(names, "、")
		p.Readings, err = recentReadings(l, chart, p.Person)
		return p, err
	})
}

// recentReadings lists the measured and self-reported readings that a request offers, newest first. A value that the
// resident typed never pushes an unhandled critical one off the list.
func recentReadings(r protocol.Reader, chart Chart, person care.ID) (out []*parts.Excerpt, _ error) {
	measured, err := chart.recent(r, readingKind, person, readingsOffered)
	if err != nil {
		return nil, err
	}
	typed, err := chart.recent(r, homeKind, person, readingsOffered)
	if err != nil {
		return nil, err
	}
	all := slices.Concat(measured, typed)
	sorting.SortStableFunc(all, func(a, b *parts.Excerpt) int { return b.At.Compare(a.At) })
	since := r.Now().AddDate(0, 0, -readingDays)
	for _, x := range all {
		if r.Now().Sub(x.At) >= alarmPeriod {
			x.RedFlag = ""
		}
		if x.RedFlag != "" || len(out) < readingsOffered && !x.At.Before(since) {
			out = append(out, x)
		}
	}
	return out, nil
}
