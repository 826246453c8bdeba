package medicine

import (
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

var (
	writes  = care.Actor{ID: "y01", Role: care.Pharmacist, Terminal: "portal"}
	reviews = care.Actor{ID: "y02", Role: care.Pharmacist, Terminal: "portal"}
	doctor  = care.Actor{ID: "v11", Role: care.Doctor, Terminal: "v01-desk"}
)

func tablets() Entry {
	return Entry{ID: "Metformin-500", Generic: "盐酸二甲双胍片", Form: "01", Strength: "0.5g", Unit: "g", Piece: "片", Each: "0.5", Pack: 20, Approval: "国药准字 h99010001", Ingredients: "二甲双胍",
		Routes: []string{"1"}, Usual: "0.5", Often: "bid", Most: "2", Price: "3.20", For: "降血糖", How: "饭后吃", Heed: "一直恶心要看医生"}
}

// county has papers that somebody can lack, and a station that follows it.
func county(t *testing.T) (*caretest.World, *caretest.Site) {
	t.Helper()
	papers := care.Service{Name: "papers", Kinds: []care.Kind{
		{KindSpec: protocol.KindSpec{Kind: care.KindDossier, Class: protocol.ClassInternal, Retention: protocol.RetainClinical}},
		{KindSpec: protocol.KindSpec{Kind: care.KindDossierPolicy, Class: protocol.ClassPublic, Retention: protocol.RetainClinical}}},
		Actions: []care.Action{care.Do(care.Action{Name: "papers.end", Roles: []care.Role{care.System}, Purpose: care.ForOperations}, func(d *care.Deed, in care.AboutPerson) error {
			return care.Put(d, care.DossierKind, care.StaffDossier(in.Person).ID, &care.Dossier{Papers: []care.Paper{{Sort: care.Pharmacy, From: "2015-07-01", Until: "2029-12-31"}}})
		})}}
	w := caretest.New(t, Service(), papers)
	return w, w.Station("v01")
}

func found(t *testing.T, s *caretest.Site, typed string) (out []string) {
	t.Helper()
	s.Look(func(r protocol.Reader) error {
		all, err := chart.SearchMedicines(r, typed)
		for _, f := range all {
			out = append(out, f.Value.Generic+" "+f.Value.Fen.Yuan())
		}
		return err
	})
	return out
}

func TestTwoPharmacistsPutAMedicineInUseAndOneWithdrawsIt(t *testing.T) {
	w, v01 := county(t)
	c := w.County()
	c.Do(writes, "medicine.enter", tablets())
	c.Refused("own-draft", writes, "medicine.accept", Reviewed{[]string{"metformin-500/1"}})
	dearer := tablets()
	dearer.Price = "4"
	c.Do(writes, "medicine.enter", dearer)
	c.Refused("edited", reviews, "medicine.accept", Reviewed{[]string{"metformin-500/1"}}) // who reviews says what they read
	c.Do(reviews, "medicine.accept", Reviewed{[]string{"metformin-500/2"}})
	c.Refused("not-waiting", reviews, "medicine.accept", Reviewed{[]string{"metformin-500/2"}})
	w.Settle()
	v01.Cut()
	for _, typed := range []string{"二甲", "ejsg", "yansuan"} {
		if got := found(t, v01, typed); !slices.Equal(got, []string{"盐酸二甲双胍片 4.00"}) {
			t.Errorf("%q finds %v at a station without a line", typed, got)
		}
	}
	// A correction waits, and meanwhile the old entry is in use; what was withdrawn while it waited does not come back by it.
	c.Do(writes, "medicine.enter", tablets())
	if got := found(t, c, "二甲"); !slices.Equal(got, []string{"盐酸二甲双胍片 4.00"}) {
		t.Errorf("before the review the county has %v", got)
	}
	c.Do(reviews, "medicine.withdraw", Withdrawal{Medicine: "metformin-500", From: "2030-02-01", Why: "这一批有杂质", Recall: true})
	c.Refused("changed", reviews, "medicine.accept", Reviewed{[]string{"metformin-500/3"}})
	v01.Restore()
	w.Settle()
	if got := found(t, v01, "二甲"); got != nil {
		t.Errorf("a recalled medicine is offered at the station: %v", got)
	}
	if page := caretest.Show[LeafletPage](v01, care.Actor{Role: care.Visitor}, "medicine.leaflet", Named{"metformin-500"}); page.Stopped == nil {
		t.Error("who has it at home is not told")
	}
	// Entered anew, on top of the withdrawal, it is in use again.
	c.Do(writes, "medicine.enter", tablets())
	c.Do(reviews, "medicine.accept", Reviewed{[]string{"metformin-500/4"}})
	if got := found(t, c, "二甲"); len(got) != 1 {
		t.Errorf("entered anew it is %v", got)
	}
	if page := caretest.Show[OnePage](c, doctor, "medicine.one", Named{"metformin-500"}); len(page.History.Rows) != 3 || page.Form != nil {
		t.Errorf("a doctor sees %+v", page)
	}
}

func TestAWithdrawalFromALaterDayHoldsFromThatDay(t *testing.T) {
	w, _ := county(t)
	c := w.County()
	c.Do(writes, "medicine.enter", tablets())
	c.Do(reviews, "medicine.accept", Reviewed{[]string{"metformin-500/1"}})
	c.Do(writes, "medicine.withdraw", Withdrawal{Medicine: "metformin-500", From: "2030-01-09", Why: "停产"})
	for day, want := range map[int]int{8: 1, 9: 0} {
		w.At(w.Now().AddDate(0, 0, day-w.Now().Day()))
		if got := found(t, c, "二甲"); len(got) != want {
			t.Errorf("on the %dth it finds %v", day, got)
		}
	}
}

func TestWhatIsReturnedGoesBackToItsWriter(t *testing.T) {
	w, _ := county(t)
	c := w.County()
	c.Do(writes, "medicine.enter", tablets())
	c.Refused("in-review", reviews, "medicine.enter", tablets()) // nobody writes over what waits
	c.Refused("reason-missing", reviews, "medicine.return", Return{Medicine: "metformin-500"})
	c.Do(reviews, "medicine.return", Return{"metformin-500", "价格不对"})
	if page := caretest.Show[DraftsPage](c, writes, "medicine.drafts", nil); len(page.Table.Rows) != 1 || page.Form != nil {
		t.Errorf("its writer sees %+v", page)
	}
	if page := caretest.Show[DraftsPage](c, reviews, "medicine.drafts", nil); len(page.Table.Rows) != 0 {
		t.Errorf("others see %+v", page.Table.Rows)
	}
	c.Do(writes, "medicine.enter", tablets())
	if page := caretest.Show[DraftPage](c, reviews, "medicine.draft", Named{"metformin-500"}); page.Accept == nil || len(page.Changes.Rows) < 10 {
		t.Errorf("entered again it shows %+v", page)
	}
}

// who reviews has a pharmacist's papers, and they hold.
func TestAPharmacistWhosePapersEndedChangesNothing(t *testing.T) {
	w, _ := county(t)
	c := w.County()
	c.Do(writes, "medicine.enter", tablets())
	c.Do(care.Machine("setup"), "papers.end", care.AboutPerson{Person: reviews.ID})
	c.Refused("no-pharmacist", reviews, "medicine.accept", Reviewed{[]string{"metformin-500/1"}})
	c.Refused("no-pharmacist", reviews, "medicine.withdraw", Withdrawal{Medicine: "metformin-500", Why: "停产"})
	c.Refused("role", doctor, "medicine.enter", tablets())
}

func TestAnEntryIsWholeOrRefused(t *testing.T) {
	w, _ := county(t)
	for want, change := range map[protocol.Code]func(*Entry){
		"part-missing": func(e *Entry) { e.Heed = " " }, "id-form": func(e *Entry) { e.ID = "二" }, "approval-form": func(e *Entry) { e.Approval = "H99010001" }, "form-unknown": func(e *Entry) { e.Form = "片" },
		"pack-missing": func(e *Entry) { e.Each = "0" }, "route-unknown": func(e *Entry) { e.Routes = nil }, "usual-missing": func(e *Entry) { e.Often = "daily" }, "most-form": func(e *Entry) { e.Most = "-1" },
		"special-unknown": func(e *Entry) { e.Special = "x" }, "antibiotic-unknown": func(e *Entry) { e.Antibiotic = "4" }, "price-form": func(e *Entry) { e.Price = "1.234" },
		"ingredients-missing": func(e *Entry) { e.Ingredients = "、" }, "group-form": func(e *Entry) { e.Group = "降糖药" }, "ingredient-unknown": func(e *Entry) { e.Ingredients = "二甲双瓜" },
	} {
		bad := tablets()
		change(&bad)
		w.County().Refused(want, writes, "medicine.enter", bad)
	}
	herbs := tablets()
	herbs.Ingredients, herbs.Approval = "板蓝根", "国药准字Z99010001"
	w.County().Do(writes, "medicine.enter", herbs)
}
