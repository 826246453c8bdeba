package main

import (
	"bytes"
	"errors"
	"fmt"
	"image"
	"image/jpeg"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"

	"xiangyi/cmd/internal/programs"
	"xiangyi/cmd/sandbox/formclient"
)

func newInstallation(t *testing.T) *installation {
	if testing.Short() {
		t.Skip("runs a county of processes")
	}
	in := &installation{T: t, root: t.TempDir(), ports: map[string]int{}}
	var err error
	in.bin, err = programs.Tested(t.Context())
	in.check(err)
	return in
}

func (in *installation) found(more ...string) (printed string) {
	return in.xyctl("n1", 0, "/setup", append([]string{"init", "--hospital", "示例县人民医院", in.base("n1")}, more...)...)
}

func (in *installation) rename(machine, from, to string) {
	in.Helper()
	in.check(os.Rename(filepath.Join(in.root, machine, from), filepath.Join(in.root, machine, to)))
}

// holds reports the first text that is absent, or that is there although it begins with "!".
func holds(text string, wants ...string) error {
	for _, want := range wants {
		if part, not := strings.CutPrefix(want, "!"); strings.Contains(text, part) == not {
			return fmt.Errorf("want %q in: %s", want, text)
		}
	}
	return nil
}

// diagnosed waits until doctor's codes hold.
func (in *installation) diagnosed(ops string, wants ...string) {
	in.Helper()
	in.eventually("doctor", func() error {
		_, _, said := ctl("doctor", "--json", ops)
		return holds(said, append(wants, `!"silent"`)...)
	})
}

// shows waits until a page holds, with its frame.
func (in *installation) shows(b *formclient.Browser, page string, wants ...string) {
	in.Helper()
	in.eventually(page, func() error {
		p, err := b.Open(in.Context(), page)
		if err != nil {
			return err
		}
		return holds(string(p.Body), wants...)
	})
}

func (in *installation) browser(address string) *formclient.Browser {
	b, err := formclient.NewBrowser(address)
	in.check(err)
	in.Cleanup(b.Close)
	return b
}

// atDesk signs in the doctor of openStation again.
func (in *installation) atDesk() *formclient.Browser {
	b := in.browser(in.address("v01", 1))
	in.eventually("sign in", func() error {
		p, err := b.SignIn(in.Context(), "shi", "Chosen-by-me-1")
		if err != nil {
			return err
		}
		return p.OK()
	})
	return b
}

// startOffline starts the station of openStation, whose doctor unlocks it.
func (in *installation) startOffline() {
	in.Helper()
	in.xyctl("v01", 0, "running", "start")
	in.diagnosed(in.address("v01", 2), `"shut"`)
	signIn := map[string]string{"login": "shi", "password": "Chosen-by-me-1"}
	desk := in.browser(in.address("v01", 1))
	p, err := desk.Open(in.Context(), "/")
	in.check(err)
	form, err := p.Form("/identity/enter")
	in.check(err)
	_, err = desk.Submit(in.Context(), form, signIn) // a station without its data disk then refuses the session
	in.check(err)
}

func (in *installation) register(desk *formclient.Browser, name string) (person string) {
	p := in.submit(desk, "/identity/register", "/do/identity.register", "name="+name+" type= number= sex=1 birth=1950-02-03")
	person = path.Base(p.URL.Path)
	chart, err := desk.Open(in.Context(), "/identity/person/"+person)
	in.check(err)
	for _, consent := range chart.LinksTo("/identity/person/" + person + "/consent/") {
		page, err := desk.Open(in.Context(), consent.Href)
		in.check(err)
		if form, err := page.Form("/do/identity.consent"); err == nil { // some are given at the kiosk only
			_, err = desk.Submit(in.Context(), form, nil)
			in.check(err)
		}
	}
	return person
}

func (in *installation) noteAllergy(desk *formclient.Browser, person, allergy string) {
	in.submit(desk, "/record/new/"+person, "/do/record.write",
		"complaint=皮肤痒 illness=两天 findings=风团 diagnosis=荨麻疹 plan=观察 allergies="+allergy)
}

func (in *installation) addPhoto(desk *formclient.Browser, person string) (picture string) {
	var photo bytes.Buffer
	in.check(jpeg.Encode(&photo, image.NewGray(image.Rect(0, 0, 320, 240)), nil))
	p, err := desk.Open(in.Context(), "/media/person/"+person)
	in.check(err)
	form, err := p.Form("/do/media.add")
	in.check(err)
	p, err = desk.SubmitFile(in.Context(), form, map[string]string{"sort": "wound", "words": "左小腿"}, "photo", photo.Bytes())
	in.check(err)
	in.check(p.OK())
	return "/media/picture/" + path.Base(p.URL.Path)
}

func (in *installation) uploaded() {
	in.Helper()
	in.eventually("upload", func() error {
		a := look(in.Context(), in.address("v01", 2))
		if a.err != nil {
			return a.err
		}
		if s := a.station; s.Waiting > 0 || s.Alarm != "" || !s.Line || s.Parked > 0 {
			return fmt.Errorf("%d waiting, %d parked, alarm %q, uplink %v", s.Waiting, s.Parked, s.Alarm, s.Line)
		}
		return nil
	})
}

func TestAStationWithoutItsDiskWarnsAndLosesNothing(t *testing.T) {
	const missing, delivered, noAllergy = "近期记录可能缺失", "全部已送到县医院", "无已知过敏"
	in := newInstallation(t)
	printed := in.found()
	operator := in.signIn(in.address("n1", 0), "operator", printed)
	desk := in.openStation(in.registerStation(operator, in.signIn(in.address("n1", 0), "security", printed)))
	ops := in.address("v01", 2)
	first := in.register(desk, "王样例")
	chart := "/identity/person/" + first
	in.noteAllergy(desk, first, "无")
	in.shows(desk, chart, noAllergy, delivered, "!"+missing)
	in.xyctl("v01", 2, "no data directory is reported missing", "disk", "accept")

	in.xyctl("n1", 0, "stopped", "stop")
	in.noteAllergy(desk, first, "青霉素过敏")
	in.xyctl("v01", 0, "stopped", "stop")
	in.rename("v01", "station-data", "disk")
	in.startOffline()
	in.shows(in.browser(in.address("v01", 1)), "/identity/signin", "登录不了不是密码错了")
	in.diagnosed(ops, "storage-missing")

	in.xyctl("n1", 0, "running", "start")
	desk = in.atDesk()
	in.uploaded()
	in.shows(desk, chart, "王样例", missing, "!"+noAllergy, "!"+delivered)
	in.shows(desk, "/", "未上传的记录可能缺失")
	in.diagnosed(ops, "storage-missing", "!frozen")
	in.diagnosed(in.address("n1", 1), "records-lost")

	in.xyctl("n1", 0, "stopped", "stop")
	second := in.register(desk, "李样例")
	in.noteAllergy(desk, second, "磺胺过敏")
	photo := in.addPhoto(desk, second)
	in.xyctl("v01", 0, "stopped", "stop")
	in.rename("v01", "station-data", "interim")
	in.rename("v01", "disk", "station-data")
	in.startOffline()
	in.diagnosed(ops, "disk import")
	in.xyctl("v01", 2, "in use", "disk", "import", "--in", "v01/station-data")
	in.xyctl("v01", 2, "not a data directory of this station", "disk", "import", "--in", "n1/data")
	in.xyctl("v01", 0, "when it is online", "disk", "import", "--in", "v01/interim")
	in.diagnosed(ops, "import-waiting")

	in.xyctl("n1", 0, "running", "start")
	in.diagnosed(ops, "!storage-missing", "!import-waiting")
	desk = in.atDesk()
	in.uploaded()
	in.shows(desk, chart, "青霉素", delivered, "!"+missing)
	in.shows(desk, "/identity/person/"+second, "李样例", "磺胺")
	in.eventually("photo", func() error {
		if _, kind, _, err := desk.Bytes(t.Context(), photo); kind != "image/jpeg" {
			return errors.Join(fmt.Errorf("it is %s", kind), err)
		}
		return nil
	})
	in.xyctl("v01", 2, "imported already", "disk", "import", "--in", "v01/interim")
	in.diagnosed(in.address("n1", 1), `!"quarantine"`, "!records-lost")

	in.xyctl("v01", 0, "stopped", "stop") // the disk is lost, and the county has everything
	in.check(os.RemoveAll(filepath.Join(in.root, "v01", "station-data")))
	in.xyctl("v01", 0, "running", "start")
	desk = in.atDesk()
	in.shows(desk, "/identity/person/"+second, "磺胺", missing)
	in.xyctl("v01", 0, "accepted", "disk", "accept")
	in.shows(desk, chart, "青霉素", delivered, "!"+missing)
	in.diagnosed(ops, "!storage-missing")
}

func TestALoneNodeSaysWhichDirectoryIsMissing(t *testing.T) {
	in := newInstallation(t)
	in.found()
	ops := in.address("n1", 1)
	absent := func(name string) {
		t.Helper()
		if _, err := os.Stat(filepath.Join(in.root, "n1", name)); !os.IsNotExist(err) {
			t.Errorf("%s was created anew: %v", name, err)
		}
	}
	restartAfter := func(from, to string) {
		in.xyctl("n1", 0, "stopped", "stop")
		in.rename("n1", from, to)
		in.xyctl("n1", 0, "running", "start")
	}
	restartAfter("data", "disk")
	in.diagnosed(ops, "storage-missing", "mount its data disk", "!storage-damaged")
	in.xyctl("n1", 2, "needs its disk back", "disk", "accept")
	absent("data")
	restartAfter("disk", "data")
	in.diagnosed(ops, "!storage-", "!no-leader", "!backup-dir-missing")

	restartAfter("backups", "disk")
	in.diagnosed(ops, "backup-dir-missing")
	absent("backups")
	in.rename("n1", "disk", "backups")
	in.diagnosed(ops, "!backup-dir-missing")

	in.xyctl("n1", 0, "stopped", "stop") // as under a release without marks
	in.check(os.Remove(filepath.Join(in.root, "n1", "keys", "node-n1.mark")))
	restartAfter("data", "disk")
	in.diagnosed(ops, "storage-missing")
}
