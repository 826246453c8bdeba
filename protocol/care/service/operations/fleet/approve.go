package fleet

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/release"
)

// Approval is the input of fleet.approve.
type Approval struct {
	// Version is the newest that the officer saw. A later publication changes it, so nothing is approved unseen.
	Version release.Version `json:"version"`
}

// approve vouches for the pending packages and starts their rollout. It needs a second person: an operator alone must
// not be able to run a program on every station.
func approve() care.Action {
	a := step("fleet.approve", "核准升级包")
	a.Roles, a.Assured = []care.Role{care.Security}, 2
	return care.Do(a, func(d *care.Deed, in Approval) error {
		all, err := allReleases(d)
		if err != nil {
			return err
		}
		packages := pending(all)
		if len(packages) == 0 || all[0].Version != in.Version {
			return errNotPending()
		}
		for i := range packages {
			if err := approvePackage(d, packages[i].Version); err != nil {
				return err
			}
		}
		return startUpdate(d, packages)
	})
}

func errNotPending() error {
	return protocol.Refuse("not-pending", "待核准的升级包已经变了，请刷新后重新核对").Offer("/fleet")
}

func approvePackage(d *care.Deed, version release.Version) error {
	v, rec, err := care.Read(d, ReleaseKind, care.ID(version))
	if err != nil {
		return err
	}
	if !fromCounty(&rec) {
		return errNotPending()
	}
	if err := checkSigner(d, &v); err != nil {
		return err
	}
	v.Approver = d.Actor.ID
	if _, err := care.Write(d, ReleaseKind, protocol.Draft{Ref: rec.Ref, Scopes: published}, &v); err != nil {
		return err
	}
	return acknowledgePackage(d, string(version))
}

// fromCounty is false for a revision that a station wrote, which must not speak for the security officer.
func fromCounty(rec *protocol.Record) bool {
	return len(rec.Heads) == 1 && rec.Head().Rev.Site == protocol.County
}
