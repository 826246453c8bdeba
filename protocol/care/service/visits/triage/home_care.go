package triage

import (
	_ "embed"
	"encoding/json"
	"fmt"

	rules "xiangyi/protocol/triage"
)

//go:embed home_care.json
var homeCareJSON []byte

var homeCare struct {
	AnyGroup map[string]string // by ICD-10 code, why a condition's advice is not for adults only
	Withheld rules.Text
}

func init() {
	if err := json.Unmarshal(homeCareJSON, &homeCare); err != nil {
		panic(fmt.Errorf("read home_care.json: %w", err))
	}
}

// adviceFor withholds home care from a group that it was not written for. The advice of an urgent result or an
// emergency is what to do until a doctor is reached, so everybody gets it.
func adviceFor(r rules.Result, c *rules.Condition) rules.Text {
	switch {
	case r.Urgency.Rank() >= rules.Urgent.Rank(), r.Group == rules.Adult, homeCare.AnyGroup[c.Code] != "":
		return c.Advice
	}
	return homeCare.Withheld
}
