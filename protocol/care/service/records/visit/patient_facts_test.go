package visit_test

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/codec/pinyin"
)

// pharmacyClinic also stocks the medicines that alerts on patient facts are about.
func pharmacyClinic(t *testing.T) *clinic {
	c := newClinic(t)
	for _, row := range []string{
		"propranolol 盐酸普萘洛尔片 10mg 10", "enalapril 马来酸依那普利片 10mg 10", "cefalexin 头孢氨苄胶囊 250mg 250",
		"ibuprofen 布洛芬混悬液 100ml:2g 2000", "methotrexate 甲氨蝶呤片 2.5mg 2.5",
	} {
		f := strings.Fields(row)
		c.County().Seed(chart.MedicineKind.Ref(care.ID(f[0])), "", &chart.Medicine{
			Generic: f[1], Strength: f[2], Form: "99", Unit: "mg", Piece: "片", Each: protocol.Decimal(f[3]), Pack: 14,
			Fen: 520, Often: "tid", Ingredients: f[:1], Routes: []string{"1"}, Keys: pinyin.Index(f[1]),
		})
	}
	c.station.Register("p2", care.Person{Name: "李样例", Sex: "2", Birth: c.born(28)}, care.ConsentBasic, care.ConsentHealth)
	c.station.Register("p3", care.Person{Name: "周样例", Sex: "1", Birth: c.born(4)}, care.ConsentBasic, care.ConsentHealth)
	c.Settle()
	return c
}

func (c *clinic) born(yearsAgo int) string {
	return c.Now().AddDate(-yearsAgo, -1, 0).Format("2006-01-02")
}

func (c *clinic) note(fields string) care.ID {
	c.t.Helper()
	id, err := c.write(fields)
	c.must(err)
	c.Advance(day)
	return id
}

func (c *clinic) sheet(fields string) prescription.SheetPage {
	c.t.Helper()
	return c.review(fields).Orders.(*prescription.OrderForm).Saved[0]
}

// serious lists a sheet's serious alerts with the records that they rest on.
func serious(p prescription.SheetPage) (out string) {
	all := p.Said
	for _, r := range p.Rows {
		all = append(all, r.Said...)
	}
	for _, s := range all {
		if s.Serious {
			out += fmt.Sprintln(s.Words, s.Args, s.With, s.Rule, s.Basis)
		}
	}
	return out
}

func (c *clinic) laboratory(number string, status diagnosticreport.Status, items ...diagnosticreport.Item) {
	c.County().Do(care.Machine("hospital"), report.Receive, diagnosticreport.Incoming{Person: "p1", Name: "王样例", Content: diagnosticreport.Content{
		Source: "c1", Number: number, Version: c.Now().Unix(), Category: diagnosticreport.Lab, Title: "生化", Issued: c.Now(),
		Issuer: "示范县医院", Reviewer: "r1", Status: status, Items: items,
	}})
	c.Settle()
	c.Advance(day)
}

func (c *clinic) facts(person care.ID) (f chart.PatientFacts) {
	c.station.Look(func(r protocol.Reader) (err error) {
		f, err = chart.FactsOf(r, c.services, person)
		return err
	})
	return f
}

func TestAlertsRestOnDiagnoses(t *testing.T) {
	c := pharmacyClinic(t)
	c.station.Cut()
	propranolol := line(1, "盐酸普萘洛尔片", 10, 7)
	c.note("past=否认哮喘病史。母亲有哮喘")
	if got := serious(c.sheet(propranolol)); got != "" {
		t.Errorf("a denied and a relative's disease raise %s", got)
	}
	asthma := c.note("diagnosis=支气管哮喘&code=J45.9")
	shows(t, serious(c.sheet(propranolol)), "哮喘", "/record/note/"+string(asthma))
	c.station.Do(doctor, "record.mark-problem", map[string]any{"note": asthma, "diagnosis": "支气管哮喘", "status": "entered-in-error"})
	if got := serious(c.sheet(propranolol)); got != "" {
		t.Errorf("a diagnosis that was entered in error raises %s", got)
	}
	shows(t, serious(c.sheet("diagnosis=喘息&code=J45.9"+propranolol)), "哮喘")
}

func TestFactsFollowLinksAndWithdrawals(t *testing.T) {
	c := pharmacyClinic(t)
	c.station.Register("p4", care.Person{Name: "王样例", Sex: "2", Birth: "1955-03-07"}, care.ConsentBasic, care.ConsentHealth)
	asthma := c.note("person=p4&diagnosis=支气管哮喘")
	c.station.Do(doctor, "identity.same", map[string]any{"person": "p1", "other": "p4"})
	propranolol := line(1, "盐酸普萘洛尔片", 10, 7)
	shows(t, serious(c.sheet(propranolol)), "/record/note/"+string(asthma))
	c.station.Do(doctor, "correction.withdraw", map[string]any{"kind": chart.KindVisitNote, "id": asthma, "reason": "not-done"})
	shows(t, serious(c.sheet(propranolol)), "!哮喘")
}

func TestAlertsRestOnTheLatestResults(t *testing.T) {
	c := pharmacyClinic(t)
	metformin := line(1, "盐酸二甲双胍片", 500, 7)
	shows(t, fmt.Sprint(c.sheet(metformin).Unchecked), "eGFR")
	c.laboratory("1", diagnosticreport.Final, diagnosticreport.Item{Code: "CR", Name: "肌酐", Value: "4.3", Unit: "mg/dL", Range: "0.5-1.1"})
	p := c.sheet(metformin)
	shows(t, serious(p), "/report/staff/c1.1")
	shows(t, fmt.Sprint(p.Known), "380 µmol/L", "eGFR")

	normal := diagnosticreport.Item{Code: "CR", Name: "肌酐", Value: "60", Unit: "umol/L", Range: "41-81"}
	c.laboratory("2", diagnosticreport.Final, normal)
	if p := c.sheet(metformin); serious(p) != "" || len(p.Unchecked) > 0 {
		t.Errorf("after a normal result: %s %v", serious(p), p.Unchecked)
	}
	c.laboratory("2", diagnosticreport.Cancelled, normal)
	shows(t, serious(c.sheet(metformin)), "/report/staff/c1.1")

	c.laboratory("3", diagnosticreport.Final, diagnosticreport.Item{Code: "CR", Name: "肌酐", Value: "标本不合格"})
	if f := c.facts("p1"); f.EGFR.Known() || f.Creatinine.Known() {
		t.Errorf("an older value stands in for one that cannot be read: %+v", f.EGFR)
	}
}

func TestAResultInAnUnknownUnitIsNotChecked(t *testing.T) {
	c := pharmacyClinic(t)
	enalapril := line(1, "马来酸依那普利片", 10, 7) // needs no potassium result, but uses one
	c.laboratory("1", diagnosticreport.Final, diagnosticreport.Item{Code: "K", Name: "钾", Value: "4.1", Unit: "mmol/L"},
		diagnosticreport.Item{Code: "ALT", Name: "ALT", Value: "4.5", Unit: "µkat/L"})
	if p := c.sheet(enalapril); len(p.Unchecked) > 0 || c.facts("p1").ALT.Value != 270 {
		t.Errorf("unchecked %v, ALT %v", p.Unchecked, c.facts("p1").ALT)
	}
	c.laboratory("2", diagnosticreport.Final, diagnosticreport.Item{Code: "K", Name: "钾", Value: "61", Unit: "格"})
	shows(t, fmt.Sprint(c.sheet(enalapril).Unchecked), "单位无法识别", "/report/staff/c1.2")

	c.laboratory("3", diagnosticreport.Final, diagnosticreport.Item{Code: "CR", Name: "肌酐", Value: "60", Unit: "umol/L"})
	c.laboratory("4", diagnosticreport.Final, diagnosticreport.Item{Code: "GFR", Name: "eGFR", Value: "见备注"})
	if f := c.facts("p1"); f.EGFR.Known() || f.EGFR.Unreadable.At.IsZero() {
		t.Errorf("an older creatinine stands in for an eGFR that cannot be read: %+v", f.EGFR)
	}
}

func TestPregnancyInANoteCounts(t *testing.T) {
	c := pharmacyClinic(t)
	enalapril := "person=p2&rx.expects=no" + line(1, "马来酸依那普利片", 10, 7)
	pregnant := func(want bool, why string) {
		t.Helper()
		if got := serious(c.sheet(enalapril)); (got != "") != want {
			t.Errorf("%s: %q", why, got)
		}
		c.Advance(day)
	}
	pregnant(false, "nothing recorded")
	shows(t, serious(c.sheet("diagnosis=早孕，高血压&code=O10.0&"+enalapril)), "孕")
	c.Advance(40 * day)
	pregnant(true, "ticked no on the prescription")
	pregnant(true, "ticked no again")
	c.note("person=p2&diagnosis=人工流产术后")
	pregnant(false, "after it ended")

	c.Advance(100 * day)
	c.note("person=p2&illness=孕36周，咽痛两天")
	pregnant(true, "in the history")
	c.Advance(50 * day)
	pregnant(false, "past term")

	c.note("person=p2&past=现孕8周")
	pregnant(true, "in the past history")
	c.station.Do(doctor, "identity.pregnancy", map[string]any{"person": "p2", "status": "no"})
	pregnant(false, "corrected on the patient's page")

	c.note("person=p2&results=B超示宫内早孕")
	pregnant(true, "among the test results")
}

func TestAlertDoesNotRevealAProtectedRecord(t *testing.T) {
	c := pharmacyClinic(t)
	note := c.note("diagnosis=艾滋病；肝硬化&code=B24,K74.6")
	methotrexate := strings.Replace(line(1, "甲氨蝶呤片", 10, 7), "qd", "qw", 1)
	p := c.sheet(methotrexate)
	shows(t, serious(p), "受特别保护", "/privacy/special/p1")
	path := "/prescription/sheet/" + string(p.ID)
	shows(t, c.get(care.Desk, doctor, path), "!肝硬化", "!肝损害", "!艾滋", "!liver.", "!/record/note/"+string(note))
	c.station.Do(doctor, "privacy.open-special", map[string]any{"person": "p1", "why": "核对用药禁忌"})
	shows(t, c.get(care.Desk, doctor, path), "/record/note/"+string(note))
}

func TestSeverityIsKeptWithTheAllergy(t *testing.T) {
	c := pharmacyClinic(t)
	cefalexin := "rx.1.often=tid" + line(1, "头孢氨苄胶囊", 250, 3)
	if got := serious(c.sheet(cefalexin)); got != "" {
		t.Errorf("a plain penicillin allergy raises %s", got)
	}
	p := c.sheet("allergyStatus=severe&allergens=penicillins&" + cefalexin)
	if f := c.facts("p1"); serious(p) == "" || len(p.Unchecked) > 0 || !strings.Contains(fmt.Sprint(f.Allergies), "严重") {
		t.Errorf("%q, unchecked %v, from %+v", serious(p), p.Unchecked, f.Allergies)
	}
}

func TestOutsideMedicinesAreChecked(t *testing.T) {
	c := pharmacyClinic(t)
	takes := func(name string, outside bool) map[string]any {
		return map[string]any{"person": "p1", "name": name, "dose": protocol.Decimal("2.5"), "often": "qd", "outside": outside}
	}
	c.station.Do(doctor, "taking.note", takes("华法林钠片", false))
	c.station.Refused("no-such-medicine", doctor, "taking.note", takes("祖传药酒", false))
	c.station.Do(doctor, "taking.note", takes("祖传药酒", true))
	p := c.sheet(line(1, "布洛芬混悬液", 200, 3))
	shows(t, serious(p), "华法林钠片", "/taking/person/p1")
	shows(t, fmt.Sprint(p.Unchecked), "祖传药酒")
	shows(t, c.get(care.Desk, doctor, "/taking/person/p1"), "2.5 mg", "目录外，按成分核对", "成分不明")
}

const asNeeded = "person=p3&rx.weight=16&rx.1.often=prn-qid&rx.1.heed=发烧时吃"

func TestAsNeededLineShowsVolumeWeightAndLimit(t *testing.T) {
	c := pharmacyClinic(t)
	p := c.sheet(asNeeded + line(1, "布洛芬混悬液", 120, 3))
	shows(t, c.get(care.Desk, doctor, "/prescription/sheet/"+string(p.ID)),
		"120 mg (6 ml)", "必要时，最多每天 4 次", "一天不超过 480 mg", "每次 7.5 mg/kg", "每天 30 mg/kg", "未经临床医师或药师审定")
	c.station.Look(func(r protocol.Reader) error {
		stored, _, err := care.Read(r, chart.PrescriptionKind, p.ID)
		if l := stored.Lines[0]; l.Often != "qid" || !l.AsNeeded || l.Heed != "发烧时吃" {
			t.Errorf("the stored line is %+v", l)
		}
		return err
	})
	weekly := c.station.Row(chart.Dosage{Medicine: "cefalexin", Dose: "250", Route: "1", Often: "prn-qw", Days: 3})
	c.station.Refused("often-missing", doctor, "prescription.compose", c.station.ChangedOrder(p.ID, nil, weekly))
}

func TestDoseAmounts(t *testing.T) {
	for _, c := range []struct {
		dose           protocol.Decimal
		unit, strength string
		want           string
	}{
		{"5", "ml", "100ml：2g", "100 5"}, {"0.25", "g", "125mg/5ml", "250 10"}, {"50", "mg", "20mg/ml", "50 2.5"},
		{"0.5", "g", "0.25g", "500 0"}, {"10", "ml", "100ml", "0 10"}, {"10", "IU", "3ml:300IU", "0 0"},
		{"5", "ml", "5ml:0.125g/31.25mg", "0 5"},
	} {
		if mg, ml := chart.DoseAmounts(c.dose, c.unit, c.strength); chart.ShortNumber(mg)+" "+chart.ShortNumber(ml) != c.want {
			t.Errorf("%+v: %v mg, %v ml", c, mg, ml)
		}
	}
}
