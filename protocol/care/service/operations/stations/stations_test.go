package stations

import (
	"crypto/rand"
	"os"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/visits/staffhome"
	"xiangyi/protocol/enrol"
)

var (
	operator   = care.Actor{ID: "o01", Role: care.Operator, Terminal: "portal"}
	supervisor = care.Actor{ID: "s01", Role: care.Supervisor, Terminal: "portal"}
	machine    = care.Machine("gateway")
	boxA, boxB = strings.Repeat("a1", 32), strings.Repeat("b2", 32)
)

// desk is a county with one village station on its books.
func desk(t *testing.T) (*caretest.World, *caretest.Site) {
	t.Helper()
	w := caretest.New(t, Service(), catalogue.Service(), staffhome.Service([]care.Service{Service()}))
	c := w.County()
	c.Do(operator, "catalogue.organisation", catalogue.OrganisationInput{ID: "v01", Name: "示范村卫生站", Type: catalogue.TypeVillage, Site: "v01"})
	c.Refused("no-screen", operator, Invite, Invitation{Site: "v01", Code: code(t)})
	offered := func(who care.Actor) bool {
		return caretest.Show[OnePage](c, who, "stations.one", OneForm{Site: "v01"}).AddTerminal != nil
	}
	if !offered(operator) || offered(supervisor) {
		t.Error("the missing terminal is not offered to the operator alone")
	}
	c.Do(operator, "catalogue.terminal", catalogue.TerminalInput{ID: "v01-kiosk", Name: "一号", Site: "v01", Organisation: "v01", Owner: care.OwnerPrimaryCare, Theme: "xiangyi"})
	if offered(operator) {
		t.Error("a second terminal is asked for")
	}
	w.Settle()
	return w, c
}

func code(t *testing.T) enrol.Kept {
	t.Helper()
	c, err := enrol.NewCode(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	return c.Kept()
}

// judged is what a machine hears at the door.
func judged(c *caretest.Site, claim Claim) (out protocol.Code) {
	c.Look(func(r protocol.Reader) error {
		err := Judge(r, claim)
		if refusal, refused := protocol.AsRefusal(err); refused {
			out = refusal.Code
			return nil
		}
		return err
	})
	return out
}

func TestOneCodeLetsOneMachineIn(t *testing.T) {
	w, c := desk(t)
	k := code(t)
	until := w.Now().Add(enrol.Life)
	c.Refused("role", supervisor, Invite, Invitation{Site: "v01", Code: k})
	c.Refused("no-place", operator, Invite, Invitation{Site: "v99", Code: k})
	c.Refused("bad-hours", operator, Invite, Invitation{Site: "v01", Hours: 73, Code: k})
	c.Do(operator, Invite, Invitation{Site: "v01", Code: k})
	if got := judged(c, Claim{Site: "v01", Box: boxA}); got != "site-invited" {
		t.Errorf("before it came: %q", got)
	}
	c.Refused("code-unknown", machine, Admit, Arrival{Code: code(t).Name, Box: boxA, Until: until})
	c.Refused("role", operator, Admit, Arrival{Code: k.Name, Box: boxA, Until: until})
	c.Do(machine, Admit, Arrival{Code: k.Name, Box: boxA, Until: until})
	c.Do(machine, Admit, Arrival{Code: k.Name, Box: boxA, Until: until}) // its answer was lost
	c.Refused("code-used", machine, Admit, Arrival{Code: k.Name, Box: boxB, Until: until})
	if a, b := judged(c, Claim{Site: "v01", Box: boxA}), judged(c, Claim{Site: "v01", Box: boxB}); a != "" || b != "box-unknown" {
		t.Errorf("the machine that came hears %q, another %q", a, b)
	}
	c.Refused("has-box", operator, Invite, Invitation{Site: "v01", Code: code(t)})

	late := code(t)
	c.Do(operator, Replace, Invitation{Site: "v01", Hours: 1, Code: late})
	w.Advance(time.Hour)
	c.Refused("code-expired", machine, Admit, Arrival{Code: late.Name, Box: boxB, Until: until})
	if got := judged(c, Claim{Site: "v01", Box: boxA}); got != "" {
		t.Errorf("nothing came of the code, and the machine hears %q", got)
	}
}

func TestAMachineIsReplacedShutOutAndLetInAgain(t *testing.T) {
	w, c := desk(t)
	until := w.Now().Add(enrol.Life)
	enter := func(action protocol.ActionName, box string) {
		t.Helper()
		k := code(t)
		c.Do(operator, action, Invitation{Site: "v01", Code: k})
		c.Do(machine, Admit, Arrival{Code: k.Name, Box: box, Until: until})
	}
	listed := Claim{Site: "v01", Box: boxB, Listed: true}
	if got := judged(c, listed); got != "" {
		t.Errorf("a station of the configuration hears %q", got)
	}
	c.Refused("no-box", operator, Replace, Invitation{Site: "v01", Code: code(t)})
	enter(Invite, boxA)
	if got := judged(c, listed); got != "box-unknown" {
		t.Errorf("with another machine enrolled, that of the configuration hears %q", got)
	}
	enter(Replace, boxB)
	if a, b := judged(c, Claim{Site: "v01", Box: boxA}), judged(c, Claim{Site: "v01", Box: boxB}); a != "box-replaced" || b != "" {
		t.Errorf("the old machine hears %q, the new one %q", a, b)
	}
	c.Refused("box-replaced", machine, Renew, Renewal{"v01", boxA, until})
	c.Do(machine, Renew, Renewal{"v01", boxB, until.Add(time.Hour)})
	c.Refused("reason-missing", operator, "stations.revoke", Ending{Site: "v01"})
	c.Do(operator, "stations.revoke", Ending{"v01", "机器被盗"})
	if got := judged(c, Claim{Site: "v01", Box: boxB}); got != "site-revoked" {
		t.Errorf("shut out, it hears %q", got)
	}
	enter(Invite, boxA) // the old one is taken from the cupboard, and hands in what it had
	if a, b := judged(c, Claim{Site: "v01", Box: boxA}), judged(c, Claim{Site: "v01", Box: boxB}); a != "" || b != "box-replaced" {
		t.Errorf("the old machine hears %q, the one after it %q", a, b)
	}
}

func TestAClosedStationFollowsNothingAndMaySendWhatItHas(t *testing.T) {
	w, c := desk(t)
	c.Do(operator, "catalogue.organisation", catalogue.OrganisationInput{ID: "c2", Name: "示范镇卫生院", Type: "township"})
	w.Settle()
	open := func() (n int) {
		c.Look(func(r protocol.Reader) error {
			all, err := follows(r, "v01")
			n = len(all)
			return err
		})
		return n
	}
	if open() == 0 {
		t.Fatal("the station follows nothing: the test says nothing")
	}
	c.Refused("not-retired", machine, "stations.clear", AtSite{"v01"})
	c.Do(operator, Retire, Ending{"v01", "村站合并"})
	for range 2 {
		var due []care.Request
		c.Look(func(r protocol.Reader) (err error) { due, err = chores(r); return err })
		c.Run(due...)
	}
	if n := open(); n != 0 {
		t.Errorf("it still follows %d scopes", n)
	}
	if got := judged(c, Claim{Site: "v01", Box: boxA, Listed: true}); got != "" {
		t.Errorf("what it has not sent is refused: %q", got)
	}
	c.Refused("site-retired", machine, Renew, Renewal{"v01", boxA, w.Now()})
	c.Do(operator, "stations.revoke", Ending{"v01", "机器被盗"})
	if got := judged(c, Claim{Site: "v01", Box: boxA, Listed: true}); got != "site-revoked" {
		t.Errorf("closed and stolen, it hears %q", got)
	}
	c.Refused("done-already", operator, "stations.revoke", Ending{"v01", "机器被盗"})
	c.Refused("site-closed", operator, Invite, Invitation{Site: "v01", Code: code(t)})
	c.Refused("site-closed", operator, Invite, Invitation{Site: "v01", Code: code(t)})
}

func TestThePagesSayHowAStationStands(t *testing.T) {
	w, c := desk(t)
	state := func() string {
		t.Helper()
		rows := caretest.Show[ListPage](c, supervisor, "stations.list", nil).Stations.Rows
		if len(rows) != 1 {
			t.Fatalf("%d rows", len(rows))
		}
		return rows[0].Cells[1].Mark.Text
	}
	page := func(who care.Actor) OnePage {
		return caretest.Show[OnePage](c, who, "stations.one", OneForm{Site: "v01"})
	}
	if p := page(operator); state() != "没有登记过机器" || !p.Invite || p.Replace {
		t.Errorf("at first: %s, %+v", state(), p)
	}
	k := code(t)
	c.Do(operator, Invite, Invitation{Site: "v01", Code: k})
	if state() != "等机器输入登记码" {
		t.Errorf("invited: %s", state())
	}
	c.Do(machine, Admit, Arrival{Code: k.Name, Box: boxA, Until: w.Now().Add(enrol.Life)})
	if p := page(operator); state() != "已登记" || p.Invite || !p.Replace || !p.Shut || p.Compare != Machine(boxA) || len(p.Compare) != 19 {
		t.Errorf("enrolled: %s, %+v", state(), p)
	}
	if p := page(supervisor); p.Replace || p.Shut || p.Ends {
		t.Errorf("a supervisor may %+v", p)
	}
	c.Do(operator, "stations.revoke", Ending{"v01", "机器被盗"})
	if state() != "已停止连接" {
		t.Errorf("revoked: %s", state())
	}
	c.Do(operator, Retire, Ending{"v01", "村站合并"})
	if got := judged(c, Claim{Site: "v01", Box: boxA}); got != "site-revoked" {
		t.Errorf("a stolen machine whose station is closed hears %q", got)
	}
	if state() != "站点已停用" {
		t.Errorf("retired: %s", state())
	}
}

func TestTheScreensAreSound(t *testing.T) { caretest.SoundScreens(t, screens, os.DirFS(".")) }
