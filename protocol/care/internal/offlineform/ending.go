package offlineform

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// PrecedesEnding reports whether an action files care that was given before the person's death or move out of the county
// was recorded, and no later than the day of death. Only an entry that arrives late has such a time.
func PrecedesEnding(r protocol.Reader, person care.ID) (bool, error) {
	ending, err := care.PatientEnding(r, person, nil)
	if err != nil {
		return false, err
	}
	if !r.Now().Before(ending.At) {
		return false, nil
	}
	p, err := care.PersonOf(r, person)
	return p.Died == "" || r.Now().In(care.Zone).Format(time.DateOnly) <= p.Died, err
}
