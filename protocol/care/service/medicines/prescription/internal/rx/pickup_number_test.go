package rx_test

import (
	"reflect"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

// counterLook is what opening the counter shows, and what the audit log says of it.
type counterLook struct {
	page    counter.CounterPage
	banner  *chart.Banner
	subject care.ID
	count   uint32
}

func openCounter(v *Village, code string) (out counterLook) {
	v.T.Helper()
	in, err := protocol.Encode(counter.Question{Code: code})
	if err != nil {
		v.T.Fatal(err)
	}
	before, q := v.V01.Last(), care.Request{Actor: Doctor, Name: "prescription.counter", Input: in}
	err = chart.ShowWhile(v.T.Context(), v.V01.Engine, q, func(body any, head *chart.Banner) {
		out.page, out.banner = body.(counter.CounterPage), head
	})
	if err != nil {
		v.T.Fatal(err)
	}
	_, err = v.V01.Next(v.T.Context(), before, 1, func(c *protocol.Change) bool {
		out.subject, out.count = c.Subject, c.Count
		return true
	})
	if err != nil {
		v.T.Fatal(err)
	}
	return out
}

func TestPickupNumberOpensTheSameBannerAndAuditAsTheFullCode(t *testing.T) {
	v := Clinic(t)
	_, id := v.Visit()
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v01"})
	full, short := openCounter(v, v.Code(id)), openCounter(v, PickupNumber(v.Code(id)))
	if full.banner == nil || full.subject != Granny {
		t.Fatalf("the full code has the banner %v, and is audited for %q", full.banner, full.subject)
	}
	if !reflect.DeepEqual(short.banner, full.banner) {
		t.Errorf("the banner is %v, want %v", short.banner, full.banner)
	}
	if short.subject != full.subject || short.count != full.count {
		t.Errorf("audited %d of %q, want %d of %q", short.count, short.subject, full.count, full.subject)
	}
	if list := openCounter(v, ""); list.banner != nil || list.subject != Granny || len(list.page.Wait.Rows) != 1 {
		t.Errorf("the waiting list has the banner %v, and is audited for %q", list.banner, list.subject)
	}
}
