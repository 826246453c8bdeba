package story

import (
	"bytes"
	"context"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"xiangyi/cmd/internal/programs"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/county/countytest"
	"xiangyi/cmd/sandbox/outsider"
)

func TestMain(m *testing.M) { countytest.Main(m) }

// TestUpgradeFromRelease lets the released programs write a county, then replaces them one at a time. At every stage
// the old records are readable, and a new one travels from the station to all nodes. A release since 0.3 is also put
// back before the upgrade is finished.
func TestUpgradeFromRelease(t *testing.T) {
	released := os.Getenv("RELEASED_BIN")
	if released == "" {
		t.Skip("make compat builds the released programs and runs this")
	}
	current, err := programs.Tested(t.Context())
	noError(t, err)
	u := upgrade{dir: playReleasedStory(t, released, released), xyctl: filepath.Join(current, "xyctl"), records: map[string][]string{}}
	u.passwords, u.photos = map[string]string{}, map[string][]byte{}
	backup := filepath.Join(t.TempDir(), "backup")

	var fhir *regulator
	var resolved resolvedFork
	u.stage(t, "released", released, released, func(t *testing.T, s *tale) {
		p, err := s.lay(t.Context(), s.a, villager)
		noError(t, err)
		noError(t, p.OK())
		p, err = s.atA.Open(t.Context(), "/identity/me/phone")
		noError(t, err)
		f, err := p.Form("/do/identity.contact")
		noError(t, err)
		u.person = f.Get("person")
		u.run(t, "backup", "now", "--whole", "--node", string(s.county.Plan.Nodes[0].Ops))
		noError(t, os.CopyFS(backup, os.DirFS(filepath.Join(u.dir, "backups"))))
		config, err := os.ReadFile(filepath.Join(u.dir, "n1.json"))
		noError(t, err)
		noError(t, os.WriteFile(filepath.Join(u.dir, releasedConfig), config, 0o600))
		fhir = newRegulator(t, u.dir, &s.county.Plan) // while the county holds its ports
	}, func(ctx context.Context, t *testing.T, s *tale) {
		u.previews(ctx, t, s)
		if releasedSince("0.4") {
			resolved = u.resolveFork(ctx, t, s)
		}
	})
	if releasedSince("0.3") {
		u.stage(t, "new programs on trial", current, current, nil, nil)
		u.stage(t, "released programs put back", released, released, nil, nil)
	}
	u.stage(t, "released station, new county", released, current, nil, func(ctx context.Context, t *testing.T, s *tale) {
		fhir.readsReleasedData(ctx, t, s)
		if obeysNewStates() {
			u.obeysWithdrawals(ctx, t, s)
		}
		u.finishes(ctx, t, s)
	})
	if releasedSince("0.4") {
		u.stage(t, "one station of each release", mixedStations(t, released, current), current, nil, u.mergesAcrossReleases)
	}
	u.refusesReleasedNode(t, released)
	u.stage(t, "new station, new county", current, current, nil, func(ctx context.Context, t *testing.T, s *tale) {
		dropsOldReleaseTasks(ctx, t, s)
		fhir.survivesFailover(ctx, t, s)
		if releasedSince("0.4") {
			u.keepsResolved(ctx, t, s, resolved)
		}
	})

	clear(u.photos) // the backup is older than they are
	paper := filepath.Join(t.TempDir(), "restore.json")
	for _, node := range []string{"n3", "n1", "n2"} {
		noError(t, os.RemoveAll(filepath.Join(u.dir, node)))
		u.run(t, "restore", "--config", filepath.Join(u.dir, node+".json"), "--in", backup, "--paper", paper)
	}
	u.stage(t, "restored from the released backup", current, current, func(t *testing.T, s *tale) {
		u.run(t, "restore", "resume", "--node", string(s.county.Plan.Nodes[0].Ops))
	}, fhir.survivesRestore)
}

// playReleasedStory plays the released story against the programs in bin, and returns the county's directory. That story
// has deadlines which a busy machine can miss.
func playReleasedStory(t *testing.T, released, bin string) string {
	for range 3 {
		dir := t.TempDir()
		sandbox := exec.CommandContext(t.Context(), filepath.Join(released, "sandbox"), "--story", "--dir", dir, "--bin", bin)
		out, err := sandbox.CombinedOutput()
		if err == nil {
			return dir
		}
		t.Logf("%v\n%s", err, out)
	}
	t.Fatal("the released story does not pass")
	return ""
}

type upgrade struct {
	dir, xyctl, person string
	records            map[string][]string // the villager's record pages seen so far, by the list that links to them
	passwords          map[string]string   // that staff chose at an earlier stage
	photos             map[string][]byte   // of the stages so far, by ID
}

func (u *upgrade) run(t *testing.T, args ...string) string {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), u.xyctl, args...).CombinedOutput()
	if err != nil {
		t.Fatalf("xyctl %v: %v\n%s", args, err, out)
	}
	return string(out)
}

// stage starts the county with the station and cloud programs of the given folders, and checks it between first and last.
func (u *upgrade) stage(t *testing.T, name, station, cloud string, first func(*testing.T, *tale),
	last func(context.Context, *testing.T, *tale),
) {
	passed := t.Run(name, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
		defer cancel()
		bin := t.TempDir()
		noError(t, os.Symlink(filepath.Join(station, "station"), filepath.Join(bin, "station")))
		noError(t, os.Symlink(filepath.Join(cloud, "cloud"), filepath.Join(bin, "cloud")))
		c, err := county.Open(county.Options{Dir: u.dir, Bin: bin, Keep: true})
		noError(t, err)
		defer func() { noError(t, c.Close()) }()
		noError(t, c.Start())
		noError(t, c.Ready(ctx, func([]county.Name) {}))
		s, err := newTale(c)
		noError(t, err)
		defer s.close()
		maps.Copy(s.passwords, u.passwords)
		u.passwords = s.passwords
		if first != nil {
			first(t, s)
		}
		s.people[s.cards[villager].Number] = u.person
		for _, login := range []string{"doctor1", "county1"} {
			s.passwords[login] = c.Plan.Account(login).Password + "-2"
		}
		for _, step := range []func(context.Context, *tale) (string, error){allEqual, takePhoto, allEqual, photoHeldEverywhere} {
			_, err := step(ctx, s)
			noError(t, err)
		}
		noError(t, s.enter(ctx, s.doctor, "county1"))
		u.checkRecords(t, s.atDesk)
		u.checkRecords(t, s.doctor)
		u.checkPhotos(ctx, t, s)
		if last != nil {
			last(ctx, t, s)
		}
	})
	if !passed {
		t.FailNow()
	}
}

// checkRecords opens every reading, report and photo that this or an earlier stage listed.
func (u *upgrade) checkRecords(t *testing.T, b *outsider.Browser) {
	for list, prefix := range map[string]string{
		"/exam/person/":   "/exam/reading/",
		"/report/person/": "/report/staff/",
		"/media/person/":  "/media/item/",
	} {
		p, err := b.Open(t.Context(), list+u.person)
		noError(t, err)
		links := p.LinksTo(prefix)
		if len(links) == 0 {
			t.Fatalf("%s lists nothing: %s", p.URL, p.Short())
		}
		for _, l := range links {
			if !slices.Contains(u.records[list], l.Href) {
				u.records[list] = append(u.records[list], l.Href)
			}
		}
		for _, path := range u.records[list] {
			p, err := b.Open(t.Context(), path)
			noError(t, err)
			noError(t, p.OK())
		}
	}
}

// checkPhotos compares the photo of every stage so far, at the station and in the county.
func (u *upgrade) checkPhotos(ctx context.Context, t *testing.T, s *tale) {
	u.photos[s.photo] = s.photoBytes
	for s.photo, s.photoBytes = range u.photos {
		atDesk, err := s.photoAt(ctx, s.atDesk, string(s.a.Desk))
		noError(t, err)
		if !bytes.Equal(atDesk, s.photoBytes) {
			t.Errorf("photo %s differs at the station", s.photo)
		}
		noError(t, s.photoOn(ctx, s.doctor, string(s.portal)))
	}
}

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
