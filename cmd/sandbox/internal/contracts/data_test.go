package contracts

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
)

func listen(t *testing.T) net.Listener {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	t.Cleanup(func() { _ = l.Close() })
	return l
}

// openDataAPI and subscribe follow docs/reference/province.md#try-it-in-the-demo.
func (d *demo) openDataAPI(t *testing.T, pushes *recording[exchange]) (origin string) {
	data := listen(t)
	defer data.Close()
	d.configure(t, "n1", func(config object) {
		config["regulator"] = object{"listen": data.Addr().String(), "push": []object{receivePushes(t, pushes)}}
	})
	return "https://" + data.Addr().String()
}

func (d *demo) subscribe(t *testing.T, certFile string) {
	const register = "/privacy/register"
	portal, partner := d.Plan.Nodes[0].Portal, string(care.SubscriberPartner("province"))
	security, supervisor := d.signIn(t, portal, "security"), d.signIn(t, portal, "supervisor")
	cert, err := os.ReadFile(certFile)
	check(t, err)
	f := form(t, security, "/subscribers", "subscribers.admit")
	for i := range f.Fields {
		if f.Fields[i].Name == "reads" {
			f.Fields[i].Sent = true
		}
	}
	submit(t, security, f, fields{"name": "province", "title": "省监管平台", "why": "互联网诊疗监管", "certificate": string(cert)})
	press(t, supervisor, register, "privacy.register", fields{
		"partner":  "true",
		"to":       partner,
		"title":    "省监管平台",
		"data":     "诊疗统计",
		"why":      "互联网诊疗监管",
		"ground":   string(care.ByDuty),
		"contract": "HT-001",
		"until":    time.Now().AddDate(0, 6, 0).Format(time.DateOnly),
	})
	press(t, supervisor, register, "privacy.assess", fields{"use": partner, "risk": "不含居民身份", "measures": "双向认证，加密传输"})
	press(t, security, register, "privacy.admit", fields{"use": partner})
}

// subscriber is a client of /v1/ with a self-signed certificate.
type subscriber struct {
	httpTap
	origin        string
	ca, cert, key string // files
}

func newSubscriber(t *testing.T, origin, ca string) *subscriber {
	dir := t.TempDir()
	s := &subscriber{origin: origin, ca: ca, cert: filepath.Join(dir, "cert.pem"), key: filepath.Join(dir, "key.pem")}
	_, err := output(command(t, "openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=province",
		"-days", "365", "-keyout", s.key, "-out", s.cert))
	check(t, err)
	pair, err := tls.LoadX509KeyPair(s.cert, s.key)
	check(t, err)
	authority, err := os.ReadFile(ca)
	check(t, err)
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(authority)
	s.next.TLSClientConfig = &tls.Config{RootCAs: roots, Certificates: []tls.Certificate{pair}}
	t.Cleanup(s.next.CloseIdleConnections)
	return s
}

func (s *subscriber) get(path string, status int) error {
	client := http.Client{Transport: s, Timeout: time.Minute}
	resp, err := client.Get(s.origin + "/v1/" + path)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if resp.StatusCode != status {
		return fmt.Errorf("/v1/%s: got status %d, want %d", path, resp.StatusCode, status)
	}
	return nil
}

func testDataAPI(t *testing.T, d *demo, origin string, pushes *recording[exchange]) {
	s := newSubscriber(t, origin, filepath.Join(d.Dir, "trust", "ca.pem"))
	check(t, s.get("", http.StatusForbidden))
	d.subscribe(t, s.cert)
	eventually(t, func() error { return s.get("", http.StatusOK) })
	for _, class := range care.Classes {
		check(t, s.get(class.Name, http.StatusOK))
	}
	check(t, s.get("records?from=2001-01-01&until=2001-01-01", http.StatusOK))
	check(t, s.get("records?from=2001-01-01&until=2003-01-01", http.StatusBadRequest))
	check(t, s.get("weather", http.StatusNotFound))

	traffic, records := s.all(), s.await(t, "/v1/records")
	traffic[len(traffic)-1].BadRequest = true
	pushed, controls := awaitPushes(t, pushes)
	controls = append(controls,
		s.await(t, "/v1/weather"),
		records.altered("/records", "/records?from=yesterday"),
		records.altered(`"count"`, `"total"`),
		records.altered(`"keys"`, `"names"`),
		records.altered(`[["`, `[[1,"`),
	)
	wantConforming(t, dataContract, append(traffic, pushed...), controls...)
	testGeneratedClient(t, s, records)
}

type table struct {
	Keys  []string
	Count int
	Rows  [][]string
}

// testGeneratedClient fetches a day from the middle of a month's records, and expects that month's rows of the day.
func testGeneratedClient(t *testing.T, s *subscriber, records exchange) {
	var month, got table
	check(t, json.Unmarshal([]byte(records.Response.Body), &month))
	if len(month.Rows) == 0 {
		t.Fatal("the sample data have no record in the last month")
	}
	at := slices.Index(month.Keys, "visited_at")
	day := month.Rows[len(month.Rows)/2][at][:len(time.DateOnly)]
	want := slices.DeleteFunc(month.Rows, func(row []string) bool { return !strings.HasPrefix(row[at], day) })

	dir := t.TempDir()
	_, err := output(command(t, "openapi-python-client", "generate", "--path", dataContract, "--meta", "none",
		"--fail-on-warning", "--output-path", filepath.Join(dir, "xiangyi_data")))
	check(t, err)
	fetch := command(t, "python3", "testdata/fetch.py", s.origin, s.ca, s.cert, s.key, day)
	fetch.Env = append(fetch.Env, "PYTHONPATH="+dir)
	out, err := output(fetch)
	check(t, err)
	check(t, json.Unmarshal(out, &got))
	slices.SortFunc(want, slices.Compare)
	slices.SortFunc(got.Rows, slices.Compare)
	if got.Count != len(want) || !reflect.DeepEqual(got.Rows, want) {
		t.Errorf("records of %s: got %+v, want %v", day, got, want)
	}
	t.Logf("the generated client fetched %d records of %s", got.Count, day)
}
