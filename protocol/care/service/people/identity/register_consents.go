package identity

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/codec/normal"
)

// admission is the input of identity.register: the person, and what was settled while they stood at the desk.
type admission struct {
	Registration
	Guardian guardianEntry `json:"guardian,omitzero"`
	Chosen   []string      `json:"chosen,omitempty"` // consents that the doctor witnessed, each purpose@version
}

// Check leaves the fields to the action, which reports them together with what only the records can tell.
func (admission) Check() error { return nil }

// fieldErrors checks each field of the person by itself.
func (in *admission) fieldErrors(d *care.Deed) error {
	_, phone := phoneNumber(in.Phone, "phone")
	errs := []error{checkName(in.Name), checkResidence(in.Address, in.Household, in.Group), checkOccupation(in.Occupation), phone}
	_, _, err := in.person(d, d.Actor.ID)
	errs = append(errs, err)
	if no, refused := protocol.AsRefusal(err); refused && no.Field == "sex" && normal.Blank(in.Number) {
		_, _, err = parseBirthOrAge(in.Birth, d.Now())
		errs = append(errs, err)
	}
	return care.JoinRefusals(errs...)
}

// guardian returns nil when none was entered and none is needed: a child can be registered alone, without consents.
func (in *admission) guardian(d *care.Deed, p *care.Person) (*guardianMatch, error) {
	child := p.Birth != "" && p.Child(d.Now())
	switch {
	case in.Guardian.blank() && child && len(in.Chosen) > 0:
		return nil, protocol.Refuse("guardian-needed", "未满 14 岁要由监护人同意，请填写监护人").OnField(guardianField + "name")
	case in.Guardian.blank():
		return nil, nil
	case p.Birth != "" && !child:
		return nil, protocol.Refuse("not-a-child", "只能给未满 14 岁的孩子登记监护人").OnField(guardianField + "name")
	}
	m, err := in.Guardian.check(d, in.Home)
	return &m, care.InField(guardianField, err)
}

// consents are those that were ticked, without their person.
func (in *admission) consents(r protocol.Reader) (out []care.Consent, _ error) {
	for _, choice := range slices.Compact(sorting.Sorted(slices.Values(in.Chosen))) {
		name, version, _ := strings.Cut(choice, "@")
		purpose := care.ConsentPurpose(name)
		if !slices.Contains(purposes, purpose) {
			return nil, protocol.Refuse("no-such-purpose", "没有这份告知书").OnField("chosen")
		}
		form, err := currentForm(r, purpose)
		if err != nil {
			return nil, err
		}
		if form.Version != version {
			return nil, protocol.Refuse("form-changed", "告知书有了新的内容，请重新看一遍").OnField("chosen")
		}
		text, err := form.digest()
		if err != nil {
			return nil, err
		}
		out = append(out, care.Consent{Purpose: purpose, Version: version, Given: true, Text: text})
	}
	return out, nil
}
