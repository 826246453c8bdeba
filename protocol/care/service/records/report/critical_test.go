package report

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/helddoc"
	"xiangyi/protocol/care/records/diagnosticreport"
)

func potassium(value string, flag diagnosticreport.Flag) diagnosticreport.Item {
	return diagnosticreport.Item{Code: "2823-3", Name: "钾", Value: value, Unit: "mmol/L", Range: "3.5-5.3", Flag: flag}
}

const reached = "已联系本人，已安排就诊"

func TestAFailedCallIsRecordedAndKeepsTheAlarm(t *testing.T) {
	s := newScene(t)
	id := s.receive(s.blood("K1", 1, diagnosticreport.Final, "d77", potassium("6.8", diagnosticreport.VeryHigh)))
	s.station.Refused("outcome-missing", doctor, "report.handle", Handle{id, 1, "电话未接通", ""})
	s.station.Do(doctor, "report.handle", Handle{id, 1, "电话未接通", NotReached})
	s.station.Do(doctor, "report.handle", Handle{id, 1, "家里没有人", NotReached})
	s.Settle()
	sheet := caretest.Show[StaffSheet](s.County(), countyDoctor, "report.staff", reportInput{id})
	if !sheet.Critical || len(sheet.Attempts) != 2 {
		t.Errorf("critical is %t, with the attempts %+v", sheet.Critical, sheet.Attempts)
	}
	if task(s.station, criticalTask(id, 1)).State != "open" || len(s.list(grandma)) != 0 {
		t.Error("a failed call ended the task, or released the report")
	}
	s.station.Do(doctor, "report.handle", Handle{id, 1, "马上来复查", reached})
	if got := task(s.station, criticalTask(id, 1)); got.State != "done" || got.Result != reached+"：马上来复查" {
		t.Errorf("task %+v", got)
	}
}

func TestACriticalValueGoesToADoctorFirst(t *testing.T) {
	s := newScene(t)
	id := s.receive(s.blood("K1", 1, diagnosticreport.Final, "d77", potassium("6.8", diagnosticreport.VeryHigh)))
	if n := len(s.list(grandma)); n != 0 || there(s.station, care.NoticeRef(diagnosticreport.ReportKind.Ref(id), "ready-1")) {
		t.Fatalf("the person sees %d before a doctor does", n)
	}
	s.station.ShowRefused("not-ready", resident(grandma), "report.read", reportInput{id})
	desk := caretest.Show[Desk](s.station, doctor, "report.desk", nil)
	if len(desk.Critical) != 1 || desk.Critical[0].ID != id {
		t.Fatalf("the desk shows %+v", desk.Critical)
	}
	open := task(s.station, criticalTask(id, 1))
	if open.State != "open" || open.For != care.Doctor || open.Site != "v01" || open.Person != grandma {
		t.Errorf("task %+v", open)
	}
	s.station.Refused("no-reason", doctor, "report.handle", Handle{Report: id, Version: 1})
	s.station.Refused("role", resident(grandma), "report.handle", Handle{id, 1, "我自己看", reached})
	s.station.Do(doctor, "report.handle", Handle{id, 1, "已打电话，马上来抽血复查", reached})
	s.station.Refused("already-handled", doctor, "report.handle", Handle{id, 1, "再处理", reached})
	if len(s.list(grandma)) != 1 || !there(s.station, care.NoticeRef(diagnosticreport.ReportKind.Ref(id), "ready-1")) || task(s.station, criticalTask(id, 1)).State != "done" {
		t.Error("the person does not see it after the doctor dealt with it")
	}
	s.Settle()
	staff := caretest.Show[StaffSheet](s.County(), countyDoctor, "report.staff", reportInput{id})
	if staff.Critical || staff.Handled == nil || staff.Handled.By != doctor.ID {
		t.Errorf("the county sees %+v", staff.Handled)
	}
}

func TestWhatIsCritical(t *testing.T) {
	for name, c := range map[string]struct {
		item diagnosticreport.Item
		all  bool
		want int
	}{
		"flag HH":                    {diagnosticreport.Item{Code: "x", Name: "x", Value: "1", Flag: diagnosticreport.VeryHigh}, false, 1},
		"flag LL":                    {diagnosticreport.Item{Code: "x", Name: "x", Value: "1", Flag: diagnosticreport.VeryLow}, false, 1},
		"flag AA":                    {diagnosticreport.Item{Code: "x", Name: "x", Value: "阳性", Flag: diagnosticreport.VeryUnlike}, false, 1},
		"flag H":                     {diagnosticreport.Item{Code: "x", Name: "x", Value: "1", Flag: diagnosticreport.High}, false, 0},
		"the hospital says so":       {diagnosticreport.Item{Code: "x", Name: "x", Value: "1"}, true, 1},
		"potassium beyond":           {potassium("6.3", diagnosticreport.High), false, 1},
		"potassium at the limit":     {potassium("6.2", diagnosticreport.High), false, 0},
		"potassium far below":        {potassium("2.7", diagnosticreport.Low), false, 1},
		"potassium in another unit":  {diagnosticreport.Item{Code: "2823-3", Name: "钾", Value: "26", Unit: "mg/dL"}, false, 0},
		"platelets as labs write it": {diagnosticreport.Item{Code: "777-3", Name: "血小板", Value: "29", Unit: "10^9/L"}, false, 1},
		"no number":                  {potassium("溶血", ""), false, 0},
		"not out yet":                {diagnosticreport.Item{Code: "x", Name: "x", Value: "1", Flag: diagnosticreport.VeryHigh, Status: diagnosticreport.Preliminary}, false, 0},
	} {
		in := diagnosticreport.Incoming{Content: diagnosticreport.Content{Status: diagnosticreport.Final, Items: []diagnosticreport.Item{c.item}}, Critical: c.all}
		if got := criticals(&in); len(got) != c.want {
			t.Errorf("%s: %v", name, got)
		}
	}
	if got := criticals(&diagnosticreport.Incoming{Content: diagnosticreport.Content{Status: diagnosticreport.Preliminary, Items: []diagnosticreport.Item{potassium("9", diagnosticreport.VeryHigh)}}}); got != nil {
		t.Errorf("preliminary: %v", got)
	}
}

func TestANewVersionAsksForItself(t *testing.T) {
	s := newScene(t)
	id := s.receive(s.blood("K1", 1, diagnosticreport.Final, "d77", potassium("6.8", diagnosticreport.VeryHigh)))
	s.receive(s.blood("K1", 2, diagnosticreport.Corrected, "d77", potassium("4.1", diagnosticreport.Normal)))
	if got := task(s.County(), criticalTask(id, 1)); got.State != "done" || got.Result != "superseded" {
		t.Errorf("the first task is %+v", got)
	}
	if len(s.list(grandma)) != 1 {
		t.Error("the corrected report is not shown")
	}
	s.station.Refused("not-critical", doctor, "report.handle", Handle{id, 2, "看过", reached})
}

func TestALifeInDangerWaitsForNoForm(t *testing.T) {
	s := newScene(t)
	id := s.receive(s.blood("K1", 1, diagnosticreport.Final, "d77", potassium("6.8", diagnosticreport.VeryHigh)))
	s.station.Do(care.Machine("clerk"), "village.agree", wish{grandma, false})
	caretest.Show[StaffSheet](s.station, doctor, "report.staff", reportInput{id})
	s.station.Do(doctor, "report.handle", Handle{id, 1, "已联系家属", reached})
	s.station.ShowRefused("no-consent", doctor, "report.staff", reportInput{id})
	s.station.ShowRefused("no-consent", doctor, "report.person", care.AboutPerson{Person: grandma})
	if len(s.list(grandma)) != 1 {
		t.Error("she may not see her own")
	}
}

func TestAReportWaitsForItsPersonToBeRegistered(t *testing.T) {
	s := newScene(t)
	var stranger care.ID
	s.County().Look(func(r protocol.Reader) error { stranger = r.PersonID("01", strangerNumber); return nil })
	in := s.blood("L1", 1, diagnosticreport.Final, "d77")
	in.Person, in.Document, in.Name = "", care.Document{Type: "01", Number: strangerNumber}, "舒 生"
	s.receive(in)
	later := in
	later.Version, later.Status = 2, diagnosticreport.Corrected
	s.receive(later)
	list := caretest.Show[HeldList](s.County(), countyDoctor, "report.held", nil).Rows
	if len(list) != 2 || list[0].Why != heldWhy[heldUnknown] || list[0].Number == strangerNumber {
		t.Fatalf("the portal shows %+v", list)
	}
	if got := task(s.County(), matchTask(list[0].ID)); got.State != "open" || got.For != care.CountyDoctor {
		t.Errorf("task %+v", got)
	}
	s.station.Do(care.Machine("clerk"), "village.settle", villager{stranger, care.Person{Name: "舒生", Birth: "1960-01-01"}, true})
	s.station.Do(care.Machine("clerk"), "village.agree", wish{stranger, true})
	s.Settle()
	rows := s.list(stranger)
	if len(rows) != 1 || rows[0].Marks[0].Text != "已更正" {
		t.Errorf("the person sees %+v", rows)
	}
	if n := len(caretest.Show[HeldList](s.County(), countyDoctor, "report.held", nil).Rows); n != 0 {
		t.Errorf("%d are still held", n)
	}
	staff := caretest.Show[StaffSheet](s.County(), countyDoctor, "report.staff", reportInput{ReportID("c1", "L1")})
	if len(staff.Versions) != 2 {
		t.Errorf("versions %+v", staff.Versions)
	}
}

func TestAnotherNameIsHeldForAPersonToDecide(t *testing.T) {
	s := newScene(t)
	in := s.blood("L1", 1, diagnosticreport.Final, "d77")
	in.Name = "石大梅"
	in.Station = "v01"
	s.receive(in)
	list := caretest.Show[HeldList](s.station, doctor, "report.held", nil).Rows
	if len(list) != 1 || list[0].Why != heldWhy[heldName] || len(s.list(grandma)) != 0 {
		t.Fatalf("the desk shows %+v", list)
	}
	s.County().Refused("not-sure", care.Machine("reports"), "report.attach", Attach{list[0].ID, grandma})
	page := caretest.Show[MatchPage](s.station, doctor, "report.matching", matchInput{list[0].ID, "sdm"})
	if len(page.People.Options) != 1 || page.People.Options[0].Value != string(grandma) {
		t.Errorf("found %+v", page.People.Options)
	}
	s.station.Refused("no-person", doctor, "report.attach", Attach{Held: list[0].ID})
	s.station.Do(doctor, "report.attach", Attach{list[0].ID, grandma})
	s.station.Refused("already-matched", doctor, "report.attach", Attach{list[0].ID, uncle})
	if len(s.list(grandma)) != 1 || task(s.station, matchTask(list[0].ID)).State != "done" {
		t.Error("it did not become hers")
	}
	s.Settle()
	next := s.blood("L1", 2, diagnosticreport.Final, "d77")
	next.Person, next.Name = uncle, "田老根"
	s.receive(next)
	other := caretest.Show[HeldList](s.County(), countyDoctor, "report.held", nil).Rows
	if len(other) != 1 || other[0].Why != heldWhy[heldOther] {
		t.Fatalf("the next version of another person: %+v", other)
	}
	s.County().Refused("other-person", countyDoctor, "report.attach", Attach{other[0].ID, uncle})
	s.County().Refused("no-reason", countyDoctor, "report.return", Return{Held: other[0].ID})
	s.County().Do(countyDoctor, "report.return", Return{other[0].ID, "医院发错人"})
	s.County().Refused("already-matched", countyDoctor, "report.return", Return{other[0].ID, "再退"})
}

func TestNamesThatTwoSystemsWrite(t *testing.T) {
	for _, same := range [][2]string{{"石大妹", " 石 大妹"}, {"阿依·古丽", "阿依•古丽"}, {"阿依·古丽", "阿依古丽"}, {"Ａnna", "ANNA"}} {
		if !sameName(same[0], same[1]) {
			t.Errorf("%q and %q are one name", same[0], same[1])
		}
	}
	if sameName("石大妹", "石大梅") {
		t.Error("two names are one")
	}
}

func TestTheMergeRuleOfReports(t *testing.T) {
	make := func(person care.ID, version int64, digest string) protocol.Value {
		v, err := protocol.Encode(&diagnosticreport.Report{Person: person, Content: diagnosticreport.Content{Version: version}, Digest: digest})
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
	one, two := make(grandma, 1, "a"), make(grandma, 2, "b")
	for name, c := range map[string]struct{ a, b, want protocol.Value }{
		"the higher version": {one, two, two}, "another person": {one, make(uncle, 2, "b"), nil},
		"the same version with other content": {one, make(grandma, 1, "x"), nil}, "the same": {one, one, one},
	} {
		ab, ok1 := diagnosticreport.MergeReports(c.a, c.b)
		ba, ok2 := diagnosticreport.MergeReports(c.b, c.a)
		if ok1 != ok2 || ok1 != (c.want != nil) || !bytes.Equal(ab, ba) || ok1 && !bytes.Equal(ab, c.want) {
			t.Errorf("%s: %s %v, %s %v", name, ab, ok1, ba, ok2)
		}
	}
}

func TestAUnitIsWrittenForPeople(t *testing.T) {
	for u, want := range map[string]string{"10*9/L": "×10⁹/L", "x10^12/L": "×10¹²/L", "10⁹/L": "×10⁹/L", "mmol/L": "mmol/L", "%": "%", "": "", "10*": "×10"} {
		if got := unitWords(u); got != want {
			t.Errorf("%q is written %q, want %q", u, got, want)
		}
	}
	if got := paperUnit("10*9/L"); got != "×10^9/L" {
		t.Errorf("on paper: %q", got)
	}
}

func TestAReportThatIsOnlyAPDFIsDueTheSameDay(t *testing.T) {
	s := newScene(t)
	pdf := diagnosticreport.Item{Code: "pdf", Name: "报告单", Value: AttachedPDF}
	for number, items := range map[string][]diagnosticreport.Item{"alone": {pdf}, "beside-values": {pdf, potassium("4.0", diagnosticreport.Normal)}} {
		in := s.blood(number, 1, diagnosticreport.Final, "d77", items...)
		in.Panels = []diagnosticreport.Panel{{
			Key: "chemistry", Title: in.Title, Status: diagnosticreport.Final, Reviewer: "d77", Issued: in.Issued, Items: len(items),
			Attachments: []diagnosticreport.Attachment{NewAttachment(pdf, []byte("%PDF-1.4 %%EOF"))},
		}}
		got := task(s.station, reviewTask(s.receive(in), 1))
		y, m, d := s.Now().In(care.Zone).Date()
		dueToday := got.Due.Equal(time.Date(y, m, d+1, 0, 0, 0, 0, care.Zone))
		if alone := len(items) == 1; got.State != "open" || dueToday != alone || strings.Contains(got.Words, "附件") != alone {
			t.Errorf("%s: %+v", number, got)
		}
	}
}

func TestTheDeskTellsAHeldAllergyFromACriticalResult(t *testing.T) {
	var desk Desk
	desk.countHeld(&diagnosticreport.Held{
		Why: heldName, Document: &helddoc.Document{},
		Alerts: []diagnosticreport.Alert{{Level: diagnosticreport.AlertCritical, Text: "青霉素严重过敏"}},
	})
	if desk.HeldCritical != 0 || desk.HeldDangers != 1 {
		t.Errorf("an allergy counts as %d critical results and %d documents", desk.HeldCritical, desk.HeldDangers)
	}
	unassessed := diagnosticreport.Held{Why: heldName}
	unassessed.Paper.Items = []diagnosticreport.Item{potassium("6.8", diagnosticreport.VeryHigh)}
	desk.countHeld(&unassessed)
	if desk.HeldCritical != 1 || desk.Held != 2 {
		t.Errorf("with a critical potassium, %d of %d held entries are critical", desk.HeldCritical, desk.Held)
	}
}

func TestAnUpgradeCountsAReportThatWasHeldForItsName(t *testing.T) {
	s := newScene(t)
	s.BeforeUpgrade(func() {
		for id, held := range map[care.ID]diagnosticreport.Held{
			"differs":          {Why: heldName, Wanted: grandma},
			"registered-since": {Why: heldUnknown, Wanted: grandma},
			"stranger":         {Why: heldUnknown, Wanted: "p-stranger"},
		} {
			held.State, held.Held = diagnosticreport.Waiting, s.Now()
			held.Paper = s.blood(string(id), 1, diagnosticreport.Final, "r1", potassium("6.9", "HH"))
			held.Paper.Name = "石大美"
			s.County().Seed(diagnosticreport.HeldKind.Ref(id), "", &held)
		}
	})
	if items := s.UpgradePreview(heldNames.Name); len(items) != 2 {
		t.Errorf("the check lists %+v", items)
	}
	s.FinishUpgrade()
	s.station.Look(func(r protocol.Reader) error {
		counted, err := heldStatements(r, grandma, nil)
		if len(counted) != 2 {
			t.Errorf("her station's checks count %+v", counted)
		}
		return err
	})
	if filed := s.list(grandma); len(filed) > 0 {
		t.Errorf("the upgrade filed %+v", filed)
	}
}
