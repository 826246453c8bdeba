package story

import (
	"fmt"
	"os"
	"path/filepath"
	"time"

	"xiangyi/cmd/sandbox/scripted"
)

// newcomer is a resident without a document, whose ID the station mints.
type newcomer struct{ name, id string }

// restoreStation puts an older copy of A's disk back. Before that, A registers a resident whom the county keeps; after
// it, offline, another. Both are A's first registration since the copy was taken.
func (t *tale) restoreStation() string {
	dir := filepath.Join(t.County.Dir, string(t.A.Site))
	image := dir + ".image"
	t.whileStopped(func() error { return os.CopyFS(image, os.DirFS(dir)) })
	t.lost = t.register("邝示例", "1951-02-03")
	t.A.CaughtUp()
	t.A.Cut()
	t.whileStopped(func() error { return putBack(image, dir) })
	t.offline = t.register("岑示例", "1964-05-06")
	if t.lost.id == t.offline.id {
		scripted.Failf("both residents are %s", t.lost.id)
	}
	chart := t.desk.Open("/identity/person/" + t.lost.id)
	chart.Lacks(t.lost.name) // or the copy is not older
	chart.Lacks(t.offline.name)
	return fmt.Sprintf("%s is %s at the county; %s is %s at A", t.lost.name, t.lost.id, t.offline.name, t.offline.id)
}

// putBack replaces a directory by its copy, with the permissions that a station insists on.
func putBack(image, dir string) error {
	if err := os.RemoveAll(dir); err != nil {
		return err
	}
	if err := os.Rename(image, dir); err != nil {
		return err
	}
	return filepath.WalkDir(dir, func(path string, entry os.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() {
			return os.Chmod(path, 0o700)
		}
		return os.Chmod(path, 0o600)
	})
}

// rejoin gives the restored station its line back. The security officer finds a task about it, and closes that.
func (t *tale) rejoin() string {
	t.A.Restore()
	t.awaitOwnCharts()
	t.Eventually(func() { scripted.Expect("the alarm that freezes custody", t.A.Status().Alarm, "") })
	officer := t.SignIn(t.node.Portal, "security")
	var task string
	t.Poll(time.Second, func() { task = officer.Open("/").Accepted().Link("/conflict/fork-") })
	home := officer.Press(task, "conflict.decide", fields{"reason": "运维人员还原过这台机器"})
	scripted.Expect("links to the closed task", len(home.LinksTo(task)), 0)
	return "A has both residents, each under their own ID; the security officer was told and closed the task"
}

// whileStopped stops A, does something to its disk, starts it and signs its doctor in.
func (t *tale) whileStopped(do func() error) {
	process := t.County.Process(t.A.Site)
	scripted.Check(process.Stop(20 * time.Second))
	scripted.Check(do())
	scripted.Check(process.Start())
	t.Ready()
	t.desk = openDesk(t.A)
}

func (t *tale) register(name, birth string) newcomer {
	p := t.desk.Press("/identity/register", "identity.register", fields{"name": name, "sex": "2", "birth": birth})
	return newcomer{name, p.IDUnder("/identity/person/")}
}

// awaitOwnCharts waits until each newcomer's page at A is theirs alone.
func (t *tale) awaitOwnCharts() {
	for who, other := range map[newcomer]newcomer{t.lost: t.offline, t.offline: t.lost} {
		t.desk.Sees("/identity/person/"+who.id, who.name).Lacks(other.name)
	}
}
