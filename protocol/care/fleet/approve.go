package fleet

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/release"
)

// Approval is the input of fleet.approve.
type Approval struct {
	Version release.Version `json:"version"`
}

// approve lets stations without anchors of their own take a release. It needs a second person: an operator alone must
// not be able to run a program on every station.
func approve() care.Action {
	a := step("fleet.approve", "核准升级包")
	a.Roles, a.Assured = []care.Role{care.Security}, 2
	return care.Do(a, func(d *care.Deed, in Approval) error {
		if in.Version.Check() != nil {
			return errNoRelease()
		}
		r, rec, err := care.Read[Release](d, releaseRef(in.Version))
		if errors.Is(err, protocol.ErrNotFound) || err == nil && !fromCounty(&rec) {
			return errNoRelease()
		} else if err != nil {
			return err
		}
		if err := checkSigner(d, &r); err != nil {
			return err
		}
		r.Approver = d.Actor.ID
		if _, err := care.Write(d, protocol.Draft{Ref: rec.Ref, Scopes: published}, &r); err != nil {
			return err
		}
		return acknowledgePackage(d, string(in.Version))
	})
}

// fromCounty is false for a revision that a station wrote, which must not speak for the security officer.
func fromCounty(rec *protocol.Record) bool {
	return len(rec.Heads) == 1 && rec.Head().Rev.Site == protocol.County
}

// approvalCell shows the program's digest, for comparison with what xyctl update pack printed.
func approvalCell(l *care.Look, r *Release) screen.Cell {
	cell := screen.Cell{Mark: &screen.Mark{Kind: screen.Warn, Text: "待安全管理员核准"}}
	if raw, err := r.HeadBytes(); err == nil {
		if h, _, err := release.ParseHead(raw); err == nil {
			cell.Note = "SM3 " + h.About.Digest.String()[:24]
		}
	}
	switch {
	case r.Approver != "":
		cell.Mark = &screen.Mark{Kind: screen.Good, Text: "升级包已核准"}
	case l.Actor.Role == care.Security:
		fields := []screen.Hidden{{Name: "version", Value: string(r.Version)}, {Name: "next", Value: "/fleet"}}
		cell.Buttons = []screen.Button{{Label: "核准升级包", Action: "/do/fleet.approve", Fields: fields}}
	}
	return cell
}
