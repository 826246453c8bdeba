package othercounty

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// shares lists what doctors of other counties were told.
func shares(r protocol.Reader, from, to time.Time) (out []care.Share, err error) {
	all, err := care.All(r, care.OutsideKind, care.AllOutsideRecords.Since(from).Before(to))
	for i := range all {
		o := &all[i].Value
		purpose := care.ForCare
		if o.Leave == ByEmergency {
			purpose = care.ForEmergency
		}
		out = append(out, care.Share{At: o.At, To: o.Title + " " + o.Place, What: "病历摘要", Person: o.Person, Why: o.Why, Purpose: purpose})
	}
	return out, err
}
