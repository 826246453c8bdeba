package record

import (
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// needRegisteredName refuses to write for a patient whom this station registered under a number that proved to be
// another station's resident of another name. Their ID card, or a lookup, shows that the holder is the one who is here.
func needRegisteredName(d *care.Deed, person care.ID) error {
	if err := care.NeedChart(d, person); !care.IsRefusal(err) {
		return err
	}
	history, err := care.IdentityHistory(d, care.ResidentRef(person))
	if err != nil {
		return fmt.Errorf("read the registrations: %w", err)
	}
	for _, v := range history {
		if v.Site != d.Site() || v.Counts || len(v.Parents) > 0 {
			continue
		}
		holder, err := care.PersonOf(d, person)
		if err != nil {
			return err
		}
		if typed := care.DecodeOrZero[care.Person](v.Value).Name; care.FoldName(typed) != care.FoldName(holder.Name) {
			const words = "本站登记的是%s，这个证件号却是外站居民%s的。号码录错的，请用正确的号码重新登记；确是同一人的，请刷身份证或跨站调档"
			return protocol.Refuse("other-name", words, typed, holder.Name).Offer("/identity/register")
		}
	}
	return nil
}
