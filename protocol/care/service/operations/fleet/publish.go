package fleet

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/release"
	"xiangyi/protocol/seal"
)

// Published is the input of fleet.publish: the host keeps the package's bytes and fills in both.
type Published struct {
	Package care.Blob `json:"package"`
	Head    string    `json:"head"` // of the package, base64
}

// publish lists a package whose bytes the county holds. No station takes it before an approval.
func publish() care.Action {
	a := step(Publish, "发布新版本")
	a.Roles = []care.Role{care.Operator, care.System} // the portal's upload, and a node's console
	return care.Do(a, func(d *care.Deed, in Published) error {
		if err := in.Package.Check("package"); err != nil {
			return protocol.Refuse("no-package", "请选择升级包文件").OnField("package")
		}
		v := Release{Head: in.Head, Blob: in.Package, At: d.Now()}
		h, err := v.head()
		if err != nil {
			return errNoPackage()
		}
		if err := h.Signer.GoodAt(d.Now()); err != nil {
			return protocol.Refuse("signer", "签名证书已过期或尚未生效，请用有效的证书重新签名").OnField("package")
		}
		if err := checkSigner(d, &v); err != nil {
			return err
		}
		if err := checkVersion(d, h.About.Version); err != nil {
			return err
		}
		v.Version, v.After, v.Target, v.Size = h.About.Version, h.About.After, h.About.Target, h.About.Size
		v.Signer = h.Signer.Subject()
		if d.Actor.Role != care.System {
			v.By = d.Actor.ID
		}
		if _, err := care.Write(d, ReleaseKind, protocol.Draft{Ref: releaseRef(v.Version), Scopes: published}, &v); err != nil {
			return err
		}
		return announce(d, Announcement{Event: newPackage, Subject: string(v.Version), By: v.By})
	})
}

func errNoPackage() error {
	return protocol.Refuse("not-a-package", "这个文件不是完好的升级包，请用 xyctl update pack 重新打包").OnField("package")
}

// checkVersion refuses a version that a station would not take, and names one that all take.
func checkVersion(r protocol.Reader, v release.Version) error {
	catalog, err := ReadCatalog(r)
	if err != nil {
		return err
	}
	next, err := catalog.NextVersion(v)
	if err != nil {
		return protocol.Refuse("no-version", "版本号已经用完，请联系开发方").OnField("package")
	}
	if next != v {
		const words = "版本号 %s 不比已发布和正在运行的高。请加上 --version %s 重新打包"
		return protocol.Refuse("low-version", words, string(v), string(next)).OnField("package")
	}
	return nil
}

// Program identifies what a package holds.
type Program struct {
	Version release.Version `json:"version"`
	Target  string          `json:"target"`
	Digest  seal.Digest     `json:"digest"`
}

// Catalog is what a publisher needs to number a package, and to see that it is published already.
type Catalog struct {
	Published release.Version `json:"published"` // the highest of any package
	Running   release.Version `json:"running"`   // the highest that a station reports
	Pending   []Program       `json:"pending"`   // await approval
	Current   []Program       `json:"current"`   // of the automatic rollout that is running or paused
	Paused    bool            `json:"paused"`
}

// NextVersion numbers a package. That is the preferred version, usually the program's release, if it is unused and no
// station is beyond it. Otherwise it is the lowest that every station takes, since stations never go down in number.
func (c *Catalog) NextVersion(preferred release.Version) (release.Version, error) {
	unused := preferred.Compare(c.Published) > 0
	if unused && preferred.Compare(c.Running) >= 0 {
		return preferred, nil
	}
	return release.Max(c.Published, c.Running).Next()
}

// ReadCatalog reads the county's Catalog.
func ReadCatalog(r protocol.Reader) (Catalog, error) {
	c := Catalog{Published: release.Zero, Running: release.Zero}
	reports, err := activeReports(r)
	if err != nil {
		return c, err
	}
	for i := range reports {
		c.Running = release.Max(c.Running, reports[i].Version)
	}
	releases, err := allReleases(r)
	if err != nil {
		return c, err
	}
	if len(releases) > 0 {
		c.Published = releases[0].Version
	}
	if c.Pending, err = programs(pending(releases)); err != nil {
		return c, err
	}
	u, err := currentUpdate(r)
	if err != nil || u == nil {
		return c, err
	}
	c.Paused = u.main().State == Paused
	c.Current, err = programs(slices.DeleteFunc(releases, func(v Release) bool { return u.index(v.Version) < 0 }))
	return c, err
}

func programs(releases []Release) ([]Program, error) {
	var out []Program
	for i := range releases {
		h, err := releases[i].head()
		if err != nil {
			return nil, err
		}
		out = append(out, Program{Version: h.About.Version, Target: h.About.Target, Digest: h.About.Digest})
	}
	return out, nil
}

// activeReports lists what the stations run, but for those that are closed.
func activeReports(r protocol.Reader) ([]Software, error) {
	found, err := care.All(r, SoftwareKind, AllSoftwares)
	if err != nil {
		return nil, err
	}
	var out []Software
	for i := range found {
		closed, err := care.Closed(r, found[i].Value.Site)
		if err != nil {
			return nil, err
		}
		if !closed {
			out = append(out, found[i].Value)
		}
	}
	return out, nil
}

// allReleases lists the packages, the highest version first.
func allReleases(r protocol.Reader) ([]Release, error) {
	found, err := care.All(r, ReleaseKind, AllReleases)
	if err != nil {
		return nil, err
	}
	out := make([]Release, len(found))
	for i := range found {
		out[i] = found[i].Value
	}
	sorting.SortFunc(out, func(a, b Release) int { return b.Version.Compare(a.Version) })
	return out, nil
}

// togetherWithin keeps a forgotten package for another architecture out of today's approval.
const togetherWithin = 24 * time.Hour

// pending picks what the next approval covers, from allReleases: the newest package of each architecture since the
// last approval. The lowest version comes first.
func pending(all []Release) []Release {
	var out []Release
	for _, v := range all {
		if v.Approver != "" || all[0].At.Sub(v.At).Abs() > togetherWithin {
			break
		}
		if !slices.ContainsFunc(out, func(newer Release) bool { return newer.Target == v.Target }) {
			out = append(out, v)
		}
	}
	slices.Reverse(out)
	return out
}
