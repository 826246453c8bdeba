package hospital

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"image"
	"image/png"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/connect/pacs"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

const orthancURL = "http://127.0.0.1:8042" // in the test's own network namespace

// startOrthanc returns the county's configuration for it, and a function that stops it.
func startOrthanc(t *testing.T) (pacs.Config, func()) {
	program, err := exec.LookPath("Orthanc")
	if err == nil {
		program, err = filepath.EvalSymlinks(program)
	}
	if err != nil {
		t.Fatalf("run .ci/install-peers: %v", err)
	}
	dir := t.TempDir()
	for name, content := range map[string]string{
		"authorization": "Basic " + base64.StdEncoding.EncodeToString([]byte("county:sample")) + "\r\n",
		"orthanc.json": fmt.Sprintf(`{"Plugins": [%q], "DicomServerEnabled": false, "RemoteAccessAllowed": false,
			"AuthenticationEnabled": true, "RegisteredUsers": {"county": "sample"}, "SyncStorageArea": false,
			"DefaultEncoding": "Utf8", "DicomWeb": {"Enable": true}}`,
			filepath.Join(program, "../../share/orthanc/plugins/libOrthancDicomWeb.so")),
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	cmd := exec.Command(program, "orthanc.json")
	cmd.Dir, cmd.Stderr = dir, t.Output()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	stop := func() { _, _ = cmd.Process.Kill(), cmd.Wait() }
	t.Cleanup(stop)
	for deadline := time.Now().Add(30 * time.Second); ; time.Sleep(100 * time.Millisecond) {
		if resp, err := http.Get(orthancURL + "/system"); err == nil {
			resp.Body.Close()
			return pacs.Config{URL: orthancURL + "/dicom-web", AuthorizationFile: filepath.Join(dir, "authorization")}, stop
		} else if time.Now().After(deadline) {
			t.Fatal(err)
		}
	}
}

// createInstances has Orthanc make a series whose nth image is white in its top n rows and black below.
func createInstances(t *testing.T, study int, patient, name string, count, width int) {
	for n := count; n > 0; n-- {
		picture, encoded := image.NewGray(image.Rect(0, 0, width, 64)), &bytes.Buffer{}
		copy(picture.Pix, bytes.Repeat([]byte{255}, n*width))
		_ = png.Encode(encoded, picture)
		body, _ := json.Marshal(map[string]any{
			"Force": true, "Content": "data:image/png;base64," + base64.StdEncoding.EncodeToString(encoded.Bytes()),
			"Tags": map[string]string{
				"PatientID": patient, "PatientName": name, "PatientBirthDate": "19500307", "PatientSex": "F",
				"StudyInstanceUID": fmt.Sprint("2.25.", study), "AccessionNumber": fmt.Sprint("CT/", study),
				"SeriesInstanceUID": fmt.Sprint("2.25.", study, ".", width), "SeriesNumber": fmt.Sprint(width),
				"InstanceNumber": fmt.Sprint(n), "SOPClassUID": "1.2.840.10008.5.1.4.1.1.7",
			},
		})
		resp, err := http.Post(strings.Replace(orthancURL, "//", "//county:sample@", 1)+"/tools/create-dicom", "application/json", bytes.NewReader(body))
		if err != nil {
			t.Fatal(err)
		}
		answer, _ := io.ReadAll(resp.Body)
		if resp.Body.Close(); resp.StatusCode != http.StatusOK {
			t.Fatalf("create-dicom: %s", answer)
		}
	}
}

func TestInteropOrthanc(t *testing.T) {
	if os.Getenv("INTEROP") != "1" {
		t.Skip("set INTEROP=1; needs Orthanc and its DICOMweb plugin")
	}
	if os.Getenv("ORTHANC_ISOLATED") == "" { // Orthanc 1.10 listens on every interface, so it gets only loopback
		args := []string{"--net", "sh", "-c", `ip link set lo up && exec "$0" -test.run '^TestInteropOrthanc$'`, os.Args[0]}
		if os.Geteuid() != 0 {
			args = append([]string{"--map-root-user"}, args...)
		}
		t.Setenv("ORTHANC_ISOLATED", "1")
		if out, err := exec.Command("unshare", args...).CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
		return
	}
	config, stop := startOrthanc(t)
	createInstances(t, 1, "H77", "WANG^YANG LI", 22, 64)
	createInstances(t, 1, "H77", "WANG^YANG LI", 1, 2048)
	createInstances(t, 2, wang, "王样例", 2, 64)
	createInstances(t, 3, "H77", "张试用", 1, 64)
	createInstances(t, 4, wang, "王样例", 1, 64)
	createInstances(t, 4, zhang, "张试用", 1, 32)
	v := newVillage(t)
	expect := func(c pacs.Config, number, accession, more, want string) {
		t.Helper()
		v.send("AA", imaging(number, 0, "F", accession, more))
		v.fetchImages(c)
		v.reads(v.kiosk(number), want)
	}
	expect(config, "uid", "", "ZDS|2.25.1", "这里显示 12 张，医院共有 23 张")
	expect(config, "accession", "CT/2", "", "这里显示 2 张，医院共有 2 张")
	expect(config, "other", "CT/3", "", "不能确认")
	expect(config, "shared-uid", "CT/4", "", "不能确认")
	expect(config, "late", "CT/5", "", "还没有这次检查")
	expect(pacs.Config{URL: config.URL}, "denied", "CT/2", "", "拒绝访问")
	createInstances(t, 5, wang, "王^样例", 1, 64)
	v.Advance(time.Minute)
	v.fetchImages(config)
	v.reads(v.kiosk("late"), "这里显示 1 张")
	stop()
	expect(config, "down", "CT/2", "", "连不上")

	for n := 1; n <= 12; n++ { // every second slice in order, then the large image scaled down
		blob := caretest.Show[care.Blob](v.station, v.resident(wang), "report.image-file", map[string]any{"report": "c1.uid", "n": n})
		picture, _, err := image.Decode(bytes.NewReader(v.blobs[blob.Ref]))
		if err != nil {
			t.Fatal(err)
		}
		white := func(y int) bool { r, _, _, _ := picture.At(8, y).RGBA(); return r > 0x8000 }
		if n < 12 && (!white(2*n-1) || white(2*n)) || n == 12 && picture.Bounds().Dx() != 1024 {
			t.Errorf("image %d (%v) is not the expected one", n, picture.Bounds())
		}
	}
}
