package prescription

import (
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// completion is the form that supplies what keeps the prescriber from signing.
func (k signer) completion(r protocol.Reader, signed *protocol.Head, no *protocol.Refusal) (*care.Completion, error) {
	aboutTerms := slices.Contains([]string{"where", "asked", "why", "guardian", "with"}, no.Field)
	if !aboutTerms && !slices.Contains([]protocol.Code{"day-over", codeAllergyQuestion, codePregnancyQuestion}, no.Code) {
		return nil, nil
	}
	c, err := rx.Read(r, signed.Ref.ID)
	if err != nil {
		return nil, err
	}
	found, err := k.OwnFindings(r, &c)
	if err != nil {
		return nil, err
	}
	switch no.Code {
	case codePregnancyQuestion:
		return pregnancyAnswerForm(&c), nil
	case codeAllergyQuestion:
		return allergyAnswerForm(&c, found), nil
	}
	return missingTerms(r, &c, found, no)
}

// missingTerms asks at once for all the terms that are missing. Saving also dates the prescription today.
func missingTerms(r protocol.Reader, c *rx.Case, found []chart.Finding, no *protocol.Refusal) (*care.Completion, error) {
	escort := no.Field == "guardian" || no.Field == "with"
	missing := map[string]bool{
		"where":    c.Where == "" || no.Field == "where",
		"asked":    !c.Asked,
		"why":      safety.LacksReason(&c.Prescription, found),
		"guardian": escort,
		"with":     escort,
	}
	form, e := &care.Completion{Action: "prescription.settle"}, edit(c)
	for _, choices := range []screen.Choices{e.Where, e.Asked} {
		if missing[choices.Name] {
			form.Choices = append(form.Choices, choices)
		}
	}
	for _, field := range e.More {
		if missing[field.Name] {
			field.Optional = false
			form.Fields = append(form.Fields, field)
		}
	}
	terms, err := termValues(r, c)
	form.Hidden = slices.DeleteFunc(terms, func(h screen.Hidden) bool { return missing[h.Name] })
	return form, err
}

// termValues are the fields of a prescription.settle that changes nothing.
func termValues(r protocol.Reader, c *rx.Case) ([]screen.Hidden, error) {
	expects, err := pregnancyChoices(r, c)
	if err != nil {
		return nil, err
	}
	answer := ""
	if at := slices.IndexFunc(expects.Options, func(o screen.Option) bool { return o.Checked }); at >= 0 {
		answer = expects.Options[at].Value
	}
	ticked := map[bool]string{true: "true"}
	return []screen.Hidden{
		{Name: "prescription", Value: string(c.ID)},
		{Name: "where", Value: c.Where},
		{Name: "asked", Value: ticked[c.Asked]},
		{Name: "expects", Value: answer},
		{Name: "valid", Value: strconv.Itoa(max(c.Valid, 1))},
		{Name: "urgent", Value: ticked[c.Urgent]},
		{Name: "why", Value: c.Why},
		{Name: "guardian", Value: c.Guardian},
		{Name: "with", Value: string(c.With)},
		{Name: "weight", Value: string(c.Weight)},
	}, nil
}
