package record

import (
	"strings"

	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/clinical"
)

// commonAllergens can be ticked in the form. Any other is typed and coded from its name.
var commonAllergens = []string{
	"penicillins", "cephalosporins", "sulfonamides", "quinolones", "macrolides", "nsaids",
}

// allergyChoices presets nothing: the history is carried over as text, and an answer is always the doctor's own.
func allergyChoices() []screen.Choices {
	status := screen.Choices{Name: "allergyStatus", Legend: "有无过敏史", Options: []screen.Option{
		{Value: string(AllergyNone), Label: "无已知过敏"},
		{Value: string(AllergyUnknown), Label: "过敏史不详"},
		{Value: string(AllergyPresent), Label: "有过敏史"},
		{Value: string(answerSevere), Label: "有严重过敏史（休克、喉头水肿、重症药疹）"},
	}}
	allergens := screen.Choices{Name: "allergens", Legend: "常见过敏原", Many: true}
	for _, code := range commonAllergens {
		allergens.Options = append(allergens.Options, screen.Option{Value: code, Label: clinical.Drugs().Name(code)})
	}
	return []screen.Choices{status, allergens}
}

// AllergyChoices stand before the allergy history.
func (FormPage) AllergyChoices() []screen.Choices { return allergyChoices() }

// AllergyChoices stand before the allergy history in the correction form.
func (NotePage) AllergyChoices() []screen.Choices { return allergyChoices() }

// allergyRows show the doctor how a history was understood.
func allergyRows(words string) (rows []screen.SummaryRow) {
	c := codeAllergy(words)
	var names []string
	for _, code := range c.Allergens {
		names = append(names, clinical.Drugs().Name(code))
	}
	if len(names) > 0 {
		rows = append(rows, screen.SummaryRow{Key: "已识别的过敏药物", Value: strings.Join(names, "、")})
	}
	if severe := prose.Allergens(words).Severe; len(severe) > 0 {
		for i, code := range severe {
			severe[i] = clinical.Drugs().Name(code)
		}
		rows = append(rows, screen.SummaryRow{Key: "曾有严重反应", Value: strings.Join(severe, "、")})
	}
	if c.Partial {
		rows = append(rows, screen.SummaryRow{Key: "过敏史识别", Value: "有未能识别的内容，开药时需人工核对"})
	}
	return rows
}
