package identity

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

var countyReviewer = caretest.Staff("reviewer", care.Supervisor)

func undecidedAt(s *caretest.Site, person care.ID) (out []care.Found[care.IdentityChange]) {
	s.Look(func(r protocol.Reader) (err error) {
		out, err = undecidedChanges(r, person)
		return err
	})
	return out
}

func expectUndecided(t *testing.T, s *caretest.Site, person care.ID, want ...string) {
	t.Helper()
	var got []string
	for _, f := range undecidedAt(s, person) {
		got = append(got, f.Value.Detail)
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		t.Fatalf("undecided: %v, want %v", got, want)
	}
}

func reviewOf(s *caretest.Site, person care.ID, accepted ...string) (in ChangeReview) {
	for _, f := range undecidedAt(s, person) {
		in.Task, in.Shown = f.Value.Task, append(in.Shown, string(f.Ref.ID))
		if slices.Contains(accepted, f.Value.Detail) {
			in.Accept = append(in.Accept, string(f.Ref.ID))
		}
	}
	return in
}

func decideAt(s *caretest.Site, who care.Actor, person care.ID, accepted ...string) {
	s.Do(who, "identity.review-change", reviewOf(s, person, accepted...))
}

func acceptAll(w *caretest.World, person care.ID) {
	in := reviewOf(w.County(), person)
	in.Accept = in.Shown
	w.County().Do(countyReviewer, "identity.review-change", in)
	w.Settle()
}

func byNumber(phone, address string) Registration {
	return Registration{Name: movingCard.Name, Number: movingCard.Number, Phone: phone, Address: address}
}

// atHome is a resident of v01 whom v02 has never seen.
func atHome(t *testing.T) (w *caretest.World, v01, v02 *caretest.Site, id care.ID) {
	w, v01, v02 = countyWith(t)
	id = registered(v01, byNumber(ownNumber, "一组1号"), purposes...)
	w.Settle()
	w.Advance(time.Hour)
	return w, v01, v02, id
}

// editAsReleased rewrites the newest stored head, as an earlier release does.
func editAsReleased(t *testing.T, s *caretest.Site, who care.Actor, id care.ID, edit func(*care.Person)) {
	t.Helper()
	p := personAt(t, s, id)
	edit(&p)
	runAs(t, s, who, func(d *care.Deed) error { return putStored(d, id, &p) })
}

func healthConsentAt(s *caretest.Site, id care.ID) (yes bool) {
	s.Look(func(r protocol.Reader) (err error) {
		yes, err = care.Consented(r, id, care.ConsentHealth)
		return err
	})
	return yes
}

func TestHomeStationDecidesEachDetailOffline(t *testing.T) {
	w, v01, v02, id := atHome(t)
	registered(v02, byNumber(otherNumber, "二组8号"), purposes...)
	w.Settle()
	expectUndecided(t, v01, id, "address", "phone")
	v02.Refused("visit-only", outsideDoctor, "identity.review-change", reviewOf(v01, id, "phone"))
	if rows := caretest.Show[ChangeList](v01, doctor, "identity.changes", nil).Table.Rows; len(rows) != 2 {
		t.Errorf("the list has %d rows", len(rows))
	}
	v01.Cut()
	decideAt(v01, doctor, id, "address")
	v01.Restore()
	w.Settle()
	for _, s := range []*caretest.Site{v01, v02, w.County()} {
		if p := personAt(t, s, id); p.Phone != ownNumber || p.Address != "二组8号" || p.Home != "v01" || !p.Notices.SMS {
			t.Errorf("stored: %+v", p)
		}
	}
	if left := tasksOf(t, w.County()); len(left) != 0 {
		t.Errorf("open tasks: %v", left)
	}
}

func TestSilenceAcceptsNothing(t *testing.T) {
	w, v01, v02, id := atHome(t)
	registered(v02, byNumber(otherNumber, ""))
	w.Settle()
	task := toCheck(v01, id)[0].Ref.ID
	runAs(t, v01, doctor, func(d *care.Deed) error { return care.DecideTask(d, task, "checked") }) // an earlier release
	for day, want := range []int{0, 0, 1, 1} {
		w.Advance(25 * time.Hour)
		w.Chores()
		if asked := toCheck(w.County(), id); len(asked) != want || whole(w.County(), id).Phone != ownNumber {
			t.Fatalf("day %d: tasks %+v", day+1, asked)
		}
	}
	acceptAll(w, id)
	if p, left := whole(v01, id), toCheck(w.County(), id); p.Phone != otherNumber || len(left) != 0 {
		t.Errorf("after the county accepted: %s, %d tasks", p.Phone, len(left))
	}
	if told := announced(w.County(), id); !slices.Contains(told[ownNumber], announcementTexts[changedPhone]) {
		t.Errorf("the replaced number is told %q", told)
	}
}

func TestAnOlderRegistrationThatArrivesLaterTakesNothingOver(t *testing.T) {
	w, v01, v02 := countyWith(t)
	v02.Cut()
	id := registered(v02, byNumber(otherNumber, ""))
	w.Advance(time.Hour)
	registered(v01, byNumber(ownNumber, ""))
	w.Settle()
	v02.Restore()
	for _, step := range []func(){v02.Upload, w.Settle} {
		step()
		for _, s := range []*caretest.Site{w.County(), v01, v02} {
			if p := whole(s, id); p.Phone != ownNumber || p.Home != "v01" {
				t.Errorf("she is %+v", p)
			}
		}
	}
	expectUndecided(t, v01, id, "home", "phone")
}

func TestCorrectionYieldsToTheHomeStationsOfflineEdit(t *testing.T) {
	w, v01, v02, id := atHome(t)
	v01.Cut()
	v01.Do(doctor, "identity.contact", Contact{Person: id, Phone: "13700137000", Keep: true})
	w.Advance(time.Hour)
	registered(v02, byNumber(otherNumber, ""))
	w.Settle()
	v01.Restore()
	w.Settle()
	if p := personAt(t, v02, id); p.Phone != "13700137000" || slices.Contains(tasksOf(t, w.County()), "conflict") {
		t.Errorf("stored: %+v, tasks %v", p, tasksOf(t, w.County()))
	}
}

func TestReleasedHomeStationAcceptsNothingByCopying(t *testing.T) {
	w, v01, v02, id := atHome(t)
	registered(v02, byNumber(otherNumber, ""))
	v02.Upload()
	v01.Upload() // it gets the outsider's revision, and not yet the correction
	editAsReleased(t, v01, doctor, id, func(p *care.Person) { p.Group = "三组" })
	w.Settle()
	if p := personAt(t, v01, id); p.Phone != ownNumber || p.Home != "v01" || p.Address != "一组1号" || p.Group != "三组" {
		t.Errorf("stored: %+v", p)
	}
}

func TestOwnProvenChangeNeedsNoAcceptance(t *testing.T) {
	for _, held := range []bool{false, true} {
		w, v01, v02, id := atHome(t)
		v02.Do(host("recogniser", kiosk), "identity.sense", Sensing{kiosk, []string{string(care.ByFinger)}})
		who := byCard(t, v02, movingCard).Actor
		if held {
			w.Settle()
		}
		v02.Do(who, "identity.contact", Contact{Person: id, Phone: whole(v02, id).Phone, Address: "三组3号"})
		v02.Do(who, "identity.entrust", Entrusting{
			Person: id, Number: SampleCards()[1].Number, Relation: "97", Errands: []string{"booking"}, Lasts: "year",
		})
		place := enrolled(t, v02, who, care.ByFinger)
		for _, s := range []*caretest.Site{v02, v01} { // before and after sync
			helpers := caretest.Show[Helpers](s, who, "identity.helpers", nil)
			if p := whole(s, id); p.Address != "三组3号" || len(helpers.Rows) != 1 {
				t.Errorf("held %v: %+v, %d proxies", held, p, len(helpers.Rows))
			}
			w.Settle()
			w.Advance(48 * time.Hour)
		}
		if _, err := ByTrait(t.Context(), v02.Engine, kiosk, care.ByFinger, place); err != nil {
			t.Errorf("held %v: her finger: %v", held, err)
		}
		if p := personAt(t, v01, id); p.Phone != ownNumber || p.Home != "v01" || p.Address != "三组3号" {
			t.Errorf("held %v: stored %+v", held, p)
		}
		expectUndecided(t, v01, id)
	}
}

func TestCountyJudgesAReleasedKioskByItsSignIn(t *testing.T) {
	for method, want := range map[protocol.Method]string{care.BySMS: otherNumber, care.ByPassword: ownNumber} {
		w, v01, v02, who := reachable(t)
		who.Method = method
		editAsReleased(t, v02, who, who.ID, func(p *care.Person) { p.Phone = otherNumber })
		w.Settle()
		if got := personAt(t, v01, who.ID).Phone; got != want || len(announced(v01, who.ID)[ownNumber]) != 1 {
			t.Errorf("by %s: %s, told %q", method, got, announced(v01, who.ID))
		}
	}
}

func TestUnprovenPINAndFaceAreVoid(t *testing.T) {
	w, v01, v02, id := atHome(t)
	registered(v02, byNumber(ownNumber, ""))
	v02.Do(host("recogniser", kiosk), "identity.sense", Sensing{kiosk, []string{string(care.ByFace)}})
	v02.Do(outsideDoctor, "identity.vouch", Vouching{id, kiosk})
	vouched, err := ByDoctor(t.Context(), v02.Engine, kiosk)
	if err != nil {
		t.Fatal(err)
	}
	v02.Do(vouched.Actor, "identity.set-pin", NewPIN{id, secret("739182")})
	byPIN, err := ByPIN(t.Context(), v02.Engine, kiosk, ownNumber, "739182")
	if err != nil {
		t.Fatal(err)
	}
	place := enrolled(t, v02, byPIN.Actor, care.ByFace)
	const token = "0123456789abcdef0123456789abcdef"
	runAs(t, v02, byPIN.Actor, func(d *care.Deed) error { return putHandover(d, &Handover{Person: id, Token: token}) })
	for _, step := range []func(){v02.Upload, w.Settle} {
		step()
		if _, err := ByPhonePIN(t.Context(), w.County().Engine, ownNumber, "739182"); code(err) != "wrong-password" {
			t.Errorf("the PIN: %v", err)
		}
		if _, err := ByTrait(t.Context(), v02.Engine, kiosk, care.ByFace, place); code(err) != "not-recognised" {
			t.Errorf("the face: %v", err)
		}
		if h, _ := FindHandover(t.Context(), w.County().Engine, token); !h.Known || h.SignsIn {
			t.Errorf("the QR code: %+v", h)
		}
	}
	if forget := errandsAt(t, v02); len(forget) != 1 || !forget[0].Forget {
		t.Errorf("the camera is asked %+v", forget)
	}
	if readAt[Credential](v01, residentCredential(id)).Hash != "" || len(toCheck(v01, id)) == 0 {
		t.Error("an earlier release would take the PIN, or nobody is told")
	}
	v02.ShowRefused("signed-out", byPIN.Actor, "identity.mine", nil)
	v02.Refused("not-home", vouched.Actor, "identity.set-pin", NewPIN{id, secret("739183")})
}

func TestVisitConsentCoversThatVisit(t *testing.T) {
	w, v01, v02, id := atHome(t)
	v01.Do(doctor, "identity.withdraw", Withdrawal{id, care.ConsentHealth})
	w.Settle()
	w.Advance(time.Hour)
	registered(v02, byNumber("", ""), purposes...)
	w.Chores()
	if !healthConsentAt(v02, id) || healthConsentAt(v01, id) || healthConsentAt(w.County(), id) {
		t.Error("the consent must count at the visited station alone")
	}
	w.Advance(care.VisitConsentValidity)
	if healthConsentAt(v02, id) {
		t.Error("it outlives the visit")
	}
}

func TestOutsideWithdrawalAndDeathCountAtOnce(t *testing.T) {
	w, v01, v02, id := atHome(t)
	registered(v02, byNumber("", ""), care.ConsentHealth)
	v02.Do(outsideDoctor, "identity.withdraw", Withdrawal{id, care.ConsentHealth})
	v02.Do(outsideDoctor, "identity.death", Death{id, dayFrom(w, 0)})
	for _, step := range []func(){v02.Upload, w.Settle} {
		step()
		if p := whole(w.County(), id); healthConsentAt(w.County(), id) || p.Died == "" || p.Phone != ownNumber {
			t.Errorf("in the county: %+v", p)
		}
	}
	if tasks := toCheck(v01, id); len(tasks) != 1 || tasks[0].Value.Words != taskTexts[changedDeath] {
		t.Errorf("the home station is asked %+v", tasks)
	}
}

func TestEarlierTakeoverIsListedAndCanBeUndone(t *testing.T) {
	w, v01, v02, id := atHome(t)
	county, relation := w.County(), care.RelationRef("stranger", id)
	w.BeforeUpgrade(func() {
		registered(v02, byNumber(otherNumber, "一组1号"))
		v02.Seed(relation, id, &care.Relation{Guardian: "stranger", Ward: id, Errands: []care.Errand{care.ErrandWhole}})
		v02.Upload()
		w.Advance(time.Minute)
		editAsReleased(t, county, setup, id, func(*care.Person) {}) // the newer side is kept whole
	})
	if items := w.UpgradePreview(earlierTakeovers.Name); len(items) != 2 || len(toCheck(county, id)) != 0 {
		t.Fatalf("the check lists %+v", items)
	}
	w.FinishUpgrade()
	expectUndecided(t, county, id, "home", "phone", "relation")
	if whole(county, id).Home != "v02" || len(announced(county, id))+len(w.UpgradePreview(earlierTakeovers.Name)) != 0 {
		t.Error("the upgrade undid or sent something, or would list it again")
	}
	v02.Refused("no-such-task", outsideDoctor, "identity.review-change", reviewOf(county, id, "phone"))
	decideAt(county, countyReviewer, id)
	w.Settle()
	if p := whole(v01, id); p.Home != "v01" || p.Phone != ownNumber || readAt[care.Relation](v01, relation).Ended.IsZero() {
		t.Errorf("after restoring: %+v", p)
	}
}

func TestEarlierConflictGoesToTheHomeStation(t *testing.T) {
	w, v01, v02, id := atHome(t)
	w.BeforeUpgrade(func() {
		registered(v02, byNumber("", "一组一号"))
		w.County().Seed(care.TaskKind.Ref("conflict-1"), id, &care.Task{
			Reason: "conflict", For: care.Doctor, Site: "v02", About: care.ResidentKind.Ref(id), Person: id, State: "open",
			Words: "两处登记的资料有出入", Opened: w.Now(),
		})
	})
	if p := whole(w.County(), id); p.Home != "v01" || p.Phone != ownNumber {
		t.Errorf("before the upgrade is finished: %+v", p)
	}
	w.FinishUpgrade()
	expectUndecided(t, v01, id, "address")
	if got := tasksOf(t, w.County()); !slices.Equal(got, []string{outsideChange}) {
		t.Errorf("open tasks: %v", got)
	}
}
