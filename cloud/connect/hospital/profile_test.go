package hospital

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"xiangyi/cloud/connect/hospital/profile"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/codec/gb18030"
	"xiangyi/protocol/codec/hl7"
)

func TestProfileRules(t *testing.T) {
	for _, tc := range [][3]string{ // rules, segments, result
		{`"fields": {"OBR-2": "OBR-3", "OBR-3": "OBR-2"}`, "OBR|1|a|b", "OBR|1|b|a"},
		{`"fields": {"OBR-2.2": "ORC-1"}`, "ORC|a OBR|1|x OBR|2|y ORC|c OBR|3", "ORC|a OBR|1|x^a OBR|2|y ORC|c OBR|3|^c"},
		{`"fields": {"PID-3": "ZID-1"}`, "PID|1||a PID|2||b ZID|c", "PID|1||a PID|2||c ZID|c"},
		{`"fields": {"OBX-2": "ZFL-1"}`, "OBR|1 OBX|1 OBX|2 ZFL|H OBX|3", "OBR|1 OBX|1 OBX|2|H ZFL|H OBX|3"},
		{`"fields": {"AIG-3": "SCH-1.2"}`, "SCH|a^b SCH|c^d", "SCH|a^b AIG|||b SCH|c^d AIG|||d"},
		{`"fields": {"ADT:OBR-1": ""}, "defaults": {"OBR-2": "a^b"}`, "OBR|1 OBR|2|c", "OBR|1|a^b OBR|2|c"},
		{`"codes": {"OBX-1": {"↑": "H", "H": "HH"}}`, "OBX|↑~?~H", "OBX|H~?~HH"},
		{`"identifiers": {"GA": "national", "NI": "ignore"}`, "MRG|1^^^GA~2^^^^NI~3", "MRG|1^^^MPS^NI~3"},
		{`"units": {"x10^9": "10*9/L"}`, "OBX||||||x10^9", "OBX||||||10*9/L"},
	} {
		set, err := profile.Parse([]byte(`[{"name": "x", ` + tc[0] + `}]`))
		mustSucceed(t, err)
		header := msh("ORU^R01", "1", "")
		raw := header + strings.ReplaceAll(tc[1], " ", "\r") + "\r"
		m, err := hl7.Decode([]byte(raw))
		mustSucceed(t, err)
		got := strings.TrimPrefix(wire(t, set.Sender([]byte(raw)).Read(m)), header)
		if got = strings.Join(strings.Fields(got), " "); got != tc[2] || wire(t, m) != raw {
			t.Errorf("%s: got %s, want %s and the original unchanged", tc[0], got, tc[2])
		}
	}
}

func TestInvalidProfileNamesTheCause(t *testing.T) {
	for rules, want := range map[string]string{
		`"ack": "always"`: "original", `"fields": {"OBR3": ""}`: "OBR3", `"codes": {"MSH-10": {}}`: "cannot be mapped",
		`"reviewed": {}`: "reviewed.field", `"booking": "request"`: "receives", `"poll_minutes": 5`: "poll_minutes",
		"\n" + `"name": "y"`: "line 2", `"ack": ""}, {"name": "y"`: "never used", `"identifiers": {"A": ""}`: "national",
		`"receives": ["orders"], "doctors": {"1": "d", "2": "d"}`: "translated back",
	} {
		if _, err := profile.Parse([]byte(`[{"name": "x", ` + rules + `}]`)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", rules, err)
		}
	}
}

type journalFunc func(Received) error

func (f journalFunc) Record(_ context.Context, r Received) error { return f(r) }

func (l *link) filed(number string) diagnosticreport.Report {
	return stored[diagnosticreport.Report](l.station, diagnosticreport.ReportKind.Ref(report.ReportID("c1", number)))
}

func TestRefusedMessageIsReplayedUnderAChangedProfile(t *testing.T) {
	l, path := newLink(t), filepath.Join(t.TempDir(), "profiles.json")
	save := func(text string) { mustSucceed(t, os.WriteFile(path, []byte(text), 0o600)) }
	save(`[{"name": "first try", "ack": "commit"}]`)
	var err error
	l.inbox.Profiles, err = profile.Load(path)
	mustSucceed(t, err)
	raw, _ := gb18030.Encode(fences(t, "hospital.md", "text")[0])
	l.inbox.Journal = journalFunc(func(Received) error { return errors.New("no leader") })
	l.send("CR", string(raw))
	var kept Received
	l.inbox.Journal = journalFunc(func(r Received) error { kept = r; return nil })
	l.send("CE", string(raw))
	l.is("journalled problem", kept.Problem.Segment, "OBR")

	save(fences(t, "hospital.md", "json")[0])
	l.is("replay", l.inbox.Replay(t.Context(), kept.Raw, "1").Code, hl7.Accepted)
	l.Settle()
	r := l.filed("JY301")
	l.is("report", strings.Join([]string{r.Reviewer, r.ReviewerName, r.Items[0].Code, r.Items[0].Unit}, " "), "0312 审样例 2823-3 mmol/L")
	checked := Check(t.Context(), raw, l.inbox.Profiles, l.Now()).Steps[0].Input.(*diagnosticreport.Incoming)
	l.is("alert", report.AlertsOf(checked)[0].Level, diagnosticreport.AlertCritical)

	save("[") // the previous profiles stay
	l.send("AA", strings.Replace(string(raw), "JY301", "JY302", 1)+"OBX|2|NM|NA||140\r")
	l.is("status", l.filed("JY302").Status, diagnosticreport.Final)
	l.is("reviewer, if one result has none", l.filed("JY302").Reviewer, "")
}

func TestStatusCanCountAsReview(t *testing.T) {
	l := newLink(t, `"schedule"`, `"reviewed": {"field": "OBR-25", "values": ["F"]}, "schedule"`)
	l.send("AA", l.example("ORU^R01", "0312&审样例", ""), l.example("ORU^R01", "JY300", "JY2", "LAB|F", "LAB|P"))
	l.is("reviewers", l.filed("JY300").Reviewer+"/"+l.filed("JY2").Reviewer, "HIS/")
}

func TestDiagnosticDocumentIsFiledAsAReport(t *testing.T) {
	l := newLink(t)
	l.send("AA", l.example("MDM^T02", "|AU", "|IP", "090000", "080000"))
	l.is("unsigned", l.filed("CT77").Status, diagnosticreport.Preliminary)
	l.send("AA", l.example("MDM^T02"))
	l.is("signed", l.filed("CT77").Status, diagnosticreport.Final)
	l.reads(l.filed("CT77").Conclusion, "脑出血")
	l.send("AA", l.example("MDM^T02", "T02", "T10", "CT77|", "CT78|CT77", "090000", "090100"))
	l.is("replaced", l.filed("CT77").Status, diagnosticreport.Cancelled)
	l.is("replacement", l.filed("CT78").Status, diagnosticreport.Corrected)
	l.send("AA", l.example("MDM^T02", "T02", "T11", "CT77", "CT78", "090000", "090200", "OBX", "ZBX"))
	l.is("withdrawn", l.filed("CT78").Status, diagnosticreport.Cancelled)
}
