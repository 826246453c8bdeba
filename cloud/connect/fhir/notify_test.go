package fhir

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"xiangyi/cloud/connect/traffic"
)

func TestSubscribersReasonIsShownToStaffAndNotLogged(t *testing.T) {
	for body, want := range map[string]string{
		`{"issue": [{"code": "invalid", "diagnostics": "unknown code I10"}]}`: "HTTP 422 unknown code I10",
		`{"issue": [{"code": "invalid", "details": {"text": "no subject"}}]}`: "HTTP 422 no subject",
		`<html>`: "HTTP 422",
	} {
		err := refusalOf(&http.Response{StatusCode: 422, Body: io.NopCloser(strings.NewReader(body))})
		if got := traffic.Explain(err); got != want || err.Error() != "the endpoint answered HTTP 422" {
			t.Errorf("%s: staff read %q, and the log %q", body, got, err)
		}
	}
}
