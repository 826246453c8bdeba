package interop

import (
	"context"
	"net"
	"net/http"
	"slices"
	"testing"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/sms"
	"xiangyi/cmd/sandbox/peer/carrier"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// letterFor stores a notice and returns what the connector would send for it.
func letterFor(t *testing.T, gateway *sms.Gateway, text string) (letter connect.Letter) {
	notice := care.Notice{Person: "p1", About: protocol.Ref{Kind: "visit", ID: "a1"}, Reason: "cancelled", Text: text}
	notify := care.Do(care.Action{Name: "test.notify", Roles: []care.Role{care.System}, Purpose: care.ForNotice},
		func(d *care.Deed, _ struct{}) error {
			person := care.Person{Name: "测试甲", Phone: "13800005678", Notices: care.NoticeWishes{SMS: true}}
			if _, err := care.Write(d, care.ResidentKind, protocol.Draft{Ref: care.ResidentKind.Ref("p1"), Subject: "p1"}, &person); err != nil {
				return err
			}
			return care.Notify(d, notice)
		})
	residents := protocol.KindSpec{Kind: care.KindResident, Class: protocol.ClassPersonal, Retention: protocol.RetainClinical}
	roster := []care.Service{{Name: "test", Kinds: []care.Kind{{KindSpec: residents}}, Actions: []care.Action{notify}}}
	store := caretest.NewModel("county", 1, care.Kinds(roster), time.Now)
	engine, err := care.NewEngine(store, care.InCounty, nil, roster)
	check(t, err)
	_, err = engine.Do(t.Context(), care.Request{Actor: care.Machine("test"), Name: notify.Name, Input: []byte("{}")})
	check(t, err)
	check(t, store.View(t.Context(), func(r protocol.Reader) (err error) {
		letter, err = sms.New(sms.Config{Gateway: gateway}).Letter(r, connect.Item{Ref: care.NoticeRef(notice.About, notice.Reason)})
		return err
	}))
	return letter
}

func TestSMSAgainstNodeSDKs(t *testing.T) {
	need(t, "node")
	for name, want := range map[string][]string{"aliyun": {"OK", "DELIVERED"}, "tencent": {"Ok", "DELIVRD"}} {
		t.Run(name, func(t *testing.T) {
			sim := carrier.New("secret", t.TempDir())
			defer sim.Close()
			rec := record(t, sim)

			// Tencent's Node.js SDK cannot sign a host with a port. So the adapter is given none, as in production, and
			// every connection is dialled to the recorder.
			defer func(previous http.RoundTripper) { http.DefaultTransport = previous }(http.DefaultTransport)
			http.DefaultTransport = &http.Transport{DialContext: func(context.Context, string, string) (net.Conn, error) {
				return net.Dial("tcp", rec.Listener.Addr().String())
			}}
			settings := carrier.Settings(name, "http://127.0.0.1", "file")
			gateway, err := sms.Open(settings, func(string) ([]byte, error) { return []byte("secret"), nil })
			check(t, err)
			letter := letterFor(t, gateway, "您的预约已取消：11月26日（周二）上午8:30，县医院 (A&B+*~'!)，预约号 A-017。")
			if answer, err := letter.Send(t.Context()); err != nil || !answer.Accepted() {
				t.Fatalf("%+v, %v", answer, err)
			}
			_, _, _ = letter.Ask(t.Context()) // only its request matters here
			wantVerified(t, node[bool](t, name+"Verify", object{"config": settings, "secret": "secret", "requests": rec.requests()}), 2)

			settings.URL = rec.URL
			got := node[string](t, name+"Send", object{"config": settings, "secret": "secret", "phone": "13800001234"})
			if !slices.Equal(got, want) {
				t.Errorf("the SDK read %q from the simulator, want %q", got, want)
			}
		})
	}
}
