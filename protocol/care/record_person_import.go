package care

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
)

// ContractStates are those of a resident's contract with a family doctor (家庭医生签约).
var ContractStates = []Coded{{"signed", "已签约"}, {"unsigned", "未签约"}, {"expired", "已到期"}, {"ended", "已解约"}}

// Unlisted reports whether the import that registered the person was withdrawn, and nobody has registered them since.
func (p *Person) Unlisted() bool { return p.Imported && p.Home == "" && len(p.Keys) == 0 }

// ImportAwaitsConsent reports whether a list gave details of a person who has not consented yet. They are held as part
// of the statutory health record, which is no legal basis for passing them on.
func ImportAwaitsConsent(r protocol.Reader, person ID) (bool, error) {
	records, err := StoredRecords(r, person)
	if err != nil {
		return false, fmt.Errorf("read the resident: %w", err)
	}
	if !slices.ContainsFunc(records, func(f Found[Person]) bool { return f.Value.Imported }) {
		return false, nil
	}
	consent, _, err := ConsentOf(r, person, ConsentBasic)
	if err != nil {
		return false, fmt.Errorf("read the consent: %w", err)
	}
	return !consent.Given, nil
}
