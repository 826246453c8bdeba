package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"xiangyi/cmd/internal/install"
	"xiangyi/cmd/internal/programs"
	"xiangyi/protocol/host/web/webtest"
)

// secondDisk is a directory in memory, the only other filesystem that a test can count on.
func secondDisk(t *testing.T) string {
	dir, err := os.MkdirTemp("/dev/shm", "xiangyi-test-")
	if err != nil {
		t.Skip("needs /dev/shm")
	}
	t.Cleanup(func() { _ = os.RemoveAll(dir) }) // it holds only this test's files
	if err := install.CheckApart(dir, t.TempDir()); err != nil {
		t.Skip(err)
	}
	return dir
}

func TestInitTakesNoPlaceOnTheDataDisk(t *testing.T) {
	state, other := t.TempDir(), secondDisk(t)
	for _, c := range []struct{ backups, kit, want string }{
		{"", "", "give --backups"},
		{state + "/not-mounted/xiangyi", other + "/kit", "same disk as the records"},
		{other + "/xiangyi", "", "give --kit"},
		{other + "/xiangyi", state + "/kit", "same disk as the records"},
		{other + "/xiangyi", other + "/kit", "same disk as the backups"},
	} {
		s := setup{machine: install.Machine{State: state}, backups: c.backups}
		if _, err := s.place(c.kit); !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("%+v: %v", c, err)
		}
	}
}

func (in *installation) faults(machine string, codes ...string) {
	in.Helper()
	all := regexp.MustCompile(`\[(backups-on-data-disk|kit-on-node|keys-unsealed|trial-option|trial)\]`)
	in.eventually("doctor's findings", func() error {
		_, _, text := ctl("doctor", in.address(machine, 1))
		var found []string
		for _, match := range all.FindAllStringSubmatch(text, -1) {
			found = append(found, match[1])
		}
		if strings.Contains(text, "[no-leader]") || fmt.Sprint(found) != fmt.Sprint(codes) {
			return fmt.Errorf("want %v: %s", codes, text)
		}
		return nil
	})
}

// A trial without its mark is what an earlier release installed.
func TestUnprotectedCountyIsProtectedJoinedAndRecovered(t *testing.T) {
	if testing.Short() {
		t.Skip("runs a county of processes")
	}
	in, disk := &installation{T: t, root: t.TempDir(), ports: map[string]int{}}, secondDisk(t)
	var err error
	in.bin, err = programs.Tested(t.Context())
	in.check(err)
	printed := in.xyctl("n1", 0, "TRIAL", "init", "--hospital", "示例县人民医院", "--small", in.base("n1"))
	if strings.Contains(printed, "xy1.") {
		t.Errorf("init prints a token: %s", printed)
	}
	in.faults("n1", "trial")
	checklistSays := func(login, phrase string) {
		page, err := in.signIn(in.address("n1", 0), login, printed).Open(t.Context(), "/setup")
		in.check(err)
		if !page.Says(phrase) {
			t.Errorf("no %s in %s", phrase, page.Text)
		}
	}
	checklistSays("operator", "这是试用安装")

	in.xyctl("n1", 0, "stopped", "stop")
	in.configure("n1", map[string]any{"trial": false, "portalRoot": false, "smsDir": "sms"})
	in.xyctl("n1", 0, "running", "start")
	in.faults("n1", "backups-on-data-disk", "kit-on-node", "keys-unsealed", "trial-option")
	in.xyctl("", 1, "[alarm-no-sms]", "doctor", in.address("n1", 1))
	checklistSays("security", "只凭数据盘就能打开记录")
	in.xyctl("n1", 0, "xyctl keys seal", "upgrade", "check")

	in.configure("n1", map[string]any{"smsDir": ""})
	in.xyctl("n1", 2, "same disk", "backup", "kit", "--out", "copy")
	in.check(os.Rename(filepath.Join(in.root, "n1", "recovery.kit"), filepath.Join(in.root, "kit")))
	in.xyctl("n1", 2, "give --key-file", "keys", "seal")
	in.xyctl("n1", 2, "same disk", "backup", "move", "--to", "elsewhere")
	in.xyctl("n1", 0, "New backups", "backup", "move", "--to", disk+"/n1")
	in.xyctl("n1", 0, "sealed to "+disk, "keys", "seal")
	in.faults("n1")
	in.xyctl("n1", 0, ": ok", "config", "check")
	in.xyctl("", 0, "backup: done", "backup", "now", "--whole", "--node", in.address("n1", 1))

	in.loseKeyFile("n1", disk)

	n, err := openNodeAt(filepath.Join(in.root, "n1", "cloud.json"))
	in.check(err)
	in.check(install.ExportKit(n.path, n.key, filepath.Join(in.root, "kit"))) // the command would want a third disk
	in.destroy("n1")
	in.xyctl("n1", 0, "sealed to "+disk, "recover", "--kit", "kit")
	in.faults("n1")
	in.joinSealed(disk)
}

func (in *installation) loseKeyFile(machine, disk string) {
	audit := []string{"audit", "verify", "--key", "n1/keys/county.pub", "--data", "n1/data", "--secrets", "n1/keys/secrets.json"}
	in.xyctl(machine, 0, "stopped", "stop")
	in.xyctl("", 0, `"ok":true`, audit...)
	files, err := filepath.Glob(disk + "/*.key")
	in.check(err)
	in.check(os.Remove(files[0]))
	in.xyctl("", 2, "keys seal --kit", audit...)
	in.xyctl(machine, 2, "has ended", "start")
	in.xyctl(machine, 0, "sealed to", "keys", "seal", "--kit", "kit")
	in.xyctl(machine, 0, "running", "start")
	in.faults(machine)
}

func (in *installation) joinSealed(disk string) {
	join := func(machine, token string, status int, want string) {
		in.Helper()
		in.xyctl(machine, status, want, "join", token, "--small", "--backups", disk+"/"+machine, in.base(machine))
	}
	revoked := in.token("n1")
	id := regexp.MustCompile(`[0-9a-f]{16}`).FindString(in.xyctl("n1", 0, "unused", "token", "list"))
	in.xyctl("n1", 0, "admits nobody", "token", "revoke", "--id", id)
	join("n2", revoked, 2, "revoked")

	token := in.token("n1")
	in.xyctl("n2", 2, "give --backups", "join", token, in.base("n2"))
	in.check(os.WriteFile(disk+"/no-key", nil, 0o600)) // interrupts the join after the county has answered
	in.xyctl("n2", 2, "holds no key", "join", token, "--backups", disk+"/n2", "--key-file", disk+"/no-key", in.base("n2"))
	join("n3", token, 2, "has been used")
	join("n2", token, 0, "sealed to "+disk)
	in.faults("n2")
	in.xyctl("n2", 0, "used by n2", "token", "list")
	in.xyctl("n2", 0, "Renewed", "certs", "renew", "--add-host", "portal.example")
	in.each("stop", "n2")
	in.each("start", "n2")
	in.xyctl("n1", 0, "127.0.0.1 n1 n2 portal.example", "certs", "root")

	in.xyctl("n2", 0, "keys import", "keys", "export", "--out", "stale")
	in.xyctl("", 0, "keys export", "keys", "rotate", "--secrets", "n1/keys/secrets.json")
	in.xyctl("", 0, "keys export", "keys", "next", "--secrets", "n1/keys/secrets.json")
	in.xyctl("n1", 2, "older", "keys", "import", "--in", "stale")
	in.xyctl("n1", 0, "keys import", "keys", "export", "--out", "secrets")
	in.xyctl("n2", 0, "Imported", "keys", "import", "--in", "secrets")
	in.each("stop", "n1", "n2")
	in.each("start", "n1", "n2")
	in.eventually("the new secret", func() error {
		_, _, text := ctl("keys", "state", in.address("n1", 1))
		if !strings.Contains(text, "secret 2") || strings.Count(text, "well") != 2 {
			return fmt.Errorf("keys state says %s", text)
		}
		return nil
	})
	in.xyctl("", 0, "first secret stays", "keys", "retire", "--secrets", "n1/keys/secrets.json", "--node", in.address("n1", 1))
	in.faults("n1")
}

func TestChecklistShowsATrialAndFaultsInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("runs a node and a browser")
	}
	in := &installation{T: t, root: t.TempDir(), ports: map[string]int{}}
	var err error
	in.bin, err = programs.Tested(t.Context())
	in.check(err)
	printed := in.xyctl("n1", 0, "TRIAL", "init", "--hospital", "示例县人民医院", "--small", in.base("n1"))
	in.signIn(in.address("n1", 0), "operator", printed)
	browser := &newcomer{installation: in, tab: webtest.Browser(t, 1366, 768)}
	browser.inspectPage("n1", "/setup", "trial", map[string][]string{"zh": {"这是试用安装"}, "en": {"This is a trial"}})

	in.each("stop", "n1")
	in.configure("n1", map[string]any{"trial": false})
	in.each("start", "n1")
	in.faults("n1", "backups-on-data-disk", "kit-on-node", "keys-unsealed")
	fault := map[string][]string{"zh": {"数据盘以外没有备份"}, "en": {"no backup outside the data disk"}}
	browser.inspectPage("n1", "/setup", "setup-faults", fault)
	browser.inspectPage("n1", "/fleet/health", "health-faults", fault)
}
