package rollout

import (
	"bytes"
	"context"
	"encoding/hex"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/county/countytest"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/seal"
)

func TestMain(m *testing.M) { countytest.Main(m) }

const lockedDesk = "登录即可解锁"

// village is the sandbox's first station.
type village struct {
	*scene
	county.Station
	secrets  seal.Secrets
	keystore string
}

func TestAStationWithClearKeysGetsAKeystore(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 4*time.Minute)
	defer cancel()
	s := &scene{T: t, ctx: ctx}
	s.open()
	v := s.villageWithClearKeys()
	uplink := s.county.Process(v.Process("line"))
	s.must(uplink.Start())
	v.cutPower()
	v.awaitClearKeys(fleet.KeysAwaitSignIn)

	first := s.county.Plan.Account("doctor1").Password
	own := first + "-2"
	s.await("the doctor signs in", func() bool { return v.browser().EnterStaff(ctx, "doctor1", first, own) == nil })
	v.awaitClearKeys("")

	// Offline, only the doctor's present password unlocks it, and it is typed once.
	s.must(uplink.Kill())
	s.must(s.county.Process(v.Site).Kill())
	v.checkDisk(own)
	v.cutPower()
	tab := webtest.Browser(t, 1280, 800)
	v.openLocked(tab, "en", "Signing in unlocks them")
	v.openLocked(tab, "zh-CN", lockedDesk)
	v.signIn(tab, first)
	v.sees(tab, "登录名或密码有误")
	webtest.Clean(t, tab)
	v.signIn(tab, own)
	v.sees(tab, "今日工作")

	// An update or a crash needs no unlock.
	s.must(s.county.Process(v.Site).Stop(20 * time.Second))
	s.must(s.county.Process(v.Site).Start())
	v.awaitClearKeys("")

	// The password is changed elsewhere. Its slot goes, and the county still unlocks the station.
	s.must(uplink.Start())
	portal, err := formclient.NewBrowser(string(s.county.Plan.Nodes[0].Portal))
	s.must(err)
	defer portal.Close()
	s.await("the password is changed", func() bool { return portal.EnterStaff(ctx, "doctor1", own, first+"-3") == nil })
	s.await("its slot is removed", func() bool {
		stored, err := keystore.Load(v.keystore)
		s.must(err)
		return len(stored.Staff.Slots) == 0
	})
	s.must(uplink.Kill())
	v.cutPower()
	tab = webtest.Browser(t, 1280, 800) // without the ended session
	v.openLocked(tab, "zh-CN", lockedDesk)
	s.must(uplink.Start())
	v.awaitClearKeys("")
	webtest.Await(t, tab, `document.querySelector("select[name=role]")`) // the open desk's page comes by itself
}

// villageWithClearKeys takes the station's files out of its keystore, and deletes that.
func (s *scene) villageWithClearKeys() *village {
	s.Helper()
	v := &village{scene: s, Station: s.county.Plan.Stations[0]}
	files := filepath.Join(s.county.Dir, "trust", string(v.Site))
	key, err := s.county.KeyOf(v.Site)
	s.must(err)
	for _, path := range []string{files + ".json", files + ".key"} {
		clear, err := key.ReadFile(path)
		s.must(err)
		s.must(keystore.Write(path, clear))
	}
	v.secrets, err = boot.Secrets(files+".json", nil)
	s.must(err)
	v.keystore = boot.StationKeystore("", files+".json", string(v.Site))
	s.must(os.RemoveAll(filepath.Dir(v.keystore)))
	return v
}

func (v *village) cutPower() {
	v.Helper()
	v.must(v.county.Process(v.Site).Restart())
}

func (v *village) browser() *formclient.Browser {
	v.Helper()
	b, err := formclient.NewBrowser(string(v.Desk))
	v.must(err)
	v.Cleanup(b.Close)
	return b
}

// awaitClearKeys waits until the station is open, and says this of its keys.
func (v *village) awaitClearKeys(want fleet.Problem) {
	v.Helper()
	v.await("the open station awaits "+string(want), func() bool {
		status, _ := formclient.Ask[struct {
			Incarnation string
			ClearKeys   fleet.Problem
		}](v.ctx, string(v.Ops), "/status")
		return status.Incarnation != "" && status.ClearKeys == want
	})
}

func (v *village) openLocked(tab webtest.Tab, language, text string) {
	v.Helper()
	v.await("the desk is locked", func() bool {
		p, err := v.browser().Open(v.ctx, "/")
		return err == nil && p.Says(lockedDesk)
	})
	address := "http://" + string(v.Desk) + "/"
	webtest.Open(v.T, tab, address)
	webtest.Eval[bool](v.T, tab, fmt.Sprintf(`fetch('/look', {method: 'POST', body: new URLSearchParams({lang: %q})}).then(() => true)`, language))
	webtest.Open(v.T, tab, address)
	v.sees(tab, text)
	webtest.Clean(v.T, tab)
}

func (v *village) signIn(tab webtest.Tab, password string) {
	v.Helper()
	webtest.Follow(v.T, tab, fmt.Sprintf(`(() => {
		const form = document.querySelector('form[action="/identity/enter"]');
		form.login.value = 'doctor1';
		form.password.value = %q;
		form.requestSubmit();
		return true;
	})()`, password))
}

func (v *village) sees(tab webtest.Tab, text string) {
	v.Helper()
	webtest.Await(v.T, tab, fmt.Sprintf("document.body.innerText.includes(%q)", text))
}

// checkDisk searches every file of the stopped station for its keys, and for what its records say.
func (v *village) checkDisk(password string) {
	v.Helper()
	stored, err := keystore.Load(v.keystore)
	v.must(err)
	if len(stored.Locks) != 1 || stored.Locks[0].Name != keystore.CountySlot {
		v.Errorf("the keystore has %d slots beside the staff's, want the county's alone", len(stored.Locks))
	}
	if stored.Staff.Memory < 64<<10 {
		v.Errorf("a guessed password costs %d KiB", stored.Staff.Memory)
	}
	key, err := v.county.KeyOf(v.Site)
	v.must(err)
	hidden := map[string][]byte{
		"the site's secret":   v.secrets.Site[:],
		"the shared secret":   v.secrets.County[:],
		"the uplink's secret": v.secrets.Line.Secret[:],
		"the keystore's key":  key.Bytes(),
		"a private key":       []byte("PRIVATE KEY"),
		"the password":        []byte(password),
		"a password's hash":   []byte("$argon2id$"),
		"the doctor's name":   []byte(v.county.Plan.Account("doctor1").Name),
		"a login":             []byte("doctor1"),
		"an action":           []byte("identity."),
	}
	trust := filepath.Join(v.county.Dir, "trust", string(v.Site))
	files := 0
	for _, root := range []string{filepath.Join(v.county.Dir, string(v.Site)), filepath.Dir(v.keystore), trust + ".json", trust + ".key"} {
		v.must(filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
			if err != nil || d.IsDir() {
				return err
			}
			files++
			raw, err := os.ReadFile(path)
			for name, secret := range hidden {
				if bytes.Contains(raw, secret) || bytes.Contains(raw, hex.AppendEncode(nil, secret)) {
					v.Errorf("%s can be read in %s", name, path)
				}
			}
			return err
		}))
	}
	if files < 10 {
		v.Errorf("only %d files were searched", files)
	}
}
