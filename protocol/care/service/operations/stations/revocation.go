package stations

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

const (
	kindRevocation protocol.Kind       = "host-revocation"
	actRevoke      protocol.ActionName = "stations.revoke"
	actRevokeAgain protocol.ActionName = "stations.revoke-again"

	titleRevokeAgain = "恢复后重新停止机器的连接"
)

// revocation says that a host was shut out. Every station holds it, and returns it to a county that is restored from
// an earlier backup. The Admission cannot be replicated instead, because it holds the key of an enrolment code.
type revocation struct {
	Site   protocol.Site `json:"site"`
	Lifted bool          `json:"lifted,omitzero"` // the same host was enrolled again
	At     time.Time     `json:"at,omitzero"`     // of the revocation or its lifting
	Rest   protocol.Rest `json:",unknown"`
}

var revocationKind = care.Declare[revocation](kindRevocation, protocol.ClassInternal, protocol.RetainAudit,
	care.Kind{Decider: care.Operator})

// revocationRef names that of a site's present host. One that was set up by hand has no fingerprint.
func revocationRef(a *care.Admission) protocol.Ref {
	if a.Box == "" {
		return revocationKind.Ref(care.ID(a.Site))
	}
	return revocationKind.Ref(care.ID(a.Box))
}

func (v *revocation) inForce() bool { return v.Site != "" && !v.Lifted }

// setRevoked records or lifts the revocation of a site's present host.
func setRevoked(d *care.Deed, a *care.Admission, revoked bool) error {
	v, err := care.ReadOrNone(d, revocationKind, revocationRef(a).ID)
	if err != nil {
		return err
	}
	if v.inForce() == revoked {
		return nil
	}
	v.Site, v.Lifted, v.At = a.Site, !revoked, d.Now()
	return writeRevocation(d, a, &v)
}

func writeRevocation(d *care.Deed, a *care.Admission, v *revocation) error {
	_, err := care.Write(d, revocationKind, protocol.Draft{Ref: revocationRef(a), Scopes: []protocol.Scope{protocol.CatalogueScope}}, v)
	return err
}

func isShutOut(a *care.Admission) bool { return a.Standing == care.Revoked || a.Shut }

func shutOut(a *care.Admission) {
	if a.Shut = a.Standing == care.Retired; !a.Shut {
		a.Standing = care.Revoked
	}
}

// lostRevocation reports whether a site's Admission lets in a host that was revoked.
func lostRevocation(r protocol.Reader, site protocol.Site) (care.Admission, bool, error) {
	a, err := read(r, site)
	if err != nil {
		return a, false, err
	}
	v, err := care.ReadOrNone(r, revocationKind, revocationRef(&a).ID)
	return a, v.inForce() && !isShutOut(&a), err
}

// watchRevocations finds those that a station has returned without their Admission.
func watchRevocations() care.Reaction {
	return care.Reaction{
		Name:   "station-revocations",
		Place:  care.InCounty,
		On:     []protocol.ActionName{actRevoke},
		Unread: true,
		Do: func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
			for _, w := range c.Writes {
				if w.Ref.Kind == kindRevocation {
					return requestRevocation(r, w.Ref)
				}
			}
			return nil, nil
		},
	}
}

func requestRevocation(r protocol.Reader, ref protocol.Ref) ([]care.Request, error) {
	v, _, err := care.Read(r, revocationKind, ref.ID)
	if err != nil {
		return nil, err
	}
	_, lost, err := lostRevocation(r, v.Site)
	if err != nil {
		return nil, err
	}
	if !lost {
		return nil, nil
	}
	in, err := protocol.Encode(AtSite{v.Site})
	return []care.Request{{Actor: care.Machine("stations"), Name: actRevokeAgain, Input: in}}, err
}

func revokeAgain() care.Action {
	return care.Do(step(actRevokeAgain, titleRevokeAgain, care.System), func(d *care.Deed, in AtSite) error {
		a, lost, err := lostRevocation(d, in.Site)
		if err != nil {
			return err
		}
		if !lost {
			return nil
		}
		return shutOutAgain(d, &a)
	})
}

// shutOutAgain keeps an open code, which may have been made for the next host since the restore.
func shutOutAgain(d *care.Deed, a *care.Admission) error {
	if a.Code.Used != "" { // the revoked host could show it again
		a.Code = care.OpenCode{}
	}
	shutOut(a)
	a.Reason = titleRevokeAgain
	return write(d, a)
}
