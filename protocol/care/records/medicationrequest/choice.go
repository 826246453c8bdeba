package medicationrequest

import (
	"bytes"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// Choice is where the patient wants to collect. It has no default, and can be changed until the hand-out.
type Choice struct {
	Person care.ID       `json:"person"`
	Place  care.ID       `json:"place"` // an organisation
	Site   protocol.Site `json:"site"`  // whose records it sees
	By     care.ID       `json:"by"`
	At     time.Time     `json:"at"`
	Code   string        `json:"code"`
	Sheet  *Sheet        `json:"sheet,omitempty"` // for a station that has nothing else of the person
	Rest   protocol.Rest `json:",unknown"`

	Total    care.Fen `json:"total,omitzero"`     // of the visit fee and the medicines, if the patient asks for one bill
	Shipment care.ID  `json:"shipment,omitempty"` // the place is to send it
	Why      string   `json:"why,omitempty"`      // a pharmacist took the right over
}

// Migrate implements protocol.Migrator.
func (c *Choice) Migrate() {
	if c.Sheet != nil {
		chart.DropRepeatedFields(c.Sheet.Lines)
	}
}

func (c *Choice) BelongsTo(care.ID) care.Owner {
	return care.Owner{Place: c.Place, Site: c.Site, Author: c.By}
}

// Sheet is what somebody needs to hand a prescription out, and no more.
type Sheet struct {
	Name      string                   `json:"name"`
	Age       string                   `json:"age"`
	Diagnosis string                   `json:"diagnosis"`
	Doctor    string                   `json:"doctor"`
	Until     time.Time                `json:"until"`
	Lines     []chart.PrescriptionLine `json:"lines"`
	Formula   *chart.HerbalFormula     `json:"formula,omitempty"`
	Cleared   bool                     `json:"cleared,omitzero"` // no line waits for a skin test
	Recheck   bool                     `json:"recheck,omitzero"` // a serious alert has arisen since the review; see SheetAlerts
	Note      care.ID                  `json:"note,omitempty"`   // without its visit an order cannot be claimed from the insurer

	// The county keeps these in step with the note; see SheetAlerts.
	Instruction string `json:"instruction,omitempty"`
	Revised     string `json:"revised,omitempty"` // what RevisedBasis says
}

// PharmacyChoiceKind declares choices.
var PharmacyChoiceKind = care.Declare[Choice](chart.KindPharmacyChoice, protocol.ClassHealth, protocol.RetainClinical,
	care.Kind{Merge: lastWord, Decider: care.Doctor})

// lastWord is for a person who chose a place at two kiosks: what they said last counts. Who may hand out is another record's.
func lastWord(a, b protocol.Value) (protocol.Value, bool) {
	var x, y Choice
	if protocol.Decode(a, &x) != nil || protocol.Decode(b, &y) != nil {
		return nil, false
	}
	if y.At.After(x.At) || y.At.Equal(x.At) && bytes.Compare(a, b) > 0 {
		return b, true
	}
	return a, true
}
