package prescription

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// What only prose suggests is put to the prescriber before they sign. The answer goes into the patient summary, so
// nobody is asked twice. The questions quote nothing, since the prose may be protected.

const (
	codeAllergyQuestion   protocol.Code = "allergy-unanswered"
	codePregnancyQuestion protocol.Code = "pregnancy-unanswered"

	unnamedAllergen = "某种药物"
)

func needPregnancyAnswered(r protocol.Reader, person care.ID) error {
	p, err := chart.PregnancyOf(care.Unmasked(r), person)
	if err != nil {
		return err
	}
	if p.Unconfirmed && !chart.FutureDated(p.At, r.Now()) {
		return protocol.Refuse(codePregnancyQuestion, "请先问清患者本人是否妊娠，再签名")
	}
	return nil
}

// needAllergiesAnswered leaves only the warning if the patient has not consented to a summary that could keep the answer.
func needAllergiesAnswered(r protocol.Reader, who care.Actor, person care.ID, found []chart.Finding) error {
	if allergyQuestion(found) == nil {
		return nil
	}
	if err := care.NeedConsent(r, who, person, care.ConsentHealth); err != nil {
		return forms.UnlessRefusal(err)
	}
	return protocol.Refuse(codeAllergyQuestion, "过敏史以外的记录提到了所开的药或过敏，请先问清患者，再签名")
}

func allergyQuestion(found []chart.Finding) *chart.AllergyQuestion {
	at := slices.IndexFunc(found, func(f chart.Finding) bool { return f.Question != nil })
	if at < 0 {
		return nil
	}
	return found[at].Question
}

func pregnancyAnswerForm(c *rx.Case) *care.Completion {
	options := []screen.Option{
		{Value: "pregnant", Label: "妊娠中"}, {Value: "breastfeeding", Label: "产后哺乳"}, {Value: "no", Label: "未孕或妊娠已结束"},
	}
	return &care.Completion{
		Action:  "identity.pregnancy",
		Hidden:  []screen.Hidden{{Name: "person", Value: string(c.Person)}},
		Choices: []screen.Choices{{Name: "status", Legend: "患者目前是否妊娠", Options: options, Required: true}},
	}
}

// allergyAnswerForm is nil if no question is open.
func allergyAnswerForm(c *rx.Case, found []chart.Finding) *care.Completion {
	q := allergyQuestion(found)
	if q == nil {
		return nil
	}
	form := &care.Completion{Action: "record.state-allergy", Hidden: []screen.Hidden{{Name: "person", Value: string(c.Person)}}}
	if q.Allergen == "" {
		form.Fields = []screen.Field{{Name: "allergen", Label: "过敏原", Hint: "问得出药名的，请改成药名", Value: unnamedAllergen}}
	} else {
		form.Hidden = append(form.Hidden, screen.Hidden{Name: "allergen", Value: q.Allergen})
	}
	form.Choices = []screen.Choices{{Name: "refuted", Legend: "患者是否药物过敏", Required: true, Options: []screen.Option{
		{Value: "false", Label: "过敏，记入过敏史", Note: q.Allergen},
		{Value: "true", Label: "已问过，不过敏", Note: q.Allergen},
	}}}
	return form
}
