package record

import (
	"net/url"

	"xiangyi/protocol"
	"xiangyi/protocol/care/internal/offlineform"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

const offlineAllergyName = "allergy"

func init() { offlineform.RegisterStatements(offlineAllergyName, offlineAllergies) }

func offlineAllergies(_ protocol.Reader, typed url.Values) ([]summary.Statement, error) {
	in := allergyInput{Allergen: typed.Get("allergen"), Reaction: typed.Get("reaction"), Severe: typed.Get("severe") == "true"}
	return in.statements(), nil
}

func offlineAllergyForm() offlineform.Form {
	var page summaryPage
	var controls []offlineform.Control
	for _, f := range page.AllergyFields() {
		c := offlineform.Control{Field: f, Past: "when=past"}
		if f.Name == "reaction" {
			c.Needs = []string{"when"}
		}
		controls = append(controls, c)
	}
	when := screen.Field{Name: "when", Label: "反应发生的时间", Type: "select", Optional: true, Options: []screen.Option{
		{Label: "—"}, {Value: "past", Label: "既往，现已消退"}, {Value: "now", Label: "现在仍有"},
	}}
	controls = append(controls, offlineform.Control{Field: when, Quick: true})
	return offlineform.Form{
		Name:   offlineAllergyName,
		Title:  "登记过敏",
		Order:  40,
		Action: "record.state-allergy",
		Groups: []offlineform.Group{{Controls: append(controls, offlineform.Checkboxes(page.Severity()))}},
	}
}
