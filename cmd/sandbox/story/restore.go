package story

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/outsider"
	"xiangyi/cmd/sandbox/peer/line"
)

// newcomer is a resident without a document, whose ID the station mints.
type newcomer struct{ name, birth, id string }

// restoreStation puts an older copy of A's disk back. Before that, A registers a resident whom the county keeps; after
// it, offline, another. Both are A's first registration since the copy was taken.
func restoreStation(ctx context.Context, t *tale) (string, error) {
	dir := filepath.Join(t.county.Dir, string(t.a.Site))
	image := dir + ".image"
	if err := t.whileStopped(ctx, func() error { return os.CopyFS(image, os.DirFS(dir)) }); err != nil {
		return "", err
	}
	t.lost = newcomer{name: "邝示例", birth: "1951-02-03"}
	if err := t.register(ctx, &t.lost); err != nil {
		return "", err
	}
	if err := t.caughtUp(ctx); err != nil {
		return "", err
	}
	if _, err := cut(ctx, t); err != nil {
		return "", err
	}
	if err := t.whileStopped(ctx, func() error { return putBack(image, dir) }); err != nil {
		return "", err
	}
	t.offline = newcomer{name: "岑示例", birth: "1964-05-06"}
	if err := t.register(ctx, &t.offline); err != nil {
		return "", err
	}
	if t.lost.id == t.offline.id {
		return "", fmt.Errorf("both residents are %s", t.lost.id)
	}
	if missing, _ := t.chartShows(ctx, t.lost, t.offline); missing == "" {
		return "", fmt.Errorf("the copy is not older: it knows %s", t.lost.name)
	}
	return fmt.Sprintf("%s is %s at the county; %s is %s at A", t.lost.name, t.lost.id, t.offline.name, t.offline.id), nil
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

// rejoin gives the restored station its line back.
func rejoin(ctx context.Context, t *tale) (string, error) {
	if err := t.setLine(ctx, t.a, line.Settings{}); err != nil {
		return "", err
	}
	if err := t.caughtUp(ctx); err != nil {
		return "", err
	}
	for _, pair := range [][2]newcomer{{t.lost, t.offline}, {t.offline, t.lost}} {
		if err := until(ctx, soon, func() (string, error) { return t.chartShows(ctx, pair[0], pair[1]) }); err != nil {
			return "", err
		}
	}
	err := until(ctx, soon, func() (string, error) {
		s, err := ask[stationSays](ctx, t.a.Ops)
		if err == nil && s.Alarm != "" {
			return "custody is still frozen: " + s.Alarm, nil
		}
		return "", err
	})
	if err != nil {
		return "", err
	}
	if err := t.checkFork(ctx); err != nil {
		return "", err
	}
	return "A has both residents, each under their own ID; the security officer was told and closed the task", nil
}

// checkFork has the security officer find the task about A, and close it.
func (t *tale) checkFork(ctx context.Context) error {
	officer, err := outsider.NewBrowser(string(t.portal))
	if err != nil {
		return err
	}
	defer officer.Close()
	if err := t.enter(ctx, officer, "security"); err != nil {
		return err
	}
	var task outsider.Link
	err = until(ctx, time.Second, func() (string, error) {
		home, err := t.at(ctx, officer, "/")
		if err != nil {
			return "", err
		}
		if task, err = home.Link("/conflict/fork-"); err != nil {
			return "the security officer has no task: " + home.Short(), nil
		}
		return "", nil
	})
	if err != nil {
		return err
	}
	home, err := officer.Press(ctx, task.Href, "/do/conflict.decide", map[string]string{"reason": "运维人员还原过这台机器"})
	if err != nil {
		return err
	}
	if len(home.LinksTo(task.Href)) > 0 {
		return fmt.Errorf("the task is still open: %s", home.Short())
	}
	return home.OK()
}

// whileStopped stops A, does something to its disk, starts it and signs its doctor in.
func (t *tale) whileStopped(ctx context.Context, do func() error) error {
	p := t.county.Process(t.a.Site)
	if err := p.Stop(20 * time.Second); err != nil {
		return err
	}
	if err := do(); err != nil {
		return err
	}
	if err := p.Start(); err != nil {
		return err
	}
	if err := t.county.Ready(ctx, func([]county.Name) {}); err != nil {
		return err
	}
	t.atDesk.Close()
	desk, err := outsider.NewBrowser(string(t.a.Desk))
	if err != nil {
		return err
	}
	t.atDesk = desk
	return t.county.SignIn(ctx, desk, t.a.Desk, "doctor1")
}

func (t *tale) register(ctx context.Context, who *newcomer) error {
	values := map[string]string{"name": who.name, "sex": "2", "birth": who.birth}
	p, err := t.atDesk.Press(ctx, "/identity/register", "/do/identity.register", values)
	if err != nil {
		return err
	}
	id, ok := strings.CutPrefix(p.URL.Path, "/identity/person/")
	if !ok {
		return fmt.Errorf("%s is not registered: %s: %s", who.name, p.URL.Path, p.Short())
	}
	who.id = id
	return nil
}

// chartShows says what is missing for a resident's page at A to be theirs alone.
func (t *tale) chartShows(ctx context.Context, who, other newcomer) (missing string, err error) {
	p, err := t.atDesk.Open(ctx, "/identity/person/"+who.id)
	switch {
	case err != nil:
		return "", err
	case p.Says(other.name):
		return "", fmt.Errorf("the page of %s shows %s", who.name, other.name)
	case !p.Says(who.name):
		return fmt.Sprintf("A does not show %s: %s", who.name, p.Short()), nil
	}
	return "", nil
}
