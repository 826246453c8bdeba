package correction

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// upgradePass finds the positive skin tests that release 18ac8cba leaves standing under a withdrawn prescription.
var upgradePass = care.UpgradePass{
	Name:    "correction.skin-tests",
	Effect:  "A doctor is asked whose positive skin test it is. The allergy keeps warning, after a refile on both charts",
	Pending: strandedSkinTests,
}

func strandedSkinTests(r protocol.Reader) (out []care.UpgradeItem, err error) {
	all, err := care.All(r, care.RetractionKind, care.AllRetractions)
	if err != nil {
		return nil, err
	}
	for _, f := range all {
		t := &f.Value
		tests, err := chart.SkinTestsOf(r, t.Person)
		if err != nil {
			return nil, err
		}
		stranded := slices.ContainsFunc(tests, func(s care.Found[chart.SkinTest]) bool {
			return s.Value.Prescription == t.About.ID && s.Value.Result == chart.SkinPositive
		})
		if t.Part || !stranded {
			continue
		}
		q, err := request(Follow, t.About)
		if err != nil {
			return nil, err
		}
		out = append(out, care.UpgradeItem{About: t.About, Note: "withdrawn, with a skin test", Request: q})
	}
	return out, nil
}
