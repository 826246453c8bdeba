package main

import (
	"archive/zip"
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	mqtt "github.com/eclipse/paho.mqtt.golang"

	"xiangyi/cmd/internal/programs"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/cmd/sandbox/peer/paper"
)

// monitorSecrets are those of a monitor in station.json, and of one that is added at the desk.
var monitorSecrets = map[string]string{"bp-01": "Declared-pass-1", "bp-02": "Added-pass-2"}

// repair follows docs/runbook/stations.md and devices.md with the built programs.
type repair struct {
	*installation
	operator *formclient.Browser
	trusted  []byte // the certificate that the monitors imported
}

const portalDevices = "/equipment?site=v01"

func (r *repair) certificate() []byte {
	found, _ := filepath.Glob(filepath.Join(r.root, "v01", "*-mqtt.pem"))
	if len(found) != 1 {
		r.Fatalf("MQTT certificates: %v", found)
	}
	pem, err := os.ReadFile(found[0])
	r.check(err)
	return pem
}

// greet connects as a monitor does, and sends its birth message.
func (r *repair) greet(name, secret string, trusted []byte) error {
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(trusted)
	c := mqtt.NewClient(mqtt.NewClientOptions().AddBroker("ssl://" + r.address("v01", 3)).SetTLSConfig(&tls.Config{RootCAs: roots}).
		SetClientID(name).SetUsername(name).SetPassword(secret).SetAutoReconnect(false))
	if token := c.Connect(); token.Wait() && token.Error() != nil {
		return token.Error()
	}
	defer c.Disconnect(10)
	token := c.Publish("xiangyi/v1/v01/"+name+"/birth", 1, false, `{"boot":1}`)
	token.Wait()
	return token.Error()
}

// states waits until the portal's list of devices shows each state so many times.
func (r *repair) states(want map[string]int, meanwhile func() error) {
	r.Helper()
	r.eventually("device states", func() error {
		if err := meanwhile(); err != nil {
			return err
		}
		p, err := r.operator.Open(r.Context(), portalDevices)
		if err != nil {
			return err
		}
		for state, n := range want {
			if got := len(regexp.MustCompile(`v01 · (bp-0\d|slips)\s*`+state).FindAllString(p.Text, -1)); got != n {
				return fmt.Errorf("%d times %s, want %d: %s", got, state, n, p.Text)
			}
		}
		return nil
	})
}

func nothing() error { return nil }

func (r *repair) useMonitors() (err error) {
	for name, secret := range monitorSecrets {
		err = errors.Join(err, r.greet(name, secret, r.trusted))
	}
	return err
}

// equip gives the station a monitor and a printer in station.json, and a monitor at the desk.
func (r *repair) equip(code, printer string) {
	r.xyctl("v01", 0, "fingerprint=", "join", code, r.base("v01"))
	r.xyctl("v01", 0, "stopped", "stop")
	path := filepath.Join(r.root, "v01", "station.json")
	raw, err := os.ReadFile(path)
	r.check(err)
	var config map[string]any
	r.check(json.Unmarshal(raw, &config))
	config["devices"] = []any{map[string]string{"name": "bp-01", "secret": monitorSecrets["bp-01"], "terminal": "desk-1"}}
	config["printers"] = map[string]string{"slips": printer}
	raw, err = json.Marshal(config)
	r.check(err)
	r.check(os.WriteFile(path, raw, 0o600))
	r.xyctl("v01", 0, "", "start")
	doctor := r.signIn(r.address("v01", 1), "shi", doctorAccount)
	r.submit(doctor, "/identity/register", "/do/identity.register", "name=王样例 type= number= sex=1 birth=1950-02-03")
	r.submit(doctor, "/equipment/setup", "/equipment/setup",
		"do=add device=mqtt name=bp-02 secret="+monitorSecrets["bp-02"]+" address="+r.address("v01", 3))
	r.trusted = r.certificate()
}

func (r *repair) replaceHost() {
	r.destroy("v01")
	page := r.submit(r.operator, "/stations/v01", "/stations/code", "")
	r.xyctl("v01", 0, "fingerprint=", "join", regexp.MustCompile(`xyctl join "(.*?)"`).FindStringSubmatch(page.Text)[1], r.base("v01"))
}

func (r *repair) fetchDiagnostics() {
	r.submit(r.operator, "/stations/v01", "/do/stations.ask-diagnostics", "")
	_, err := r.operator.AwaitText(r.Context(), "/stations/v01", "可以下载")
	r.check(err)
	status, _, bundle, err := r.operator.Bytes(r.Context(), "/stations/v01/diagnostics.zip")
	r.check(err)
	if status != http.StatusOK {
		r.Fatalf("the download answers %d", status)
	}
	archive, err := zip.NewReader(bytes.NewReader(bundle), int64(len(bundle)))
	r.check(err)
	for name, want := range map[string]string{
		"about.txt": "devices", "doctor.txt": "v01", "status.json": "bp-02", "metrics.txt": "xiangyi_line_up 1", "log.txt": "station is open",
	} {
		content, err := fs.ReadFile(archive, "station/"+name)
		r.check(err)
		text := string(content)
		if !strings.Contains(text, want) || regexp.MustCompile(`not collected|王样例|-pass-|PRIVATE KEY`).MatchString(text) {
			r.Errorf("%s holds %s", name, text)
		}
	}
}

func TestAStationIsRepairedFromTheCounty(t *testing.T) {
	if testing.Short() {
		t.Skip("runs a county of processes")
	}
	r := &repair{installation: &installation{T: t, root: t.TempDir(), ports: map[string]int{}}}
	var err error
	r.bin, err = programs.Tested(t.Context())
	r.check(err)
	printed := r.xyctl("n1", 0, "/setup", "init", "--hospital", "示例县人民医院", "--small", "--backups", "offsite", r.base("n1"))
	r.operator = r.signIn(r.address("n1", 0), "operator", printed)
	printer, err := paper.Open(paper.Options{Slip: "127.0.0.1:0", Page: "127.0.0.1:0"})
	r.check(err)
	slips := printer.SlipAddr()
	r.equip(r.registerStation(r.operator, r.signIn(r.address("n1", 0), "security", printed)), slips)
	r.states(map[string]int{"正常": 3}, r.useMonitors)
	r.fetchDiagnostics()

	printer.Close()
	r.replaceHost()
	r.states(map[string]int{"正常": 0}, nothing)
	r.eventually("the devices return", func() error {
		status, err := formclient.Ask[struct {
			Equipment []struct {
				Name, Unconfirmed string
				Faults            []string
			}
		}](t.Context(), r.address("v01", 2), "/status")
		got := fmt.Sprint(status.Equipment)
		if strings.Count(got, "never-heard") != 2 || !strings.Contains(got, "offline") {
			return errors.Join(err, errors.New(got))
		}
		return nil
	})
	r.states(map[string]int{"正常": 0, "尚未收到信号": 2}, nothing)
	printer, err = paper.Open(paper.Options{Slip: slips, Page: "127.0.0.1:0"})
	r.check(err)
	defer printer.Close()
	r.states(map[string]int{"正常": 3}, r.useMonitors) // with the passwords and the certificate that they had
	if r.greet("bp-01", monitorSecrets["bp-02"], r.trusted) == nil {
		t.Error("a wrong password is admitted")
	}

	r.submit(r.operator, "/stations/v01", "/do/stations.revoke", "reason=被盗")
	r.replaceHost()
	r.states(map[string]int{"密码已作废": 2, "正常": 1}, nothing)
	if bytes.Equal(r.certificate(), r.trusted) {
		t.Error("the stolen host's key is still in use")
	}
	if r.greet("bp-01", monitorSecrets["bp-01"], r.certificate()) == nil {
		t.Error("a password that the stolen host knew is admitted")
	}
}
