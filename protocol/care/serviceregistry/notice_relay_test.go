package serviceregistry_test

import (
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/serviceregistry"
)

// family is a patient with relatives, and a service that sends her any notice.
type family struct {
	*caretest.World
	county *caretest.Site
}

const patientsNumber = "13800138000"

func newFamily(t *testing.T) *family {
	tell := care.Action{Name: "news.tell", Roles: care.Roles(care.System), Purpose: care.ForNotice}
	news := care.Service{Name: "news", Actions: []care.Action{care.Do(tell, func(d *care.Deed, n care.Notice) error {
		return care.Notify(d, n)
	})}}
	f := &family{World: caretest.New(t, append(serviceregistry.Services(), news)...)}
	f.county = f.County()
	f.register("patient", patientsNumber, true)
	return f
}

func (f *family) register(id care.ID, phone string, sms bool) {
	p := care.Person{Name: "样例", Birth: "1960-01-01", Phone: phone, Notices: care.NoticeWishes{SMS: sms}}
	f.county.Register(id, p, care.ConsentBasic, care.ConsentHealth)
}

func (f *family) relate(id care.ID, phone string, rel care.Relation) {
	f.register(id, phone, true)
	rel.Guardian, rel.Ward = id, "patient"
	f.county.Seed(care.RelationRef(id, "patient"), "patient", &rel)
}

func entrusted(errands ...care.Errand) care.Relation { return care.Relation{Errands: errands} }

// tell sends the patient a notice, and returns its ref.
func (f *family) tell(n care.Notice) protocol.Ref {
	n.Person, n.Text = "patient", "您有一份新的检查报告，可以查看了。"
	if n.About.ID == "" {
		n.About = protocol.Ref{Kind: "news", ID: "n1"}
	}
	f.county.Do(care.Machine("news"), "news.tell", n)
	f.Settle()
	return care.NoticeRef(n.About, n.Reason)
}

// relayed returns a relative's notice about one of the patient's; it is zero if there is none.
func (f *family) relayed(relative care.ID, about protocol.Ref) (out care.Notice) {
	f.county.Look(func(r protocol.Reader) error {
		all, err := care.All(r, care.NoticeKind, care.NoticesByPerson.For(relative))
		for _, n := range all {
			if n.Value.About == about {
				out = n.Value
			}
		}
		return err
	})
	return out
}

// residentPages gives the errand of each page that a notice can lead a resident to.
func residentPages() map[string]care.Errand {
	parameter := regexp.MustCompile(`\{[^}]*\}`)
	pages := map[string]care.Errand{}
	for _, s := range serviceregistry.Services() {
		for _, p := range s.Pages {
			for _, v := range s.Views {
				if v.Name == p.View && v.Personal && slices.Contains(v.Roles, care.Resident) {
					pages[parameter.ReplaceAllString(p.Path, "x1")] = v.Errand
				}
			}
		}
	}
	return pages
}

func TestNoticeReachesTheRelativesWhoMayOpenItsPage(t *testing.T) {
	f := newFamily(t)
	all := []care.Errand{care.ErrandBooking, care.ErrandResults, care.ErrandConsult}
	for i, errand := range append(all, care.ErrandWhole) {
		f.relate(care.ID(errand), fmt.Sprint("1390013900", i), entrusted(errand))
	}
	f.relate("expired", "13900139008", care.Relation{Errands: all, Until: f.Now()})
	f.relate("withdrawn", "13900139009", care.Relation{Errands: all, Ended: f.Now()})
	f.relate("outgrown", "13900139007", care.Relation{}) // a child's guardian, and she is grown
	reached := map[care.Errand]int{}
	for path, needed := range residentPages() {
		notice := f.tell(care.Notice{Path: path, Reason: "page" + strings.ReplaceAll(path, "/", "-")})
		if got := f.relayed(care.ID(care.ErrandWhole), notice); !got.SMS || strings.Contains(got.Text, "报告") {
			t.Errorf("%s: the guardian gets %+v", path, got)
		}
		isFee := strings.HasPrefix(path, billing.OrderPath(""))
		for _, errand := range all {
			want := !isFee && (needed == errand || needed == care.ErrandAny)
			got := f.relayed(care.ID(errand), notice)
			if got.SMS != want || (got.Person != "") != want {
				t.Errorf("%s needs %q, and the delegate for %s gets %+v", path, needed, errand, got)
			}
			if want {
				reached[errand]++
			}
		}
		for _, former := range []care.ID{"expired", "withdrawn", "outgrown"} {
			if got := f.relayed(former, notice); got.Person != "" {
				t.Errorf("%s: %s gets %+v", path, former, got)
			}
		}
	}
	if len(reached) != len(all) {
		t.Errorf("pages by errand: %v", reached)
	}
}

func TestDelegateListsOnlyNoticesOfTheirErrands(t *testing.T) {
	f := newFamily(t)
	f.relate("booker", "13900139000", entrusted(care.ErrandBooking))
	f.relate("reader", "13900139001", entrusted(care.ErrandResults))
	f.tell(care.Notice{Path: "/report", Reason: "ready"})
	for id, want := range map[care.ID]int{"booker": 0, "reader": 1} {
		who := care.Actor{ID: id, Role: care.Resident, Method: care.ByCard, Assurance: 2}
		list := fmt.Sprintf("%+v", caretest.Show[any](f.county, who, "appointment.notices", nil))
		if strings.Count(list, "检查报告") != want || strings.Contains(list, "您的家人") {
			t.Errorf("%s lists %s", id, list)
		}
	}
}

func TestProtectedRecordIsRelayedToGuardiansOnly(t *testing.T) {
	f := newFamily(t)
	f.relate("guardian", "13900139000", entrusted(care.ErrandWhole))
	f.relate("delegate", "13900139001", entrusted(care.ErrandResults))
	for id, medicine := range map[care.ID]string{"plain": "氨氯地平片", "protected": "依非韦伦片"} {
		ref := protocol.Ref{Kind: "prescription", ID: id}
		f.county.Seed(ref, "patient", map[string]any{"person": "patient", "lines": []any{map[string]string{"name": medicine}}})
		for _, about := range []protocol.Ref{ref, {Kind: "drug-shipment", ID: "parcel-" + id}} {
			notice := f.tell(care.Notice{About: about, Reason: "ready", Path: "/prescription/read/" + string(id)})
			if !f.relayed("guardian", notice).SMS {
				t.Errorf("%s: the guardian is not told", about)
			}
			if told := f.relayed("delegate", notice).Person != ""; told != (id == "plain") {
				t.Errorf("%s: the delegate is told: %v", about, told)
			}
		}
	}
}

func TestRelayedSMSFollowsNumberWishAndQuota(t *testing.T) {
	f := newFamily(t)
	for id, phone := range map[care.ID]string{"shares": patientsNumber, "father": "13900139000", "mother": "13900139000"} {
		f.relate(id, phone, entrusted(care.ErrandWhole))
	}
	f.relate("muted", "13900139001", entrusted(care.ErrandWhole))
	f.register("muted", "13900139001", false)
	notice := f.tell(care.Notice{Reason: "first"})
	for _, id := range []care.ID{"shares", "muted"} {
		if got := f.relayed(id, notice); got.Person != id || got.SMS {
			t.Errorf("%s gets %+v, want a notice without SMS", id, got)
		}
	}
	if f.relayed("father", notice).SMS == f.relayed("mother", notice).SMS {
		t.Error("want one SMS for the parents' number")
	}

	f.relate("aunt", "13900139002", entrusted(care.ErrandWhole))
	sent := 0
	for i := range 22 {
		if f.relayed("aunt", f.tell(care.Notice{Reason: fmt.Sprint("routine", i), Routine: true})).SMS {
			sent++
		}
	}
	if sent != 20 {
		t.Errorf("%d routine SMS in a day, want 20", sent)
	}
}

func TestCodesAndNoticesWithoutErrandAreNotRelayed(t *testing.T) {
	f := newFamily(t)
	f.relate("guardian", "13900139000", entrusted(care.ErrandWhole))
	code := f.tell(care.Notice{Reason: "code", Until: f.Now().Add(5 * time.Minute)})
	stored := protocol.Ref{Kind: care.KindNotice, ID: "r1.ready"}
	f.county.Seed(stored, "patient", map[string]any{
		"person": "patient", "about": protocol.Ref{Kind: "report", ID: "r1"}, "reason": "ready", "path": "/report", "at": f.Now(),
	})
	f.Settle()
	for _, notice := range []protocol.Ref{code, stored} {
		if got := f.relayed("guardian", notice); got.Person != "" {
			t.Errorf("%s is relayed: %+v", notice, got)
		}
	}
}

func TestRelayedNoticeLapsesWithTheDelegation(t *testing.T) {
	f := newFamily(t)
	f.relate("delegate", "13900139000", care.Relation{Errands: []care.Errand{care.ErrandResults}, Until: f.Now().Add(time.Hour)})
	n := f.relayed("delegate", f.tell(care.Notice{Path: "/report", Reason: "ready"}))
	for _, want := range []bool{false, true} {
		f.county.Look(func(r protocol.Reader) error {
			lapsed, err := n.RightLapsed(r)
			if lapsed != want || !n.SMS {
				t.Errorf("lapsed: %v, want %v, of %+v", lapsed, want, n)
			}
			return err
		})
		f.Advance(time.Hour)
	}
}

// Only ui/sms-offer knows whether a message can be sent, so no other text of a page may promise one.
func TestNoPagePromisesAMessageByItself(t *testing.T) {
	promise := regexp.MustCompile(`(会|再)通知您`)
	for _, s := range serviceregistry.Services() {
		if s.Screens == nil {
			continue
		}
		err := fs.WalkDir(s.Screens, ".", func(name string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() {
				return err
			}
			text, err := fs.ReadFile(s.Screens, name)
			if promise.Match(text) {
				t.Errorf("%s: %s promises a message: say where to look, and draw ui/sms-offer", s.Name, name)
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}
