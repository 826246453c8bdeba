package meeting

import (
	"bytes"
	"crypto/x509"
	"encoding/hex"
	"encoding/json"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"xiangyi/cloud/cluster"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/records/report"
)

// savedReport is a PDF as a host gave it out, with the root that the same host publishes.
type savedReport struct {
	signer    string
	pdf, root []byte
}

// saveReports saves one report at a node and at a station. The station has no document certificate when it starts, as
// after an upgrade.
func saveReports(t *testing.T) []savedReport {
	incoming := diagnosticreport.Incoming{
		Name:     granny.Name,
		Document: care.Document{Type: care.DocumentCard, Number: granny.Number},
		Content: diagnosticreport.Content{
			Source:   "c1",
			Number:   "R-1",
			Version:  1,
			Category: diagnosticreport.Lab,
			Title:    "血糖",
			Issued:   time.Now().Add(-time.Hour),
			Issuer:   "示范县人民医院",
			Reviewer: "j01",
			Status:   diagnosticreport.Final,
			Items:    []diagnosticreport.Item{{Code: "GLU", Name: "葡萄糖", Value: "5.1", Unit: "mmol/L", Range: "3.9-6.1"}},
		},
	}
	input, err := protocol.Encode(&incoming)
	if err != nil {
		t.Fatal(err)
	}
	l := open(t, "east", "示例东县", 1, func(c *cluster.Config) {
		c.Seed = append(c.Seed, care.Request{Actor: care.Machine("hospital"), Name: report.Receive, Input: input, Key: "r1"})
	})
	portal := l.enters(l.portal)
	person, err := l.until(portal, "/identity/find?q=1028", granny.Name).Link("/identity/person/")
	l.must(err)
	l.press(portal, person.Href+"/consent/health", "/do/identity.consent", nil)
	reports := "/report/person/" + person.Href[len("/identity/person/"):]
	atNode := l.saveReport(portal, reports, "示范县人民医院")

	address, _ := l.station()
	desk, err := formclient.NewBrowser(address)
	l.must(err)
	t.Cleanup(desk.Close)
	l.must(Enter(l.ctx, desk, Login{"doctor1", chosen, chosen + "x"}))
	return []savedReport{atNode, l.saveReport(desk, reports, "青石村卫生站")}
}

func (l *land) saveReport(b *formclient.Browser, reports, signer string) savedReport {
	l.Helper()
	list := l.until(b, reports, "血糖")
	link, err := list.Link("/report/staff/")
	l.must(err)
	saved := savedReport{signer: signer}
	for status := 0; status != http.StatusOK; wait(l.ctx) {
		status, _, saved.root, err = b.Bytes(l.ctx, "/document-ca.cer")
		l.must(err)
	}
	form := *list.Forms[0] // staff may run the resident's action, but have no button for it
	form.Action, form.Method = "/do/report.save", http.MethodPost
	form.Fields = []formclient.Field{
		{Name: "report", Value: link.Href[len("/report/staff/"):], Sent: true},
		{Name: "next", Value: "/report/file/{about}", Sent: true},
	}
	file, err := b.Submit(l.ctx, &form, nil)
	l.must(err)
	if file.Type != "application/pdf" {
		l.Fatalf("%s saves no PDF: %s", signer, file.Short())
	}
	saved.pdf = file.Body
	return saved
}

func TestNodeAndStationSignUnderOneRoot(t *testing.T) {
	if testing.Short() {
		t.Skip("runs a county node and a station")
	}
	saved := saveReports(t)
	root, err := x509.ParseCertificate(saved[0].root)
	if err != nil || !root.IsCA {
		t.Fatalf("the node publishes no root: %v", err)
	}
	for _, s := range saved {
		if !bytes.Equal(s.root, root.Raw) {
			t.Errorf("%s publishes another root", s.signer)
		}
		for _, part := range [][]byte{root.Raw, []byte(s.signer)} {
			if !bytes.Contains(s.pdf, []byte(hex.EncodeToString(part))) {
				t.Errorf("the signature of %s lacks the root or that name", s.signer)
			}
		}
	}
}

// TestInteropPDFSignature has pyHanko validate signature and chain under its default policy.
func TestInteropPDFSignature(t *testing.T) {
	if os.Getenv("INTEROP") == "" {
		t.Skip("needs pyHanko: make interop")
	}
	saved := saveReports(t)
	root := filepath.Join(t.TempDir(), "root.cer")
	if err := os.WriteFile(root, saved[0].root, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, s := range saved {
		altered := bytes.Replace(s.pdf, []byte("/Creator <FEFF00"), []byte("/Creator <FEFF01"), 1)
		valid := verdict{Valid: true, Intact: true, Trusted: true, WholeFile: true, Signer: s.signer}
		for _, c := range []struct {
			name  string
			pdf   []byte
			years int
			want  verdict
		}{
			{"today", s.pdf, 0, valid},
			{"a year later", s.pdf, 1, valid},
			{"15 years later", s.pdf, 15, valid},
			{"after the certificate", s.pdf, 18, verdict{Intact: true, WholeFile: true, Signer: s.signer}},
			{"altered", altered, 0, verdict{WholeFile: true, Signer: s.signer}},
		} {
			if got := pyHanko(t, c.pdf, root, time.Now().AddDate(c.years, 0, 0)); got != c.want {
				t.Errorf("%s, %s: %+v, want %+v", s.signer, c.name, got, c.want)
			}
		}
	}
}

type verdict struct {
	Valid, Intact, Trusted, WholeFile bool
	Signer                            string
}

func pyHanko(t *testing.T, pdf []byte, root string, at time.Time) (v verdict) {
	t.Helper()
	var log bytes.Buffer
	peer := exec.CommandContext(t.Context(), "pyhanko-python", "testdata/validate_pdf.py", root, at.Format("2006-01-02T15:04:05-07:00"))
	peer.Stdin, peer.Stderr = bytes.NewReader(pdf), &log
	output, err := peer.Output()
	if err != nil {
		t.Fatalf("pyHanko: %v\n%s", err, &log)
	}
	if err := json.Unmarshal(output, &v); err != nil {
		t.Fatal(err)
	}
	return v
}
