package hospital

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	people "xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/host/web/webtest"
)

func (l *link) updates() []people.UpdateReview {
	who := care.AboutPerson{Person: l.county.person}
	return caretest.Show[people.HospitalUpdatesPage](l.station, villageDoctor, "identity.hospital-updates", who).Updates
}

func (l *link) details() string {
	p := stored[care.Person](l.station, care.ResidentKind.Ref(l.county.person))
	return fmt.Sprint(p.Phone, "/", p.Address, "/", p.Died, "/", stored[care.Same](l.station, care.SameKind.Ref("p2")).On)
}

func TestADTChangesNothingUntilADoctorDecides(t *testing.T) {
	l := newLink(t)
	l.send("AA", l.example("ADT^A08"), l.example("ADT^A08", "|30|", "|39|"), l.example("ADT^A40"), l.example("ADT^A03"))
	l.is("before the review", l.details(), "///false")
	l.is("updates", len(l.updates()), 3)
	l.station.Cut()
	press := func(b *screen.Button) {
		input := map[string]string{}
		for _, f := range b.Fields {
			input[f.Name] = f.Value
		}
		delete(input, "next")
		l.station.Do(villageDoctor, protocol.ActionName(b.Action[len("/do/"):]), input)
	}
	for _, u := range l.updates() {
		l.station.Refused("no-update", villageDoctor, "identity.close-hospital-update",
			people.UpdateDecision{AboutPerson: care.AboutPerson{Person: "p2"}, Update: care.ID(u.Done.Fields[0].Value)})
	}
	for len(l.updates()) > 0 {
		u := l.updates()[0]
		for _, row := range u.Rows {
			press(row.Action)
		}
		press(&u.Done)
	}
	l.is("after it", l.details(), "13800138001/示范县新村8号/2030-01-06/true")
}

func TestADTThatOpensNoReview(t *testing.T) {
	l := newLink(t)
	l.send("AA", l.example("ADT^A08", wang, zhang), l.example("ADT^A08", "A08", "A04"), l.example("ADT^A08", "A08", "A20"),
		l.example("ADT^A08", "新村8号^^示范县", `""`, "13800138001", "", "王样例", "王^样例"))
	l.send("AE", l.example("ADT^A03", "|Y", "|N"), l.example("ADT^A03", "|Y", "|是"), l.example("ADT^A03", "203001060415", "昨天"),
		l.example("ADT^A03", wang, wang[:17]+"0"), l.example("ADT^A03", "^NI", "^NI~p2^^^XY^PI"), l.example("ADT^A40", "MRG", "ZRG"))
	l.is("updates", len(l.updates()), 0)
}

func TestDeathUnderAnotherNameIsNotRecordedInOneStep(t *testing.T) {
	l := newLink(t)
	l.send("AA", l.example("ADT^A03", "王样例", "李别人"))
	u := l.updates()[0]
	l.is("warning", u.OtherName, true)
	l.is("action", u.Rows[1].Action.Action, "")
}

func TestHospitalUpdatesInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	l := newLink(t)
	l.send("AA", l.example("ADT^A08"), l.example("ADT^A40"), l.example("ADT^A03"))
	l.station.Cut()
	page := l.serveService(people.Service(), care.Desk, villageDoctor) + "/identity/person/" + string(l.county.person) + "/hospital"
	tab := webtest.Browser(t, 1366, 900)
	for lang, want := range map[screen.Lang]string{screen.Chinese: "已死亡", screen.English: "Use the hospital's value"} {
		webtest.Open(t, tab, fmt.Sprint(page, "?lang=", lang))
		l.reads(webtest.Eval[string](t, tab, "document.body.innerText"), want)
		webtest.Clean(t, tab)
		if dir := os.Getenv("SHOTS"); dir != "" {
			webtest.Shot(t, tab, filepath.Join(dir, fmt.Sprintf("hospital-updates-%s.png", lang)))
		}
	}
	for _, action := range []string{"adopt-hospital-update", "same", "death"} {
		landed := webtest.Eval[string](t, tab, `(f => fetch(f.action, {method: "POST", body: new URLSearchParams(new FormData(f))}))(
			document.querySelector('form[action$="identity.`+action+`"]')).then(r => r.status + " " + r.url)`)
		l.reads(landed, "200 "+page)
	}
	l.is("record", l.details(), "13800138001//2030-01-06/true")
}

func TestNewADTEventWithReviewedContentIsReviewedAgain(t *testing.T) {
	l := newLink(t)
	send := func(id, hour string) int {
		l.send("AA", l.example("ADT^A03", "|32|", "|"+id+"|", "EVN||2030010709", "EVN||20300107"+hour))
		return len(l.updates())
	}
	send("41", "06")
	l.is("a new event during the review", send("42", "07"), 1)
	l.station.Do(villageDoctor, "identity.close-hospital-update",
		map[string]any{"person": l.county.person, "update": l.updates()[0].Done.Fields[0].Value})
	l.is("the reviewed event, resent", send("43", "06"), 0)
	l.is("a new event after the review", send("44", "08"), 1)
}
