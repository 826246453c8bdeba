package consult

import (
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/triage"
)

// present matches from a word that brings a history up to now until the end of its clause.
var present = regexp.MustCompile(`(?i)(现在|正在|今天|今早|今晚|刚才|刚刚|这会|\bnow\b|\btoday\b)[^，,。;；\n]*`)

// complaint is what an entry says of the present. A history names past emergencies without saying that they are past,
// so there only what is said of the present counts.
func (e *Entry) complaint() screening.Complaint {
	if e.Past {
		return screening.Complaint{Text: strings.Join(present.FindAllString(e.Text, -1), "。"), Reply: true}
	}
	return screening.Complaint{Text: e.Text, Reply: e.Label != labelComplaint && e.Label != labelRenewal}
}

// typedLabels are the fields of a request in which a resident may tell of a dose.
var typedLabels = []string{labelComplaint, labelRenewal, labelDuration, labelHistory, labelTaking}

// urgency is the gravest result among some entries.
type urgency struct {
	triage.Result
	complaint screening.Complaint
	alarming  []string // the texts that are emergencies
}

// assessUrgency asks the urgency engine about what the patient wrote. Staff name emergencies in order to warn of them.
func assessUrgency(d *care.Deed, c *consultation.Case, entries ...Entry) (u urgency, _ error) {
	for i := 0; i < len(entries) && d.Actor.Role == care.Resident; i++ {
		complaint := entries[i].complaint()
		if strings.TrimSpace(complaint.Text) == "" {
			continue
		}
		r, err := screening.Assess(d, c.Person, &complaint)
		if err != nil {
			return u, err
		}
		if r.Flag != "" {
			u.alarming = append(u.alarming, entries[i].Text)
		}
		// A duration or a history is no complaint: it takes the complaint's place only if it is urgent.
		mayReplace := i == 0 || !complaint.Reply || r.Urgency.Rank() >= triage.Urgent.Rank()
		graver := r.Urgency.Rank() > u.Urgency.Rank() || r.Confirm && !u.Confirm && u.Flag == ""
		awaitsWho := u.Task == triage.Alarm && u.Flag == "" && !u.Confirm // the answer may make it an emergency
		if mayReplace && graver && (!awaitsWho || r.Flag != "") {
			u.Result, u.complaint = r, complaint
		}
	}
	u.complaint.AskDose = d.Actor.Role == care.Resident && slices.ContainsFunc(entries, func(e Entry) bool {
		return e.Text != u.complaint.Text && slices.Contains(typedLabels, e.Label) && triage.MayTellOfWrongDose(e.Text)
	})
	return u, nil
}

// store keeps the screening beside the case.
func (u *urgency) store(d *care.Deed, c *consultation.Case) (err error) {
	if u.complaint.Screen && u.Urgency == "" { // a request without text
		if u.Result, err = screening.Assess(d, c.Person, &u.complaint); err != nil {
			return err
		}
		if u.Flag != "" {
			return stopForEmergency(d, c, u.Flag, "")
		}
	}
	return screening.Screen(d, c.Person, u.complaint, u.Result, consultation.CaseKind.Ref(c.ID), c.OnwardPath())
}

// unlessEmergency drops the error in a request whose complaint is an emergency, which no mistake in a form may hide.
func unlessEmergency(d *care.Deed, c *consultation.Case, text string, err error) error {
	if err == nil {
		return nil
	}
	if u, failed := assessUrgency(d, c, Entry{Label: labelComplaint, Text: text}); failed == nil && u.Flag != "" {
		return nil
	}
	return err
}

var onEmergency = screening.OnEmergency{Kind: consultation.KindCase, Raise: func(d *care.Deed, id care.ID, flag, text string) error {
	c, err := Load(d, id)
	if err != nil {
		return err
	}
	return stopForEmergency(d, c, flag, text)
}}
