package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestHL7CheckShowsHowAMessageIsRead(t *testing.T) {
	file := func(text string) string {
		path := filepath.Join(t.TempDir(), "input")
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	const message = "MSH|^~\\&|LIS|H|||20300107090000||ORU^R01|7|P|2.4\r\nPID|1||990101195003071028||王样例\r\n" +
		"OBR|1||R1|K^血钾\r\nOBX|1|NM|K^钾||7.2|mmol/L|3.5-5.3\r\n"
	profiles := file(`[{"name": "lis", "charset": "GBK", "defaults": {"OBR-25": "F"}}]`)
	of := func(kind, segments string) []string {
		return []string{file("MSH|^~\\&|HIS|H|||20300107090000||" + kind + "|8|P|2.5.1\n" + segments)}
	}
	const slot = "\nRGS|1\nAIG|1||HY1\nAIP|1||d01\nAIL|1||c1-03"
	for _, tc := range []struct {
		args []string
		exit int
		want string
	}{
		{[]string{file(message)}, 1, "AE 103 Table value not found at OBR[1]-25"},
		{[]string{file(message), "--profiles", profiles}, 0, "R1 does not count as reviewed"},
		{[]string{file(message), "--profiles", profiles}, 0, `"name": "王样例"`},
		{[]string{"--json", "--profiles", profiles, file("\v" + message + "\x1c\r")}, 0, `"alerts":[`},
		{[]string{file(message + "\n" + message)}, 1, "2 of the messages"},
		{[]string{file("hello")}, 1, "AE 100"},
		{[]string{file("")}, 2, "is empty"},
		{[]string{file(message), "--profiles", file(`[{"name": "x", "feilds": {}}]`)}, 2, "feilds"},
		{of("SRR^S01", "MSA|AA|1\nSCH||YY501"), 0, "response, acknowledged, booking YY501"},
		{of("SRR^S01", "MSA|AE|1\nERR|||205"), 0, "refused 205"},
		{of("ACK^S01", "MSA|CA|1"), 0, "a receipt only"},
		{of("ACK^S25", "MSA|AA|1"), 0, "in doubt"},
		{of("ORL^O22", "MSA|AA|1\nORC|CR|XY1"), 0, "order XY1 cancelled"},
		{of("SQR^S25", "MSA|AA|1\nQAK||OK\nSCH|||||||||||^^^203001140840^203001140850"+slot), 0, "appointment.sync-slot"},
		{of("SQR^S25", "MSA|AA|1\nQAK||OK\nSCH|"+slot), 1, "SCH[1]-11"},
		{of("SIU^S15", "SCH|a1|YY501"+slot), 0, "acts on that booking"},
		{nil, 2, "name one FILE"},
	} {
		var out strings.Builder
		if exit := run(&out, &out, append([]string{"hl7", "check"}, tc.args...)); exit != tc.exit || !strings.Contains(out.String(), tc.want) {
			t.Errorf("want exit %d and %q; got %d:\n%s", tc.exit, tc.want, exit, &out)
		}
	}
}
