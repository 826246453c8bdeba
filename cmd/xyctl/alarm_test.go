package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"xiangyi/cloud/connect/sms"
	"xiangyi/cmd/internal/programs"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol/care"
)

// alarmCounty is an installation whose only setting for alarms is its SMS route. It has no duty list.
type alarmCounty struct {
	*installation
	operator, security *formclient.Browser
}

const firstPassword = "A7-first-Password"

func newAlarmCounty(t *testing.T) *alarmCounty {
	c := &alarmCounty{installation: &installation{T: t, root: t.TempDir(), ports: map[string]int{}}}
	var err error
	c.bin, err = programs.Tested(t.Context())
	c.check(err)
	printed := c.xyctl("n1", 0, "/setup", "init", "--hospital", "示例县人民医院", "--small", "--backups", "offsite", c.base("n1"))
	c.xyctl("n1", 0, "stopped", "stop")
	file := filepath.Join(c.root, "n1", "cloud.json")
	raw, err := os.ReadFile(file)
	c.check(err)
	var config map[string]any
	c.check(json.Unmarshal(raw, &config))
	config["smsDir"] = filepath.Join(c.root, "sms")
	raw, err = json.Marshal(config)
	c.check(err)
	c.check(os.WriteFile(file, raw, 0o600))
	c.xyctl("n1", 0, "running", "start")

	portal := c.address("n1", 0)
	c.operator, c.security = c.signIn(portal, "operator", printed), c.signIn(portal, "security", printed)
	c.hire("qian", "c1", care.Supervisor, "")
	supervisor := c.signIn(portal, "qian", "qian "+firstPassword)
	c.submit(supervisor, "/privacy/register", "/do/privacy.register", fmt.Sprintf(
		"partner=true to=%s title=示例短信公司 data=手机号和通知内容 why=通知医生和居民 ground=contract contract=示例合同 until=%s",
		care.Messenger, daysAhead(300)))
	c.submit(supervisor, "/privacy/register", "/do/privacy.assess",
		fmt.Sprintf("use=%s risk=泄露后可能被骚扰或诈骗 measures=只给必需的内容，专线加密", care.Messenger))
	c.submit(c.security, "/privacy/register", "/do/privacy.admit", "")
	return c
}

func (c *alarmCounty) hire(login, place string, role care.Role, phone string) {
	c.submit(c.operator, "/identity/staff/new", "/do/identity.enrol-staff", fmt.Sprintf(
		"id=%s login=%[1]s name=石示例 organisation=%s phone=%s secret.text=%s secret.again=%[4]s", login, place, phone, firstPassword))
	c.submit(c.security, "/identity/staff/"+login, "/do/identity.assign-roles", "roles="+string(role))
}

// openWithNurse opens a station, and signs its nurse in at the desk.
func (c *alarmCounty) openWithNurse(site string) *formclient.Browser {
	c.submit(c.operator, "/catalogue/places/new", "/do/catalogue.organisation",
		fmt.Sprintf("id=%s name=示例%[1]s卫生站 type=village site=%[1]s", site))
	c.submit(c.operator, "/catalogue/terminals/new", "/do/catalogue.terminal",
		fmt.Sprintf("id=%s-kiosk name=一号机 site=%[1]s organisation=%[1]s owner=primary-care theme=xiangyi", site))
	nurse := "nurse-" + site
	c.hire(nurse, site, care.Nurse, "")
	page := c.submit(c.operator, "/stations/"+site, "/stations/code", "")
	c.xyctl(site, 0, "fingerprint=", "join", regexp.MustCompile(`xyctl join "(.*?)"`).FindStringSubmatch(page.Text)[1], c.base(site))
	return c.signIn(c.address(site, 1), nurse, nurse+" "+firstPassword)
}

// measureTakeAndLeave has a nurse enter a critical reading, take its alarm and close her browser.
func (c *alarmCounty) measureTakeAndLeave(nurse *formclient.Browser) {
	page := c.submit(nurse, "/identity/register", "/do/identity.register", "name=王样例 type= number= sex=1 birth=1950-02-03")
	person, _, _ := strings.Cut(strings.TrimPrefix(page.URL.Path, "/identity/person/"), "/")
	c.submit(nurse, "/identity/person/"+person+"/consent/health", "/do/identity.consent", "")
	c.submit(nurse, "/exam/enter/"+person, "/do/exam.enter", "systolic=225 diastolic=130")
	if page := c.submit(nurse, "/", "/do/today.take", ""); !page.Says("仍在呼叫医生") {
		c.Fatalf("after her take the nurse reads: %s", page.Short())
	}
	nurse.Close()
}

func (c *alarmCounty) cutPower(machine, program string) {
	raw, err := os.ReadFile(filepath.Join(c.root, machine, program+".pid"))
	c.check(err)
	pid, err := strconv.Atoi(strings.TrimSpace(string(raw)))
	c.check(err)
	c.check(syscall.Kill(pid, syscall.SIGKILL))
	c.eventually("the end of "+program, func() error {
		lock, err := os.Open(filepath.Join(c.root, machine, program+".pid"))
		c.check(err)
		defer lock.Close()
		return syscall.Flock(int(lock.Fd()), syscall.LOCK_EX|syscall.LOCK_NB)
	})
}

// awaitMessage waits for a little more than the two minutes of the first step.
func (c *alarmCounty) awaitMessage(to, about string) {
	c.Helper()
	var raw []byte
	for deadline := time.Now().Add(4 * time.Minute); time.Now().Before(deadline); time.Sleep(time.Second) {
		raw, _ = os.ReadFile(filepath.Join(c.root, "sms", sms.OutboxFile)) // absent before the first message
		for line := range strings.Lines(string(raw)) {
			if strings.Contains(line, to) && strings.Contains(line, about) {
				return
			}
		}
	}
	c.Fatalf("no message to %s about %s among:\n%s", to, about, raw)
}

func TestAnAlarmThatANurseTookReachesADoctorAsInstalled(t *testing.T) {
	if testing.Short() {
		t.Skip("runs a county of processes for three minutes")
	}
	c := newAlarmCounty(t)
	c.hire("physician", "c1", care.CountyDoctor, "13800000901")
	withDoctor := c.openWithNurse("v01")
	c.hire("doctor-v01", "v01", care.Doctor, "13800000911")
	withoutDoctor := c.openWithNurse("v02")
	c.measureTakeAndLeave(withoutDoctor)

	// The county has not heard of this one when the power goes, and nobody signs in afterwards.
	c.cutPower("n1", "cloud")
	c.measureTakeAndLeave(withDoctor)
	c.cutPower("v01", "station")
	c.xyctl("v01", 0, "running", "start")
	c.xyctl("n1", 0, "running", "start")

	c.awaitMessage("138****0911", "示例v01卫生站有紧急呼叫")
	c.awaitMessage("138****0901", "示例v02卫生站有紧急呼叫")

	doctor := c.signIn(c.address("n1", 0), "physician", "physician "+firstPassword)
	c.submit(doctor, "/alarm", "/do/today.take", "")
}
