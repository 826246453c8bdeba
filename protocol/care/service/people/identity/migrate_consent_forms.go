package identity

import (
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// firstShipped is the version of the texts that name neither the phone nor recommendations. A text that a supervisor
// rewrote has the date of that day.
const firstShipped = "2026-11-25"

var outdatedForms = care.UpgradePass{
	Name: "identity.consent-forms",
	Effect: "Consent texts that the county never rewrote are replaced by this release's, which name the phone, WeChat and " +
		"recommendations. Consents that were given stand, and nobody is asked again",
	Pending: pendingForms,
}

func pendingForms(r protocol.Reader) (items []care.UpgradeItem, _ error) {
	for _, p := range purposes {
		published, err := currentForm(r, p)
		if err != nil {
			return nil, fmt.Errorf("read the consent text %s: %w", p, err)
		}
		if published.Version >= shipped[p].Version {
			continue
		}
		item := care.UpgradeItem{About: formRef(p), Note: "the county's own text stays: have a supervisor add these uses to it"}
		if published.Version == firstShipped {
			next := shipped[p]
			item.Note, item.Request = "replaced", request(care.Machine("upgrade"), "identity.publish-form", &next, "")
		}
		items = append(items, item)
	}
	return items, nil
}
