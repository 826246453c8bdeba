package identity

import (
	"context"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func typedAs(name, phone string) Registration {
	return Registration{Name: name, Sex: "2", Birth: "1952-03-09", Phone: phone, Another: true}
}

func registered(s *caretest.Site, in Registration, consents ...care.ConsentPurpose) care.ID {
	id := s.Do(doctor, "identity.register", in).About.ID
	for _, p := range consents {
		s.Do(doctor, "identity.consent", Agreement{Person: id, Purpose: p, Version: shipped[p].Version})
	}
	return id
}

// whole is a person as services and connectors read them.
func whole(s *caretest.Site, id care.ID) (p care.Person) {
	s.Look(func(r protocol.Reader) (err error) {
		p, err = care.PersonOf(r, id)
		return err
	})
	return p
}

func foundBy(s *caretest.Site, typed string) (names []string) {
	for _, row := range caretest.Show[Found](s, doctor, "identity.find", Search{Q: typed}).Table.Rows {
		names = append(names, row.Cells[0].Text)
	}
	return names
}

func TestPhoneAndConsentsBelongToThePerson(t *testing.T) {
	w, v01, _ := countyWith(t)
	card := SampleCards()[0]
	typed := registered(v01, typedAs(card.Name, "13800138000"), purposes...)
	session := byCard(t, v01, card)
	id := session.Actor.ID
	v01.Do(doctor, "identity.same", Two{id, typed})
	if p := whole(v01, id); p.Phone != "13800138000" || !p.Notices.SMS || !byCard(t, v01, card).Consent {
		t.Errorf("after the link: %+v", p)
	}
	if names := foundBy(v01, card.Name); len(names) != 1 {
		t.Errorf("search lists %v", names)
	}
	v01.Do(session.Actor, "identity.withdraw", Withdrawal{id, care.ConsentNotice})
	w.Settle()
	if whole(w.County(), typed).Notices.SMS || personAt(t, v01, typed).Notices.SMS {
		t.Error("SMS go on after the withdrawal")
	}
	v01.Do(session.Actor, "identity.consent", Agreement{Person: id, Purpose: care.ConsentNotice, Version: shipped[care.ConsentNotice].Version})
	if !whole(v01, typed).Notices.SMS {
		t.Error("a new consent does not start them again")
	}
}

func TestTheDoctorChoosesBetweenTwoNumbers(t *testing.T) {
	w, v01, _ := countyWith(t)
	a, b := registered(v01, typedAs("陆示英", "13800138001")), registered(v01, typedAs("陆示英", "13800138002"))
	pair := Two{a, b}
	page := caretest.Show[ComparePage](v01, doctor, "identity.compare", pair)
	if len(page.Link.Choices) != 1 || page.Link.Choices[0].Name != "keep_phone" {
		t.Fatalf("the page asks %+v", page.Link.Choices)
	}
	v01.Refused("choice-missing", doctor, "identity.same", Link{Two: pair, Compared: true})
	v01.Do(doctor, "identity.same", pair) // as a release stores it
	if twin := caretest.Show[PersonPage](v01, doctor, "identity.person", care.AboutPerson{Person: a}).Twins[0]; !twin.Differs {
		t.Error("the open difference is not shown")
	}
	v01.Do(doctor, "identity.same", Link{Two: pair, KeepPhone: string(b)})
	if got := whole(v01, a).Phone; got != "13800138002" || len(foundBy(v01, "13800138001")) != 0 {
		t.Errorf("the number is %s, or the other still finds her", got)
	}
	v01.Do(doctor, "identity.contact", Contact{Person: a, Phone: "13800138003"})
	w.Settle()
	w.County().Look(func(r protocol.Reader) error {
		notices, err := care.All(r, care.NoticeKind, care.NoticesByPerson.For(a))
		if slices.ContainsFunc(notices, func(f care.Found[care.Notice]) bool { return f.Value.Phone == "13800138001" }) {
			t.Error("a number that was given up is told of the change")
		}
		return err
	})
	v01.Do(doctor, "identity.apart", pair)
	if p, q := whole(v01, a), whole(v01, b); p.Phone != "13800138003" || q.Phone != "13800138002" {
		t.Errorf("after separating: %s and %s", p.Phone, q.Phone)
	}
	list := caretest.Show[SeparationPage](v01, doctor, "identity.separation", pair)
	if len(list.Written.Rows) != 1 || list.Written.Rows[0].Cells[2].Text != "手机号" || !slices.Contains(tasksOf(t, v01), separationReview) {
		t.Errorf("the review lists %+v, with the tasks %v", list.Written.Rows, tasksOf(t, v01))
	}
	v01.Do(doctor, "identity.review-separation", pair)
	w.Settle()
	if got := tasksOf(t, v01); len(got) != 0 {
		t.Errorf("after the review: %v", got)
	}
}

func TestSeparatingLeavesOneTwinDead(t *testing.T) {
	for _, c := range []struct {
		name     string
		released bool // it wrote the death to both records
		answer   int  // whose death the doctor says it was; -1: no answer
		dead     int
	}{{"where it was entered", false, -1, 0}, {"on the wrong twin", false, 1, 1}, {"copied by a release", true, 1, 1}} {
		t.Run(c.name, func(t *testing.T) {
			w, v01, _ := countyWith(t)
			twins := []care.ID{registered(v01, typedAs("陆示英", "")), registered(v01, typedAs("陆示华", ""))}
			in := Separation{Two: Two{twins[1], twins[0]}}
			v01.Do(doctor, "identity.same", in.Two)
			w.Advance(time.Hour)
			v01.Do(doctor, "identity.death", Death{twins[0], "2030-01-06"})
			if whole(v01, twins[1]).Died == "" {
				t.Error("the death does not hold for the linked record")
			}
			if c.released {
				p := personAt(t, v01, twins[1])
				p.Died, p.DeathNoted = "2030-01-06", w.Now()
				v01.Seed(care.ResidentKind.Ref(twins[1]), twins[1], &p)
				v01.Refused("whose-death", doctor, "identity.apart", in)
			}
			if c.answer >= 0 {
				in.Deceased = string(twins[c.answer])
			}
			v01.Do(doctor, "identity.apart", in)
			w.Settle()
			for i, id := range twins {
				if dead := whole(w.County(), id).Died != ""; dead != (i == c.dead) {
					t.Errorf("twin %d is dead: %v", i, dead)
				}
			}
		})
	}
}

func TestTheCountyFindsOnePersonAtTwoStations(t *testing.T) {
	w, v01, v02 := countyWith(t)
	v02.Cut()
	first, second := registered(v01, typedAs("潘示丁", "13800138000")), registered(v02, typedAs("潘示丁", "13800138000"))
	namesake := typedAs("潘示丁", "")
	namesake.Birth = "1952-11-20"
	registered(v02, namesake)
	v02.Restore()
	w.Settle()
	if a, b := tasksOf(t, v01), tasksOf(t, v02); len(a) != 1 || len(b) != 1 {
		t.Fatalf("the stations are asked %v and %v", a, b)
	}
	page := caretest.Show[ComparePage](v02, doctor, "identity.compare", Two{second, first})
	if len(page.Table.Columns) != 3 {
		t.Errorf("the page shows %+v", page.Table)
	}
	w.County().Employ(doctor, "v01")
	w.County().StateReason(doctor, second)
	w.County().Do(doctor, "identity.same", Two{first, second})
	w.Settle()
	acceptAll(w, second)
	if a, b := whole(v02, first), whole(v01, second); a.Home != b.Home || a.Name == "" ||
		slices.Contains(tasksOf(t, w.County()), possibleDuplicate) {
		t.Errorf("after linking: %+v and %+v, tasks %v", a, b, tasksOf(t, w.County()))
	}
	v02.Do(doctor, "identity.apart", Two{second, first})
	w.Settle()
	if a, b := whole(w.County(), first), whole(w.County(), second); a.Home != "v01" || b.Home != "v02" {
		t.Errorf("after separating they live at %s and %s", a.Home, b.Home)
	}
}

func refusedCard(t *testing.T, s *caretest.Site, card Card) {
	t.Helper()
	for range 2 {
		if _, err := ByCard(context.Background(), s.Engine, kiosk, card); code(err) != "see-doctor" {
			t.Fatalf("the card: %v", err)
		}
	}
	if got := tasksOf(t, s); !slices.Equal(got, []string{cardDisputed}) {
		t.Fatalf("the doctor is asked %v", got)
	}
}

func TestASistersCardStopsForTheDoctor(t *testing.T) {
	w, v01, v02 := countyWith(t)
	sisters, own := SampleCards()[0], SampleCards()[5]
	typed := registered(v01, Registration{Name: own.Name, Number: sisters.Number, Phone: "13800138000"})
	refusedCard(t, v01, sisters)
	v01.Refused("number-contradicts", doctor, "identity.edit", Correction{Person: typed, Name: own.Name, Sex: "2", Birth: "1966-08-18"})
	v01.Do(doctor, "identity.check-card", CardFinding{care.AboutPerson{Person: typed}, foundOtherOwner})
	w.Settle()
	sister := byCard(t, v02, sisters).Actor.ID // at a station that never held the record
	if sister == typed || byCard(t, v01, sisters).Actor.ID != sister || whole(v01, typed).Name != own.Name {
		t.Fatalf("the sister got the record %+v", whole(v01, sister))
	}
	right := Correction{Person: typed, Name: own.Name, Sex: "2", Birth: "1952-03-09", Phone: "13800138000", Number: sisters.Number}
	v01.Refused("already-registered", doctor, "identity.edit", right)
	right.Number, right.Birth = own.Number, ""
	v01.Do(doctor, "identity.edit", right)
	w.Settle()
	if p := whole(v01, byCard(t, v01, own).Actor.ID); p.Phone != "13800138000" || p.Birth != "1966-08-18" {
		t.Errorf("her own card opens %+v", p)
	}
	if got := foundBy(v01, own.Number); !slices.Equal(got, []string{own.Name}) {
		t.Errorf("her number finds %v", got)
	}
}

func TestAMistypedNameIsCorrectedFromTheCard(t *testing.T) {
	_, v01, _ := countyWith(t)
	card := SampleCards()[0]
	typed := registered(v01, Registration{Name: "张贵兰", Number: card.Number})
	refusedCard(t, v01, card)
	v01.Do(doctor, "identity.check-card", CardFinding{care.AboutPerson{Person: typed}, foundMistyped})
	if byCard(t, v01, card).Actor.ID != typed || len(tasksOf(t, v01)) != 0 {
		t.Error("the card does not open her record, or the task stays")
	}
}

func TestADeadPersonsCardStopsForTheDoctor(t *testing.T) {
	w, v01, v02 := countyWith(t)
	card := SampleCards()[0]
	id := byCard(t, v01, card).Actor.ID
	v01.Do(doctor, "identity.death", Death{id, "2030-01-07"})
	w.Advance(48 * time.Hour)
	w.Settle()
	refusedCard(t, v01, card)
	v01.Do(doctor, "identity.check-card", CardFinding{care.AboutPerson{Person: id}, foundNoChange})
	w.Settle()
	byCard(t, v02, card) // it has not heard of her
	w.Settle()
	if got := tasksOf(t, v02); !slices.Equal(got, []string{cardDisputed}) {
		t.Fatalf("the other station is asked %v", got)
	}
	v02.Do(doctor, "identity.check-card", CardFinding{care.AboutPerson{Person: id}, foundAlive})
	byCard(t, v02, card)
}

func TestEveryDocumentAndScriptIsFound(t *testing.T) {
	_, v01, _ := countyWith(t)
	for _, c := range []struct{ name, kind, number, typed string }{
		{"甲示例", "02", "990101198506151234", "990101198506151234"}, {"乙示例", "03", "E00000012", "e00000012"},
		{"丙示例", "04", "军字第0000123号", "军字第0000123号"}, {"丁示例", "06", "H00000017", "Ｈ00000017"},
		{"戊示例", "07", "00000028", "00000028"}, {"己示例", "99", "A123456(3)", "A123456（3）"},
		{"黃試强", "", "", "黄试强"}, {"陳試華", "", "", "试华"}, {"刘试东", "", "", "劉試東"},
	} {
		in := typedAs(c.name, "")
		in.Type, in.Number = c.kind, c.number
		registered(v01, in)
		if got := foundBy(v01, c.typed); !slices.Equal(got, []string{c.name}) {
			t.Errorf("%s finds %v", c.typed, got)
		}
	}
}
