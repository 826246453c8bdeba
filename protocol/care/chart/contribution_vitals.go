package chart

func (LatestVitals) IsContribution() {}
