package servicerequest

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// KindOffering is the kind of Offering.
const KindOffering protocol.Kind = "order-offering"

// OfferingKind declares offerings.
var (
	OfferingKind = care.Declare[Offering](KindOffering, protocol.ClassInternal, protocol.RetainOperational, care.Kind{
		Edits:   care.MergeRules{Together: [][]string{{"code", "loinc"}, {"minAge", "maxAge"}}},
		Decider: care.Supervisor,
		Stands:  true,
	})
	AllOfferings = OfferingKind.Index(protocol.Index{Name: "all"})
)

// Offering is an entry of a hospital's allow-list: a test or a check-up package. ID: OfferingID.
type Offering struct {
	Test
	Rules
	Reviewer care.ID       `json:"reviewer,omitempty"` // the doctor who approved this version
	Rest     protocol.Rest `json:",unknown"`
}

func (o *Offering) BelongsTo(care.ID) care.Owner { return care.Owner{Place: o.Org} }

func (o *Offering) Mark() *screen.Mark {
	switch {
	case o.Stopped:
		return &screen.Mark{Kind: screen.Calm, Text: "已停用"}
	case o.Reviewer == "":
		return &screen.Mark{Kind: screen.Warn, Text: "说明未经医生审定"}
	}
	return &screen.Mark{Kind: screen.Good, Text: "医生已审定"}
}

// Test is what is ordered, on the terms that the resident saw.
type Test struct {
	Org         care.ID  `json:"org"`
	Code        string   `json:"code"`
	LOINC       bool     `json:"loinc,omitzero"` // otherwise Code is the hospital's own
	Name        string   `json:"name"`
	Category    Category `json:"category"`
	Items       []string `json:"items,omitempty"` // of a package
	Preparation string   `json:"preparation"`
	Fen         care.Fen `json:"fen"`
	Doctor      care.ID  `json:"doctor"` // responsible for the protocol
	Department  care.ID  `json:"department"`
}

// SharesSlot reports whether one visit can do both tests.
func (t *Test) SharesSlot(other *Test) bool {
	return t.Org == other.Org && t.Category == other.Category && t.Category != Checkup
}

// Category is the kind of examination. A hospital has one Schedule for each.
type Category string

// The categories.
const (
	Laboratory Category = "laboratory"
	ECG        Category = "ecg"
	Ultrasound Category = "ultrasound"
	Imaging    Category = "imaging"
	Checkup    Category = "checkup"
)

func (c Category) Home() string {
	if c == Checkup {
		return "/checkup"
	}
	return "/order"
}

// Picture names a drawing of ui/picture.
func (c Category) Picture() string {
	switch c {
	case Laboratory:
		return "sample"
	case Checkup:
		return "checkup"
	}
	return "hospital"
}

// Rules say what an offering is for and who may order it.
type Rules struct {
	Description string   `json:"description"`
	Population  string   `json:"population,omitempty"` // of a package
	Type        string   `json:"type,omitempty"`       // of a package
	Sex         string   `json:"sex,omitempty"`
	MinAge      int      `json:"minAge,omitzero"`
	MaxAge      int      `json:"maxAge,omitzero"`   // zero: no limit
	Interval    int      `json:"interval,omitzero"` // days within which a repeat needs a doctor's approval
	Questions   []string `json:"questions,omitempty"`
	SignFirst   bool     `json:"signFirst,omitzero"` // every order is countersigned before payment
	Stopped     bool     `json:"stopped,omitzero"`
}
