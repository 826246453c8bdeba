package consult

import "xiangyi/protocol/care"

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

func caseTypes() map[Type]caseType {
	types := map[Type]caseType{}
	types[Teleconsult] = teleconsultType()
	types[Question] = questionType()
	types[Renewal] = renewalType()
	types[Interpretation] = interpretationType()
	return types
}

// commonPanels appear on cases of every type.
func commonPanels() []panelSource {
	return []panelSource{referPanel, callPanel}
}
