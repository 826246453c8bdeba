package signature

import (
	"errors"
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/stationlevel"
	"xiangyi/protocol/seal"
)

// Up to release 0.6 each signature holds a copy of its certificate. A site of 0.6 takes a signature without the copy
// for invalid, and refuses to review or dispense its prescription. So the county publishes certificates only once
// its upgrade is finished, and a signature holds the copy while its certificate is unpublished. Stations are not told the
// ledger level: they go by the published record. A signature also holds the copy while any station is behind.
var publishingFeature = care.MigrationNamed("signature.named-certificates")

// mayPublish is false for a certificate that is issued during the upgrade: unpublishedCertificates has it later.
func mayPublish(r protocol.Reader) (bool, error) { return publishingFeature.Reached(r) }

// kindCopies is the kind of the county's one copies record.
const kindCopies protocol.Kind = "signing-copies"

var copiesRef = protocol.Ref{Kind: kindCopies, ID: "county"}

// copies tells every site whether a station was left behind, or has gone back, after the upgrade was finished.
type copies struct {
	Needed bool          `json:"needed"`
	Rest   protocol.Rest `json:",unknown"`
}

const actNoteCopies protocol.ActionName = "signature.note-copies"

func noteCopies() care.Action {
	return care.Do(act(actNoteCopies, "设置签名是否附带证书", care.InCounty, care.System), func(d *care.Deed, in copies) error {
		_, err := care.Write(d, protocol.Draft{Ref: copiesRef, Scopes: []protocol.Scope{protocol.CatalogueScope}}, &in)
		return err
	})
}

// copiesDue is the chore that keeps the record in step with the stations' levels.
func copiesDue(r protocol.Reader) ([]care.Request, error) {
	if r.Site() != protocol.County {
		return nil, nil
	}
	needed, err := stationlevel.AnyBehind(r)
	if errors.Is(err, protocol.ErrNoIndex) { // it is being built, and the chore comes again
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	stored, err := care.ReadOrNone[copies](r, copiesRef)
	if err != nil {
		return nil, err
	}
	if stored.Needed == needed {
		return nil, nil
	}
	return requests(nil, actNoteCopies, &copies{Needed: needed})
}

// copyIfNeeded has a new signature hold its certificate, if this site has no record of it to name, or a station is behind.
func (s *Signature) copyIfNeeded(r protocol.Reader, certificate string) error {
	published, err := care.Exists(r, certificateRef(s.CertificateID))
	if err != nil {
		return err
	}
	county, err := care.ReadOrNone[copies](r, copiesRef)
	if err != nil {
		return err
	}
	if !published || county.Needed {
		s.CertificateID, s.Certificate = "", certificate
	}
	return nil
}

var unpublishedCertificates = care.UpgradePass{
	Name:    "signature.certificates",
	Effect:  "The certificates in use go to every station, and new signatures name them instead of holding a copy",
	Pending: pendingCertificates,
}

func pendingCertificates(r protocol.Reader) (items []care.UpgradeItem, _ error) {
	keys, err := care.All[Key](r, protocol.Query{Kind: KindKey, Index: "state", Match: []string{string(Good)}})
	if err != nil {
		return nil, fmt.Errorf("list the signing keys: %w", err)
	}
	for _, k := range keys {
		cert, err := seal.ParseCertificate([]byte(k.Value.Certificate))
		if err != nil {
			return nil, fmt.Errorf("read the certificate of %s: %w", k.Ref, err)
		}
		published, err := care.Exists(r, certificateRef(certificateID(cert)))
		if err != nil {
			return nil, err
		}
		if published {
			continue
		}
		due, err := requests(nil, actPublishCertificate, &Named{k.Ref.ID})
		if err != nil {
			return nil, err
		}
		items = append(items, care.UpgradeItem{About: k.Ref, Request: due[0]})
	}
	return items, nil
}
