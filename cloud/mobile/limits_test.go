package mobile_test

import (
	"net/http"
	"testing"

	"xiangyi/cloud/mobile"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func TestRateLimitLetsAnEmergencyThrough(t *testing.T) {
	c := newCounty(t, mobile.Options{Rate: 2})
	p := c.phone().signIn(c.son)
	for range 20 {
		p.get("/")
	}
	if got := p.post("/do/triage.describe", "text", "咳嗽"); got.says("call 120").StatusCode != http.StatusTooManyRequests {
		t.Fatalf("status %d beyond the rate limit", got.StatusCode)
	}
	p.post("/do/triage.describe", "text", "胸口痛，喘不上气").says("可能是急症，请马上打 120").says("已经记下")
	c.County().Look(func(r protocol.Reader) error {
		tasks, err := care.OpenAlarms(r, c.son.ID)
		if len(tasks) != 1 {
			t.Errorf("%d open alarm tasks", len(tasks))
		}
		return err
	})
}
