package upgrade

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/cmd/sandbox/scripted"
)

const (
	aspirin    = "阿司匹林肠溶片"
	behindTask = "本站程序比县中心旧"
)

func TestUpgradeFromLastReleaseWaitsForAnOfflineStation(t *testing.T) {
	s := newScene(t, "3", true)
	offline, online, portal := s.county.Plan.Stations[0], s.county.Plan.Stations[1], s.county.Plan.Nodes[0].Portal

	t.Log("the last release is at work")
	s.must(scripted.Try(func() { s.villager.Register() }))
	desk := s.signIn(offline.Desk, "doctor1")
	s.createSigningKey(desk)
	cardiac, other := s.register(desk, "赵测甲"), s.register(desk, "钱测乙")
	s.press(desk, "/taking/person/"+cardiac, "taking.note", fields{"name": aspirin, "dose": "100", "often": "qd"})
	s.converge()
	s.must(says(s.check(), "from release 0.7. Its programs can be put back", "Stations that hold up the upgrade: none", "exit 0"))
	s.must(says(s.xyctl("upgrade", "finish", "--node", s.ops), "still runs an earlier release", "^exit 0"))

	t.Log("one station goes offline, and the nodes are replaced")
	s.must(scripted.Try(s.villager.Cut))
	visits := []visit{s.treat(desk, other, "过敏性鼻炎", "氯雷他定片", "10")}
	var kiosk *formclient.Browser
	s.must(scripted.Try(func() { kiosk = s.villager.AtKiosk().Browser }))
	s.press(kiosk, "/triage/describe", "triage.describe", fields{"text": "小孩抽筋，眼睛往上翻"})
	leave, err := s.sees(kiosk, "/").Form("/leave") // a station does not change its program while somebody is at the kiosk
	s.must(err)
	s.submit(kiosk, leave, nil)
	s.replaceNodes()
	s.stopInCounty(s.signIn(portal, "county1"), cardiac, aspirin, "黑便")
	visits = append(visits, s.treat(desk, cardiac, "冠心病", aspirin, "100"))

	t.Log("both stations are behind")
	s.awaitDoctor("en", "!! v01, v02: Its program is older", "[behind]", "exit 1")
	s.awaitDoctor("zh", "!! v01, v02: 程序比县中心旧")
	s.sees(s.signIn(portal, "operator"), "/fleet/health", "程序比县中心旧", "故障 2 台")
	if p := s.sees(s.signIn(online.Desk, "doctor2"), tasksPath, behindTask); strings.Count(p.Text, behindTask) != 1 {
		t.Errorf("want one task: %s", p.Text)
	}
	finish, progress := s.command("upgrade", "finish", "--node", s.ops), filepath.Join(t.TempDir(), "finish.txt")
	out, err := os.Create(progress)
	s.must(err)
	defer out.Close()
	finish.Stdout, finish.Stderr = out, out
	s.must(finish.Start())
	s.awaitFile(progress, "to be upgraded: v01, v02.")

	t.Log("the package is installed at the station that is online")
	s.replace(online.Site, "station", s.current)
	s.awaitFile(progress, "to be upgraded: v01.")
	s.sees(s.signIn(online.Desk, "doctor2"), tasksPath, "^"+behindTask)

	t.Log("the other returns with its old program")
	s.must(scripted.Try(s.villager.Restore))
	s.converge()
	atPortal, finance := s.signIn(portal, "doctor1"), s.signIn(portal, "finance")
	for _, v := range visits {
		s.shows(atPortal, v.note, v.diagnosis, v.medicine)
		s.shows(finance, v.order, paidInCash...)
	}
	s.sees(atPortal, "/conflict", aspirin, "黑便")
	s.converge()
	desk = s.signIn(offline.Desk, "doctor1") // enrolling at the portal has ended the desk's session
	s.shows(desk, "/conflict", aspirin, "黑便")
	s.shows(desk, tasksPath, behindTask)
	s.sees(atPortal, "/alarm-feed", "抽搐", "我来接手")
	s.awaitFile(filepath.Join(s.county.Dir, "sms", "messages.jsonl"), "有紧急呼叫")
	s.awaitFile(progress, "^is finished")

	t.Log("it fetches its update, and finish completes")
	s.rollOut()
	s.awaitFile(progress, "The upgrade is finished")
	s.must(finish.Wait())
	s.converge()
	s.awaitDoctor("en", "^[behind]", "^[upgrade-")

	atPortal = s.signIn(portal, "doctor1")
	desk = s.signIn(offline.Desk, "doctor1")
	s.shows(desk, tasksPath, "^"+behindTask)
	s.shows(desk, "/conflict", aspirin, "黑便")
	for _, v := range visits {
		s.shows(atPortal, v.note, v.diagnosis, v.medicine)
		s.shows(desk, v.note, v.diagnosis, v.medicine)
		s.shows(desk, v.order, paidInCash...)
		s.shows(desk, v.sale, v.medicine)
	}
}

func TestUpgradeFromLastReleaseLeavesNamedStationsBehind(t *testing.T) {
	s := newScene(t, "1", false)
	offline, online := s.county.Plan.Stations[0], s.county.Plan.Stations[1]

	t.Log("one station gets the package before the nodes")
	s.replace(online.Site, "station", s.current)
	s.register(s.signIn(online.Desk, "doctor2"), "孙测丙")
	s.converge()
	s.must(says(s.check(), "Stations that hold up the upgrade: none", "exit 0"))

	t.Log("the other is offline, and is left behind")
	s.must(scripted.Try(s.villager.Cut))
	s.replaceNodes()
	s.must(says(s.xyctl("upgrade", "finish", "--node", s.ops, "--leave", "v01,v99"), `"v99", which is no station`, "^exit 0"))
	s.must(says(s.xyctl("upgrade", "finish", "--node", s.ops, "--leave", "v01"), "The upgrade is finished", "exit 0"))

	t.Log("the fault outlasts the county's memory of the stations' reports")
	node := s.county.Process(s.county.Plan.Nodes[0].ID)
	s.must(node.Stop(stepTime))
	s.must(os.Remove(filepath.Join(s.county.Dir, "n1", "fleet.json")))
	s.must(node.Start())
	s.ready()
	s.awaitDoctor("en", "!! v01: Its program is older", "^[upgrade-")

	t.Log("the station that was left syncs, and is upgraded later")
	s.must(scripted.Try(s.villager.Restore))
	s.converge()
	s.sees(s.signIn(offline.Desk, "doctor1"), tasksPath, behindTask)
	s.replace(offline.Site, "station", s.current)
	s.awaitDoctor("en", "^[behind]")

	t.Log("a station that goes back is behind again")
	s.replace(online.Site, "station", s.released)
	s.awaitDoctor("en", "!! v02: Its program is older")
	s.sees(s.signIn(online.Desk, "doctor2"), tasksPath, behindTask)
}
