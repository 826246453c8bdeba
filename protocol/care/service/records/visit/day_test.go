package visit_test

import (
	"cmp"
	"fmt"
	"net/url"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/service/visits/staffhome"
	"xiangyi/protocol/codec/pinyin"
	"xiangyi/protocol/codec/table"
)

// stockedClinic charges 10 yuan a visit, and has 50 packs of each medicine.
func stockedClinic(t *testing.T) *clinic {
	c := newClinic(t)
	c.County().Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{
		Name: "青石村卫生站", Type: "village", Site: "v01", Visits: []care.VisitPrice{{Code: "fee"}},
	})
	c.County().Seed(billing.PriceRef("v01", "fee"), "", &billing.Price{Organisation: "v01", Code: "fee", Name: "一般诊疗费", Fen: 1000})
	for id, m := range map[care.ID]chart.Medicine{
		"paracetamol": {Generic: "对乙酰氨基酚片", Strength: "500mg", Each: "500", Usual: "500", Pack: 12, Fen: 520},
		"ambroxol":    {Generic: "盐酸氨溴索片", Strength: "30mg", Each: "30", Usual: "30", Pack: 20, Fen: 520},
		"ibuprofen":   {Generic: "布洛芬混悬液", Strength: "100ml:2g", Form: "23", Each: "2000", Usual: "400", Pack: 1, Fen: 1800},
	} {
		m.Form, m.Unit, m.Piece, m.Often, m.Routes = cmp.Or(m.Form, "01"), "mg", "片", "tid", []string{"1"}
		m.Ingredients, m.Keys = []string{string(id)}, pinyin.Index(m.Generic)
		c.County().Seed(chart.MedicineKind.Ref(id), "", &m)
	}
	c.Settle()
	for id := range strings.FieldsSeq("amlodipine metformin atorvastatin paracetamol ambroxol ibuprofen") {
		c.station.Do(doctor, "prescription.stock-in", map[string]any{
			"place": "v01", "medicine": id, "batch": "B1", "packs": 50, "expires": c.Now().AddDate(2, 0, 0).Format(time.DateOnly),
		})
	}
	return c
}

// formErrors lists the fields for which a form is refused.
func (c *clinic) formErrors(name protocol.ActionName, fields string) string {
	form, _ := url.ParseQuery(fields)
	action, _ := c.station.Engine.Action(name)
	all, err := c.station.Engine.FormErrors(c.t.Context(), doctor, &action, form)
	c.must(err)
	var out []string
	for _, no := range all {
		out = append(out, no.Field)
	}
	return strings.Join(out, " ")
}

func (c *clinic) submit(name protocol.ActionName, fields string) (care.ID, error) {
	form, _ := url.ParseQuery(fields)
	action, _ := c.station.Engine.Action(name)
	input, err := action.FromForm(form)
	c.must(err)
	a, err := c.station.Engine.Do(c.t.Context(), care.Request{Actor: doctor, Name: name, Input: input})
	return a.About.ID, err
}

func (c *clinic) home() string {
	var out []string
	for _, r := range caretest.Show[*staffhome.Page](c.station, doctor, "today.waiting", nil).Patients.Rows {
		out = append(out, fmt.Sprint(r.Cells[1].Text, "|", r.Cells[2].Mark.Text, "|", r.Cells[3].Text, r.Cells[3].Note, "|", r.Cells[5].Buttons[0].Label))
	}
	return strings.Join(out, "\n")
}

func TestAllErrorsOfAVisitAreListed(t *testing.T) {
	c := newClinic(t)
	got := c.formErrors("record.write", "person=p1&first=true&complaint=咳嗽&allergies=无&findings=无&code=x&plan=休息"+
		"&vitals.temperature=370&vitals.weight=0&vitals.pulse=快&rx.where=here&rx.asked=true&rx.valid=9"+
		"&rx.1.medicine=苯磺酸氨氯地平片&rx.1.dose=abc&rx.1.route=1&rx.1.days=99&rx.2.medicine=没有的药&rx.2.route=1&rx.2.often=qd&rx.2.days=3")
	want := "vitals.pulse illness past diagnosis code vitals.temperature vitals.weight " +
		"rx.1.dose rx.1.often rx.1.days rx.2.medicine rx.2.dose rx.valid"
	if got != want {
		t.Errorf("errors at %s\nwant      %s", got, want)
	}
	if rows := c.chart("").Timeline.Rows; len(rows) > 0 {
		t.Errorf("saved %v", rows)
	}
}

func TestNewChildsDoseIsCheckedAgainstTheWeightTyped(t *testing.T) {
	c := stockedClinic(t)
	c.certify()
	fields := "name=陈小测&sex=1&birth=" + c.born(3) + "&guardian.name=林测二&guardian.birth=1995&guardian.relation=52&guardian.basis=birth"
	for _, f := range caretest.Show[identity.RegisterPage](c.station, doctor, "identity.register-form", nil).Consents.Forms {
		fields += "&chosen=" + string(f.Purpose) + "@" + f.Version
	}
	child, err := c.submit("identity.register", fields)
	c.must(err)
	firstVisit := func() bool {
		return caretest.Show[visit.Page](c.station, doctor, "visit.new", care.AboutPerson{Person: child}).Choices["first"].Options[0].Checked
	}
	if got := c.home(); got != "陈小测|已到站，未接诊||接诊" || !firstVisit() {
		t.Errorf("home %q, first visit %v", got, firstVisit())
	}
	page := c.review("person=" + string(child) + "&vitals.weight=14&rx.1.often=tid" + line(1, "布洛芬混悬液", 140, 3))
	if no := page.Signing.(*signature.Batch).Blocked; no != nil || firstVisit() {
		t.Errorf("blocked by %v, still a first visit %v", no, firstVisit())
	}
	shows(t, c.get(care.Desk, doctor, "/visit/note/"+string(page.Note)), "140 mg (7 ml)", "每次 10 mg/kg")
}

func TestMedicineSearch(t *testing.T) {
	c := stockedClinic(t)
	for id, maker := range map[care.ID]string{"pen-a": "甲厂", "pen-b": "乙厂"} {
		c.County().Seed(chart.MedicineKind.Ref(id), "", &chart.Medicine{
			Generic: "注射用青霉素钠", Strength: "80万IU", Maker: maker, Unit: "IU", Piece: "支", Each: "800000", Pack: 1, Fen: 90,
			Routes: []string{"1"}, Keys: pinyin.Index("注射用青霉素钠"),
		})
	}
	c.Settle()
	search := func(q string) string {
		return string(caretest.Show[care.File](c.station, doctor, "prescription.options", care.SearchText{Q: q}).Data)
	}
	for _, q := range []string{"青霉素钠", "霉", "qmsn", "qingmeisuna", "ＱＭＳ", "注射用"} {
		shows(t, search(q), "注射用青霉素钠 80万IU ×1支 甲厂", "!pen-a", "!氨溴索")
	}
	shows(t, search("溴索"), `"盐酸氨溴索片 30mg"`, `"stock":"50"`, `"price":"5.20"`, `"dose":"30"`)
	for text, want := range map[string]string{"注射用青霉素钠 80万IU": "rx.1.medicine", "注射用青霉素钠 80万IU ×1支 乙厂": ""} {
		_, err := c.write(line(1, text, 800000, 1))
		if no, _ := protocol.AsRefusal(err); (err == nil) != (want == "") || no != nil && no.Field != want {
			t.Errorf("%s: %v", text, err)
		}
	}
}

func TestVitalSignsGoWithTheNote(t *testing.T) {
	c := newClinic(t)
	note, err := c.write("vitals.systolic=214/128&vitals.weight=61.5")
	c.must(err)
	shows(t, c.get(care.Desk, doctor, "/"), "测量值达到危急范围")
	shows(t, c.get(care.Desk, doctor, "/record/note/"+string(note)), "血压 214/128 mmHg，体重 61.5 kg。神清")
	shows(t, c.get(care.Desk, doctor, chartPath), "61.5")
	c.withdraw(note)
	shows(t, c.get(care.Desk, doctor, "/"), "!测量值达到危急范围", "!原发性高血压")
	shows(t, c.get(care.Desk, doctor, chartPath), "!61.5")
}

func (c *clinic) withdraw(note care.ID) {
	c.station.Do(doctor, "correction.withdraw", map[string]any{"kind": chart.KindVisitNote, "id": note, "reason": "duplicate"})
}

func TestHomeStaysOpenOnADayOfMassRegistration(t *testing.T) {
	c := newClinic(t)
	c.County().Seed(care.BulkLimitRef, "", &care.BulkLimit{Most: 20})
	c.Settle()
	for n := range 60 {
		c.Advance(time.Second)
		p := care.Person{Name: fmt.Sprint("样例", n), Sex: "1", Birth: c.born(50), Registered: c.Now()}
		c.station.Register(care.ID(fmt.Sprint("new", n)), p, care.ConsentBasic, care.ConsentHealth)
	}
	list := caretest.Show[*staffhome.Page](c.station, doctor, "today.waiting", nil).Patients
	if len(list.Rows) != 50 || !list.Capped || list.Rows[49].Cells[1].Text != "样例59" {
		t.Errorf("%d rows, capped: %t:\n%s", len(list.Rows), list.Capped, c.home())
	}
	c.station.ShowRefused("bulk", doctor, "identity.person", care.AboutPerson{Person: "new0"})
}

func TestHomeAndRegisterListEveryVisitAndKeepConfidences(t *testing.T) {
	c := stockedClinic(t)
	c.station.Register("p2", care.Person{Name: "李样例", Sex: "2", Birth: c.born(28)}, care.ConsentBasic)
	c.station.Register("p3", care.Person{Name: "周样例", Sex: "1", Birth: c.born(50)}, care.ConsentBasic, care.ConsentHealth)
	c.station.Register("p4", care.Person{Name: "=吴样例", Sex: "1", Birth: c.born(60)}, care.ConsentBasic, care.ConsentHealth)
	c.note("diagnosis=昨天的病")
	for _, fields := range []string{line(1, "盐酸氨溴索片", 30, 3), "person=p2&diagnosis=不愿说的病", "person=p4&diagnosis=梅毒"} {
		_, err := c.write(fields)
		c.must(err)
		c.Advance(time.Minute)
	}
	c.station.Do(doctor, "exam.enter", vitalsigns.Entry{Person: "p3", Technique: "counted", Pulse: "72"})
	want := "王样例|未签名|原发性高血压|签名\n周样例|已到站，未接诊||接诊\n=吴样例|已接诊|详见病历|查看\n李样例|已接诊|详见病历|查看"
	if got := c.home(); got != want {
		t.Errorf("home:\n%s\nwant:\n%s", got, want)
	}
	sheets, err := table.Read(caretest.Show[care.File](c.station, doctor, "visit.register-file", nil).Data)
	c.must(err)
	for _, text := range []string{fmt.Sprint(sheets), c.get(care.Desk, doctor, "/visit/register")} {
		shows(t, text, "王样例", "!盐酸氨溴索片", "李样例", "=吴样例", "!梅毒", "!不愿说", "!昨天", "!周样例")
	}
	days := map[string]string{"day": c.Now().Add(-day).In(care.Zone).Format(time.DateOnly), "until": c.Now().In(care.Zone).Format(time.DateOnly)}
	if r := caretest.Show[visit.Register](c.station, doctor, "visit.register", days); len(r.Entries) != 4 {
		t.Errorf("two days: %+v", r.Entries)
	}
	c.station.ShowRefused("period", doctor, "visit.register", map[string]string{"day": "2020-01-01", "until": "2020-02-01"})
}

func TestOrderSetKeepsNoDoseOfAChildAndNothingProtected(t *testing.T) {
	c := stockedClinic(t)
	c.station.Register("p3", care.Person{Name: "周样例", Sex: "1", Birth: c.born(4)}, care.ConsentBasic, care.ConsentHealth)
	save := func(fields string) map[string]any { return map[string]any{"note": c.note(fields), "name": "退热"} }
	c.station.Do(doctor, "visit.save-set", save("person=p3"+line(1, "布洛芬混悬液", 140, 3)))
	shows(t, c.get(care.Desk, doctor, "/visit/new/p1"), "退热", "布洛芬混悬液", "!dose=140")
	c.station.Refused("no-lines", doctor, "visit.save-set", save("diagnosis=梅毒"+line(1, "盐酸氨溴索片", 30, 3)))
	other := caretest.Staff("vd02", care.Doctor)
	c.station.Refused("not-author", other, "visit.save-set", save("person=p3"+line(1, "盐酸氨溴索片", 30, 3)))
	c.station.Refused("not-found", other, "visit.delete-set", map[string]any{"name": "退热"})
}
