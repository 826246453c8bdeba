package visit_test

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/bulkimport"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/codec/pinyin"
)

const (
	amlodipine, smallAmlodipine = "苯磺酸氨氯地平片", "氨氯地平片"
	enalapril, valsartan        = "马来酸依那普利片", "缬沙坦胶囊"
	warfarin                    = "华法林钠片"
	newVisit                    = "/visit/new/p1"
)

func (c *clinic) addHeartMedicines() {
	for _, row := range []string{
		"enalapril 马来酸依那普利片 10", "valsartan 缬沙坦胶囊 80", "warfarin 华法林钠片 3", "amlodipine-2 氨氯地平片 2.5",
	} {
		f := strings.Fields(row)
		c.County().Seed(chart.MedicineKind.Ref(care.ID(f[0])), "", &chart.Medicine{
			Generic: f[1], Strength: f[2] + "mg", Form: "01", Unit: "mg", Piece: "片", Pack: 14, Fen: 520, Often: "qd",
			Each: protocol.Decimal(f[2]), Usual: protocol.Decimal(f[2]),
			Ingredients: []string{strings.TrimSuffix(f[0], "-2")}, Routes: []string{"1"}, Keys: pinyin.Index(f[1]),
		})
	}
	c.Settle()
}

func heartClinic(t *testing.T) *clinic {
	c := stockedClinic(t)
	c.addHeartMedicines()
	c.certify()
	return c
}

// reviewed is a visit whose prescription waits to be handed out.
func (c *clinic) reviewed(fields string) care.ID {
	c.t.Helper()
	c.Advance(time.Minute)
	note := c.review("rx.why=病情需要&" + fields).Note
	c.signVisit(note)
	c.pharmacistApproves(note)
	c.Advance(time.Minute)
	return note
}

func (c *clinic) dispense(fields string) (sale care.ID) {
	c.t.Helper()
	sale, err := c.submit("prescription.checkout", "paid=cash&note="+string(c.reviewed(fields)))
	c.must(err)
	c.Advance(time.Minute)
	return sale
}

func (c *clinic) entry(name string) *summary.Entry {
	c.t.Helper()
	s := c.facts("p1").Summary
	for _, e := range s.Entries() {
		if strings.Contains(e.Name, name) {
			return &e
		}
	}
	c.t.Fatalf("the summary lacks %s", name)
	return nil
}

// about fills the handle of a medicine in for each @.
func (c *clinic) about(name, fields string) string {
	return strings.ReplaceAll(fields, "@", c.entry(name).Handle())
}

func (c *clinic) stateInCounty(s summary.Statement) {
	s.Person, s.By, s.Site, s.At = "p1", "cd01", protocol.County, c.Now()
	c.County().Seed(protocol.Ref{Kind: care.KindStatement, ID: care.ID(fmt.Sprint("s", c.Now().Unix()))}, "p1", &s)
	c.Advance(time.Minute)
	c.Settle()
}

// wantInUse compares both the summary and the list that carries the reminders.
func (c *clinic) wantInUse(want ...string) {
	c.t.Helper()
	var orders, listed []string
	for _, e := range c.facts("p1").Summary.Medicines {
		for _, s := range e.Current {
			orders = append(orders, fmt.Sprint(s.Order.Medicine, " ", s.Order.Dose))
		}
	}
	c.station.Look(func(r protocol.Reader) error {
		takes, err := chart.Takes(r, "p1")
		for _, f := range takes {
			listed = append(listed, fmt.Sprint(f.Value.Medicine, " ", f.Value.Dose))
		}
		return err
	})
	slices.Sort(orders)
	slices.Sort(listed)
	if !slices.Equal(orders, want) || !slices.Equal(listed, want) {
		c.t.Errorf("summary %q, list %q, want %q", orders, listed, want)
	}
}

func (c *clinic) previewed(fields string) string {
	c.t.Helper()
	form, _ := url.ParseQuery("person=p1&" + fields)
	view, _ := c.station.Engine.View("prescription.preview")
	input, err := view.FromForm(form)
	c.must(err)
	page, err := c.station.Engine.Show(c.t.Context(), care.Request{Actor: doctor, Name: view.Name, Input: input})
	c.must(err)
	return fmt.Sprintf("%+v", page)
}

func (c *clinic) visitText(note care.ID) string { return c.shown("/visit/note/" + string(note)) }

func (c *clinic) amend(note care.ID, fields string) {
	c.t.Helper()
	c.Advance(time.Minute)
	_, err := c.submit("prescription.compose", "note="+string(note)+"&"+fields)
	c.must(err)
}

func TestALongTermMedicineCountsPastItsSupply(t *testing.T) {
	c := heartClinic(t)
	c.dispense(line(1, warfarin, 3, 28))
	ibuprofen := line(1, "布洛芬混悬液", 200, 3)
	c.Advance(27 * day)
	shows(t, c.shown(newVisit), "还够 1 天")
	shows(t, c.visitText(c.note(ibuprofen)), "严重", warfarin, "!改为停用")
	shows(t, c.visitText(c.note(ibuprofen)), "严重", warfarin+"可能已用完")
	shows(t, c.shown(newVisit), "可能已用完", "!还在用吗")
	c.Advance(181 * day)
	shows(t, c.shown(newVisit), "还在用吗", "续方 "+warfarin)
	c.note(c.about(warfarin, "rx.keep=@"))
	shows(t, c.shown(newVisit), "!还在用吗")
	c.note(c.about(warfarin, "rx.stop=@"))
	shows(t, c.visitText(c.note(ibuprofen)), "!"+warfarin)
}

func TestAVisitSwitchesAMedicineAndCanTakeThatBack(t *testing.T) {
	c := heartClinic(t)
	c.dispense(line(1, enalapril, 10, 28))
	order := "plan=停依那普利" + line(1, valsartan, 80, 7)
	shows(t, c.previewed(order), "NeedsReason:true", c.about(enalapril, "Named:[@]"))
	shows(t, c.previewed(order+c.about(enalapril, "&rx.stop=@")), "NeedsReason:false")
	note := c.review(order).Note
	shows(t, c.visitText(note), "还不能签名", "改为停用"+enalapril, "医嘱提到了"+enalapril)
	c.amend(note, c.about(enalapril, "rx.instead=@"))
	shows(t, c.visitText(note), "【用药】停用"+enalapril+" 10mg（换药）", "!严重", "!医嘱提到了", "!病历有更正")
	c.wantInUse()
	shows(t, fmt.Sprint(c.renewable()), "!enalapril")

	c.signVisit(note)
	c.amend(note, "undo="+url.QueryEscape(string(c.entry(enalapril).ID)))
	shows(t, c.visitText(note), "!【用药】", "严重", "病历签名")
	c.wantInUse("enalapril 10")
}

func TestCopyingANoteLeavesItsDecisionsBehind(t *testing.T) {
	c := heartClinic(t)
	c.dispense(line(1, enalapril, 10, 28))
	c.review(c.about(enalapril, "rx.stop=@"))
	shows(t, c.get(care.Desk, doctor, newVisit), "!"+url.QueryEscape("【用药】")) // what 引用 copies
}

func TestAnAdjustedDoseIsRenewedAndChecked(t *testing.T) {
	c := heartClinic(t)
	c.dispense(line(1, amlodipine, 5, 28))
	stale := "rx.renew=" + url.QueryEscape(c.renewable()[0].Key)
	page := c.review(c.about(amlodipine, "rx.adjust=@&rx.use.@.often=qd&rx.use.@.dose=半片"))
	shows(t, c.visitText(page.Note), "今后每次 2.5 mg（半片），每天 1 次", "!开方签名")
	c.wantInUse("amlodipine 2.5")
	shows(t, c.shown(newVisit), "每次 2.5 mg", "还够 56 天")
	_, err := c.write(stale)
	shows(t, fmt.Sprint(err), "not-renewable")
	shows(t, c.previewed("rx.1.dose=2.5"+line(1, smallAmlodipine, 0, 7)), "NeedsReason:false")
	shows(t, c.previewed(line(1, smallAmlodipine, 5, 7)), "过量", "用法定为")
	c.dispense("rx.renew=" + url.QueryEscape(c.renewable()[0].Key))
	c.wantInUse("amlodipine 2.5")
	c.dispense(c.about(amlodipine, "rx.adjust=@&rx.use.@.often=qd&rx.use.@.dose=5") + "&rx.renew=" + url.QueryEscape(c.renewable()[0].Key))
	c.wantInUse("amlodipine 5")
}

func TestARecordedCatalogueMedicineIsRenewed(t *testing.T) {
	c := heartClinic(t)
	c.takes(chart.MedicationStatement{Name: amlodipine, Dosage: chart.Dosage{Medicine: "amlodipine", Dose: "2.5"}})
	c.dispense("rx.renew=" + url.QueryEscape(c.renewable()[0].Key))
	c.wantInUse("amlodipine 2.5")
}

func TestWrongDecisionsAreRefused(t *testing.T) {
	c := heartClinic(t)
	c.dispense(line(1, amlodipine, 5, 28))
	for _, tt := range [][2]string{
		{"rx.stop=gone", "summary-changed rx.use"},
		{"rx.stop=@&rx.keep=@", "decisions-conflict rx.use"},
		{"rx.stop=@&rx.renew=" + url.QueryEscape(c.renewable()[0].Key), "decisions-conflict rx.use"},
		{"rx.stop=@&rx.use.@.why=" + strings.Repeat("长", 61), "too-long rx.use.@.why"},
		{strings.Repeat("&rx.stop=@", 11), "too-many rx.use"},
		{"rx.adjust=@&rx.use.@.often=qd&rx.use.@.dose=5", "dose-unchanged rx.use.@.dose"},
		{"rx.adjust=@&rx.use.@.often=qd&rx.use.@.dose=0", "dose-missing rx.use.@.dose"},
		{"rx.adjust=@&rx.use.@.often=qd&rx.use.@.dose=一些", "dose-unit rx.use.@.dose"},
		{"rx.adjust=@&rx.use.@.dose=2.5", "often-missing rx.use.@.often"},
		{"rx.adjust=@&rx.use.@.often=qd&rx.use.@.dose=25&rx.use.@.why=血压偏低", "reason-missing rx.use.@.why"},
		{"rx.adjust=@&rx.use.@.often=qd&rx.use.@.dose=0.5&rx.use.@.accept=true", "reason-missing rx.use.@.why"},
	} {
		_, err := c.write(c.about(amlodipine, tt[0]))
		if no, refused := protocol.AsRefusal(err); !refused || string(no.Code)+" "+no.Field != c.about(amlodipine, tt[1]) {
			t.Errorf("%s: %#v, want %s", tt[0], no, tt[1])
		}
	}
	c.wantInUse("amlodipine 5")
	shows(t, serious(c.sheet(c.about(amlodipine, "rx.stop=@")+line(1, amlodipine, 5, 7))), "停用这种药")
}

func TestAPrescriptionOverrulesOnlyTheStopThatItSaw(t *testing.T) {
	c := heartClinic(t)
	order := line(1, enalapril, 10, 14)
	c.dispense(order)
	waiting := c.reviewed(order)
	c.stateInCounty(c.entry(enalapril).Decide(summary.Stopped, "血钾高"))
	shows(t, c.visitText(waiting), "严重", "cd01已于", "血钾高", "还不知道")
	_, err := c.submit("prescription.checkout", "paid=cash&note="+string(waiting))
	shows(t, fmt.Sprint(err), "alert-new")
	c.payCash(waiting, "&verified=已电话核实")
	shows(t, c.shown(newVisit), "医嘱不一致", "血钾高", "以此为准", "!续方 "+enalapril)
	shows(t, c.previewed(line(1, valsartan, 80, 7)), "NeedsReason:true")
	for _, goOn := range []string{"rx.keep=@", "rx.adjust=@&rx.use.@.often=qd&rx.use.@.dose=5"} {
		_, err = c.write(c.about(enalapril, goOn))
		shows(t, fmt.Sprint(err), "reason-missing")
	}
	c.note(c.about(enalapril, "rx.stop=@&rx.use.@.why=干咳"))

	shows(t, c.visitText(c.review(line(1, enalapril, 10, 7)).Note), "石医生已于", "停用这种药：干咳", "!严重")
	sale := c.dispense(order)
	c.wantInUse("enalapril 10")
	c.giveBack(sale)
	c.wantInUse()
	shows(t, fmt.Sprint(c.renewable()), "!enalapril")
}

func (c *clinic) giveBack(sale care.ID) {
	c.station.Do(doctor, "prescription.return-sale", prescription.SaleReturn{Sale: sale, Packs: []string{"1", "0"}, Why: "家里还有"})
}

func TestAReturnResumesWhatTheSupplyReplaced(t *testing.T) {
	c := heartClinic(t)
	c.dispense(line(1, amlodipine, 5, 28))
	for _, want := range []string{"amlodipine 5", "amlodipine 2.5"} {
		sale := c.dispense(line(1, smallAmlodipine, 5, 7))
		c.wantInUse("amlodipine-2 5")
		if offered := c.renewable(); len(offered) != 1 {
			t.Errorf("both products are offered: %v", offered)
		}
		c.giveBack(sale)
		c.wantInUse(want)
		if want == "amlodipine 5" {
			c.note(c.about(amlodipine, "rx.adjust=@&rx.use.@.often=qd&rx.use.@.dose=2.5"))
		}
	}
}

func (c *clinic) hospitalReportsWarfarin() {
	var s summary.Statement
	c.County().Look(func(r protocol.Reader) (err error) {
		s, err = chart.MedicineUse(r, &chart.MedicationStatement{Dosage: chart.Dosage{Medicine: "warfarin", Dose: "3", Often: "qd"}})
		return err
	})
	s.Reporter = summary.ByHospital
	c.stateInCounty(s)
}

func TestAReportedMedicineWarnsAndIsAdopted(t *testing.T) {
	c := heartClinic(t)
	c.hospitalReportsWarfarin()
	shows(t, c.visitText(c.note(line(1, "布洛芬混悬液", 200, 3))), "("+warfarin+") · 医院记载")
	shows(t, c.shown(newVisit), "采纳", "续方 "+warfarin)
	c.note(c.about(warfarin, "rx.keep=@"))
	shows(t, c.shown(newVisit), "!采纳", "续方 "+warfarin)
	c.wantInUse("warfarin 3")
}

func TestAProtectedMedicineIsCheckedButNotListed(t *testing.T) {
	c := heartClinic(t)
	c.dispense(line(1, enalapril, 10, 28))
	c.note(c.about(enalapril, "protected=true&rx.adjust=@&rx.use.@.often=qd&rx.use.@.dose=5"))
	shows(t, c.shown(newVisit), "不能显示", "!每次 5 mg", "!续方 "+enalapril)
	shows(t, c.previewed("plan=依那普利"+line(1, valsartan, 80, 7)), "NeedsReason:true", "!"+enalapril, "Named:[]")
	shows(t, c.previewed(line(1, enalapril, 10, 7)), "受特别保护", "!5 mg")
}

func TestAnAllergyInProseWarnsWithItsSourceUntilItIsRefuted(t *testing.T) {
	c := heartClinic(t)
	amoxicillin := "allergies=无" + line(1, "阿莫西林胶囊", 250, 7)
	c.dispense(amoxicillin + "&rx.1.test=spared")
	shows(t, c.previewed("allergies=青霉素过敏"), c.about("阿莫西林", "Allergenic:[@]"))
	mention := amoxicillin + "&past=母亲青霉素过敏"
	shows(t, c.previewed(mention), "NeedsReason:true", "病历提及")
	shows(t, c.visitText(c.note(mention+"&illness=用不了青霉素，上回输液喘不上气")), "· 病历提及，待核实")
	_, err := c.submit("record.decide", c.about("青霉素", "person=p1&entry=@&status=refuted"))
	c.must(err)
	c.Advance(time.Minute)
	shows(t, c.previewed(mention), "NeedsReason:false", "!病历里写着")
	shows(t, c.previewed(mention+"&illness=用不了青霉素，昨天喘不上气"), "病历里写着", "!加写")
}

func TestThePharmacistSeesPregnancyResultsAndStrengths(t *testing.T) {
	c := heartClinic(t)
	c.station.Register("p2", care.Person{Name: "李样例", Sex: "2", Birth: c.born(28)}, care.ConsentBasic, care.ConsentHealth)
	c.dispense("person=p2" + line(1, amlodipine, 5, 7))
	page := c.review("person=p2&diagnosis=早孕&results=尿HCG阳性" + line(1, "对乙酰氨基酚片", 500, 3))
	c.signVisit(page.Note)
	c.Settle()
	in := map[string]any{"prescription": orderForm(page).ID}
	sheet := caretest.Show[prescription.SheetPage](c.County(), caretest.Staff("ph01", care.Pharmacist), "prescription.sheet", in)
	shows(t, fmt.Sprint(sheet.Review.Patient), "{怀孕 ", "尿HCG阳性", amlodipine+" 5mg")
}

func TestARemainderDoesNotGoOutSilentlyAfterAStop(t *testing.T) {
	for sawHandout, want := range map[bool]string{true: "refused", false: "alert-new"} {
		c := heartClinic(t)
		policy := prescription.OfflineRules{Enabled: true, Days: 7, Medicines: []care.ID{"amlodipine"}}
		c.County().Do(supervisor, "prescription.offline-policy", policy)
		c.dispense(line(1, amlodipine, 5, 28))
		c.Advance(27 * day)
		c.station.Cut()
		stop := c.entry(amlodipine).Decide(summary.Stopped, "水肿")
		note := c.review("rx.renew=" + url.QueryEscape(c.renewable()[0].Key)).Note
		c.signVisit(note)
		c.payCash(note, "")
		c.station.Restore()
		c.pharmacistApproves(note)
		if sawHandout {
			stop = c.entry(amlodipine).Decide(summary.Stopped, "水肿")
		}
		c.stateInCounty(stop)
		_, err := c.submit("prescription.checkout", "paid=cash&note="+string(note))
		shows(t, fmt.Sprint(err), want)
	}
}

func TestAnImportedSentenceIsNoMedicineInUse(t *testing.T) {
	c := newClinic(t)
	c.station.Seed(protocol.Ref{Kind: bulkimport.KindImportedRow, ID: "row1"}, "p1", &bulkimport.ImportedRow{
		Person: "p1", At: c.Now(), Items: []bulkimport.Item{{Fact: summary.Medicine, Words: "停用华法林会血栓"}},
	})
	current := orderForm(caretest.Show[visit.Page](c.station, doctor, "visit.new", care.AboutPerson{Person: "p1"})).Current
	if len(current.Rows) != 1 || current.Rows[0].Title != "华法林" {
		t.Errorf("the medicines in use are %+v", current.Rows)
	}
	shows(t, c.get(care.Desk, doctor, newVisit), "导入的用药原文，未核对", "停用华法林会血栓")
}

func (c *clinic) offered() (out string) {
	for _, r := range c.renewable() {
		out += fmt.Sprintln(r.Medicine, r.Dose, r.Dosage.Often)
	}
	return out
}

func TestADecisionOutlastsACorrectionOfTheCatalogue(t *testing.T) {
	for _, decision := range []string{"rx.stop=@", "rx.adjust=@&rx.use.@.often=qd&rx.use.@.dose=5"} {
		c := heartClinic(t)
		c.dispense(line(1, enalapril, 10, 28))
		c.note(c.about(enalapril, decision))
		var m chart.Medicine
		c.County().Look(func(r protocol.Reader) (err error) {
			m, _, err = chart.FindMedicine(r, "enalapril")
			return err
		})
		m.Group = "C09BA"
		c.County().Seed(chart.MedicineKind.Ref("enalapril"), "", &m)
		c.Settle()
		shows(t, c.offered()+c.previewed(line(1, enalapril, 10, 7)), "!enalapril 10", "已于")
	}
}

func TestASingleDoseChangesNoRenewal(t *testing.T) {
	c := heartClinic(t)
	c.dispense(line(1, amlodipine, 5, 28) + line(2, enalapril, 10, 28))
	c.note(c.about(amlodipine, "rx.stop=@"))
	c.dispense("rx.1.often=st&rx.2.often=st" + line(1, smallAmlodipine, 5, 1) + line(2, enalapril, 20, 1))
	shows(t, c.offered(), "enalapril 10 qd", "!amlodipine 5 qd")
}

func TestAStopIsShownAfterSingleDoses(t *testing.T) {
	c := heartClinic(t)
	c.dispense(line(1, amlodipine, 5, 28))
	c.note(c.about(amlodipine, "rx.stop=@&rx.use.@.why=踝部水肿"))
	again := "rx.1.often=qd&rx.1.route=1" + line(1, amlodipine, 5, 28)
	for range 2 {
		c.dispense("rx.1.often=st" + line(1, amlodipine, 5, 1))
		shows(t, c.previewed(again), "停用这种药", "踝部水肿")
		c.Advance(2 * day)
		shows(t, c.previewed(again), "停用这种药", "踝部水肿")
	}
	c.dispense(again)
	shows(t, c.previewed(again), "!停用这种药")
}

func TestAShortCourseEndsALapsedUseUnlessTheMedicineIsChronic(t *testing.T) {
	for _, tt := range []struct {
		id         care.ID
		name       string
		dose, wait int
		inUse      bool
	}{
		{"ambroxol", "盐酸氨溴索片", 30, 240, false},
		{"ambroxol", "盐酸氨溴索片", 30, 40, true},
		{"amlodipine", amlodipine, 5, 240, true},
	} {
		c := heartClinic(t)
		c.takes(chart.MedicationStatement{Name: tt.name, Dosage: chart.Dosage{Medicine: tt.id, Route: "1", Days: 28}})
		c.Advance(time.Duration(tt.wait) * day)
		c.dispense(line(1, tt.name, tt.dose, 3))
		c.Advance(5 * day)
		if got := c.entry(tt.name).Holds(); got != tt.inUse {
			t.Errorf("%s after %d days: in use %t", tt.name, tt.wait, got)
		}
	}
}

func TestAnAdjustmentFollowsTheWithdrawalOfItsOnlySource(t *testing.T) {
	for _, supplied := range []bool{false, true} {
		c := heartClinic(t)
		if supplied {
			c.dispense(line(1, amlodipine, 5, 28))
		}
		_, err := c.submit("taking.note", "person=p1&dose=5&often=qd&name="+amlodipine)
		c.must(err)
		wrong := c.entry(amlodipine).ID
		for _, dose := range []string{"1.25", "2.5"} {
			c.Advance(time.Minute)
			_, err = c.submit("taking.adjust", c.about(amlodipine, "person=p1&entry=@&often=qd&dose="+dose))
			c.must(err)
		}
		c.station.Do(doctor, "correction.withdraw", map[string]any{"kind": chart.KindMedicationStatement, "id": wrong, "reason": "wrong-patient"})
		c.Settle()
		if supplied {
			c.wantInUse("amlodipine 2.5")
		} else {
			c.wantInUse()
		}
	}
}

func TestBothFormsCheckANewDoseAlike(t *testing.T) {
	for _, tt := range []struct{ person, given, safe, unsafe string }{
		{"p1", line(1, amlodipine, 5, 28), "_dose=2.5&_often=qd", "_dose=15&_often=qd"},
		{"p1", "name=甲氨蝶呤&dose=10&often=qw", "_dose=7.5&_often=qw", "_dose=10&_often=qd"},
		{"child", "rx.weight=12" + line(1, "布洛芬混悬液", 100, 3), "_dose=110&_often=qd", "_dose=160&_often=qd"},
	} {
		for _, onList := range []bool{false, true} {
			c, who := heartClinic(t), "person="+tt.person+"&"
			c.station.Register("child", care.Person{Name: "李样例", Sex: "1", Birth: c.born(2)}, care.ConsentBasic, care.ConsentHealth)
			if strings.HasPrefix(tt.given, "name=") {
				_, err := c.submit("taking.note", who+tt.given)
				c.must(err)
			} else {
				c.dispense(who + tt.given)
			}
			adjust := func(dose, why string) (err error) {
				c.Advance(time.Minute)
				handle := c.facts(care.ID(tt.person)).Summary.Medicines[0].Handle()
				fill := strings.NewReplacer("@", handle, "_", "rx.use."+handle+".")
				if onList {
					_, err = c.submit("taking.adjust", who+strings.ReplaceAll(dose, "_", "")+"&entry="+handle+"&despite="+why)
				} else {
					_, err = c.write(fill.Replace(who + dose + "&rx.adjust=@&_accept=true&_why=" + why))
				}
				return err
			}
			c.must(adjust(tt.safe, ""))
			if adjust(tt.unsafe, "") == nil {
				t.Errorf("%s, on the list %t: %s needs no reason", tt.given, onList, tt.unsafe)
				continue
			}
			c.must(adjust(tt.unsafe, "专科医嘱"))
			shows(t, c.doctorsTasks(), "!medicine-alert")
		}
	}
}

func TestAnApprovalOverrulesNoStop(t *testing.T) {
	c := heartClinic(t)
	c.dispense(line(1, enalapril, 10, 7))
	note := c.review("rx.why=长期用药" + line(1, enalapril, 10, 28)).Note
	c.signVisit(note)
	c.review(c.about(enalapril, "rx.stop=@"))
	c.pharmacistApproves(note)
	_, err := c.submit("prescription.checkout", "paid=cash&note="+string(note))
	shows(t, fmt.Sprint(err), "alert-new")
}
