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
		{nil, 2, "name one FILE"},
	} {
		var out strings.Builder
		if exit := run(&out, &out, append([]string{"hl7", "check"}, tc.args...)); exit != tc.exit || !strings.Contains(out.String(), tc.want) {
			t.Errorf("want exit %d and %q; got %d:\n%s", tc.exit, tc.want, exit, &out)
		}
	}
}
