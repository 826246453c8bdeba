package medicationlist

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/medicine"
)

const granny care.ID = "p-granny"

var (
	doctor  = care.Actor{ID: "v11", Role: care.Doctor, Assurance: 2, Terminal: "v01-desk"}
	herself = care.Actor{ID: granny, Role: care.Resident, Method: care.ByCard, Assurance: 2, Terminal: "v01-kiosk"}
)

// people stands in for the services that own people and medicines.
func people() care.Service {
	kind := func(k protocol.Kind, x ...protocol.Index) care.Kind {
		return care.Kind{KindSpec: protocol.KindSpec{Kind: k, Class: protocol.ClassPersonal, Retention: protocol.RetainClinical, Indexes: x}}
	}
	return care.Service{Name: "people", Kinds: []care.Kind{kind(care.KindResident), kind(care.KindConsent), kind(care.KindRelation), kind(care.KindStaff), kind(care.KindOrganisation), kind(care.KindDossier), kind(care.KindDossierPolicy)}, Actions: []care.Action{
		care.Do(care.Action{Name: "people.settle", Roles: []care.Role{care.System}, Purpose: care.ForIdentity}, func(d *care.Deed, _ struct{}) error {
			tablets := func(name, each string, substances ...string) *chart.Medicine {
				return &chart.Medicine{Generic: name, Strength: each + "mg", Unit: "mg", Piece: "片", Each: protocol.Decimal(each), Routes: []string{"1"}, Ingredients: substances, Keys: []string{name}}
			}
			for ref, record := range map[protocol.Ref]any{
				care.ResidentKind.Ref(granny):               &care.Person{Name: "石大妹", Sex: "2", Birth: "1958-03-02", Home: "v01", Phone: "13800138000", Notices: care.NoticeWishes{SMS: true}},
				care.ConsentRef(granny, care.ConsentHealth): &care.Consent{Person: granny, Purpose: care.ConsentHealth, Given: true},
				care.StaffKind.Ref(doctor.ID):               &care.StaffMember{Name: "区村医", Organisation: "v01", Roles: care.Clinicians},
				chart.MedicineKind.Ref("amlodipine"):        tablets("氨氯地平片", "5", "amlodipine"), chart.MedicineKind.Ref("amlodipine-10"): tablets("氨氯地平片", "10", "amlodipine"),
				chart.MedicineKind.Ref("valsartan"): tablets("缬沙坦片", "80", "valsartan"), chart.MedicineKind.Ref("enalapril"): tablets("依那普利片", "10", "enalapril"),
			} {
				subject := care.ID("")
				if strings.Contains(string(ref.ID), string(granny)) {
					subject = granny
				}
				if _, err := care.Write(d, care.As[any](ref.Kind), protocol.Draft{Ref: ref, Subject: subject}, &record); err != nil {
					return err
				}
			}
			return nil
		})}}
}

func village(t *testing.T) (*caretest.World, *caretest.Site) {
	t.Helper()
	w := caretest.New(t, people(), medicine.Service(), WithChecks(nil, nil))
	v01 := w.Station("v01")
	v01.Do(care.Machine("setup"), "people.settle", nil)
	v01.Cut() // none of it needs a line
	return w, v01
}

func shown(t *testing.T, s *caretest.Site, view protocol.ActionName) (out []string) {
	t.Helper()
	for _, tile := range caretest.Show[ListPage](s, herself, view, nil).All {
		out = append(out, tile.Label)
	}
	return out
}

// press does what a tile of a page would.
func press(t *testing.T, s *caretest.Site, view protocol.ActionName, label string) {
	t.Helper()
	tiles := caretest.Show[ListPage](s, herself, view, nil).All
	i := slices.IndexFunc(tiles, func(x screen.Tile) bool { return x.Label == label })
	if i < 0 {
		t.Fatalf("%s has no %q: %+v", view, label, tiles)
	}
	in := Said{}
	for _, f := range tiles[i].Fields {
		switch f.Name {
		case "doses":
			in.Doses = append(in.Doses, f.Value)
		case "taken":
			in.Taken = f.Value == "true"
		}
	}
	s.Do(herself, "taking.say", in)
}

func notices(t *testing.T, s *caretest.Site) (out []care.Notice) {
	t.Helper()
	s.Look(func(r protocol.Reader) error {
		found, err := caretest.Collect[care.Notice](r, care.NoticesByPerson.For(granny))
		for _, f := range found {
			out = append(out, f.Value)
		}
		return err
	})
	return out
}

// A week of a village without a line: she is reminded, says what she took, and her doctor sees what she did not.
func TestSheIsRemindedAndSaysWhatSheTook(t *testing.T) {
	w, v01 := village(t)
	pills := v01.Do(doctor, "taking.note", Noted{Person: granny, Name: "缬沙坦", Dose: "80", Often: "bid", Days: 30}).About.ID
	if got := shown(t, v01, "taking.mine"); !slices.Equal(got, []string{"缬沙坦片 80mg · 1 片", "用药清单"}) {
		t.Errorf("without reminders she sees %v", got)
	}
	v01.Do(herself, "taking.remind", Wish{pills, "usual"}) // Monday, eight in the morning
	day := func(n, hour, minute int) time.Time { return time.Date(2030, 1, 7+n, hour, minute, 0, 0, care.Zone) }
	for _, at := range []time.Time{day(0, 17, 59), day(0, 18, 1), day(0, 18, 2), day(0, 18, 59), day(1, 8, 30)} {
		w.At(at)
		w.Chores()
	}
	told := notices(t, v01)
	if len(told) != 2 || !told[0].Stale.Equal(day(0, 19, 0)) || !told[1].Stale.Equal(day(1, 9, 0)) || !told[0].SMS || strings.Contains(told[0].Text, "沙坦") {
		t.Errorf("she was told %+v", told)
	}
	w.At(day(1, 19, 30)) // the station was without power at six: half past seven is too late
	w.Chores()
	if told := notices(t, v01); len(told) != 2 {
		t.Errorf("she was told too late: %+v", told[2:])
	}
	// Of four doses one had passed when she began; one was missed.
	if got := shown(t, v01, "taking.missed"); len(got) != 3 {
		t.Errorf("she is asked about %v", got)
	}
	press(t, v01, "taking.missed", "缬沙坦片 80mg")
	press(t, v01, "taking.mine", "到现在的药都吃了")
	if got := shown(t, v01, "taking.mine"); !slices.Equal(got, []string{"缬沙坦片 80mg · 1 片", "用药清单"}) {
		t.Errorf("asked again: %v", got)
	}
	page := caretest.Show[PersonPage](v01, doctor, "taking.person", care.AboutPerson{Person: granny})
	if len(page.Now.Rows) != 1 || page.Now.Rows[0].Cells[4].Text != "2/3" || page.Now.Rows[0].Cells[1].Text != "1 片" {
		t.Errorf("her doctor sees %+v", page.Now.Rows)
	}
	if page := caretest.Show[LatePage](v01, doctor, "taking.late", nil); len(page.Table.Rows) != 1 {
		t.Errorf("who missed something: %+v", page.Table.Rows)
	}
	v01.Do(herself, "taking.remind", Wish{Taking: pills})
	w.At(day(2, 8, 1))
	w.Chores()
	if told := notices(t, v01); len(told) != 2 {
		t.Error("she wants no more reminders, and gets them")
	}
}

func TestWhatIsHandedOutAgainGoesOn(t *testing.T) {
	w, v01 := village(t)
	first := v01.Do(doctor, "taking.note", Noted{Person: granny, Name: "缬沙坦", Dose: "40", Often: "qd", Days: 7}).About.ID
	v01.Do(herself, "taking.remind", Wish{first, "late"})
	w.Advance(5 * 24 * time.Hour)
	second := v01.Do(doctor, "taking.note", Noted{Person: granny, Name: "缬沙坦", Dose: "40", Often: "qd", Days: 7}).About.ID
	v01.Look(func(r protocol.Reader) error {
		now, err := chart.Takes(r, granny)
		if len(now) != 1 || now[0].Value.Until != "2030-01-18" || !slices.Equal(now[0].Value.Times, []string{"09:00"}) || now[0].Value.Amount != "半片" {
			t.Errorf("she takes %+v", now)
		}
		return err
	})
	if first == second {
		t.Error("the second is the first")
	}
	v01.Do(doctor, "taking.stop", Over{second, "血压太低"})
	v01.Refused("already-over", doctor, "taking.stop", Over{second, "血压太低"})
	if got := shown(t, v01, "taking.mine"); !slices.Equal(got, []string{"用药清单"}) {
		t.Errorf("after the end she takes %v", got)
	}
}

// What somebody takes from elsewhere speaks against what is prescribed here.
func TestTheJudgeKnowsWhatSheTakes(t *testing.T) {
	_, v01 := village(t)
	v01.Do(doctor, "taking.note", Noted{Person: granny, Name: "缬沙坦", Dose: "80", Often: "qd"})
	v01.Look(func(r protocol.Reader) error {
		found, err := medicine.Judge(r, chart.Course{Person: granny, Lines: []chart.Dosage{{Medicine: "enalapril", Dose: "10", Often: "qd", Route: "1", Days: 28}}})
		if len(found) != 1 || found[0].Code != "acei-arb" || !slices.Equal(found[0].With, []care.ID{"valsartan"}) {
			t.Errorf("found %+v", found)
		}
		return err
	})
}

// A recall reaches who has the medicine at home, and their doctor, once the station hears of it.
func TestWhoTakesARecalledMedicineHearsOfIt(t *testing.T) {
	w, v01 := village(t)
	v01.Restore()
	pills := v01.Do(doctor, "taking.note", Noted{Person: granny, Name: "缬沙坦", Dose: "80", Often: "qd"}).About.ID
	w.Settle()
	w.County().Do(care.Actor{ID: "y01", Role: care.Pharmacist}, "medicine.withdraw", medicine.Withdrawal{Medicine: "valsartan", Why: "有杂质", Recall: true})
	for range 3 {
		w.Chores()
		w.Settle()
	}
	if told := notices(t, v01); len(told) != 1 || strings.Contains(told[0].Text, "沙坦") || told[0].About.ID != pills {
		t.Errorf("she hears %+v", told)
	}
	if page := caretest.Show[RecallPage](v01, doctor, "taking.recalled", medicineInput{Medicine: "valsartan"}); len(page.Table.Rows) != 1 || page.Table.Rows[0].Cells[0].Text != "石大妹" {
		t.Errorf("her doctor sees %+v", page)
	}
	if all := caretest.Show[ListPage](v01, herself, "taking.mine", nil).All; len(all) != 2 || all[0].Icon != "triangle-alert" {
		t.Errorf("at the kiosk she sees %+v", all)
	}
	v01.Look(func(r protocol.Reader) error {
		tasks, err := caretest.Collect[care.Task](r, care.TasksByNow.Where("doctor", "true", "open"))
		if len(tasks) != 1 {
			t.Errorf("the doctor's tasks are %+v", tasks)
		}
		return err
	})
}

func TestADoctorSaysWhichMedicineTheyMean(t *testing.T) {
	_, v01 := village(t)
	good := Noted{Person: granny, Name: "氨氯地平", Dose: "5", Often: "qd"}
	r := v01.Refused("which-medicine", doctor, "taking.note", good)
	if list, _ := r.Args[0].(string); !strings.Contains(list, "氨氯地平片 10mg") {
		t.Errorf("it offers %v", r.Args)
	}
	good.Name = "氨氯地平片 10mg"
	if id := v01.Do(doctor, "taking.note", good).About.ID; id == "" {
		t.Error("nothing is written down")
	}
	for want, change := range map[protocol.Code]func(*Noted){
		"medicine-missing": func(n *Noted) { n.Name = " " }, "dose-missing": func(n *Noted) { n.Dose = "0" }, "often-missing": func(n *Noted) { n.Often = "daily" }, "days-wrong": func(n *Noted) { n.Days = 400 },
		"no-such-medicine": func(n *Noted) { n.Name = "没有这种药" }, "no-such-person": func(n *Noted) { n.Person = "p-nobody" },
	} {
		bad := good
		change(&bad)
		v01.Refused(want, doctor, "taking.note", bad)
	}
}

func TestDaysAreCountedFromTheFirst(t *testing.T) {
	for often, want := range map[string]string{"qd": "1111111111", "qod": "1010101010", "qw": "1000000100", "biw": "1001000100"} {
		got := ""
		for n := range 10 {
			on := onDay(&chart.MedicationStatement{Dosage: chart.Dosage{Often: often}, From: "2030-01-07", Until: "2030-02-07"}, time.Date(2030, 1, 7+n, 0, 0, 0, 0, time.UTC).Format(time.DateOnly))
			got += map[bool]string{true: "1", false: "0"}[on]
		}
		if got != want {
			t.Errorf("%s is on days %s, want %s", often, got, want)
		}
	}
}

// Two places heard of one dose: nobody is led to take it again.
func TestADoseThatOnePlaceKnowsOfIsTaken(t *testing.T) {
	encode := func(doses ...Dose) protocol.Value {
		d := Day{Person: granny, Day: "2030-01-07"}
		for _, x := range doses {
			d.set(x)
		}
		v, err := protocol.Encode(&d)
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
	a, b := encode(Dose{"x", "08:00", true}), encode(Dose{"x", "08:00", false}, Dose{"y", "18:00", true})
	one, ok1 := mergeDays(a, b)
	other, ok2 := mergeDays(b, a)
	if want := encode(Dose{"x", "08:00", true}, Dose{"y", "18:00", true}); !ok1 || !ok2 || string(one) != string(want) || string(other) != string(want) {
		t.Errorf("merged it is\n%s\n%s\nwant %s", one, other, want)
	}
}

func TestEveryWordHasEnglish(t *testing.T) {
	caretest.SoundScreens(t, screens, os.DirFS("."))
}
