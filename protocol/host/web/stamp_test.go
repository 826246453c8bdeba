package web_test

import (
	"context"
	"html"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/htmlform"
	"xiangyi/protocol/host/web"
)

const pricePage = "/catalogue/prices/c1.ps"

// priceList is a portal with one price, at which operator o1 is signed in. o2 edits the price elsewhere.
type priceList struct {
	*desk
	beforeAction func() // runs between the host's merge and the action
}

func operator(id care.ID) care.Actor {
	return care.Actor{ID: id, Role: care.Operator, Method: care.ByPassword, Assurance: 2}
}

// interrupted is a store in which something else can happen just before an action.
type interrupted struct {
	protocol.Store
	before *func()
}

func (s interrupted) Do(ctx context.Context, o protocol.Order, act func(protocol.Tx) error) (protocol.Change, error) {
	if before := *s.before; before != nil {
		*s.before = nil
		before()
	}
	return s.Store.Do(ctx, o, act)
}

func openPriceList(t *testing.T) *priceList {
	services := []care.Service{identity.Service(), catalogue.Service()}
	county, p := caretest.New(t, services...).County(), &priceList{}
	_, err := county.Model.Do(t.Context(), protocol.Order{Action: "test.seed"}, func(tx protocol.Tx) error {
		colleague := care.StaffMember{Name: "钱同事", Roles: []care.Role{care.Operator}}
		if err := care.Put(tx, care.StaffKind, "o2", &colleague); err != nil {
			return err
		}
		return care.Put(tx, care.OrganisationKind, "c1", &care.Organisation{Name: "县医院"})
	})
	noError(t, err)
	engine, err := care.NewEngine(interrupted{county.Model, &p.beforeAction}, care.InCounty, nil, services)
	noError(t, err)
	look, err := web.LoadLook(serviceregistry.Screens(services), nil, nil)
	noError(t, err)
	p.desk = open(t, func(c *web.Config) {
		c.Channel, c.Engine, c.Store, c.Roster = care.Portal, engine, county.Model, services
		c.Screens, c.Words, c.Wait, c.DraftDir = look.Screens, look.Words, time.Minute, t.TempDir()
	})
	p.site = county
	p.host.Handle("POST /as/{role}", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		who := operator("o1")
		who.Role = care.Role(r.PathValue("role"))
		noError(t, p.host.Sessions.Begin(w, web.Session{Actor: who, Idle: time.Hour, Most: time.Hour}))
	}))
	p.post("/as/"+string(care.Operator), nil)
	p.colleagueSets("2", "次")
	return p
}

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func (p *priceList) colleagueSets(yuan, unit string) {
	in := catalogue.PriceInput{Organisation: "c1", Code: "ps", Name: "皮试", Price: yuan, Unit: unit}
	p.site.Do(operator("o2"), "catalogue.price", in)
}

// filled is what a browser sends of a page's form, after the user has set some fields.
func filled(t *testing.T, page, action string, pairs ...string) url.Values {
	t.Helper()
	for _, f := range htmlform.Parse([]byte(page)).Forms {
		if f.Action != action {
			continue
		}
		values := f.Fixed()
		maps.Copy(values, f.Values())
		for i := 0; i < len(pairs); i += 2 {
			values.Set(pairs[i], pairs[i+1])
		}
		return values
	}
	t.Fatalf("no form %s in\n%s", action, page)
	return nil
}

func (p *priceList) tab(pairs ...string) url.Values {
	_, page, _ := p.get(pricePage)
	return filled(p.t, page, "/do/catalogue.price", pairs...)
}

func (p *priceList) save(form url.Values, status int, says ...string) url.Values {
	p.t.Helper()
	code, page, _ := p.post("/do/catalogue.price", form)
	if code != status {
		p.t.Fatalf("status %d, want %d\n%s", code, status, page)
	}
	for _, words := range says {
		if !strings.Contains(html.UnescapeString(page), words) {
			p.t.Errorf("the answer does not say %q\n%s", words, page)
		}
	}
	if status != http.StatusConflict && status != http.StatusUnprocessableEntity {
		return nil
	}
	return filled(p.t, page, "/do/catalogue.price")
}

func (p *priceList) want(price, note string) {
	p.t.Helper()
	if now := p.tab(); now.Get("price") != price || now.Get("note") != note {
		p.t.Errorf("the price is %s with the note %q, want %s and %q", now.Get("price"), now.Get("note"), price, note)
	}
}

func TestUntouchedFieldKeepsItsPresentValue(t *testing.T) {
	p := openPriceList(t)
	stale := p.tab("note", "含皮试液")
	p.colleagueSets("77", "次")
	p.save(stale, http.StatusSeeOther)
	p.want("77.00", "含皮试液")
}

func TestFormWithoutStampIsSavedAsSent(t *testing.T) {
	p := openPriceList(t)
	stale := p.tab("note", "含皮试液")
	stale.Del("_was")
	p.colleagueSets("77", "次")
	p.save(stale, http.StatusSeeOther)
	p.want("2.00", "含皮试液")
}

func TestContestedFieldShowsBothValuesAndTheAuthor(t *testing.T) {
	p := openPriceList(t)
	stale := p.tab("price", "3", "note", "含皮试液")
	p.colleagueSets("77", "次")
	again := p.save(stale, http.StatusConflict, "钱同事 改过", "现在是“77.00”，您填的是“3”")
	p.want("77.00", "")
	p.save(again, http.StatusSeeOther)
	p.want("3.00", "含皮试液")
}

func TestAnotherSpellingOfOneAmountIsNoContest(t *testing.T) {
	for typed, status := range map[string]int{"8": http.StatusSeeOther, "8.0": http.StatusSeeOther, "80": http.StatusConflict} {
		p := openPriceList(t)
		stale := p.tab("price", typed)
		p.colleagueSets("8", "次")
		p.save(stale, status)
		p.want("8.00", "")
	}
}

func TestFieldsThatBelongTogetherAreNotMixed(t *testing.T) {
	p := openPriceList(t)
	stale := p.tab("price", "3")
	p.colleagueSets("2", "日")
	p.save(stale, http.StatusConflict, "现在是“日”，您填的是“次”")
}

// The first click stores 3 as 3.00, which the second click's form contradicts.
func TestDoubleClickIsNoContest(t *testing.T) {
	p := openPriceList(t)
	form := p.tab("price", "3")
	p.save(form, http.StatusSeeOther)
	p.save(form, http.StatusSeeOther)
	p.want("3.00", "")
}

func TestRefusedFormKeepsItsStamp(t *testing.T) {
	p := openPriceList(t)
	stale := p.tab("name", "", "note", "含皮试液")
	p.colleagueSets("77", "次")
	again := p.save(stale, http.StatusUnprocessableEntity)
	again.Set("name", "青霉素皮试")
	p.save(again, http.StatusSeeOther)
	p.want("77.00", "含皮试液")
}

func TestChangeBetweenMergeAndActionIsNotUndone(t *testing.T) {
	p := openPriceList(t)
	form := p.tab("note", "含皮试液")
	p.beforeAction = func() { p.colleagueSets("77", "次") }
	again := p.save(form, http.StatusConflict, "钱同事 改过", "请核对后再保存一次")
	p.want("77.00", "")
	p.save(again, http.StatusSeeOther)
	p.want("77.00", "含皮试液")
}

func TestRestoredDraftContestsALaterChange(t *testing.T) {
	p := openPriceList(t)
	p.post(screen.DraftPath, p.tab("price", "3"))
	p.colleagueSets("77", "次")
	_, page, _ := p.get(pricePage)
	offer := regexp.MustCompile(`href="(` + pricePage + `\?[^"]+)"`).FindStringSubmatch(page)
	if offer == nil {
		t.Fatalf("the draft is not offered\n%s", page)
	}
	_, page, _ = p.get(html.UnescapeString(offer[1]))
	p.save(filled(t, page, "/do/catalogue.price"), http.StatusConflict, "现在是“77.00”，您填的是“3”")
}

func TestStampGivesNoAccess(t *testing.T) {
	p := openPriceList(t)
	stale := p.tab("price", "3")
	p.colleagueSets("77", "次")
	p.post("/as/"+string(care.Scheduler), nil)
	code, page, _ := p.post("/do/catalogue.price", stale)
	if code != http.StatusForbidden || strings.Contains(page, "77.00") || strings.Contains(page, "钱同事") {
		t.Errorf("status %d\n%s", code, page)
	}
}

func TestKioskFormOfAnEarlierTurnIsRefused(t *testing.T) {
	d := open(t)
	d.post("/enter", nil)
	_, page, _ := d.get("/notebook")
	form := filled(t, page, "/do/notebook.write", "text", "hello")
	d.advance(time.Second)
	d.post("/enter", nil)
	if code, _, _ := d.post("/do/notebook.write", form); code != http.StatusConflict || d.runs.Load() != 0 {
		t.Errorf("status %d after %d runs", code, d.runs.Load())
	}
	_, page, _ = d.get("/notebook")
	form = filled(t, page, "/do/notebook.write", "text", "hello")
	if code, _, _ := d.post("/do/notebook.write", form); code != http.StatusSeeOther {
		t.Errorf("this turn's form: status %d", code)
	}
}
