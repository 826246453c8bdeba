// Package stationlevel keeps the county's record of which stations are behind. The service fleet writes it.
package stationlevel

import (
	"errors"
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Kind is the kind of a Record. Only the county holds it.
const Kind protocol.Kind = "station-level"

// Record is the ledger level of a station's program. It falls with the station's first report from an older program, and
// rises only once the new one has passed its trial, and the county holds all that the older program wrote.
// ID: the site.
type Record struct {
	Level    int           `json:"level"`             // zero: the program does not say
	Reported time.Time     `json:"reported,omitzero"` // when the county got the report; zero: there was none
	Rest     protocol.Rest `json:",unknown"`
}

var (
	RecordKind = care.Declare[Record](Kind, protocol.ClassInternal, protocol.RetainAudit,
		care.Kind{Edits: care.EditedWhole, Decider: care.Operator})
	AllRecords = RecordKind.Index(protocol.Index{Name: "all"})
)

// Ref names a station's Record.
func Ref(site protocol.Site) protocol.Ref { return RecordKind.Ref(care.ID(site)) }

// Behind reports whether the level is below that of this program.
func (r *Record) Behind() bool { return r.Level < protocol.SupportedLevel() }

// Behind reports whether a site runs an older program than the county, or still has to send what such a program wrote.
// A station without a Record is behind during an upgrade, and current at any other time.
func Behind(county protocol.Reader, site protocol.Site) (bool, error) {
	if site == protocol.County {
		return false, nil
	}
	record, _, err := care.Read(county, RecordKind, Ref(site).ID)
	if errors.Is(err, protocol.ErrNotFound) {
		finished, err := care.Migration{Level: protocol.SupportedLevel()}.Reached(county)
		return !finished, err
	}
	if err != nil {
		return false, fmt.Errorf("read the level of station %s: %w", site, err)
	}
	return record.Behind(), nil
}

// InUse is false for a station that is retired or revoked.
func InUse(county protocol.Reader, site protocol.Site) (bool, error) {
	admission, err := care.ReadOrNone(county, care.AdmissionKind, care.AdmissionRef(site).ID)
	return admission.Standing != care.Retired && admission.Standing != care.Revoked, err
}
