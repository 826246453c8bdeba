package licensing

import (
	"os"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

var (
	supervisor = care.Actor{ID: "q01", Role: care.Supervisor, Terminal: "portal"}
	scheduler  = care.Actor{ID: "s01", Role: care.Scheduler, Terminal: "portal"}
	doctor     = Holder{"staff", "d01"}
	hospital   = Holder{"organisation", "c1"}
	township   = Holder{"organisation", "c2"}
)

// people stands in for the services that own staff and places.
func people() care.Service {
	kind := func(k protocol.Kind) care.Kind {
		return care.Kind{KindSpec: protocol.KindSpec{Kind: k, Class: protocol.ClassPublic, Retention: protocol.RetainClinical, Indexes: []protocol.Index{{Name: "all"}}}}
	}
	return care.Service{Name: "people", Kinds: []care.Kind{kind(care.KindStaff), kind(care.KindOrganisation)}, Actions: []care.Action{
		care.Do(care.Action{Name: "people.settle", Roles: []care.Role{care.System}, Purpose: care.ForOperations}, func(d *care.Deed, _ struct{}) error {
			for ref, record := range map[protocol.Ref]any{
				care.StaffKind.Ref("d01"):       &care.StaffMember{Name: "曾内科", Roles: []care.Role{care.CountyDoctor}, Organisation: "c1"},
				care.StaffKind.Ref("y01"):       &care.StaffMember{Name: "药示范", Roles: []care.Role{care.Pharmacist}, Organisation: "c1"},
				care.OrganisationKind.Ref("c1"): &care.Organisation{Name: "示范县医院"}, care.OrganisationKind.Ref("c2"): &care.Organisation{Name: "示范镇卫生院"},
			} {
				if _, err := care.Write(d, care.As[any](ref.Kind), protocol.Draft{Ref: ref, Scopes: []protocol.Scope{protocol.CatalogueScope}}, &record); err != nil {
					return err
				}
			}
			return nil
		})}}
}

// office is a county whose day is given, with the papers of one doctor at one hospital in order.
func office(t *testing.T) (*caretest.World, *caretest.Site) {
	t.Helper()
	w := caretest.New(t, people(), Service())
	w.At(time.Date(2027, 3, 1, 9, 0, 0, 0, care.Zone))
	c := w.County()
	c.Do(care.Machine("setup"), "people.settle", nil)
	for _, e := range []Entry{
		{Holder: doctor, Sort: care.Qualification, Number: "Q-1", From: "2010-07-01"},
		{Holder: doctor, Sort: care.Registration, Number: "R-1", Organisation: "c1", From: "2010-08-01"},
		{Holder: doctor, Sort: care.Training, Number: "T-1", From: "2026-04-01", Until: "2027-03-31"},
		{Holder: hospital, Sort: care.Licence, Number: "L-1", Subjects: "03，05.01", From: "2020-01-01", Until: "2034-12-31"},
		{Holder: hospital, Sort: care.Verification, Number: "V-26", From: "2026-05-01", Until: "2027-06-30"},
	} {
		c.Do(supervisor, "dossier.add", e)
	}
	return w, c
}

// may asks whether the doctor may see people, and gives the reason why not.
func may(s *caretest.Site, org care.ID, subject, day string) (code protocol.Code) {
	at, err := time.ParseInLocation(time.DateOnly, day, care.Zone)
	if err != nil {
		panic(err)
	}
	s.Look(func(r protocol.Reader) error {
		err := care.MayPractise(r, doctor.ID, org, subject, at)
		if refusal, refused := protocol.AsRefusal(err); refused {
			code = refusal.Code
			return nil
		}
		return err
	})
	return code
}

func TestPapersDecideWhoSeesPeopleWhereAndUntilWhen(t *testing.T) {
	w, c := office(t)
	check := func(want protocol.Code, org care.ID, subject, day string) {
		t.Helper()
		if got := may(c, org, subject, day); got != want {
			t.Errorf("at %s in %s on %s: %q, want %q", org, subject, day, got, want)
		}
	}
	check("", "c1", "03", "2027-03-31")
	check("", "c1", "03.04", "2027-03-02")
	check("not-trained", "c1", "03", "2027-04-01")
	check("not-licensed", "c1", "05.02", "2027-03-02")
	check("not-registered", "c2", "03", "2027-03-02") // not without a filing
	c.Do(supervisor, "dossier.add", Entry{Holder: doctor, Sort: care.Filing, Number: "F-1", Organisation: "c2", From: "2027-03-02", Until: "2028-03-01"})
	check("not-registered", "c2", "03", "2027-03-01")
	check("", "c2", "03", "2027-03-02") // nobody entered the papers of c2 yet, and the county does not insist
	c.Do(supervisor, "dossier.require", Strictness{From: "2027-03-10"})
	check("", "c2", "03", "2027-03-09")
	check("not-licensed", "c2", "03", "2027-03-10")
	c.Do(supervisor, "dossier.end", Withdrawal{doctor, care.Registration, "R-1"})
	check("not-registered", "c1", "03", "2027-03-12")
	v01 := w.Station("v01")
	w.Settle()
	if got := may(v01, "c1", "05.02", "2027-03-12"); got != "not-registered" {
		t.Errorf("a station, which sells without a line, says %q", got)
	}
}

func TestSomebodyIsToldBeforeAPaperEnds(t *testing.T) {
	w, c := office(t)
	tasks := func() (out []string) {
		var due []care.Request
		c.Look(func(r protocol.Reader) (err error) {
			due, err = chores(r)
			return err
		})
		c.Run(due...)
		c.Run(due...) // a minute later
		c.Look(func(r protocol.Reader) error {
			found, err := caretest.Collect[care.Task](r, care.TasksByFor.Where(string(care.Supervisor), "open"))
			for _, f := range found {
				out = append(out, f.Value.Words)
			}
			return err
		})
		return out
	}
	if got := tasks(); len(got) != 1 || !strings.Contains(got[0], "曾内科：培训考核到 2027-03-31 为止") {
		t.Fatalf("the supervisor is told %q", got)
	}
	c.Do(supervisor, "dossier.add", Entry{Holder: doctor, Sort: care.Training, Number: "T-2", From: "2027-03-20", Until: "2028-03-31"})
	if got := tasks(); len(got) != 0 {
		t.Errorf("after the renewal the supervisor is told %q", got)
	}
	for i, org := range []care.ID{"c1", "c2"} { // one ends in a month, the other in two years
		c.Do(supervisor, "dossier.add", Entry{Holder: doctor, Sort: care.Filing, Number: "F-" + string(org), Organisation: org, From: "2027-03-01", Until: []string{"2027-04-01", "2029-04-01"}[i]})
	}
	if got := tasks(); len(got) != 1 || !strings.Contains(got[0], "2027-04-01") {
		t.Errorf("of two filings, one of which ends, the supervisor is told %q", got)
	}
	c.Do(supervisor, "dossier.add", Entry{Holder: doctor, Sort: care.Filing, Number: "F-3", Organisation: "c1", From: "2027-03-01", Until: "2029-04-01"})
	w.Advance(70 * 24 * time.Hour)
	if got := tasks(); len(got) != 1 || !strings.Contains(got[0], "示范县医院：年度校验") {
		t.Errorf("in May the supervisor is told %q", got)
	}
}

func TestWhatIsEnteredIsChecked(t *testing.T) {
	_, c := office(t)
	whole := Entry{Holder: hospital, Sort: care.Licence, Number: "L-2", Subjects: "03", From: "2027-01-01", Until: "2030-01-01"}
	for code, change := range map[protocol.Code]func(*Entry){
		"sort-missing":     func(e *Entry) { e.Sort = care.Training }, // a person's
		"number-missing":   func(e *Entry) { e.Number = " " },
		"subjects-missing": func(e *Entry) { e.Subjects = "" },
		"subjects-wrong":   func(e *Entry) { e.Subjects = "内科" },
		"from-missing":     func(e *Entry) { e.From = "2027-1-1" },
		"until-missing":    func(e *Entry) { e.Until = "" },
		"until-wrong":      func(e *Entry) { e.Until = "2026-12-31" },
		"no-holder":        func(e *Entry) { e.ID = "c9" },
	} {
		e := whole
		change(&e)
		c.Refused(code, supervisor, "dossier.add", e)
	}
	c.Refused("organisation-missing", supervisor, "dossier.add", Entry{Holder: doctor, Sort: care.Filing, Number: "F", Organisation: "c9", From: "2027-01-01"})
	c.Refused("role", scheduler, "dossier.add", whole)
	c.Refused("no-paper", supervisor, "dossier.end", Withdrawal{hospital, care.Licence, "L-2"})
}

// who sees people online has worked by themself for three years, and the house lets them.
func TestOnlyWhoWorkedThreeYearsIsLetOnline(t *testing.T) {
	_, c := office(t)
	online := Entry{Holder: doctor, Sort: care.Online, Number: "O-1", Organisation: "c1", From: "2013-07-31", Until: "2028-03-01"}
	c.Refused("too-early", supervisor, "dossier.add", online) // registered on 1 August 2010
	online.From = "2013-08-01"
	online.Organisation = ""
	c.Refused("organisation-missing", supervisor, "dossier.add", online)
	online.Organisation = "c1"
	c.Do(supervisor, "dossier.add", online)
	c.Do(supervisor, "dossier.end", Withdrawal{doctor, care.Registration, "R-1"})
	online.Number = "O-2"
	c.Refused("too-early", supervisor, "dossier.add", online)
}

func TestThePagesSayWhoLacksWhat(t *testing.T) {
	_, c := office(t)
	page := caretest.Show[ListPage](c, scheduler, "dossier.list", nil)
	if row := page.People.Rows[0]; row.Cells[1].Mark.Text != "快到期" || row.Cells[2].Text != "2027-03-31" || page.May {
		t.Errorf("the doctor's row is %+v", row)
	}
	if row := page.Places.Rows[1]; row.Cells[0].Text != "示范镇卫生院" || row.Cells[1].Mark.Text != "资质没有登记全" {
		t.Errorf("the township centre's row is %+v", row)
	}
	one := caretest.Show[OnePage](c, supervisor, "dossier.one", township)
	if one.Missing == nil || one.Missing.Text != "医疗机构执业许可证、年度校验" || len(one.Fields) != 5 {
		t.Errorf("the township centre's page is %+v", one)
	}
}

func TestEveryWordHasEnglish(t *testing.T) {
	caretest.SoundScreens(t, screens, os.DirFS("."), "watched.go")
}

func TestRegulatorSeesHoldersWithoutCredentials(t *testing.T) {
	_, c := office(t)
	c.Look(func(r protocol.Reader) error {
		classes, err := watched(r, r.Now(), r.Now())
		if err != nil {
			return err
		}
		var got []string
		for _, row := range append(classes[0].Rows, classes[1].Rows...) {
			if row[len(row)-1] == "未登记" {
				got = append(got, strings.Join(row, ","))
			}
		}
		if want := "c2,示范镇卫生院,,,,,,未登记 y01,药示范,,,,,,未登记"; strings.Join(got, " ") != want {
			t.Errorf("got %q, want %q", got, want)
		}
		return nil
	})
}

func TestAFormNamesWhoseDossierIsMeant(t *testing.T) {
	in, err := care.FromForm[Entry](map[string][]string{"of": {"staff"}, "id": {"d06"}})
	if want := `{"id":"d06","of":"staff"}`; err != nil || string(in) != want {
		t.Errorf("the form says %s, %v, want %s", in, err, want)
	}
}

// A pharmacist needs one paper of their own and none of a doctor's; what ended counts no more.
func TestAPharmacistNeedsAPharmacistsPaper(t *testing.T) {
	w, c := office(t)
	pharmacist := Holder{"staff", "y01"}
	qualified := func() (code protocol.Code) {
		c.Look(func(r protocol.Reader) error {
			if no, refused := protocol.AsRefusal(care.QualifiedPharmacist(r, pharmacist.ID, r.Now())); refused {
				code = no.Code
			}
			return nil
		})
		return code
	}
	c.Do(supervisor, "dossier.require", Strictness{From: "2027-01-01"})
	if got := qualified(); got != "no-pharmacist" {
		t.Errorf("without a paper: %q", got)
	}
	c.Do(supervisor, "dossier.add", Entry{Holder: pharmacist, Sort: care.Pharmacy, Number: "P-1", From: "2015-01-01", Until: "2027-03-02"})
	if got := qualified(); got != "" {
		t.Errorf("with a paper: %q", got)
	}
	if page := caretest.Show[OnePage](c, supervisor, "dossier.one", pharmacist); page.Missing != nil {
		t.Errorf("a pharmacist lacks %q", page.Missing.Text)
	}
	w.Advance(48 * time.Hour)
	if got := qualified(); got != "no-pharmacist" {
		t.Errorf("after its end: %q", got)
	}
}
