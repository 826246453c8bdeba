package hospital

import (
	"bytes"
	"encoding/json"
	"fmt"
	"image"
	"image/jpeg"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/connect/hospital/profile"
	"xiangyi/cloud/connect/pacs"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/records/report"
	phonepages "xiangyi/protocol/host/phone"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/seal"
)

type memoryBlobs map[string][]byte

func (m memoryBlobs) Put(_ string, data []byte) (string, error) {
	ref := seal.Sum(data).String()
	m[ref] = data
	return ref, nil
}

func (m memoryBlobs) Read(ref string) (string, []byte, error) { return "image/jpeg", m[ref], nil }

// imaging is a CT report of wang's, whose number at the hospital is H77.
func imaging(number string, minute int, status, accession, more string) string {
	return fmt.Sprintf("MSH|^~\\&|RIS|H|||2030010709%02d00||ORU^R01|%s-%d|P|2.5.1\r", minute, number, minute) +
		"PID|1||H77^^^H^MR~" + wang + "^^^^NI||王样例\r" +
		"OBR|1||" + number + "|CT1^胸部CT||||||||||||||" + accession + "||||20300107080000||CT|" + status + "|||||||r1&审样例\r" +
		"OBX|1|TX|IMP^结论||未见异常。\r" + more
}

func (v *village) fetchImages(c pacs.Config) {
	v.t.Helper()
	client, err := pacs.Open(c)
	if err != nil {
		v.t.Fatal(err)
	}
	f := pacs.Fetcher{PACS: client, Engine: v.County().Engine, Store: v.County().Model, Blobs: v.blobs, Log: v.inbox.Log}
	if err := f.Round(v.t.Context()); err != nil {
		v.t.Fatal(err)
	}
	v.Settle()
}

// fakePACS has one study of 30 images, 1.2.3 or A1, and ignores search keys. Paths that end in suffix go to fault.
func fakePACS(t *testing.T, patient, suffix string, fault http.HandlerFunc) pacs.Config {
	value := func(v any) any { return map[string][]any{"Value": {v}} }
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		found := []map[string]any{}
		switch path := r.URL.Path; {
		case fault != nil && strings.HasSuffix(path, suffix):
			fault(w, r)
			return
		case strings.HasSuffix(path, "/rendered"):
			_ = jpeg.Encode(w, image.NewGray(image.Rect(0, 0, 32, 32)), nil)
			return
		case path == "/studies":
			found = append(found, map[string]any{
				"0020000D": value("1.2.3"), "00080050": value("A1"), "00100020": value(patient), "00100030": value("19500307"),
			})
		default:
			offset, _ := strconv.Atoi(r.FormValue("offset"))
			for n := offset; n < min(offset+20, 30); n++ {
				found = append(found, map[string]any{"0020000E": value("1.4"), "00080018": value(fmt.Sprint("1.5.", n)), "00200013": value(n)})
			}
		}
		_ = json.NewEncoder(w).Encode(found)
	}))
	t.Cleanup(server.Close)
	return pacs.Config{URL: server.URL}
}

func respond(status int, body string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Location", "/redirected")
		w.WriteHeader(status)
		_, _ = w.Write([]byte(body))
	}
}

const twelveShown = "这里显示 12 张，医院共有 30 张|不能用于诊断"

func TestImageOutcomesAreVisible(t *testing.T) {
	v, good := newVillage(t), fakePACS(t, "H77", "", nil)
	faulty := func(suffix string, status int, body string) pacs.Config {
		return fakePACS(t, wang, suffix, respond(status, body))
	}
	for i, c := range []struct {
		accession, more string
		pacs            pacs.Config
		want            string
	}{
		{"A1", "", good, twelveShown},
		{"", "ZDS|1.2.3^RIS^Application^DICOM", good, twelveShown},
		{"", "IPC|||1.2.3", good, twelveShown},
		{"", "OBX|2|ST|113014^Study^DCM||1.2.3", good, twelveShown + "|!Study"},
		{"A1", "ZDS|1.2.9", good, twelveShown},
		{"", "", good, "!影像预览"},
		{"A2", "", good, "还没有这次检查|自动再次"},
		{"A*", "ZDS|../x", good, "影像编号有误"},
		{"A1", "", pacs.Config{}, "还没有接通"},
		{"A1", "", fakePACS(t, zhang, "", nil), "不能确认影像是本人的|!查看影像|!自动再次"},
		{"A1", "", faulty("/instances", 200, `[{"00100020":{"Value":["H78"]}}]`), "不能确认"},
		{"A1", "", faulty("/studies", 204, ""), "还没有这次检查"},
		{"A1", "", faulty("/studies", 401, ""), "拒绝访问"},
		{"A1", "", faulty("/studies", 302, ""), "连不上"},
		{"A1", "", faulty("/studies", 200, "<html>"), "连不上"},
		{"A1", "", faulty("/studies", 200, "[]"+strings.Repeat(" ", 8<<20)), "连不上"},
		{"A1", "", faulty("/rendered", 503, ""), "连不上"},
		{"A1", "", faulty("/rendered", 200, "<svg/>"), "没有给出能显示的图片"},
		{"A1", "", faulty(".1/rendered", 406, ""), "这里显示 11 张，医院共有 30 张"},
	} {
		number := fmt.Sprint("I", i)
		v.send("AA", imaging(number, 0, "F", c.accession, c.more))
		v.fetchImages(c.pacs)
		v.reads(v.kiosk(number), c.want)
		v.reads(v.desk(number), c.want)
	}
}

func TestImagesAreRetried(t *testing.T) {
	v, good, down := newVillage(t), fakePACS(t, wang, "", nil), fakePACS(t, wang, "", respond(503, ""))
	refetch := func(from pacs.Config) {
		v.station.Cut()
		v.station.Do(villageDoctor, "report.refetch-images", report.Opening{Report: "c1.I"})
		v.station.Restore()
		v.Settle()
		v.fetchImages(from)
	}
	v.send("AA", imaging("I", 0, "F", "A1", ""))
	_, tasks := v.tasks(care.Doctor)
	v.reads(v.desk("I"), "正在向医院调取")
	v.fetchImages(down)
	v.fetchImages(good) // not due yet
	v.reads(v.desk("I"), "连不上|自动再次")
	v.Advance(73 * time.Hour)
	v.fetchImages(down)
	v.reads(v.desk("I"), "连不上|!自动再次")
	refetch(fakePACS(t, "H78", "", nil))
	v.wantTasks(care.Doctor, 0, tasks+1)
	refetch(down)
	v.wantTasks(care.Doctor, 0, tasks)
	v.Advance(time.Minute)
	v.fetchImages(good)
	v.reads(v.desk("I"), twelveShown+"|!自动再次")
	refetch(down)
	v.reads(v.desk("I"), twelveShown+"|自动再次")
}

func TestImagesFollowTheReport(t *testing.T) {
	v, good := newVillage(t), fakePACS(t, wang, "", nil)
	const view = "report.image-file"
	first := map[string]any{"report": "c1.I", "n": 1}
	receive := func(minute int, status, accession string) {
		v.send("AA", imaging("I", minute, status, accession, ""))
		v.fetchImages(good)
	}
	receive(0, "P", "A1")
	blob := caretest.Show[care.Blob](v.station, villageDoctor, view, first)
	mayFetch := func(site protocol.Site) (may bool) {
		v.County().Look(func(r protocol.Reader) (err error) {
			may, err = report.StationMayFetch(r, site, blob.Ref)
			return err
		})
		return may
	}
	if !bytes.HasPrefix(v.blobs[blob.Ref], []byte("\xff\xd8")) || !mayFetch("v01") || mayFetch("v02") {
		t.Error("want a JPEG that only the resident's station may fetch")
	}
	v.station.ShowRefused("not-ready", v.resident(wang), view, first)
	receive(1, "F", "")
	v.reads(v.kiosk("I"), twelveShown)
	v.station.ShowRefused("not-yours", v.resident(zhang), view, first)
	receive(2, "F", "A3")
	v.reads(v.kiosk("I"), twelveShown+"|医生正在核实")
	receive(3, "C", "A2")
	v.reads(v.kiosk("I"), "还没有这次检查|!查看影像")
	receive(4, "C", "A1")
	v.reads(v.kiosk("I"), twelveShown+"|影像已重新调取")
	v.send("AA", strings.Replace(imaging("I", 5, "C", "A1", ""), "r1&审样例", "", 1))
	v.fetchImages(good)
	v.reads(v.kiosk("I"), "影像暂不显示")
	receive(6, "X", "")
	v.reads(v.desk("I"), "影像不再显示")
	v.station.ShowRefused("no-image", v.resident(wang), view, first)
	v.station.ShowRefused("no-image", villageDoctor, view, first)
	if mayFetch("v01") {
		t.Error("a withdrawn image can be fetched")
	}

	v.send("AA", strings.Replace(imaging("S", 7, "F", "A1", ""), "未见异常", "艾滋病", 1))
	v.fetchImages(good)
	v.station.ShowRefused("special", villageDoctor, view, map[string]any{"report": "c1.S", "n": 1})
}

func TestProfileMapsTheStudy(t *testing.T) {
	v, file := newVillage(t), filepath.Join(t.TempDir(), "profiles.json")
	err := os.WriteFile(file, []byte(`[{"name": "ris", "fields": {"OBR-18": "OBR-3", "ZDS-1": "ZIM-2", "ZDS-2": "ZIM-1"}}]`), 0o600)
	if err == nil {
		v.inbox.Profiles, err = profile.Load(file)
	}
	if err != nil {
		t.Fatal(err)
	}
	v.send("AA", imaging("A1", 0, "F", "", "ZIM|R5"), imaging("B", 0, "F", "", "ZIM|R5|1.2.3"))
	v.fetchImages(fakePACS(t, "R5", "", nil))
	v.reads(v.kiosk("A1"), twelveShown)
	v.reads(v.kiosk("B"), twelveShown)
}

func TestImagesInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	v := newVillage(t)
	v.send("AA", imaging("I", 0, "F", "A1", ""))
	v.fetchImages(fakePACS(t, wang, "/rendered", func(w http.ResponseWriter, _ *http.Request) {
		_ = jpeg.Encode(w, image.NewGray(image.Rect(0, 0, 512, 1024)), nil)
	}))
	v.station.Cut()
	desk, kiosk := v.serve(care.Desk, villageDoctor), v.serve(care.Kiosk, v.resident(wang))
	mobile := v.serveService(phonepages.Select([]care.Service{report.Service()}).Roster[0], care.Phone, v.resident(wang))
	portal := v.serve(care.Portal, villageDoctor)
	tab := webtest.Browser(t, 1080, 1920)
	for i, page := range []string{
		kiosk + "/report/c1.I", kiosk + "/report/images/c1.I/2", desk + "/report/staff/c1.I",
		portal + "/report/images/c1.I/12", mobile + "/report/images/c1.I/3",
	} {
		if strings.HasPrefix(page, mobile) {
			tab = webtest.Window(t, tab, 360, 740)
		}
		for look, want := range map[string]string{"zh-CN%2Belder": twelveShown, "en": "12 of 30 shown|not for diagnosis"} {
			webtest.Open(t, tab, page+"?lang="+look)
			v.reads(webtest.Eval[string](t, tab, "document.body.innerText"), want)
			webtest.Clean(t, tab)
			if i > 0 && webtest.Eval[int](t, tab, "document.querySelector('.picture img').naturalWidth") != 512 {
				t.Errorf("%s shows no image", page)
			}
			if panel := (screen.Metric{WidthPx: 1080, WidthMM: 398}); strings.HasPrefix(page, kiosk) && look != "en" {
				for _, broken := range webtest.Measure(t, tab, panel.PxPerMM()).Against(webtest.Elder) {
					t.Errorf("%s: %s", page, broken)
				}
			}
			if dir := os.Getenv("SHOTS"); dir != "" {
				webtest.Shot(t, tab, filepath.Join(dir, fmt.Sprintf("images-%d-%s.png", i, look[:2])))
			}
		}
	}
}
