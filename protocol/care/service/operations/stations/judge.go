package stations

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
)

// Claim is who stands at the county's door: a verified certificate says so.
type Claim struct {
	Site   protocol.Site `json:"site"`
	Box    string        `json:"box"`             // fingerprint of its key
	Listed bool          `json:"listed,omitzero"` // the county's configuration names the site: it needs no record
}

// Judge says whether a machine may speak for a site now; if not, the error is a refusal
// that says what to do.
func Judge(r protocol.Reader, c Claim) error {
	a, _, err := care.Read(r, care.AdmissionKind, care.AdmissionRef(c.Site).ID)
	if errors.Is(err, protocol.ErrNotFound) {
		if c.Listed {
			return nil
		}
		return protocol.Refuse("site-unknown", "县里没有登记这个站点，请运维人员在县平台的“站点管理”里为它生成登记码")
	}
	if err != nil {
		return err
	}
	return verdict(&a, c)
}

func verdict(a *care.Admission, c Claim) error {
	switch {
	case a.Standing == care.Revoked || a.Shut:
		return Bar(SiteRevoked)
	case slices.Contains(a.Before, c.Box):
		return protocol.Refuse("box-replaced", "这个站点已换用另一台机器。这台机器上没有送出的记录不会丢，要送出它们，请运维人员再给它一个登记码")
	case a.Box != "" && a.Box != c.Box:
		return protocol.Refuse("box-unknown", "县里登记的不是这台机器，请运维人员核对指纹，或重新生成登记码")
	case a.Standing == care.Invited && !c.Listed:
		return protocol.Refuse("site-invited", "这个站点尚未登记机器，请在本机输入登记码")
	}
	return nil
}

// Renews says whether a machine may have another certificate.
func Renews(r protocol.Reader, c Claim) error {
	if err := Judge(r, c); err != nil {
		return err
	}
	return Open(r, c.Site)
}

// Open says whether a site works on, or only hands in what it has.
func Open(r protocol.Reader, site protocol.Site) error {
	closed, err := care.Closed(r, site)
	if err == nil && closed {
		return errClosed()
	}
	return err
}

func errClosed() error {
	return protocol.Refuse("site-retired", "这个站点已停用。尚未送出的记录会继续送出，请不要再用本机办理新业务")
}

// Holder finds the site whose machine has a key.
func Holder(r protocol.Reader, box string) (protocol.Site, error) {
	f, found, err := care.One(r, care.AdmissionKind, care.AdmissionsByBox.Where(box))
	if err == nil && !found {
		f, _, err = care.One(r, care.AdmissionKind, care.AdmissionsByBefore.Where(box))
	}
	return f.Value.Site, err
}

// All lists how all sites stand, by name.
func All(r protocol.Reader) ([]care.Admission, error) {
	found, err := care.All(r, care.AdmissionKind, care.AllAdmissions)
	out := make([]care.Admission, 0, len(found))
	for _, f := range found {
		out = append(out, f.Value)
	}
	sorting.SortFunc(out, func(a, b care.Admission) int { return compare(a.Site, b.Site) })
	return out, err
}
