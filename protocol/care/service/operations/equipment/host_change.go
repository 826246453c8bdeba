package equipment

import (
	"maps"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

const (
	actForgetHost protocol.ActionName = "equipment.forget-host"
	hostAdmitted  protocol.ActionName = "stations.admit"
	hostRevoked   protocol.ActionName = "stations.revoke"
)

// formerHost is the input of equipment.forget-host.
type formerHost struct {
	Site    protocol.Site `json:"site"`
	Revoked bool          `json:"revoked,omitzero"` // it may have been stolen
}

// watchHosts answers the enrolment and the revocation of a station's host.
func watchHosts() care.Reaction {
	return care.Reaction{
		Name:   "equipment-hosts",
		Place:  care.InCounty,
		On:     []protocol.ActionName{hostAdmitted, hostRevoked},
		Unread: true,
		Do: func(_ protocol.Reader, c protocol.Change) ([]care.Request, error) {
			for _, w := range c.Writes {
				if w.Ref.Kind == care.KindAdmission {
					in, err := protocol.Encode(formerHost{Site: protocol.Site(w.Ref.ID), Revoked: c.Action == hostRevoked})
					return []care.Request{{Actor: care.Machine("equipment"), Name: actForgetHost, Input: in}}, err
				}
			}
			return nil, nil
		},
	}
}

// forgetHost withdraws what a former host vouched for: that it heard the devices, and the secrets that a thief would know.
func forgetHost() care.Action {
	return care.Do(care.Action{
		Name:    actForgetHost,
		Title:   "清除原主机的设备状态",
		Roles:   care.Roles(care.System),
		Purpose: care.ForOperations,
		Lane:    protocol.Administrative,
		Place:   care.InCounty,
	}, func(d *care.Deed, in formerHost) error {
		if err := markUnheard(d, in.Site); err != nil {
			return err
		}
		if !in.Revoked {
			return nil
		}
		return dropSecrets(d, in.Site)
	})
}

// markUnheard keeps each record's time, so that a concurrent report of the new host wins.
func markUnheard(d *care.Deed, site protocol.Site) error {
	found, err := care.All(d, DeviceKind, DevicesBySite.Where(string(site)))
	if err != nil {
		return err
	}
	for i := range found {
		v := &found[i].Value
		if v.Removed || len(v.said().States()) > 0 {
			continue
		}
		v.Unconfirmed = NeverHeard
		if _, err := care.Write(d, DeviceKind, inScopeOf(site, found[i].Ref), v); err != nil {
			return err
		}
	}
	return nil
}

func dropSecrets(d *care.Deed, site protocol.Site) error {
	settings, err := Settings(d, site)
	if err != nil {
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(settings)) {
		s := settings[name]
		if s.Verifier == "" {
			continue
		}
		s.Verifier, s.At = "", d.Now()
		if err := writeSetting(d, &s); err != nil {
			return err
		}
	}
	identity, err := BrokerIdentityOf(d, site)
	if err != nil {
		return err
	}
	if identity.Key == "" {
		return nil
	}
	return writeBrokerIdentity(d, site, BrokerIdentity{})
}
