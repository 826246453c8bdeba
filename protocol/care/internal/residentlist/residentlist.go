// Package residentlist has what the services roll and identity share about a resident on an imported list.
package residentlist

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// The actions by which an import changes a resident.
const (
	ActImportRow   protocol.ActionName = "roll.import-row"
	ActWithdrawRow protocol.ActionName = "roll.withdraw-row"
)

// Identity is who a row says that it is about, as written.
type Identity struct {
	Name         string `json:"name"`
	Sex          string `json:"sex,omitempty"`
	Birth        string `json:"birth,omitempty"`
	DocumentType string `json:"documentType,omitempty"` // CV02.01.101; empty: an identity card
	Number       string `json:"number,omitempty"`
}

// Detail is the value of one of Fields.
type Detail struct {
	Field string `json:"field"`
	Value string `json:"value"`
}

// Field is a detail that an import can fill and update.
type Field struct {
	Name  string
	Label string // zh-CN
	Of    func(*care.Person) *string
}

// Fields lists them.
var Fields = []Field{
	{"phone", "手机号", func(p *care.Person) *string { return &p.Phone }},
	{"landline", "固定电话", func(p *care.Person) *string { return &p.Landline }},
	{"address", "住址", func(p *care.Person) *string { return &p.Address }},
	{"household", "户号", func(p *care.Person) *string { return &p.Household }},
	{"group", "村民小组", func(p *care.Person) *string { return &p.Group }},
	{"recordNumber", "健康档案编号", func(p *care.Person) *string { return &p.RecordNumber }},
	{"insurance", "医保类型", func(p *care.Person) *string { return &p.InsuranceType }},
	{"contract", "家庭医生签约", func(p *care.Person) *string { return &p.Contract }},
	{"contractUntil", "签约到期日", func(p *care.Person) *string { return &p.ContractUntil }},
}

// Apply sets a person's details. An empty value removes one.
func Apply(p *care.Person, details []Detail) {
	for _, f := range Fields {
		if at := slices.IndexFunc(details, func(d Detail) bool { return d.Field == f.Name }); at >= 0 {
			*f.Of(p) = details[at].Value
		}
	}
}

// ValueOf is empty if the details lack the field.
func ValueOf(details []Detail, field string) string {
	if at := slices.IndexFunc(details, func(d Detail) bool { return d.Field == field }); at >= 0 {
		return details[at].Value
	}
	return ""
}

// Resident is a row's account of a person.
type Resident struct {
	Identity
	Home    protocol.Site
	Details []Detail
}

// Match is what the records hold of a Resident.
type Match struct {
	Listed care.Person // the row, checked and normalised

	Person     care.ID // empty if nobody is registered
	Registered care.Person
	Differs    bool // Person may be somebody else, so a doctor must decide
	Conflicted bool // two sites' edits of Registered await a decision
}

// Registry is the identity service's part of an import.
type Registry struct {
	// Match finds the resident of a row that may register one. It refuses a row that registering by hand would refuse.
	Match func(r protocol.Reader, in Resident) (Match, error)
	// Find is Match for a row that only names a resident.
	Find     func(r protocol.Reader, in Resident) (Match, error)
	Register func(d *care.Deed, listed care.Person) (care.ID, error)
	Update   func(d *care.Deed, person care.ID, details []Detail) error
	// Unlist takes a resident out of their village and out of every search. Relist puts them back, and does nothing to
	// somebody who is listed.
	Unlist func(d *care.Deed, person care.ID) error
	Relist func(d *care.Deed, person care.ID, home protocol.Site, details []Detail) error
}
