package visiting_test

import (
	"os"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/people/visiting"
)

func TestConforms(t *testing.T) {
	caretest.Conform(t, visiting.Service())
	caretest.SoundScreens(t, visiting.Service().Screens, os.DirFS("."))
}

func TestANumberGivesChecksButNoChart(t *testing.T) {
	w := newVillages(t)
	w.home.Seed(chart.MedicationStatementKind.Ref("t1"), w.person, &chart.MedicationStatement{
		Person: w.person, Name: "利福平胶囊", Dosage: chart.Dosage{Medicine: "rifampicin"}, At: w.Now(), Until: "2030-06-01",
	})
	w.register(w.host, hostDoctor)
	w.sync()
	w.hostReads(w.note, false)
	for _, view := range []protocol.ActionName{"identity.person", "record.person", "visit.new", "taking.person"} {
		w.shows(w.host, hostDoctor, view, form{"person": w.person}, "青霉素", `"VisitOnly":true`, "!"+history, "!利福平")
	}
	w.host.Do(hostDoctor, "record.state-condition", form{"person": w.person, "condition": "痛风"})
	w.host.Do(hostDoctor, "taking.note", form{"person": w.person, "name": "别嘌醇", "outside": true})
	w.shows(w.host, hostDoctor, "referral.form", form{"person": w.person}, "青霉素", "痛风", "别嘌醇", "既往记录不全", "!"+history, "!利福平")
	page, sheet := w.prescribe(w.host, hostDoctor, "阿莫西林胶囊")
	w.shows(w.host, hostDoctor, "prescription.sheet", sheet, "对这种药或同类药过敏", "!既往史不详")
	w.host.Do(hostDoctor, "privacy.open-special", form{"person": w.person, "why": "核对用药"})
	_, sheet = w.prescribe(w.host, hostDoctor, "华法林钠片")
	w.shows(w.host, hostDoctor, "prescription.sheet", sheet, "受特别保护", "须先跨站调档", "!利福平", "!rifampicin")
	w.sync()
	w.hostReads(page.Note, true)
	w.shows(w.host, hostDoctor, "correction.person", form{"person": w.person}, string(page.Note), "!"+string(w.note))
	w.shows(w.host, hostDoctor, "correction.record", form{"kind": chart.KindVisitNote, "id": page.Note}, "!"+history)
	w.shows(w.home, ownDoctor, "record.note", form{"note": page.Note})

	resident := caretest.Resident(w.person)
	w.shows(w.home, resident, "identity.my-looks", nil, "白水村卫生站", "白医生", "登记了您来看病")
	w.County().Look(func(r protocol.Reader) error {
		notices, err := care.All(r, care.NoticeKind, care.NoticesByPerson.For(w.person))
		for _, n := range notices {
			if n.Value.Path == "/identity/me/looks" {
				return nil
			}
		}
		t.Error("the resident has no notice of the visit")
		return err
	})
	w.shows(w.host, resident, "record.mine", nil, string(w.note))
	for _, resident.Method = range []protocol.Method{care.ByDoctor, care.ByPassword, care.ByFinger, care.ByFace} {
		w.shows(w.host, resident, "record.mine", nil, "!"+string(w.note))
	}
	if f := w.hostFollow(); f.Permanent() {
		t.Errorf("the host keeps her for good: %+v", f)
	}
}

func TestAlertsTellAVisitedStationNothingOfTheChart(t *testing.T) {
	w := newVillages(t)
	w.home.Seed(chart.MedicationStatementKind.Ref("t1"), w.person, &chart.MedicationStatement{
		Person: w.person, Name: "华法林钠片", Dosage: chart.Dosage{Medicine: "warfarin"}, At: w.Now(), Until: "2030-06-01",
	})
	w.home.Do(ownDoctor, "taking.stop", form{"taking": "t1", "why": "消化道出血"})
	w.register(w.host, hostDoctor)
	w.sync()
	_, sheet := w.prescribe(w.host, hostDoctor, "华法林钠片")
	w.shows(w.host, hostDoctor, "prescription.sheet", sheet, "已被停用", "须先跨站调档", "!消化道出血")
	w.sync()
	w.shows(w.home, ownDoctor, "prescription.sheet", sheet, "消化道出血")
}

func TestWhatOpensAVisitorsChartAndForHowLong(t *testing.T) {
	for _, c := range []struct {
		who    care.Actor
		action protocol.ActionName
		in     any
		lasts  time.Duration
		logged string
	}{
		{care.Machine("card-reader"), "identity.card", card, care.VisitPeriod, "刷了身份证"},
		{hostDoctor, "identity.lookup", form{"number": card.Number, "why": "复诊", "agreed": true}, day, "调了您的病历"},
		{hostDoctor, "identity.break-glass", form{"number": card.Number, "why": "critical", "words": "胸痛晕倒"}, 4 * time.Hour, "病情危急"},
	} {
		t.Run(string(c.action), func(t *testing.T) {
			w := newVillages(t)
			w.host.Cut()
			w.register(w.host, hostDoctor)
			w.host.Do(c.who, c.action, c.in)
			w.host.Restore()
			w.sync()
			w.hostReads(w.note, true)
			w.shows(w.County(), caretest.Resident(w.person), "identity.my-looks", nil, c.logged)
			w.Advance(c.lasts)
			w.hostReads(w.note, false)
		})
	}
}

func TestChecksRunAgainAfterSync(t *testing.T) {
	for medicine, tasks := range map[string]int{"阿莫西林胶囊": 1, "苯磺酸氨氯地平片": 0} {
		w := newVillages(t)
		w.certify(w.host, hostDoctor)
		w.host.Cut()
		w.register(w.host, hostDoctor)
		page, sheet := w.prescribe(w.host, hostDoctor, medicine)
		w.shows(w.host, hostDoctor, "prescription.sheet", sheet, "既往史不详", `"HistoryUnknown":true`)
		w.sign(w.host, hostDoctor, page)
		if tasks == 0 {
			w.handOut(w.host, hostDoctor, sheet)
		}
		w.host.Restore()
		w.sync()
		open := w.tasks(w.host, care.Doctor, "history-check")
		if len(open) != tasks {
			t.Fatalf("%s: %d tasks, want %d", medicine, len(open), tasks)
		}
		w.shows(w.host, hostDoctor, "visit.review", form{"note": page.Note}, "!既往史不详")
		for _, task := range open {
			if !task.Value.Now {
				t.Error("an allergy is not urgent")
			}
			w.shows(w.host, hostDoctor, "prescription.sheet", sheet, "对这种药或同类药过敏")
			w.shows(w.host, hostDoctor, "today.crossings", nil, "阿莫西林胶囊", "记录过敏", "青霉素")
			w.hostReads(w.note, false)
			w.host.Refused("closed-on-its-page", hostDoctor, "today.decide", form{"task": task.Ref.ID, "note": "已电话联系"})
			contact := form{"prescription": sheet["prescription"], "why": "已电话联系"}
			w.host.Refused("still-in-use", hostDoctor, "prescription.contacted", contact)
			w.host.Do(hostDoctor, "prescription.cancel", contact)
			w.sync()
			if left := w.tasks(w.host, care.Doctor, "history-check"); len(left) > 0 {
				t.Errorf("after the cancellation: %+v", left)
			}
		}
	}
}

func (w *villages) handOut(at *caretest.Site, who care.Actor, sheet form) {
	w.t.Helper()
	w.shows(at, who, "prescription.offline", sheet)
	slip := map[string]any{"prescription": sheet["prescription"], "batch": []string{"B1"}, "packs": []string{"1"}, "paid": "cash"}
	at.Do(who, "prescription.hand-out-offline", at.AtCounter(who, slip))
}

func TestASeparationLeavesOnlyWhatWasWrittenDuringTheLink(t *testing.T) {
	w := newVillages(t)
	twin := w.host.Do(hostDoctor, "identity.register", form{"name": card.Name, "sex": "2", "birth": "1950-01-01"}).About.ID
	w.sync()
	w.County().Seed(care.SameKind.Ref(twin), w.person, &care.Same{Person: w.person, Other: twin, On: true, At: w.Now()})
	w.sync()
	w.hostReads(w.note, true)
	during := w.write(w.home, ownDoctor, "")
	w.sync()
	pair := identity.Two{Person: w.person, Other: twin}
	w.home.Do(ownDoctor, "identity.apart", pair)
	w.sync()
	after := w.write(w.home, ownDoctor, "")
	w.sync()
	w.hostReads(w.note, false)
	w.hostReads(during, true)
	w.hostReads(after, false)
	w.shows(w.host, hostDoctor, "identity.person", form{"person": w.person}, "!青霉素")

	w.home.Do(ownDoctor, "identity.review-separation", pair)
	w.sync()
	w.hostReads(during, false)
	if f := w.hostFollow(); f.Permanent() || f.Until.After(w.Now().Add(time.Hour)) {
		t.Errorf("after the review the host still receives her records: %+v", f)
	}
}

func TestAFormerHomeReadsTheChartForAMonth(t *testing.T) {
	w := newVillages(t)
	w.home.Do(ownDoctor, "identity.move", form{"person": w.person, "home": "v02"})
	w.sync()
	w.hostReads(w.note, true)
	later := form{"note": w.write(w.host, hostDoctor, "")}
	w.sync()
	w.shows(w.home, ownDoctor, "record.note", later)
	w.Advance(care.VisitPeriod)
	w.home.ShowRefused("visit-only", ownDoctor, "record.note", later)
}

func TestAnExistingFollowWorksUntilReviewed(t *testing.T) {
	for _, keep := range []bool{true, false} {
		w := newVillages(t)
		w.followAsBefore()
		w.FinishUpgrade()
		w.Advance(2 * care.VisitPeriod)
		w.hostReads(w.note, true)
		if n := len(w.tasks(w.County(), care.Supervisor, "follow-review")); n != 1 {
			t.Fatalf("%d review tasks", n)
		}
		w.shows(w.County(), supervisor, "visiting.station", form{"site": "v02"}, card.Name)
		w.County().Refused("reviewed", supervisor, "visiting.review", form{"site": "v01", "person": w.person})
		w.County().Do(supervisor, "visiting.review", form{"site": "v02", "person": w.person, "keep": keep})
		w.sync()
		w.hostReads(w.note, keep)
		w.shows(w.County(), supervisor, "visiting.station", form{"site": "v02"}, "!"+card.Name)
		if w.hostFollow().Ended == keep || len(w.tasks(w.County(), care.Supervisor, "follow-review")) > 0 {
			t.Errorf("keep %v: the follow is %+v, or the task is open", keep, w.hostFollow())
		}
	}
}

func TestALookupDuringTheReviewSurvivesIt(t *testing.T) {
	w := newVillages(t)
	w.register(w.host, hostDoctor)
	w.sync()
	w.host.Cut()
	w.host.Do(hostDoctor, "identity.lookup", form{"number": card.Number, "why": "复诊", "agreed": true})
	w.County().Seed(care.FollowRef("v02", w.person), "", &protocol.Follow{Site: "v02", Scope: protocol.PersonScope(w.person), Ended: true})
	w.host.Restore()
	w.sync()
	w.hostReads(w.note, true)
	w.County().Look(func(r protocol.Reader) error {
		heads, err := r.Heads(care.FollowRef("v02", w.person))
		if len(heads) != 1 {
			t.Errorf("the follow has %d heads", len(heads))
		}
		return err
	})
}

func TestTheVisitPageWaitsForTheHistory(t *testing.T) {
	w := newVillages(t)
	w.host.Cut()
	w.register(w.host, hostDoctor)
	w.shows(w.host, hostDoctor, "visit.room", form{"person": w.person}, `"AwaitsHistory":true`)
	w.host.Restore()
	w.sync()
	w.shows(w.host, hostDoctor, "visit.room", form{"person": w.person}, `"AwaitsHistory":false`)
}
