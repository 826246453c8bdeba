package identity

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

var movingCard = Card{Name: "岑示甲", Number: "11010519491231002X", Address: "示范县老屋村1号"}

func dayFrom(w *caretest.World, days int) string {
	return w.Now().In(care.Zone).AddDate(0, 0, days).Format(time.DateOnly)
}

func readAt[T any](s *caretest.Site, ref protocol.Ref) (out T) {
	s.Look(func(r protocol.Reader) (err error) {
		out, err = care.ReadOrNone(r, care.As[T](ref.Kind), ref.ID)
		return err
	})
	return out
}

// runAs calls kit functions the way another service's action would.
func runAs(t *testing.T, s *caretest.Site, who care.Actor, run func(*care.Deed) error) {
	t.Helper()
	order := protocol.Order{Actor: who, Action: "test.run", Purpose: care.ForCare}
	_, err := s.Model.Do(t.Context(), order, func(tx protocol.Tx) error { return run(care.NewDeed(tx, who)) })
	if err != nil {
		t.Fatal(err)
	}
}

// knownAtBoth registers a woman of v01 whom v02 knows as a visitor.
func knownAtBoth(t *testing.T) (w *caretest.World, v01, v02 *caretest.Site, id care.ID) {
	w, v01, v02 = countyWith(t)
	for _, s := range []*caretest.Site{v01, v02} {
		id = s.Do(doctor, "identity.register", Registration{Name: movingCard.Name, Number: movingCard.Number}).About.ID
		w.Settle()
		w.Advance(time.Hour)
	}
	return w, v01, v02, id
}

func TestDeathStopsNoticesUntilItIsRetracted(t *testing.T) {
	w, v01, v02, id := knownAtBoth(t)
	notified := func() bool {
		n := care.Notice{Person: id, About: care.ResidentKind.Ref(id), Reason: "test"}
		runAs(t, v02, setup, func(d *care.Deed) error { return care.Notify(d, n) })
		return readAt[care.Notice](v02, care.NoticeRef(n.About, n.Reason)).Person == id
	}
	v01.Refused("not-deceased", doctor, "identity.retract-death", care.AboutPerson{Person: id})
	for _, date := range []string{"", "1940-01-01", dayFrom(w, 1)} {
		v01.Refused("death-date", doctor, "identity.death", Death{id, date})
	}
	// Each step meets a later, unrelated edit from the other station.
	v01.Do(doctor, "identity.death", Death{id, dayFrom(w, -1)})
	w.Advance(time.Minute)
	v02.Do(doctor, "identity.contact", Contact{Person: id, Phone: "13800138001"})
	w.Settle()
	if notified() {
		t.Fatal("the deceased got a notice")
	}
	v01.Do(doctor, "identity.retract-death", care.AboutPerson{Person: id})
	w.Advance(time.Minute)
	v02.Do(doctor, "identity.advice", Advising{id, true})
	w.Settle()
	if p := personAt(t, v02, id); p.Died != "" || !p.Notices.Plain || !notified() {
		t.Errorf("after the retraction: %+v", p)
	}
}

func TestMoveTransfersRecordAndOpenTasks(t *testing.T) {
	for _, at := range []string{"old station", "new station", "new station before its first sync"} {
		w, v01, v02 := countyWith(t)
		in := Registration{Name: movingCard.Name, Number: movingCard.Number}
		id, site := v01.Do(doctor, "identity.register", in).About.ID, v01
		w.Settle()
		w.Advance(time.Hour)
		if at != "old station" {
			site = v02
			v02.Do(doctor, "identity.register", in)
		}
		if at == "new station" {
			w.Settle()
		}
		task := protocol.Ref{Kind: care.KindTask, ID: "critical"}
		w.County().Seed(task, id, &care.Task{For: care.Doctor, Site: "v01", Person: id, State: "open", Now: true})
		site.Refused("no-such-station", doctor, "identity.move", Move{Person: id, Home: "v99"})
		site.Do(doctor, "identity.move", Move{Person: id, Home: "v02"})
		w.Settle()
		if site == v02 {
			decideAt(v01, doctor, id, "home")
			w.Settle()
		}
		if personAt(t, v01, id).Home != "v02" || readAt[care.Task](v02, task).Site != "v02" {
			t.Errorf("%s: the person or their task stays at v01", at)
		}
		if !readAt[care.Task](v01, task).ListedAt("v01") {
			t.Errorf("%s: the urgent task left v01, although nobody has taken it at v02", at)
		}
		was, now := readAt[protocol.Follow](v01, care.FollowRef("v01", id)), readAt[protocol.Follow](v02, care.FollowRef("v02", id))
		if was.Until.IsZero() || !now.Until.IsZero() {
			t.Errorf("%s: v01 keeps the record until %v, v02 until %v", at, was.Until, now.Until)
		}
	}
}

func TestCardKeepsThePresentAddress(t *testing.T) {
	w, v01, v02 := countyWith(t)
	in := Registration{Name: movingCard.Name, Number: movingCard.Number, Address: "示范县新村8号"}
	id := v01.Do(doctor, "identity.register", in).About.ID
	for _, s := range []*caretest.Site{v02, v01} {
		w.Advance(time.Hour)
		byCard(t, s, movingCard)
		w.Settle()
		if p := personAt(t, v01, id); p.Address != in.Address || p.CardAddress != movingCard.Address {
			t.Errorf("lives at %q, card says %q", p.Address, p.CardAddress)
		}
	}
}

func TestPregnancyEndsOnlyByDateOrAnInformedClinician(t *testing.T) {
	w, v01, _ := countyWith(t)
	id := v01.Do(doctor, "identity.register", Registration{Name: "岑示乙", Sex: "2", Birth: "2000-01-02"}).About.ID
	expect := func(want chart.PregnancyStatus) {
		t.Helper()
		w.Settle()
		v01.Look(func(r protocol.Reader) error {
			got, err := chart.PregnancyOf(r, id)
			if got.Status != want {
				t.Errorf("on %s: %q, want %q", dayFrom(w, 0), got.Status, want)
			}
			return err
		})
	}
	expect(chart.PregnancyUnknown)
	v01.Refused("pregnancy-status", doctor, "identity.pregnancy", PregnancyInput{Person: id})
	v01.Refused("pregnancy-until", doctor, "identity.pregnancy", PregnancyInput{id, "pregnant", dayFrom(w, 400)})
	v01.Do(doctor, "identity.pregnancy", PregnancyInput{id, "pregnant", dayFrom(w, 60)})
	w.Advance(time.Minute)
	w.County().Do(doctor, "identity.pregnancy", PregnancyInput{id, "no", ""}) // has not heard of it
	runAs(t, v01, caretest.Resident(id), func(d *care.Deed) error { return chart.RecordPregnancy(d, id, chart.PregnancyNo, "") })
	expect(chart.PregnancyYes)
	page := caretest.Show[PersonPage](v01, caretest.Staff("s9", care.Scheduler), "identity.person", care.AboutPerson{Person: id})
	for _, row := range append(page.Registration.Facts.Rows, page.Pregnancy.Rows...) {
		if row.Key == "孕产状态" {
			t.Error("a scheduler sees the pregnancy")
		}
	}
	w.Advance(60 * 24 * time.Hour)
	expect(chart.PregnancyYes)
	w.Advance(24 * time.Hour)
	expect(chart.PregnancyUnknown)
	v01.Do(doctor, "identity.pregnancy", PregnancyInput{id, "pregnant", ""})
	v01.Do(doctor, "identity.pregnancy", PregnancyInput{id, "no", ""})
	expect(chart.PregnancyNo)
}

func TestEstimatedBirthIsKeptAndMeetsTheCard(t *testing.T) {
	w, v01, _ := countyWith(t)
	year := dayFrom(w, 0)[:4]
	for text, want := range map[string]string{"１９４４": "1944", "1941年3月": "1941-03", "1958年3月2日": "1958-03-02", year: year} {
		id := v01.Do(doctor, "identity.register", Registration{Name: "莫示婆", Sex: "2", Birth: text}).About.ID
		v01.Do(doctor, "identity.edit", Correction{Person: id, Name: "莫示婆", Sex: "2", Birth: want})
		if p := personAt(t, v01, id); p.KnownBirth() != want || p.Age(w.Now()) < 0 {
			t.Errorf("%s is kept as %s (%s)", text, p.KnownBirth(), p.Birth)
		}
	}
	in := Registration{Name: movingCard.Name, Sex: "2", Birth: "1950"}
	v01.Do(doctor, "identity.register", in)
	in.Number = movingCard.Number
	v01.Refused("number-contradicts", doctor, "identity.register", in)
	id := byCard(t, v01, movingCard).Actor.ID
	if page := caretest.Show[PersonPage](v01, doctor, "identity.person", care.AboutPerson{Person: id}); len(page.Twins) != 1 {
		t.Errorf("offered: %+v", page.Twins)
	}
}

func TestNearDuplicatesAreOffered(t *testing.T) {
	_, v01, _ := countyWith(t)
	woman := func(name, birth, household string) Registration {
		return Registration{Name: name, Sex: "2", Birth: birth, Household: household}
	}
	v01.Do(doctor, "identity.register", woman("黄示英", "1950-04-05", "12"))
	for _, in := range []Registration{
		woman("黄示瑛", "1950-04-05", "12"), woman("黄示英", "1950-05-21", ""), woman("黃示英", "1950-04-05", ""),
		woman("王示英", "1950", "１２"), woman("黄示英", "1949", ""), woman("黄阿婆", "1950-04-05", "12"),
	} {
		v01.Refused("same-person", doctor, "identity.register", in)
		if page := caretest.Show[RegisterPage](v01, doctor, "identity.register-form", in); len(page.Alike.Rows) != 1 {
			t.Errorf("%+v: offered %+v", in, page.Alike.Rows)
		}
	}
	v01.Do(doctor, "identity.register", woman("黄示兰", "1952-01-09", "12")) // her sister
	v01.Do(doctor, "identity.register", woman("黄示英", "1988-02-03", "40"))
	imported := woman("黄示瑛", "1950-04-05", "12")
	imported.Listed = true
	id := v01.Do(doctor, "identity.register", imported).About.ID
	if readAt[care.Task](v01, protocol.Ref{Kind: care.KindTask, ID: twinTask("v01", id)}).State != "open" {
		t.Error("nobody reviews an imported near-duplicate")
	}
}

func TestSearchIgnoresWidthAndFindsPartsOfNames(t *testing.T) {
	w, v01, _ := countyWith(t)
	in := Registration{Name: "买买提·艾力", Number: movingCard.Number, Household: "００１２", Phone: "+86 13800131028"}
	id := v01.Do(doctor, "identity.register", in).About.ID
	v01.Register("older", care.Person{Name: "阿依·古丽", Household: "００３４", Registered: w.Now()})
	for typed, want := range map[string]care.ID{
		"１０２８": id, "艾力": id, "aili": id, "0012": id, "００１２": id, "００２ｘ": id, "买买提.艾力": id,
		"古丽": "older", "0034": "older",
	} {
		v01.Look(func(r protocol.Reader) error {
			found, _, err := find(r, Search{Q: typed})
			if len(found) != 1 || found[0].Ref.ID != want {
				t.Errorf("%s finds %d people", typed, len(found))
			}
			return err
		})
	}
}

func TestConsentTurnsMessagesOnInEitherOrder(t *testing.T) {
	for _, steps := range [][]string{
		{"consent", "phone"}, {"phone", "consent"}, {"phone", "consent", "off", "remove", "phone"}, {"phone"},
	} {
		_, v01, _ := countyWith(t)
		id := byCard(t, v01, movingCard).Actor.ID
		for _, step := range steps {
			switch step {
			case "consent":
				version := readAt[ConsentForm](v01, formRef(care.ConsentNotice)).Version
				v01.Do(doctor, "identity.consent", Agreement{Person: id, Purpose: care.ConsentNotice, Version: version})
			case "phone":
				v01.Do(doctor, "identity.contact", Contact{Person: id, Phone: "13800138001"})
			case "remove":
				v01.Do(doctor, "identity.contact", Contact{Person: id})
			case "off":
				v01.Do(doctor, "identity.wishes", Wishes{Person: id})
			}
		}
		want := slices.Contains(steps, "consent") && !slices.Contains(steps, "off")
		if got := personAt(t, v01, id).Notices.SMS; got != want {
			t.Errorf("%v: SMS is %v", steps, got)
		}
	}
}
