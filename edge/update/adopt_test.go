package update

import (
	"crypto/rand"
	"testing"
	"time"

	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/release"
	"xiangyi/protocol/seal"
)

func anotherAuthority(t *testing.T) []seal.Certificate {
	key, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	other, err := seal.Self(key, rand.Reader, seal.Holder{Name: "other", From: time.Now().Add(-time.Hour), To: time.Now().Add(time.Hour)})
	if err != nil {
		t.Fatal(err)
	}
	return []seal.Certificate{other.Cert}
}

func TestTheNewerOfInstalledAndFetchedVersionRuns(t *testing.T) {
	h := &Home{Dir: t.TempDir()}
	expect := func(installed release.Version, want string) {
		t.Helper()
		err := h.Adopt(installed, "/usr/bin/station", time.Now())
		state, unread := h.State()
		if got := h.executable(state.Good); err != nil || unread != nil || got != want {
			t.Errorf("with %s installed, %s runs (%v, %v)", installed, got, err, unread)
		}
	}
	expect("1.4.0", "/usr/bin/station")
	expect("1.3.0", "/usr/bin/station") // 1.4.0 went with its package
	if _, err := h.Install(packageOf(t, "1.5.0")); err != nil {
		t.Fatal(err)
	}
	if err := h.save(&State{Good: "1.5.0"}); err != nil {
		t.Fatal(err)
	}
	expect("1.4.0", h.Program("1.5.0"))
	expect("1.6.0", "/usr/bin/station")
}

func TestAProgramInstalledOnSiteWinsIfItWasBuiltLater(t *testing.T) {
	const installed = "/usr/bin/station"
	h := &Home{Dir: t.TempDir()}
	day := func(n int) time.Time { return time.Date(2030, 1, n, 0, 0, 0, 0, time.UTC) }
	built := map[string]time.Time{}
	start := func(installedOn int, wantVersion release.Version, want string) {
		t.Helper()
		built[installed] = day(installedOn)
		err := h.adopt(release.Zero, installed, time.Now(), func(program string) time.Time { return built[program] })
		if err != nil {
			t.Fatal(err)
		}
		state, err := h.State()
		if got := h.executable(state.Good); err != nil || got != want || state.Good != wantVersion {
			t.Errorf("with the build of day %d installed, %s runs as %s (%v)", installedOn, got, state.Good, err)
		}
	}
	fetch := func(v release.Version, builtOn int) {
		t.Helper()
		if _, err := h.Install(packageOf(t, v)); err != nil {
			t.Fatal(err)
		}
		state, err := h.State()
		if err != nil {
			t.Fatal(err)
		}
		state.Good, built[h.Program(v)] = v, day(builtOn)
		if err := h.save(&state); err != nil {
			t.Fatal(err)
		}
	}
	start(1, release.Zero, installed)
	fetch("1.5.0", 10)
	start(1, "1.5.0", h.Program("1.5.0"))
	start(5, "1.5.0", h.Program("1.5.0")) // newly installed, but older
	start(20, "1.5.0", installed)
	start(20, "1.5.0", installed) // after a restart
	fetch("1.5.1", 10)            // the county goes back
	start(20, "1.5.1", h.Program("1.5.1"))
}

func TestAProgramBuiltAfterAPackageWasPublishedStays(t *testing.T) {
	v := newVillage(t)
	v.order.Release.At, v.u.Built = v.now, v.now.Add(time.Hour)
	v.expect(fleet.Refused, 0, nil)
	v.order.Release.At = v.now.Add(2 * time.Hour)
	v.expect(fleet.Fetching, 0, nil)
}
