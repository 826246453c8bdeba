package compliance_test

import (
	"archive/zip"
	"bytes"
	"crypto/rand"
	"errors"
	"io"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/oversight/audit"
	"xiangyi/protocol/care/service/oversight/compliance"
	"xiangyi/protocol/care/service/oversight/safety"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/proof"
	"xiangyi/protocol/seal"
)

func who(id care.ID, role care.Role) protocol.Actor {
	return protocol.Actor{ID: id, Role: role, Method: care.ByPassword, Assurance: 2, Terminal: "portal"}
}

var (
	auditor    = who("a01", care.Auditor)
	supervisor = who("q01", care.Supervisor)
	security   = who("e01", care.Security)
	physician  = who("d01", care.CountyDoctor)
)

// year is a county in which something of everything happened.
func year(t *testing.T) (*caretest.World, *caretest.Site) {
	t.Helper()
	w := caretest.New(t, serviceregistry.Services()...)
	c := w.County()
	c.Run(identity.Initial()...)
	c.Run(catalogue.Initial()...)
	c.Do(care.Machine("setup"), "identity.enrol-staff", identity.Enrolment{ID: "d01", Login: "doctor1", Name: "曾内科", Organisation: "c1", Roles: []string{string(care.CountyDoctor)},
		Phone: "13800000901", Secret: identity.Secret{Text: "First-word-2030", Again: "First-word-2030", Salt: strings.Repeat("ab", 16)}})
	s, err := identity.ByCard(t.Context(), c.Engine, "k1", identity.Card{Name: "张示例", Number: "990101195203091226", Sex: "2", Ethnic: "01"})
	if err != nil {
		t.Fatal(err)
	}
	page := caretest.Show[identity.ConsentPage](c, s.Actor, "identity.consent-page", map[string]any{"purpose": care.ConsentBasic})
	c.Do(s.Actor, "identity.consent", identity.Agreement{Person: s.Actor.ID, Purpose: care.ConsentBasic, Version: page.Form.Version})
	c.Do(physician, "identity.break-glass", identity.Glass{Person: s.Actor.ID, Why: "unconscious", Words: "昏倒在路边，没有家属"})
	c.Do(physician, "audit.ask-bulk", audit.Asking{Why: "慢性病随访名单", Most: 900, Until: w.Now().In(care.Zone).AddDate(0, 0, 3).Format(time.DateOnly)})
	c.Do(security, "safety.report", safety.Report{Sort: safety.Breach, Severity: safety.Major, Title: "登记本丢失", People: 3})
	c.Do(security, "safety.report", safety.Report{Sort: safety.Finding, Title: "机房的门没有锁"})
	w.Settle()
	return w, c
}

func TestAnAuditorTakesAYearAlong(t *testing.T) {
	w, c := year(t)
	today := w.Now().In(care.Zone).Format(time.DateOnly)
	span := compliance.Span{From: w.Now().In(care.Zone).AddDate(-1, 0, 0).Format(time.DateOnly), To: today}
	c.ShowRefused("role", physician, compliance.ReportView, span)
	c.ShowRefused("day-wrong", auditor, compliance.ReportView, compliance.Span{From: today, To: "2001-01-01"})
	c.ShowRefused("too-long-span", auditor, compliance.ReportView, compliance.Span{From: "2001-01-01", To: today})
	report := caretest.Show[compliance.Report](c, auditor, compliance.ReportView, span)
	for account, says := range map[string]string{
		"access": "compliance.report", "roles": "county-doctor", "emergencies": "没有复核", "consents": "basic", "bulk": "慢性病随访名单", "incidents": "个人信息泄露",
		"findings": "隐患和整改", "retention": "resident", "partners": "", "destroyed": "", "tables": "", "alerts": "",
	} {
		found := false
		for _, a := range report.Accounts {
			if a.Name != account {
				continue
			}
			found = true
			var text strings.Builder
			for _, row := range a.Rows {
				if len(row) != len(a.Columns) {
					t.Errorf("%s has a row of %d under %d columns", account, len(row), len(a.Columns))
				}
				text.WriteString(strings.Join(row, " ") + "\n")
			}
			if !strings.Contains(text.String(), says) {
				t.Errorf("%s does not say %q:\n%s", account, says, text.String())
			}
			if strings.Contains(text.String(), "张示例") || strings.Contains(text.String(), "990101195203091226") {
				t.Errorf("%s names a resident", account)
			}
		}
		if !found {
			t.Errorf("there is no account %s", account)
		}
	}
	before := caretest.Show[compliance.Report](c, auditor, compliance.ReportView, compliance.Span{From: "2001-01-01", To: "2001-12-31"})
	for _, a := range before.Accounts {
		if strings.Contains("roles emergencies consents bulk incidents", a.Name) && len(a.Rows) != 0 {
			t.Errorf("years ago %s had %v", a.Name, a.Rows)
		}
	}
}

// repack writes a zip anew with its files changed.
func repack(t *testing.T, data []byte, change func(name string, b []byte) []byte) []byte {
	t.Helper()
	in, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	z := zip.NewWriter(&out)
	for _, f := range in.File {
		r, err := f.Open()
		if err != nil {
			t.Fatal(err)
		}
		b, err := io.ReadAll(r)
		if err != nil {
			t.Fatal(err)
		}
		if b = change(f.Name, b); b == nil {
			continue
		}
		if w, err := z.Create(f.Name); err != nil {
			t.Fatal(err)
		} else if _, err := w.Write(b); err != nil {
			t.Fatal(err)
		}
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

func TestAFileThatSomebodyChangedIsFound(t *testing.T) {
	key, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	report := compliance.Report{From: "2030-01-01", To: "2030-12-31", Made: time.Unix(2e9, 0), By: "a01", Accounts: []care.Account{
		{Name: "roles", Title: "角色", Columns: []string{"工号"}, Rows: [][]string{{"d01"}, {"=1+1"}}}, {Name: "bulk", Title: "批量", Columns: []string{"工号"}}}}
	f, err := report.File(key, rand.Reader, []byte("PEM"))
	if err != nil {
		t.Fatal(err)
	}
	if about, err := compliance.CheckFile(f.Data, key.Public()); err != nil || !strings.Contains(about, "from 2030-01-01") {
		t.Fatalf("as it was signed: %q, %v", about, err)
	}
	if about, err := compliance.CheckFile(repack(t, f.Data, func(_ string, b []byte) []byte { return b }), key.Public()); err != nil {
		t.Fatalf("packed anew: %q, %v", about, err)
	}
	sheet := ""
	for name, change := range map[string]func(string, []byte) []byte{
		"a table": func(n string, b []byte) []byte {
			if n == "01-roles.csv" {
				sheet = string(b)
			}
			return bytes.Replace(b, []byte("d01"), []byte("d02"), 1)
		},
		"a table is gone": func(n string, b []byte) []byte {
			if n == "02-bulk.csv" {
				return nil
			}
			return b
		},
		"the list": func(_ string, b []byte) []byte {
			return bytes.Replace(b, []byte("2030-12-31"), []byte("2030-11-30"), 1)
		},
	} {
		if _, err := compliance.CheckFile(repack(t, f.Data, change), key.Public()); !errors.Is(err, compliance.ErrAltered) {
			t.Errorf("%s was changed: %v", name, err)
		}
	}
	if !strings.Contains(sheet, "'=1+1") {
		t.Errorf("a spreadsheet would calculate what somebody wrote: %q", sheet)
	}
	other, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := compliance.CheckFile(f.Data, other.Public()); !errors.Is(err, compliance.ErrAltered) {
		t.Errorf("another county's key: %v", err)
	}
}

// An auditor was given the county's key years ago. Another one signs by now.
func TestAFileIsCheckedWithTheKeyOfBefore(t *testing.T) {
	var keys []*seal.PrivateKey
	for range 2 {
		key, err := seal.NewPrivateKey(rand.Reader)
		if err != nil {
			t.Fatal(err)
		}
		keys = append(keys, key)
	}
	from := time.Unix(2e9, 0)
	word, err := proof.HandOver(rand.Reader, keys[0].Public(), keys[1].Public(), from, func(p seal.PublicKey) proof.Signer {
		if p.Equal(keys[0].Public()) {
			return keys[0]
		}
		return keys[1]
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, tt := range []struct {
		by   int
		made time.Time
		ok   bool
	}{{0, from.Add(-time.Hour), true}, {0, from.Add(time.Hour), false}, {1, from.Add(time.Hour), true}} {
		report := compliance.Report{From: "2030-01-01", To: "2030-12-31", Made: tt.made, By: "a01"}
		f, err := report.File(keys[tt.by], rand.Reader, nil, word)
		if err != nil {
			t.Fatal(err)
		}
		for trusted, key := range keys {
			if _, err := compliance.CheckFile(f.Data, key.Public()); (err == nil) != tt.ok {
				t.Errorf("key %d signs %s, and who trusts key %d hears %v", tt.by, tt.made, trusted, err)
			}
		}
	}
}

func TestTheYearlyAuditIsAskedForInTime(t *testing.T) {
	w := caretest.New(t, serviceregistry.Services()...)
	c := w.County()
	asked := func() (n int) {
		w.Chores()
		c.Look(func(r protocol.Reader) error {
			found, err := caretest.Collect[care.Task](r, care.TasksByFor.Where(string(care.Supervisor), "open"))
			for _, f := range found {
				if f.Value.Reason == "compliance" {
					n++
				}
			}
			return err
		})
		return n
	}
	asked() // the county begins
	if n := asked(); n != 0 {
		t.Fatalf("%d reminders on the first day", n)
	}
	w.Advance(340 * 24 * time.Hour)
	if n := asked(); n != 1 {
		t.Errorf("%d reminders after eleven months, want one", n)
	}
	day := func(days int) string { return w.Now().In(care.Zone).AddDate(0, 0, days).Format(time.DateOnly) }
	good := compliance.Filing{From: day(-340), To: day(0), Auditor: "示例审计事务所", Words: "没有重大问题，两条建议"}
	c.Refused("day-wrong", supervisor, "compliance.file", compliance.Filing{From: day(-3), To: day(9), Auditor: good.Auditor, Words: good.Words})
	c.Refused("role", auditor, "compliance.file", good)
	c.Do(supervisor, "compliance.file", good)
	if n := asked(); n != 0 {
		t.Errorf("%d reminders after the audit", n)
	}
	if page := caretest.Show[compliance.Page](c, auditor, "compliance.page", nil); len(page.Done.Rows) != 1 || page.Late || page.Filed != nil {
		t.Errorf("the auditor reads %+v", page)
	}
	w.Advance(400 * 24 * time.Hour)
	if n := asked(); n != 1 {
		t.Errorf("%d reminders a year later", n)
	}
}
