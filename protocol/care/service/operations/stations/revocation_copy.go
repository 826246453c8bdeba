package stations

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// ActRestoreRevocation takes a RevocationCopy.
const ActRestoreRevocation protocol.ActionName = "stations.restore-revocation"

// RevocationCopy is a revocation as it is kept beside the backups, where it outlasts a restore from any of them.
type RevocationCopy struct {
	Site   protocol.Site `json:"site"`
	Box    string        `json:"box,omitempty"` // empty for a host that was set up by hand
	At     time.Time     `json:"at,omitzero"`
	Lifted bool          `json:"lifted,omitzero"`
}

// RevocationCopies lists the revocations of all present and former hosts.
func RevocationCopies(r protocol.Reader) (copies []RevocationCopy, err error) {
	all, err := All(r)
	if err != nil {
		return nil, err
	}
	for _, a := range all {
		for _, box := range append([]string{a.Box}, a.Before...) {
			v, err := care.ReadOrNone(r, revocationKind, revocationRef(&care.Admission{Site: a.Site, Box: box}).ID)
			if err != nil {
				return nil, err
			}
			if v.Site != "" {
				copies = append(copies, RevocationCopy{Site: v.Site, Box: box, At: v.At, Lifted: v.Lifted})
			}
		}
	}
	return copies, nil
}

// Lost reports whether the ledger lacks this revocation of a site's present host.
func (c RevocationCopy) Lost(r protocol.Reader) (bool, error) {
	a, err := read(r, c.Site)
	if err != nil {
		return false, err
	}
	if c.Lifted || a.Box != c.Box || isShutOut(&a) {
		return false, nil
	}
	v, err := care.ReadOrNone(r, revocationKind, revocationRef(&a).ID)
	liftedSince := v.Lifted && !c.At.After(v.At)
	return !liftedSince, err
}

func restoreRevocation() care.Action {
	return care.Do(step(ActRestoreRevocation, titleRevokeAgain, care.System), func(d *care.Deed, in RevocationCopy) error {
		lost, err := in.Lost(d)
		if err != nil {
			return err
		}
		if !lost {
			return nil
		}
		a, err := read(d, in.Site)
		if err != nil {
			return err
		}
		// The same value as the lost one, which stations return later.
		if err := writeRevocation(d, &a, &revocation{Site: in.Site, At: in.At}); err != nil {
			return err
		}
		return shutOutAgain(d, &a)
	})
}
