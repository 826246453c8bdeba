package main

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"
)

func TestStatusAndDoctorShowTheRestoreAudit(t *testing.T) {
	for _, c := range []struct{ audit, status, doctor string }{
		{`{"checked":250,"total":1000}`, "restore audit 25%", "! n1: the restored data is being audited: 250 of 1000"},
		{`{"checked":250,"total":1000,"fault":"entry 260"}`, "restore audit FAILED", "!! n1: the restored data failed"},
		{`{"checked":9,"total":9,"passed":"2031-05-04T00:00:00Z"}`, "restore audit passed", ""},
	} {
		node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			fmt.Fprintf(w, `{"node":"n1","machine":{"now":%q},"restoreAudit":%s}`, time.Now().Format(time.RFC3339), c.audit)
		}))
		t.Cleanup(node.Close)
		var table, findings strings.Builder
		if err := status(&table, []string{node.URL}); err != nil || !strings.Contains(table.String(), c.status) {
			t.Errorf("%s: status says %q, %v", c.audit, &table, err)
		}
		if err := doctor(&findings, []string{node.URL}); err != nil && !errors.Is(err, errIll) {
			t.Fatal(err)
		}
		if got := findings.String(); !strings.Contains(got, c.doctor) || c.doctor == "" && strings.Contains(got, "restored") {
			t.Errorf("%s: doctor says %q", c.audit, got)
		}
	}
}
