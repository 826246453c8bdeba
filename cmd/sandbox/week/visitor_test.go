package week

import (
	"context"
	"crypto/rand"
	"strings"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/people/othercounty"
	"xiangyi/protocol/enrol"
	"xiangyi/protocol/neighbour"
	"xiangyi/protocol/seal"
)

// visitor is of another county, and here when the line goes.
var visitor = card("严外县", "2", "19550512", 110)

// comesFromElsewhere has a doctor ask the visitor's county while the line is there, and that county answer.
func (w *world) comesFromElsewhere() {
	w.t.Helper()
	key, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		w.t.Fatal(err)
	}
	fingerprint := ""
	introduce := func(name neighbour.Name, key *seal.PrivateKey, action protocol.ActionName, who care.Role) {
		root, err := enrol.Found(rand.Reader, time.Now())
		if err != nil {
			w.t.Fatal(err)
		}
		c := neighbour.Card{Name: name, Title: "示例东县", Phone: "0000-000000", Key: key.Public().Marshal(), Root: root.Cert.Raw, Doors: []string{"n1.example:7700"}}
		text, err := c.Print(rand.Reader, key)
		if err != nil {
			w.t.Fatal(err)
		}
		fingerprint = c.Fingerprint()
		w.deed(who, action, othercounty.CardText{Text: text})
	}
	introduce("west", w.key, othercounty.ShowCard, care.System)
	introduce("east", key, othercounty.Introduce, care.Operator)
	w.deed(care.Security, othercounty.Trust, othercounty.Compared{County: "east", Read: fingerprint})
	w.exchange()
	p := w.atDesk("doctor1", care.Doctor)
	p.asksHome(visitor.Number)
	w.exchange()
	var ask othercounty.Ask
	err = w.db.View(context.Background(), func(r protocol.Reader) error {
		all, err := caretest.Collect[othercounty.Ask](r, othercounty.AllAsks)
		if len(all) == 1 {
			ask = all[0].Value
		}
		return err
	})
	if err != nil || ask.Ask == "" {
		w.t.Fatalf("the question is not there: %v", err)
	}
	told := othercounty.Reply{Ask: ask.Ask, Name: visitor.Name, Sex: "2", Born: "1955-05-12", Told: []care.Told{{At: time.Now(), Title: "测量", Lines: []care.ToldLine{{Name: "收缩压", Value: "151 mmHg"}}}}}
	body, err := json.Marshal(&told)
	if err != nil {
		w.t.Fatal(err)
	}
	letter, err := neighbour.Write(rand.Reader, key, &neighbour.Letter{From: "east", To: "west", Sent: time.Now(), About: othercounty.AboutReply, Body: body})
	if err != nil {
		w.t.Fatal(err)
	}
	w.deed(care.System, othercounty.Hear, othercounty.Heard{Ask: ask.Ask, Letter: letter})
}

// deed is something that is done in the county.
func (w *world) deed(who care.Role, name protocol.ActionName, in any) {
	w.t.Helper()
	raw, err := json.Marshal(in)
	if err == nil {
		_, err = w.office.Do(context.Background(), care.Request{Actor: protocol.Actor{ID: "w-" + care.ID(who), Role: who, Method: care.ByPassword, Assurance: 3}, Name: name, Input: raw})
	}
	if err != nil {
		w.t.Fatalf("%s: %v", name, err)
	}
}

// asksHome asks another county about somebody; without a line the question waits.
func (p *person) asksHome(number string) {
	p.t.Helper()
	p.do(p.open("/away"), "away.ask", map[string]string{"number": number, "county": "east", "leave": "word"})
}

// readsFromHome reads what came before the line went, writes to the doctor there, and asks for somebody else.
func (p *person) readsFromHome() {
	p.t.Helper()
	links := p.open("/away").LinksTo("/away/answer/")
	if len(links) != 1 {
		p.t.Fatalf("%d answers of another county are here", len(links))
	}
	page := p.open(links[0].Href)
	if !strings.Contains(page.Text, "151 mmHg") {
		p.t.Errorf("what came from another county is not here without a line: %s", page.Short())
	}
	p.do(page, "away.note", map[string]string{"note": "已加用降压药，请复查"})
	p.asksHome(stranger.Number)
	for _, l := range p.open("/identity/find?q=" + thorough.Number[14:]).LinksTo("/identity/person/") {
		p.open("/away/person/" + strings.TrimPrefix(l.Href, "/identity/person/"))
	}
}
