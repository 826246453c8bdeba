package wechatnotice

import (
	"errors"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/internal/splittest"
	"xiangyi/cloud/mobile/wechat"
	"xiangyi/cloud/mobile/wechat/wechattest"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	_ "xiangyi/protocol/care/service/medicines/prescription" // registers its labels
	"xiangyi/protocol/care/service/people/identity"
)

type fixture struct {
	*caretest.World
	*Connector
	t   *testing.T
	sim *wechattest.Simulator
}

// setUp has Anna, who has linked WeChat, and Ben, who has not.
func setUp(t *testing.T) *fixture {
	w := caretest.New(t, identity.Service(), care.Service{Name: "notices", Kinds: []care.Kind{care.NoticeKind.Kind()}})
	sim := &wechattest.Simulator{AppID: "wx1", Secret: "secret"}
	server := httptest.NewServer(sim)
	t.Cleanup(server.Close)
	for _, id := range []care.ID{"anna", "ben"} {
		w.County().Register(id, care.Person{Name: "示例", Birth: "1950-01-01"})
		splittest.Split(t, w.County().Model, id)
	}
	if err := identity.LinkWeChat(t.Context(), w.County().Engine, "wx1 oAnna", "anna"); err != nil {
		t.Fatal(err)
	}
	client := &wechat.Client{AppID: sim.AppID, Secret: sim.Secret, API: server.URL}
	return &fixture{w, NewWithTemplates(client, nil, Template{wechattest.Template, "thing1", "time2"}, "https://m.county.example"), t, sim}
}

func (f *fixture) notice(person care.ID) connect.Item { return f.noticeAbout(person, "prescription") }

func (f *fixture) noticeAbout(person care.ID, kind protocol.Kind) connect.Item {
	ref := protocol.Ref{Kind: care.KindNotice, ID: "n-" + person + care.ID(kind)}
	f.County().Seed(ref, person, &care.Notice{
		Person: person, About: protocol.Ref{Kind: kind, ID: "rx1"}, Text: "氨氯地平配好了", Path: "/prescription/read/rx1", At: f.Now(),
	})
	return connect.Item{Ref: ref}
}

func (f *fixture) letter(it connect.Item) (l connect.Letter) {
	f.County().Look(func(r protocol.Reader) (err error) {
		l, err = f.Letter(f.County().Engine.ConnectorReader(r), it)
		return err
	})
	return l
}

func (f *fixture) send(it connect.Item) (connect.Answer, error) {
	if err := f.Reach(f.t.Context()); err != nil {
		f.t.Fatal(err)
	}
	return f.letter(it).Send(f.t.Context())
}

func TestLinkedResidentGetsOneMessageWithoutContent(t *testing.T) {
	f := setUp(t)
	it := f.notice("anna")
	for range 2 {
		if a, err := f.send(it); err != nil || !a.Accepted() || a.Foreign == "" {
			t.Fatalf("%+v, %v", a, err)
		}
	}
	got := f.sim.Messages()
	if len(got) != 1 || got[0].OpenID != "oAnna" || got[0].Data["thing1"].Value != "您的处方有新消息" || strings.Contains(got[0].Link, "rx1") {
		t.Errorf("WeChat got %+v", got)
	}
}

func TestWhoGetsNoMessage(t *testing.T) {
	for name, change := range map[string]func(*fixture, *connect.Item){
		"not linked": func(f *fixture, it *connect.Item) { *it = f.notice("ben") },
		"old notice": func(f *fixture, _ *connect.Item) { f.Advance(maxAge + time.Second) },
		"link ended": func(f *fixture, _ *connect.Item) {
			f.County().Do(caretest.Resident("anna"), "identity.revoke-phones", care.AboutPerson{Person: "anna"})
		},
		"consent withdrawn": func(f *fixture, _ *connect.Item) {
			f.County().Seed(care.ConsentRef("anna", care.ConsentNotice), "anna", &care.Consent{Person: "anna", Purpose: care.ConsentNotice})
		},
		"does not follow the account": func(f *fixture, it *connect.Item) {
			f.sim.FailNext(43004)
			if _, err := f.send(*it); !errors.Is(err, connect.ErrLater) {
				f.t.Errorf("got %v", err)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := setUp(t)
			it := f.notice("anna")
			if change(f, &it); f.letter(it) != nil {
				t.Error("a message is sent")
			}
		})
	}
}

func TestCodesStayOffWeChat(t *testing.T) {
	var change protocol.Change
	for _, n := range []care.Notice{{Until: time.Unix(1, 0)}, {}} {
		value, err := protocol.Encode(&n)
		if err != nil {
			t.Fatal(err)
		}
		var w protocol.Write
		w.Ref.Kind, w.Value = care.KindNotice, value
		change.Writes = append(change.Writes, w)
	}
	if wanted := new(Connector).Wants(&change); len(wanted) != 1 || wanted[0] != 1 {
		t.Errorf("it wants writes %v", wanted)
	}
}

func TestRefusals(t *testing.T) {
	f := setUp(t)
	it := f.notice("anna")
	f.sim.FailNext(42001)
	if _, err := f.send(it); !errors.Is(err, connect.ErrLater) {
		t.Errorf("an expired token: %v", err)
	}
	f.template.ID = "unknown"
	if a, err := f.send(it); err != nil || a.Code != "40037" || !strings.HasSuffix(a.Refusal, "40037 (refused)") {
		t.Errorf("a wrong template: %+v, %v", a, err)
	}
}
