package fleet

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/release"
)

// Names of the actions that hosts run or follow.
const (
	Publish protocol.ActionName = "fleet.publish"
	Report  protocol.ActionName = "fleet.report"
)

var (
	operators = []care.Role{care.Operator}
	published = []protocol.Scope{protocol.CatalogueScope}
)

func step(name protocol.ActionName, title string) care.Action {
	return care.Action{Name: name, Title: title, Roles: operators, Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty}
}

// Said is the input of fleet.report.
type Said struct {
	Version release.Version `json:"version"`
	Since   time.Time       `json:"since,omitzero"`
	Wanted  release.Version `json:"wanted,omitempty"`
	Step    Step            `json:"step"`
	Percent int             `json:"percent,omitzero"`
	Reason  string          `json:"reason,omitempty"`
}

// Check implements care.Checked.
func (in Said) Check() error {
	known := slices.Contains([]Step{Level, Waiting, Fetching, Installed, Trying, RolledBack, Refused}, in.Step)
	if in.Version.Check() != nil || in.Wanted != "" && in.Wanted.Check() != nil || !known || in.Percent < 0 || in.Percent > 100 {
		return protocol.Refuse("bad-report", "这一条的内容不完整")
	}
	return nil
}

// report is run by a station when what it runs, or how far it came, changed.
func report() care.Action {
	return care.Do(care.Action{
		Name: Report, Title: "本站程序版本", Roles: []care.Role{care.System}, Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.AtStation,
	}, func(d *care.Deed, in Said) error {
		return care.Put(d, SoftwareKind, SoftwareRef(d.Site()).ID, &Software{Site: d.Site(), Version: in.Version, Since: in.Since,
			Wanted: in.Wanted, Step: in.Step, Percent: in.Percent, Reason: in.Reason, At: d.Now()})
	})
}
