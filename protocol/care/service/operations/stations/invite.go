package stations

import (
	"errors"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/enrol"
)

// Names of the actions that hosts run or follow.
const (
	Invite  protocol.ActionName = "stations.invite"
	Replace protocol.ActionName = "stations.replace"
	Admit   protocol.ActionName = "stations.admit"
	Renew   protocol.ActionName = "stations.renew"
	Retire  protocol.ActionName = "stations.retire"
)

// mostHours bounds the life of a code: long enough to carry it to a village.
const (
	mostHours  = 72
	usualHours = 2
)

// Invitation is the input of stations.invite and stations.replace. The host draws the
// code, shows it once, and fills in what may be kept of it.
type Invitation struct {
	Site  protocol.Site `json:"site"`
	Hours int           `json:"hours,omitzero"` // 0: 2
	Code  enrol.Kept    `json:"code"`
}

// Check implements care.Checked.
func (in Invitation) Check() error {
	switch {
	case !in.Site.Valid():
		return errSite()
	case in.Hours < 0 || in.Hours > mostHours:
		return protocol.Refuse("bad-hours", "有效时间是 1 到 %d 小时", mostHours).OnField("hours")
	case !in.Code.Valid():
		return protocol.Refuse("bad-code", "登记码没有生成，请重试")
	}
	return nil
}

// Ends is until when its code counts, if it is made now.
func (in Invitation) Ends(now time.Time) time.Time {
	if in.Hours == 0 {
		in.Hours = usualHours
	}
	return now.Add(time.Duration(in.Hours) * time.Hour)
}

func errSite() error {
	return protocol.Refuse("bad-site", "请选择一个站点").OnField("site")
}

func step(name protocol.ActionName, title string, roles ...care.Role) care.Action {
	return care.Action{Name: name, Title: title, Roles: roles, Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty}
}

// invite makes a code for a site that has no machine, or whose machine was shut out. One
// that the county's configuration lets in goes on until the new machine comes.
func invite() care.Action {
	return care.Do(step(Invite, "为登记机器生成登记码", care.Operator), func(d *care.Deed, in Invitation) error {
		a, err := read(d, in.Site)
		if err != nil {
			return err
		}
		if a.Standing == care.Admitted {
			return protocol.Refuse("has-box", "这个站点已经有一台机器。机器坏了或要换，请用“更换机器”").OnField("site")
		}
		if a.Standing == "" {
			a.Standing = care.Invited
		}
		return open(d, a, in)
	})
}

// replace makes a code for another machine of a site. The old one goes on until the
// new one comes.
func replace() care.Action {
	return care.Do(step(Replace, "为更换机器生成登记码", care.Operator), func(d *care.Deed, in Invitation) error {
		a, err := read(d, in.Site)
		if err != nil {
			return err
		}
		if a.Standing != care.Admitted {
			return protocol.Refuse("no-box", "这个站点尚未登记机器，请用“登记机器”").OnField("site")
		}
		return open(d, a, in)
	})
}

func open(d *care.Deed, a care.Admission, in Invitation) error {
	if a.Standing == care.Retired {
		return protocol.Refuse("site-closed", "这个站点已停用。请登记新的机构和站点编号，再生成登记码").OnField("site")
	}
	if _, _, err := place(d, in.Site); err != nil {
		return err
	}
	a.Code = care.OpenCode{Kept: in.Code, Until: in.Ends(d.Now())}
	return write(d, &a)
}

// read gives how a site stands; one that nobody spoke of has no standing.
func read(r protocol.Reader, site protocol.Site) (care.Admission, error) {
	a, _, err := care.Read(r, care.AdmissionKind, care.AdmissionRef(site).ID)
	if errors.Is(err, protocol.ErrNotFound) {
		return care.Admission{Site: site}, nil
	}
	return a, err
}

func write(d *care.Deed, a *care.Admission) error {
	a.By, a.At = d.Actor.ID, d.Now()
	return care.Put(d, care.AdmissionKind, care.AdmissionRef(a.Site).ID, a)
}

// place is what the county knows of a station: its organisation, and its screen.
func place(r protocol.Reader, site protocol.Site) (care.Organisation, care.Found[care.Terminal], error) {
	var none care.Found[care.Terminal]
	_, o, err := care.OrganisationAt(r, site)
	if err != nil {
		return o, none, err
	}
	if site == "" || o.Site != site {
		return care.Organisation{}, none, protocol.Refuse("no-place", "请先在“机构”里登记这个村站，并写上站点编号").OnField("site")
	}
	screens, err := care.All(r, care.TerminalKind, care.TerminalsBySite.Where(string(site)))
	if err != nil {
		return o, none, err
	}
	for _, t := range screens {
		if !t.Value.Retired {
			return o, t, nil
		}
	}
	return o, none, protocol.Refuse("no-screen", "请先在“自助终端”里登记这个站点的屏幕").OnField("site")
}
