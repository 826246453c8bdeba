package prescription

import (
	"reflect"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// counterLook is what opening the counter shows, and what the audit log says of it.
type counterLook struct {
	page    CounterPage
	banner  *care.Head
	subject care.ID
	count   uint32
}

func (v *village) openCounter(code string) (out counterLook) {
	v.t.Helper()
	in, err := protocol.Encode(Question{code})
	if err != nil {
		v.t.Fatal(err)
	}
	before, q := v.v01.Last(), care.Request{Actor: doctor, Name: "prescription.counter", Input: in}
	err = v.v01.Engine.ShowWhile(v.t.Context(), q, func(body any, head *care.Head) {
		out.page, out.banner = body.(CounterPage), head
	})
	if err != nil {
		v.t.Fatal(err)
	}
	_, err = v.v01.Next(v.t.Context(), before, 1, func(c *protocol.Change) bool {
		out.subject, out.count = c.Subject, c.Count
		return true
	})
	if err != nil {
		v.t.Fatal(err)
	}
	return out
}

func TestPickupNumberOpensTheSameBannerAndAuditAsTheFullCode(t *testing.T) {
	v := clinic(t)
	_, id := v.visit()
	v.v01.Do(herself, Choose, Wanted{id, "v01"})
	full, short := v.openCounter(v.code(id)), v.openCounter(PickupNumber(v.code(id)))
	if full.banner == nil || full.subject != granny {
		t.Fatalf("the full code has the banner %v, and is audited for %q", full.banner, full.subject)
	}
	if !reflect.DeepEqual(short.banner, full.banner) {
		t.Errorf("the banner is %v, want %v", short.banner, full.banner)
	}
	if short.subject != full.subject || short.count != full.count {
		t.Errorf("audited %d of %q, want %d of %q", short.count, short.subject, full.count, full.subject)
	}
	if list := v.openCounter(""); list.banner != nil || list.subject != granny || len(list.page.Wait.Rows) != 1 {
		t.Errorf("the waiting list has the banner %v, and is audited for %q", list.banner, list.subject)
	}
}
