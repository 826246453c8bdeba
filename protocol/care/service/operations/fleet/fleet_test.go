package fleet

import (
	"bytes"
	"crypto/rand"
	"encoding/base64"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/release"
	"xiangyi/protocol/seal"
)

var (
	operator   = care.Actor{ID: "o01", Role: care.Operator, Terminal: "portal"}
	supervisor = care.Actor{ID: "s01", Role: care.Supervisor, Terminal: "portal"}
	scheduler  = care.Actor{ID: "c01", Role: care.Scheduler, Terminal: "portal"}
	officer    = care.Actor{ID: "e01", Role: care.Security, Assurance: 2}
	machine    = care.Machine("update")
)

func published15(t *testing.T, now time.Time, v release.Version) Published {
	t.Helper()
	return packageFor(t, now, v, "linux/amd64")
}

func packageFor(t *testing.T, now time.Time, v release.Version, target string) Published {
	t.Helper()
	return signedPackage(t, "the county's update key, for tests", now, v, target)
}

// registerKey gives the county the key of packageFor.
func registerKey(t *testing.T, w *caretest.World) {
	t.Helper()
	w.County().Do(care.Machine("console"), SetSigner, signerOf(t, published15(t, w.Now(), "1.5.0")))
}

func signedPackage(t *testing.T, keyName string, now time.Time, v release.Version, target string) Published {
	t.Helper()
	seed := seal.Sum([]byte(keyName))
	key, err := seal.NewPrivateKey(bytes.NewReader(seed[:]))
	if err != nil {
		t.Fatal(err)
	}
	maker, err := seal.Self(key, rand.Reader, seal.Holder{Name: "maker", From: now.AddDate(0, 0, -1), To: now.AddDate(0, 1, 0)})
	if err != nil {
		t.Fatal(err)
	}
	raw, err := release.Pack([]byte("a program"), release.About{Version: v, After: release.Zero, Target: target}, key, maker.Cert, rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	_, n, err := release.ParseHead(raw)
	if err != nil {
		t.Fatal(err)
	}
	return Published{Package: care.Blob{Ref: strings.Repeat("ab", 32), Type: "application/octet-stream", Size: int64(len(raw))},
		Head: base64.StdEncoding.EncodeToString(raw[:n])}
}

func wants(s *caretest.Site, site protocol.Site) (out string) {
	s.Look(func(r protocol.Reader) error {
		o, ok, err := OrderFor(r, site)
		if ok {
			out = string(o.Release.Version)
		}
		if o.Paused {
			out += " paused"
		}
		return err
	})
	return out
}

func TestThePageShowsWhoRunsWhat(t *testing.T) {
	w := caretest.New(t, identity.Service(), Service(), catalogue.Service(), stations.Service())
	c, one := w.County(), w.Station("v01")
	registerKey(t, w)
	c.Do(operator, Publish, published15(t, w.Now(), "1.5.0"))
	c.Do(officer, "fleet.approve", Approval{"1.5.0"})
	c.Do(machine, "fleet.advance", advancement{Rollout: current(c).id(), Open: 1, Canary: "v01"})
	state := func(said Said) (string, string) {
		t.Helper()
		one.Do(machine, Report, said)
		w.Settle()
		rows := caretest.Show[WhoPage](c, supervisor, "fleet.who", nil).Stations.Rows
		if len(rows) != 1 || rows[0].Cells[1].Text != string(said.Version) || rows[0].Cells[3].Text != "1.5.0" {
			t.Fatalf("shown: %+v", rows)
		}
		return rows[0].Cells[4].Mark.Text, rows[0].Cells[4].Note
	}
	for _, tt := range []struct {
		said       Said
		mark, note string
	}{
		{Said{Version: "1.4.0", Step: Level}, "等待升级", ""},
		{Said{Version: "1.4.0", Wanted: "1.5.0", Step: Fetching, Percent: 40}, "正在下载", "40%"},
		{Said{Version: "1.4.0", Wanted: "1.5.0", Step: Installed}, "已装好，等空闲时切换", ""},
		{Said{Version: "1.4.0", Wanted: "1.5.0", Step: RolledBack, Reason: "没有及时就绪"}, "没有成功，已退回原版本", "没有及时就绪"},
		{Said{Version: "1.5.0", Wanted: "1.5.0", Step: Trying}, "已切换，正在试运行", "默认连续正常运行 10 分钟后结束"},
		{Said{Version: "1.5.0", Wanted: "1.5.0", Step: Level}, "已是应有版本", ""},
		{Said{Version: "1.6.0", Wanted: "1.5.0", Step: Refused, Reason: "升级包不比现在的版本新"}, "已是应有版本", ""},
	} {
		if mark, note := state(tt.said); mark != tt.mark || note != tt.note {
			t.Errorf("%+v is shown as %q, %q", tt.said, mark, note)
		}
	}
	one.Refused("bad-report", machine, Report, Said{Version: "new", Step: Level})
	c.Do(operator, stations.Retire, stations.Ending{Site: "v01", Reason: "merged with v02"})
	if rows := caretest.Show[WhoPage](c, supervisor, "fleet.who", nil).Stations.Rows; len(rows) != 0 {
		t.Errorf("a closed station is waited for: %+v", rows)
	}
	one.Refused("role", operator, Report, Said{Version: "1.4.0", Step: Level})
	c.ShowRefused("role", scheduler, "fleet.who", nil)
	buttons := func(who care.Actor) int {
		return len(caretest.Show[WhoPage](c, who, "fleet.who", nil).Rollouts.Rows[0].Cells[6].Buttons)
	}
	if buttons(operator) != 2 || buttons(supervisor) != 0 {
		t.Errorf("an operator has %d buttons, a supervisor %d", buttons(operator), buttons(supervisor))
	}
}

func TestAnUnsoundPackageIsRefused(t *testing.T) {
	w := caretest.New(t, identity.Service(), Service(), catalogue.Service())
	c := w.County()
	in := published15(t, w.Now(), "1.5.0")
	spoilt := in
	spoilt.Head = in.Head[:len(in.Head)-8]
	c.Refused("not-a-package", operator, Publish, spoilt)
	spoilt = in
	spoilt.Package.Ref = ""
	c.Refused("no-package", operator, Publish, spoilt)
	w.Advance(60 * 24 * time.Hour)
	c.Refused("signer", operator, Publish, in)
}

func TestAShareIsTheSameEverywhereAndAboutRight(t *testing.T) {
	r, first, both := Rollout{Waves: []Wave{{Share: 10}, {Share: 50}}, Open: 1}, map[protocol.Site]bool{}, 0
	for i := range 1000 {
		site := protocol.Site(fmt.Sprintf("v%03d", i))
		first[site] = r.turn("r1", site)
	}
	n := 0
	r.Open = 2
	for site, in := range first {
		if in {
			n++
		}
		if r.turn("r1", site) {
			both++
		} else if in {
			t.Errorf("%s was in the first wave and is not in both", site)
		}
	}
	if n < 60 || n > 140 || both < 430 || both > 570 {
		t.Errorf("of 1000 stations %d are in a tenth, %d in a half", n, both)
	}
}

func TestTheScreenIsSound(t *testing.T) { caretest.SoundScreens(t, screens, os.DirFS(".")) }
