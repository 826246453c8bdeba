package identity

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

const ownNumber, otherNumber = "13800138000", "13900139000"

var outsideDoctor = protocol.Actor{ID: "vd02", Role: care.Doctor, Method: care.ByPassword, Assurance: 2, Terminal: "v02-desk"}

// reachable is a resident of v01 with a number and the consent to SMS, who has also visited v02.
func reachable(t *testing.T) (w *caretest.World, v01, v02 *caretest.Site, who protocol.Actor) {
	w, v01, v02 = countyWith(t)
	who = byCard(t, v01, SampleCards()[2]).Actor
	v01.Do(doctor, "identity.contact", Contact{Person: who.ID, Phone: ownNumber, Keep: true})
	for _, purpose := range []care.ConsentPurpose{care.ConsentBasic, care.ConsentHealth, care.ConsentNotice} {
		v01.Do(who, "identity.consent", Agreement{Person: who.ID, Purpose: purpose, Version: shipped[purpose].Version})
	}
	w.Settle()
	v02.Do(outsideDoctor, "identity.lookup", LookupInput{Number: SampleCards()[2].Number, Why: "来本站看病", Agreed: true})
	w.Settle()
	w.Advance(time.Hour)
	return w, v01, v02, who
}

// announced gives the texts that were addressed to each number.
func announced(s *caretest.Site, person care.ID) map[string][]string {
	out := map[string][]string{}
	s.Look(func(r protocol.Reader) error {
		all, err := care.All(r, care.NoticeKind, care.NoticesByPerson.For(person))
		for _, n := range all {
			if strings.HasPrefix(n.Value.Reason, "changed-") {
				out[n.Value.Phone] = append(out[n.Value.Phone], n.Value.Text)
			}
		}
		return err
	})
	return out
}

func toCheck(s *caretest.Site, person care.ID) (out []care.Found[care.Task]) {
	s.Look(func(r protocol.Reader) (err error) {
		out, err = care.All(r, care.TaskKind, care.TasksByPerson.Where(string(person), "open"))
		return err
	})
	return slices.DeleteFunc(out, func(f care.Found[care.Task]) bool { return f.Value.Reason != outsideChange })
}

func TestOutsideChangesAreAnnounced(t *testing.T) {
	w, v01, v02, who := reachable(t)
	v02.Do(outsideDoctor, "identity.withdraw", Withdrawal{Person: who.ID, Purpose: care.ConsentNotice})
	v02.Do(outsideDoctor, "identity.contact", Contact{Person: who.ID, Phone: otherNumber, Keep: true})
	w.Advance(time.Minute)
	v02.Do(outsideDoctor, "identity.entrust", Entrusting{Person: who.ID, Number: SampleCards()[1].Number, Relation: "97",
		Errands: []string{string(care.ErrandWhole)}, Lasts: "year", Basis: "court"})
	v02.Do(outsideDoctor, "identity.move", Move{Person: who.ID, Home: "v02"})
	for _, purpose := range []care.ConsentPurpose{care.ConsentHealth, care.ConsentBasic} { // it must not hide the tasks
		v02.Do(outsideDoctor, "identity.withdraw", Withdrawal{Person: who.ID, Purpose: purpose})
	}
	w.Settle()

	told := announced(w.County(), who.ID)
	if len(told) != 1 || !slices.Equal(told[ownNumber], []string{announcementTexts[changeProposed]}) {
		t.Errorf("told %q, want her own number once", told)
	}
	expectUndecided(t, v01, who.ID, "home", "phone", "relation")
	tasks := toCheck(v01, who.ID)
	if len(tasks) != 1 {
		t.Fatalf("the home station has %d tasks, want 1", len(tasks))
	}
	for _, task := range tasks {
		in := changeInput{task.Ref.ID}
		v02.Refused("no-such-task", outsideDoctor, "identity.review-change", in)
		if page := caretest.Show[ChangePage](v01, doctor, "identity.change", in); page.Form.Note.Title != task.Value.Words {
			t.Errorf("the page says %+v", page.Form.Note)
		}
		v01.Refused("changes-differ", doctor, "identity.review-change", in)
		decideAt(v01, doctor, who.ID)
	}
	if left := toCheck(v01, who.ID); len(left) != 0 {
		t.Errorf("%d tasks stay open", len(left))
	}
}

func TestHomeStationsChangeIsToldToTheOldNumberOnly(t *testing.T) {
	w, v01, _, who := reachable(t)
	v01.Do(doctor, "identity.contact", Contact{Person: who.ID, Phone: otherNumber, Keep: true})
	w.Settle()
	if told := announced(w.County(), who.ID); !slices.Equal(slices.Collect(maps.Keys(told)), []string{ownNumber}) {
		t.Errorf("told %v", told)
	}
	if tasks := toCheck(v01, who.ID); len(tasks) != 0 {
		t.Errorf("%d tasks for the station's own change", len(tasks))
	}
}

func TestResidentsOwnWithdrawalStopsAnnouncementsBySMS(t *testing.T) {
	w, v01, v02, who := reachable(t)
	v01.Do(who, "identity.withdraw", Withdrawal{Person: who.ID, Purpose: care.ConsentNotice})
	w.Settle()
	v02.Do(outsideDoctor, "identity.contact", Contact{Person: who.ID, Phone: otherNumber, Keep: true})
	w.Settle()
	if told := announced(w.County(), who.ID); len(told) != 1 || len(told[""]) != 1 {
		t.Errorf("told %v, want one notice without a number", told)
	}
	if tasks := toCheck(v01, who.ID); len(tasks) != 1 {
		t.Errorf("%d tasks, want 1", len(tasks))
	}
}

// A station of an earlier release writes the resident alone.
func TestCountyEndsSessionsForAnOlderStation(t *testing.T) {
	for action, change := range map[protocol.ActionName]func(*care.Person){
		"identity.edit":  func(p *care.Person) { p.Phone = otherNumber },
		"identity.death": func(p *care.Person) { p.Died = "2030-01-01" },
	} {
		w, v01, _, who := reachable(t)
		w.County().Look(func(r protocol.Reader) (err error) {
			who.Under, err = care.WayInNow(r, who.ID)
			return err
		})
		caretest.Show[Me](w.County(), who, "identity.mine", nil)
		p := personAt(t, v01, who.ID)
		change(&p)
		order := protocol.Order{Actor: doctor, Action: action, Purpose: care.ForIdentity}
		_, err := v01.Model.Do(t.Context(), order, func(tx protocol.Tx) error {
			_, err := care.Write(tx, care.ResidentKind, protocol.Draft{Ref: care.ResidentKind.Ref(who.ID), Subject: who.ID}, &p)
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
		w.Settle()
		w.County().ShowRefused("signed-out", who, "identity.mine", nil)
	}
}

func TestReopenedAccountRefusesEarlierSessions(t *testing.T) {
	w, _, _ := countyWith(t)
	county := w.County()
	var login string
	county.Look(func(r protocol.Reader) error {
		s, _, err := care.Read(r, care.StaffKind, doctor.ID)
		login = s.Login
		return err
	})
	s, err := ByPassword(t.Context(), county.Engine, "portal", login, firstWord(doctor.ID), "")
	if err != nil {
		t.Fatal(err)
	}
	caretest.Show[any](county, s.Actor, "identity.password-form", nil)
	county.Do(guard, "identity.suspend-staff", Suspension{ID: doctor.ID, Suspend: true, Reason: "密码泄露"})
	county.Do(guard, "identity.suspend-staff", Suspension{ID: doctor.ID, Reason: "已经查清"})
	county.ShowRefused("signed-out", s.Actor, "identity.password-form", nil)
}

func TestResidenceFieldsAreBounded(t *testing.T) {
	_, v01, _ := countyWith(t)
	who := byCard(t, v01, SampleCards()[2]).Actor
	p, long := personAt(t, v01, who.ID), strings.Repeat("村", maxAddress+1)
	for _, c := range []struct {
		action protocol.ActionName
		in     any
	}{
		{"identity.contact", Contact{Person: who.ID, Address: long}},
		{"identity.move", Move{Person: who.ID, Home: "v02", Address: long}},
		{"identity.edit", Correction{Person: who.ID, Name: p.Name, Sex: p.Sex, Birth: p.Birth, Address: long}},
		{"identity.edit", Correction{Person: who.ID, Name: p.Name, Sex: p.Sex, Birth: p.Birth, Group: long}},
		{"identity.register", Registration{Name: "钱无卡", Sex: "1", Birth: "1950", Household: long}},
	} {
		v01.Refused("too-long", doctor, c.action, c.in)
	}
	v01.Do(doctor, "identity.contact", Contact{Person: who.ID, Address: strings.Repeat("村", maxAddress)})
}

func TestAPINOfAResidentWithoutAHomeGoesToSupervisors(t *testing.T) {
	w, _, v02, who := reachable(t)
	var p care.Person
	w.County().Look(func(r protocol.Reader) (err error) {
		p, _, err = care.StoredPerson(r, who.ID)
		return err
	})
	p.Home = ""
	w.County().Seed(care.ResidentKind.Ref(who.ID), who.ID, &p)
	w.Settle()
	v02.Do(outsideDoctor, "identity.vouch", Vouching{who.ID, kiosk})
	vouched, err := ByDoctor(t.Context(), v02.Engine, kiosk)
	if err != nil {
		t.Fatal(err)
	}
	v02.Do(vouched.Actor, "identity.set-pin", NewPIN{Person: who.ID, Secret: secret("739164")})
	w.Settle()
	if tasks := toCheck(w.County(), who.ID); len(tasks) != 1 || tasks[0].Value.For != care.Supervisor {
		t.Errorf("tasks: %+v", tasks)
	}
	if told := announced(w.County(), who.ID); len(told[ownNumber]) != 1 {
		t.Errorf("told %v, want her own number", told)
	}
}

func TestStationsChangeOfAResidentWithoutAHomeGoesToSupervisors(t *testing.T) {
	w, _, v02, who := reachable(t)
	var p care.Person
	w.County().Look(func(r protocol.Reader) (err error) {
		p, _, err = care.StoredPerson(r, who.ID)
		return err
	})
	p.Home = ""
	w.County().Seed(care.ResidentKind.Ref(who.ID), who.ID, &p)
	w.Settle()
	v02.Do(outsideDoctor, "identity.contact", Contact{Person: who.ID, Phone: otherNumber, Keep: true})
	v02.Do(outsideDoctor, "identity.entrust", Entrusting{Person: who.ID, Number: SampleCards()[1].Number, Relation: "97",
		Errands: []string{string(care.ErrandWhole)}, Lasts: "year", Basis: "court"})
	w.Settle()
	tasks := toCheck(w.County(), who.ID)
	if len(tasks) != 2 {
		t.Fatalf("%d tasks, want one for the number and one for the guardian", len(tasks))
	}
	reviewer := caretest.Staff("q1", care.Supervisor)
	for _, task := range tasks {
		in := changeInput{task.Ref.ID}
		w.County().Refused("no-such-task", outsideDoctor, "identity.review-change", in)
		if page := caretest.Show[ChangePage](w.County(), reviewer, "identity.change", in); page.Form.Note.Title != task.Value.Words {
			t.Errorf("the page says %+v", page.Form.Note)
		}
		w.County().Do(reviewer, "identity.review-change", in)
	}
	if left := toCheck(w.County(), who.ID); len(left) != 0 {
		t.Errorf("%d tasks stay open", len(left))
	}
	if told := announced(w.County(), who.ID); len(told[ownNumber]) == 0 {
		t.Errorf("told %v, want her own number", told)
	}
}
