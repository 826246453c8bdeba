package consult

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
)

// serviceParts lists the features that Service merges.
func serviceParts(chart Chart) []care.Service {
	return []care.Service{
		callPart(),
		core(chart),
		teleconsults(chart),
		renewals(chart),
		allergyCard(),
		endings(),
	}
}

func caseTypes() map[consultation.Type]caseType {
	types := map[consultation.Type]caseType{}
	types[consultation.Teleconsult] = teleconsultType()
	types[consultation.Question] = questionType()
	types[consultation.Renewal] = renewalType()
	types[consultation.Interpretation] = interpretationType()
	return types
}

// commonPanels appear on cases of every type.
func commonPanels() []panelSource {
	return []panelSource{referPanel, callPanel}
}
