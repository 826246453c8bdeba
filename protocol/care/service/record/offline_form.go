package record

import "xiangyi/protocol/care/internal/offlineform"

func offlineAllergyForm() offlineform.Form {
	var page summaryPage
	var controls []offlineform.Control
	for _, f := range page.AllergyFields() {
		controls = append(controls, offlineform.Control{Field: f})
	}
	return offlineform.Form{
		Name:   "allergy",
		Title:  "登记过敏",
		Order:  40,
		Action: "record.state-allergy",
		Groups: []offlineform.Group{{Controls: append(controls, offlineform.Checkboxes(page.Severity()))}},
	}
}
