package fleet

import (
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/release"
)

// maxRolloutsOfUpdate keeps an update's main rollout among those that stations read.
const maxRolloutsOfUpdate = mostRollouts / 2

// rolledBack lists the failed stations that run their former program again.
func (u update) rolledBack(reports []Software) (sites []protocol.Site) {
	for i := range reports {
		s := &reports[i]
		if s.Step == RolledBack && s.Wanted == u.versionFor(s.Site) && slices.Contains(u.main().Failed, s.Site) {
			sites = append(sites, s.Site)
		}
	}
	return sites
}

// retry orders the stations that rolled back to try again, and resumes the update. A station tries a version once for
// each rollout, so they get a new one that includes no other station.
func retry(d *care.Deed, id care.ID) error {
	u, err := currentUpdate(d)
	if err != nil {
		return err
	}
	if u == nil || u.id() != id {
		return errWrongState()
	}
	reports, err := activeReports(d)
	if err != nil {
		return err
	}
	sites := u.rolledBack(reports)
	if len(sites) == 0 {
		return errWrongState()
	}
	if len(u) >= maxRolloutsOfUpdate {
		return protocol.Refuse("too-many-retries", "重试次数太多。请停止这次升级，再重新发布").Offer("/fleet")
	}
	earlier := len(u)
	for _, site := range sites {
		version := u.versionFor(site)
		at := u[earlier:].index(version)
		if at < 0 {
			at, u = len(u)-earlier, u.withRetry(version)
		}
		wave := &u[earlier+at].Value.Waves[0]
		wave.Sites = append(wave.Sites, site)
	}
	v := u.main()
	v.State, v.Reason = Running, ""
	v.Failed = slices.DeleteFunc(v.Failed, func(site protocol.Site) bool { return slices.Contains(sites, site) })
	return u.save(d)
}

// withRetry adds a rollout without stations, which supersedes the others.
func (u update) withRetry(version release.Version) update {
	var f care.Found[Rollout]
	f.Ref = RolloutKind.Ref(u.id() + "-" + care.ID(strconv.Itoa(len(u))))
	f.Value = Rollout{
		Version: version,
		Waves:   []Wave{{}},
		Open:    1,
		Begun:   u[len(u)-1].Value.Begun.Add(time.Second),
		Parent:  u.id(),
	}
	return append(u, f)
}

// architectures is the update without its retries.
func (u update) architectures() update {
	for i := range u {
		if u.index(u[i].Value.Version) < i {
			return u[:i]
		}
	}
	return u
}
