package intake

import (
	"encoding/base64"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/devices/profile"
	"xiangyi/devices/registry"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/records/vitalsigns"
)

// inbox is an intake without a broker. Each test model has a device of the same name; the device "plain" has none.
type inbox struct {
	*Intake
	t     *testing.T
	world *caretest.World
	site  *caretest.Site
}

func newInbox(t *testing.T) inbox {
	models, err := registry.Models("testdata/models")
	if err != nil {
		t.Fatal(err)
	}
	profiles := map[care.ID]*profile.Profile{}
	for _, p := range models {
		if p.MQTT != nil {
			profiles[care.ID(p.Model)] = &p
		}
	}
	w := caretest.New(t, caretest.People(), vitalsigns.Service())
	site := w.Station("v01")
	site.Cut()
	return inbox{t: t, world: w, site: site, Intake: &Intake{Config: Config{
		Line: Line{Site: "v01"}, Profiles: profiles, Engine: site.Engine, Now: w.Now, Log: slog.New(slog.DiscardHandler),
		Aside: func(care.ID, string, string, []byte) error { return nil },
	}}}
}

// send delivers a payload, or the test file that it names. An empty topic is the station's.
func (b inbox) send(device, topic, payload string) {
	b.t.Helper()
	raw, level := []byte(payload), "-"
	if strings.HasSuffix(payload, ".json") {
		var err error
		if raw, err = os.ReadFile("testdata/" + payload); err != nil {
			b.t.Fatal(err)
		}
	}
	if topic != "" {
		level = "rerouted/" + base64.RawURLEncoding.EncodeToString([]byte(topic))
	}
	b.world.Advance(time.Second)
	m := said{Topic: "xiangyi/v1/v01/" + device + "/vitals/" + level, Payload: raw, At: b.Now()}
	if err := b.take(b.t.Context(), m); err != nil {
		b.t.Fatal(err)
	}
}

// worklist sums up the doctor's tasks, sorted: the figures, "!" if urgent, and "unreadable" for a message without any.
func (b inbox) worklist() string {
	var out []string
	b.site.Look(func(r protocol.Reader) error {
		q := care.TasksByFor.Where(string(care.Doctor), "open")
		tasks, err := caretest.Collect[care.Task](r, q)
		for _, task := range tasks {
			h, _, err := care.Read(r, vitalsigns.HeldKind, task.Value.About.ID)
			if err != nil {
				return err
			}
			var parts []string
			for _, v := range h.Reading.Values {
				parts = append(parts, v.Figure())
			}
			if task.Value.Now {
				parts = append(parts, "!")
			}
			if h.Problem != "" {
				parts = append(parts, "unreadable")
			}
			out = append(out, strings.Join(parts, " "))
		}
		return err
	})
	slices.Sort(out)
	return strings.Join(out, "; ")
}

func TestEveryMessageReachesTheDoctor(t *testing.T) {
	const high = `{"code":"8480-6","value":205,"unit":"mmHg"}`
	const thermometer, sensor = "ir-thermometer", "tele/thermo/SENSOR"
	one := func(code, value, unit string) string {
		return fmt.Sprintf(`{"readings":[{"code":%q,"value":%s,"unit":%q}]}`, code, value, unit)
	}
	for _, c := range []struct{ device, topic, payload, want, problem string }{
		{"plain", "", "float.json", "41.3 !", ""},
		{"plain", "", "unit.json", "2.1 !", ""},
		{"plain", "", "strings.json", "196 121 !", ""},
		{"plain", "", "epoch.json", "142 91", ""},
		{"plain", "", "local-time.json", "144 88", ""},
		{"plain", "", "seq-zero.json", "118 76", ""},
		{"plain", "", "stored.json", "171 103", ""}, // its time is unreadable
		{"plain", "", one("8310-5", "4.13E1", "CEL"), "41.3 !", ""},
		{"plain", "", one("8310-5", `"３９，８℃"`, ""), "39.8 !", ""},
		{"plain", "", one("14743-9", "3.9000000953674316", "MMOL/L"), "3.9 !", ""},
		{"plain", "", one("14743-9", `"Hi"`, ""), "HI !", ""},
		{"plain", "", one("14743-9", `"<20"`, "mg/dl"), "<1.1 !", ""},
		{"plain", "", one("8480-6", `28`, "kPa"), "210 !", ""},
		{"plain", "", one("8480-6", `" 205 mmHg"`, ""), "205 !", ""},
		{"plain", "", one("8480-6", `305`, "mmHg"), "305 !", ""},
		{"plain", "", one("8310-5", `105.8`, "°F"), "41.0 !", ""},
		{"plain", "", one("59408-5", `"82%"`, ""), "82 !", ""},
		{"plain", "", one("8867-4", `18`, "次/分"), "18 !", ""},
		{"plain", "", one("14743-9", `"LOW"`, "mmol/l"), "LO !", ""},
		{"plain", "", one("2339-0", `540`, "mg/dL"), "30.0 !", ""},
		{"plain", "", one("8480-6", "205", ""), "205 !", ""},
		{"plain", "", "\ufeff" + `{"seq":"a-1","boot":-1,"deviceTime":{},"readings":[7,{"code":"8867-4","value":"E3"},` + high + "]}\x00", "7 E3 205 !", ""},
		{"plain", "", `{"readings":[` + strings.Repeat(`{"code":"x","value":1},`, 24) + high + `]}`, strings.Repeat("1 ", 23) + "1; 205 !", ""},
		{"plain", "", `{"readings":[` + high + `,{"code":"8462-4","value":1`, "205 !; unreadable", "not valid JSON"},
		{"plain", "", `[{"readings":[` + high + `]}]`, "205 !; unreadable", `"readings"`},
		{"plain", "xiangyi/v1/v02/plain/vitals/-", "strings.json", "196 121 !; unreadable", "topic"},
		{"plain", "", "\xff\xfe\x00", "unreadable", "not valid JSON"},
		{"plain", "", "fixed-firmware.json", "unreadable", `"readings"`},
		{"plain", sensor, "fixed-firmware.json", "unreadable", "no model"},
		{thermometer, sensor, "fixed-firmware.json", "38.9", ""},
		{thermometer, "", "fixed-firmware.json", "38.9", ""},
		{thermometer, sensor, `{"MLX90614":{"OBJTMP":104},"TempUnit":"F"}`, "40.0 !", ""},
		{thermometer, sensor, `{"MLX90614":{"OBJTMP":40.2,"AMBTMP":nan}}`, "40.2 !; unreadable", "not valid JSON"},
		{thermometer, sensor, `{"DS18B20":{"Temperature":37}}`, "unreadable", "MLX90614.OBJTMP"},
		{thermometer, "tele/thermo/LWT", "Online", "", ""},
		{thermometer, "tele/thermo/STATE", "{}", "unreadable", "mqtt.ignore"},
		{"ward-monitor", "/monitor/1/up", `{"n":1,"data":{"nibp":"205/125","temp":[979]}}`, "205 125 36.6 !", ""},
	} {
		b := newInbox(t)
		b.send(c.device, c.topic, c.payload)
		got, problem := b.worklist(), b.fleet.get(care.ID(c.device)).Unreadable
		if got != c.want || !strings.Contains(problem, c.problem) || (problem == "") != (c.problem == "") {
			t.Errorf("%q: worklist %q, problem %q; want %q, %q", c.payload, got, problem, c.want, c.problem)
		}
	}
}

func TestARestartedCounterLosesNoReading(t *testing.T) {
	b := newInbox(t)
	for range 2 {
		b.send("plain", "", "before-restart.json")
		b.send("plain", "", "after-restart.json")
	}
	if got := b.worklist(); got != "121 80; 205 125 !" {
		t.Errorf("after repeats: %s", got)
	}
	b.world.Advance(time.Hour)
	b.send("plain", "", "after-restart.json")
	doctor := protocol.Actor{ID: "d-1", Role: care.Doctor, Method: care.ByPassword}
	held := caretest.Show[vitalsigns.HeldList](b.site, doctor, "exam.unassigned", nil).Rows
	if got := b.worklist(); got != "121 80; 205 125 !" || len(held) != 3 {
		t.Errorf("the same values an hour later share the task: %s, with %d readings", got, len(held))
	}
}

func TestADeviceTimeIdentifiesARepeatForDays(t *testing.T) {
	b := newInbox(t)
	b.send("ir-thermometer", "", `{"MLX90614":{"OBJTMP":36.5}}`)
	for range 2 {
		b.send("ir-thermometer", "", "fixed-firmware.json")
		b.world.Advance(72 * time.Hour)
	}
	if got := b.worklist(); got != "36.5; 38.9" {
		t.Error(got)
	}
}

func TestUnreadableMessagesAreBoundedAndTheFaultClears(t *testing.T) {
	b := newInbox(t)
	for i := range 15 {
		b.send("plain", "", fmt.Sprint("E", i))
	}
	b.send("plain", "", "float.json")
	if got := b.worklist(); got != "41.3 !"+strings.Repeat("; unreadable", 10) {
		t.Error(got)
	}
	if d := b.fleet.get("plain"); d.Unreadable != "" || d.Refused != 15 {
		t.Errorf("%+v", d)
	}
}

func TestDeviceTimeSpellings(t *testing.T) {
	want := time.Date(2026, 12, 25, 10, 0, 0, 0, care.Zone)
	for _, text := range []string{
		"1798164000", "1798164000000", "2026-12-25 10:00:00", "2026-12-25T02:00:00Z", "2026-12-25T10:00:00+0800",
		"2026/12/25 10:00", "20261225100000",
	} {
		if got := timeOf(text); !got.Equal(want) {
			t.Errorf("%s is read as %v", text, got)
		}
	}
	for _, text := range []string{"", "86400", "soon", "NaN"} {
		if got := timeOf(text); !got.IsZero() {
			t.Errorf("%q is read as %v", text, got)
		}
	}
}
