package consult

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/clinical"
)

// residentsWords joins what the resident wrote outside the request's allergy field.
func (c *Case) residentsWords(r protocol.Reader) (string, error) {
	entries, err := c.entries(r)
	if err != nil {
		return "", err
	}
	var said []string
	asked := ""     // the question that the next reply answers
	open := ""      // the allergy question that a drug in a later message still answers
	denied := false // the last reply said no to it, which the resident may correct until the doctor goes on
	for i := range entries {
		switch e := &entries[i].Value; {
		case e.Event, e.Text == "", e.Label == labelAllergies:
		case e.Role != care.Resident:
			if denied {
				open, denied = "", false
			}
			asked, open = lastQuestion(e.Text), openAllergyQuestion(open, e.Text)
		default:
			denied = open != "" && asked == open && clinical.Drugs().ReadAllergies(e.Text, nil).Allergic == clinical.No
			said, asked = append(said, clinical.CompleteAllergyAnswer(asked, e.Text)), ""
			switch {
			case open == "":
			case turnsToMedicines(e.Text):
				if clinical.Drugs().OmittedAllergens(e.Text, "") == nil {
					open = ""
				}
			case !markedQuestion.MatchString(e.Text):
				said = append(said, clinical.Drugs().AllergiesInAnswer(open, e.Text)...)
			}
		}
	}
	return strings.Join(said, "。"), nil
}

// turnsToMedicines reports whether a resident's message is about medicines that are taken, kept or wanted.
func turnsToMedicines(message string) bool {
	read := clinical.Drugs().ReadAllergies(message, nil)
	onlyNamesDrugs := len(read.Allergens) > 0 && !read.Unread
	return !onlyNamesDrugs && medicineTopic.MatchString(allergyDetail.ReplaceAllString(message, ""))
}

// withReportedAllergies adds the drug allergies of the conversation to the proposed allergy history.
func (c *Case) withReportedAllergies(r protocol.Reader, history string) (string, error) {
	said, err := c.residentsWords(r)
	if err != nil {
		return "", err
	}
	return clinical.Drugs().WithOmittedAllergens(said, history), nil
}

func (p *CasePage) addUnchartedAllergy(l *care.Look) (err error) {
	if p.Record != nil {
		p.UnchartedAllergy, err = p.unchartedAllergy(l, l)
	}
	return err
}

// ReportedAllergy is a case's uncharted allergy for a referral letter, which takes nothing specially protected. The
// caller has passed DraftReferral.
func ReportedAllergy(l *care.Look, id care.ID) (string, error) {
	c, err := Load(l, id)
	if err != nil {
		return "", err
	}
	return c.unchartedAllergy(l, care.WithoutProtected(l))
}

// unchartedAllergy looks for an allergy in the request or the conversation that the patient banner does not show. It
// matters while the case is open, and after an end that sends the patient on without a note.
func (c *Case) unchartedAllergy(l *care.Look, messages protocol.Reader) (string, error) {
	if c.State == Closed && c.Outcome != RedFlag && c.Outcome != Referred {
		return "", nil
	}
	entries, err := c.entries(messages)
	if err != nil {
		return "", err
	}
	requested := ""
	at := slices.IndexFunc(entries, func(e care.Found[Entry]) bool { return e.Value.Label == labelAllergies })
	if at >= 0 && care.NeedOpening(l, l.Actor, entries[at].Head()) == nil {
		requested = entries[at].Value.Text
	}
	text, err := c.withReportedAllergies(messages, requested)
	if err != nil || text == "" {
		return "", err
	}
	reported := clinical.Drugs().ReadAllergies(text, nil)
	uncoded := reported.Allergic == clinical.Yes && (reported.Unread || len(reported.Allergens) == 0) // such as a food
	known, err := care.KnownAllergies(l, l.Roster(), c.Person)
	if err != nil && !isRefusal(err) { // the doctor of an ended case may have lost access to the chart
		return "", err
	}
	for _, a := range known {
		charted := append(strings.Fields(a.Codes), clinical.Drugs().ReadAllergies(a.Words, nil).Allergens...)
		reported.Allergens = slices.DeleteFunc(reported.Allergens, func(code string) bool { return slices.Contains(charted, code) })
		uncoded = uncoded && (a.None || !strings.Contains(a.Words, text))
	}
	if len(reported.Allergens) > 0 || uncoded {
		return text, nil
	}
	return "", nil
}
