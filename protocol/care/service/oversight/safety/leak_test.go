package safety

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
)

// nobody stands in where no account was taken.
func nobody(protocol.Reader, care.ID, time.Time) ([]care.ID, error) { return nil, nil }

var sure = care.Actor{ID: "e01", Role: care.Security, Terminal: "portal", Assurance: 2}

// people is the service of who lives here, as far as a leak needs it: person n of v01 gets messages when n is even.
func people(n int) care.Service {
	return care.Service{Name: "people", Kinds: []care.Kind{{KindSpec: protocol.KindSpec{Kind: care.KindResident, Class: protocol.ClassPersonal, Retention: protocol.RetainClinical,
		Indexes: []protocol.Index{{Name: "home", Fields: []string{"home"}, Time: "registered"}}}}},
		Actions: []care.Action{care.Do(care.Action{Name: "people.settle", Roles: []care.Role{care.System}, Purpose: care.ForOperations}, func(d *care.Deed, in struct {
			From int `json:"from"`
		}) error {
			for i := in.From; i < min(in.From+20, n); i++ {
				p := care.Person{Name: "张示例", Home: "v01", Registered: d.Now()}
				if i%2 == 0 {
					p.Phone, p.Notices.SMS = "13800138000", true
				}
				if _, err := care.Write(d, care.ResidentKind, protocol.Draft{Ref: care.ResidentKind.Ref(villager(i)), Subject: villager(i)}, &p); err != nil {
					return err
				}
				f := protocol.Follow{Site: "v01", Scope: protocol.PersonScope(villager(i))}
				if _, err := care.Write(d, care.As[protocol.Follow](protocol.KindFollow), protocol.Draft{Ref: protocol.Ref{Kind: protocol.KindFollow, ID: "v01." + villager(i)}, Scopes: []protocol.Scope{protocol.SiteScope("v01")}}, &f); err != nil {
					return err
				}
			}
			return nil
		})}}
}

func villager(n int) care.ID { return care.ID(fmt.Sprintf("p-%03d", n)) }

var facts = Facts{Data: "姓名和手机号", Cause: "工作人员的密码被人猜到", Harm: "可能接到诈骗电话", Done: "停用了账号", Advice: "不告诉别人验证码"}

// A doctor's password was guessed: whoever they saw on two days is told, by message or by the village doctor,
// and the officer cannot call it done before.
func TestALeakIsToldToTheAuthorityAndToEverybodyWhomItReached(t *testing.T) {
	const all = 50
	stolen := func(_ protocol.Reader, who care.ID, on time.Time) (out []care.ID, err error) {
		if who == "vd01" && on.Day() == 3 { // the third and the fourth of March, of which only one had looks
			for i := range all {
				out = append(out, villager(i), villager(i))
			}
		}
		return out, nil
	}
	w := caretest.New(t, staff(), people(all+1), Service(stolen))
	w.At(time.Date(2027, 3, 5, 16, 0, 0, 0, care.Zone))
	county, v01 := w.County(), w.Station("v01")
	for from := 0; from <= all; from += 20 {
		county.Do(care.Machine("setup"), "people.settle", map[string]int{"from": from})
	}
	w.Settle()
	clerk := func() {
		t.Helper()
		for range 10 {
			var due []care.Request
			county.Look(func(r protocol.Reader) (err error) {
				due, err = seen(stolen).leaks(r)
				return err
			})
			county.Run(due...)
		}
		w.Settle()
	}
	id := v01.Do(doctor, "safety.report", Report{Sort: Breach, Severity: Major, Title: "密码被人猜到"}).About.ID
	w.Settle()
	county.Do(security, "safety.step", Doing{id, "contain", "停用了账号"})
	county.Refused("leak-missing", security, "safety.step", Doing{id, "authority", "已经打过电话"})
	county.Refused("fact-missing", security, "safety.describe-leak", Describing{Matter: id, Facts: Facts{Data: "姓名"}})
	county.Do(security, "safety.describe-leak", Describing{id, facts})
	county.Do(security, "safety.reach", Reaching{Matter: id, Staff: "vd01", From: "2027-03-03", To: "2027-03-04", People: string(villager(all))})
	clerk()
	county.Do(security, "safety.step", Doing{id, "authority", "已送达"})
	paper := caretest.Show[Letter](county, security, "safety.letter", matterInput{Matter: id})
	if paper.People != all+1 || slices.ContainsFunc(paper.Said.Rows, empty) || slices.ContainsFunc(paper.Head.Rows, empty) {
		t.Errorf("the authority reads %+v", paper)
	}
	v01.ShowRefused("not-reached", care.Actor{ID: "p-stranger", Role: care.Resident}, "safety.told-page", toldInput{id})

	county.Refused("people-untold", security, "safety.step", Doing{id, "people", "都说了"})
	county.Refused("assurance", security, "safety.tell-people", Telling{Matter: id})
	county.Do(sure, "safety.tell-people", Telling{Matter: id})
	if n := count(county, id, Listed); n != all+1-atOnce {
		t.Errorf("%d wait for the clerk", n)
	}
	clerk()
	left := func() string {
		page := caretest.Show[LeakPage](county, security, "safety.leak", leakInput{Matter: id})
		return page.Counts.Rows[0].Value + " " + page.Counts.Rows[1].Value + " " + page.Counts.Rows[2].Value
	}
	if got := left(); got != "25 0 26" {
		t.Errorf("waiting for the doctor, untold and told are %s, want 25 0 26", got)
	}
	county.Refused("people-untold", security, "safety.step", Doing{id, "people", "都说了"})
	reader := care.Actor{ID: villager(1), Role: care.Resident, Terminal: "kiosk"}
	if page := caretest.Show[ToldPage](v01, reader, "safety.told-page", toldInput{id}); page.Known || page.Said.Rows[0].Value != facts.Advice || page.Said.Rows[1].Value != facts.Data {
		t.Errorf("at the kiosk a villager reads %+v", page)
	}
	v01.Do(reader, "safety.told", Having{id, reader.ID})
	visit := caretest.Show[VisitsPage](v01, doctor, "safety.visits", nil)
	if len(visit.Leaks) != 1 || len(visit.Leaks[0].Table.Rows) != 24 {
		t.Fatalf("the village doctor has to tell %+v", visit)
	}
	for _, row := range visit.Leaks[0].Table.Rows {
		fields := row.Cells[2].Buttons[0].Fields
		v01.Do(doctor, "safety.told", Having{id, care.ID(fields[1].Value)})
	}
	w.Settle()
	if got := minute(w, county, care.Doctor); len(got) != 0 {
		t.Errorf("everybody knows, and the village doctor is asked %q", got)
	}
	county.Do(security, "safety.step", Doing{id, "people", "短信和村医都告知了"})
	county.Look(func(r protocol.Reader) error {
		due, err := seen(stolen).leaks(r)
		if len(due) != 0 {
			t.Errorf("it is over, and the clerk still does %+v", due)
		}
		return err
	})
}

func TestALeakThatHarmsNobodyNeedsAReasonInPlaceOfMessages(t *testing.T) {
	w, county, v01 := scene(t)
	id := v01.Do(doctor, "safety.report", Report{Sort: Breach, Title: "加密的硬盘丢了"}).About.ID
	harm := v01.Do(doctor, "safety.report", Report{Sort: Adverse, Title: "输液反应"}).About.ID
	w.Settle()
	county.Refused("no-leak", security, "safety.describe-leak", Describing{harm, facts})
	county.Do(security, "safety.describe-leak", Describing{id, facts})
	county.Refused("reason-missing", sure, "safety.tell-people", Telling{Matter: id, Spared: "没事"})
	county.Do(sure, "safety.tell-people", Telling{Matter: id, Spared: "硬盘整盘加密，钥匙没有丢"})
	for _, step := range []string{"contain", "authority", "people"} {
		county.Do(security, "safety.step", Doing{id, step, "已办"})
	}
	if page := caretest.Show[LeakPage](county, supervisor, "safety.leak", leakInput{Matter: id}); page.Describe != nil || page.Begin {
		t.Errorf("a supervisor can act on it: %+v", page)
	}
}

func count(s *caretest.Site, leak care.ID, state Told) (n int) {
	s.Look(func(r protocol.Reader) error {
		all, err := caretest.Collect[Reached](r, ReachedByLeak.Where(string(leak), string(state)))
		n = len(all)
		return err
	})
	return n
}

func empty(r screen.SummaryRow) bool { return r.Value == "" }
