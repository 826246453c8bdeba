package visit

import (
	"strings"

	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
)

// conclusion is a saved note's diagnosis and plan. They stand in the order form, since a result often changes them
// together with the prescription.
type conclusion struct {
	Revision string
	note     chart.NoteText
}

// Fields keeps what was typed only if this form was refused: other forms of the page also submit a "code".
func (c *conclusion) Fields(page screen.Page) []screen.Field {
	fields := []screen.Field{
		{Name: "diagnosis", Label: "诊断", Value: c.note.Diagnosis},
		{Name: "code", Label: labels["code"], Value: c.note.Code, Optional: true},
		{Name: "plan", Label: labels["plan"], Value: c.note.Plan, Type: "textarea"},
	}
	if strings.Contains(c.note.Diagnosis, "\n") { // a one-line field would join the lines
		fields[0].Type = "textarea"
	}
	for i := range fields {
		if fields[i].Hint = hints[fields[i].Name]; page.Given["noteRevision"] != "" {
			fields[i] = page.Fill(fields[i])
		}
	}
	return fields
}
