package visit_test

import (
	"maps"
	"net/url"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/documentreference"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/service/visits/referral"
	"xiangyi/protocol/codec/htmlform"
	"xiangyi/protocol/codec/pinyin"
)

const aspirin, clopidogrel = "阿司匹林肠溶片", "硫酸氢氯吡格雷片"

var (
	expert = caretest.Staff("d1", care.CountyDoctor)
	centre = caretest.Staff("sc1", care.Scheduler)
)

type values = map[string]any

// handoverClinic has a county hospital that takes its teleconsultations and referrals.
func handoverClinic(t *testing.T) *clinic {
	c := heartClinic(t)
	c.station.Register("p1", care.Person{Name: "王样例", Sex: "2", Birth: "1955-03-07", Vouched: doctor.ID})
	county := c.County()
	county.Seed(care.OrganisationKind.Ref("c1"), "", &care.Organisation{Name: "示范县医院", Code: "12990101000000019T"})
	county.Seed(care.ItemRef("teleconsult"), "", &care.Item{State: care.ItemOnline})
	county.Seed(care.TerminalKind.Ref("t1"), "", &care.Terminal{Site: "v01", Capabilities: care.Capabilities})
	county.Seed(protocol.Ref{Kind: care.KindDepartment, ID: "c1-03"}, "", &care.Department{Org: "c1", Name: "内科"})
	for _, who := range []care.Actor{expert, centre} {
		staff := care.StaffMember{Name: "曾内科", Roles: care.Roles(who.Role), Organisation: "c1", Department: "c1-03", Title: "231", Since: 2001}
		county.Seed(care.StaffKind.Ref(who.ID), "", &staff)
	}
	approval := care.Paper{Sort: care.Online, Organisation: "c1", From: "2020-01-01"}
	county.Seed(care.StaffDossier(expert.ID), "", &care.Dossier{Papers: []care.Paper{approval}})
	for _, f := range [][]string{{"aspirin", aspirin, "100"}, {"clopidogrel", clopidogrel, "75"}} {
		county.Seed(chart.MedicineKind.Ref(care.ID(f[0])), "", &chart.Medicine{
			Generic: f[1], Strength: f[2] + "mg", Form: "01", Unit: "mg", Piece: "片", Pack: 14, Fen: 520, Often: "qd",
			Each: protocol.Decimal(f[2]), Usual: protocol.Decimal(f[2]), Ingredients: f[:1], Routes: []string{"1"}, Keys: pinyin.Index(f[1]),
		})
	}
	county.Do(supervisor, "consult.file-agreement",
		values{"station": "v01", "organisation": "c1", "number": "A-1", "from": "2020-01-01", "until": "2099-01-01"})
	c.certifyAt(county, expert)
	return c
}

func (c *clinic) expertAccepts(id care.ID) {
	c.Settle()
	c.County().Do(centre, "consult.schedule", values{"case": id, "doctor": expert.ID, "start": c.Now()})
	verified := expert
	verified.Assurance = care.Anew
	c.County().Do(verified, "consult.accept", values{"case": id})
}

func (c *clinic) expertSends(name protocol.ActionName, fields string) error {
	form, _ := url.ParseQuery(fields)
	action, _ := c.County().Engine.Action(name)
	input, err := action.FromForm(form)
	c.must(err)
	_, err = c.County().Engine.Do(c.t.Context(), care.Request{Actor: expert, Name: name, Input: input})
	return err
}

func (c *clinic) expertSigns(kind protocol.Kind, id care.ID) {
	c.must(c.County().ApplySignature(c.services, expert, protocol.Ref{Kind: kind, ID: id}))
	c.Advance(time.Minute)
	c.Settle()
}

func (c *clinic) consulted() care.ID {
	id := c.station.Do(doctor, "consult.invite", values{
		"person": "p1", "organisation": "c1", "relation": "self", "hand": "1,1 20,20",
		"illness": "干咳", "diagnosis": "高血压", "treatment": "无", "purpose": "请指导用药",
	}).About.ID
	c.expertAccepts(id)
	return id
}

// advised gives the case, and the page that adopts its opinion.
func (c *clinic) advised(order string) (id care.ID, path string) {
	c.t.Helper()
	id = c.consulted()
	c.must(c.expertSends("consult.opinion", "diagnosis=ACEI相关干咳&plan=限盐&case="+string(id)+"&"+order))
	c.expertSigns(consult.KindOpinion, id)
	return id, "/consult/follow-on/" + string(id) + "/prescribe"
}

func (c *clinic) referred() care.ID {
	c.t.Helper()
	id := c.station.Do(doctor, "referral.write", values{
		"person": "p1", "department": "c1-03", "agreed": true, "urgent": true,
		"diagnosis": "冠心病？", "illness": "活动后不适", "treatment": "无", "reason": "请诊治",
	}).About.ID
	c.must(c.station.ApplySignature(c.services, doctor, protocol.Ref{Kind: referral.KindLetter, ID: id}))
	c.Settle()
	c.County().Do(centre, "referral.book", values{"referral": id})
	return id
}

func (c *clinic) discharged(order string) (id care.ID, path string) {
	c.t.Helper()
	id = c.referred()
	c.must(c.expertSends("referral.summarise", "diagnosis=冠心病&results=前降支狭窄&treatment=PCI&plan=戒烟&referral="+string(id)+
		"&day="+c.Now().In(care.Zone).Format(time.DateOnly)+"&"+order))
	c.expertSigns(referral.KindSummary, id)
	return id, newVisit + "?adopt=" + string(id)
}

// adopt saves a page's form as it opens, without some fields, and signs the visit.
func (c *clinic) adopt(path string, without ...string) (note care.ID) {
	c.t.Helper()
	for _, form := range htmlform.Parse([]byte(c.get(care.Desk, doctor, path))).Forms {
		if sent := form.Values(); form.Fixed().Has("rx.adopts") {
			maps.Copy(sent, form.Fixed())
			for _, name := range without {
				sent.Del(name)
			}
			note, err := c.submit(protocol.ActionName(strings.TrimPrefix(form.Action, "/do/")), "rx.asked=true&"+sent.Encode())
			c.must(err)
			c.signVisit(note)
			c.Advance(time.Minute)
			c.Settle()
			return note
		}
	}
	c.t.Fatal("no form adopts")
	return ""
}

func (c *clinic) expertReads(path string) string {
	c.t.Helper()
	_, page, _ := strings.Cut(c.get(care.Portal, expert, path), "<main")
	return strings.Join(strings.Fields(markup.ReplaceAllString(page, " ")), " ")
}

func TestAdoptingAdviceContinuesOnlyTheSameDaysVisit(t *testing.T) {
	for _, advise := range []func(*clinic, string) (care.ID, string){(*clinic).advised, (*clinic).discharged} {
		for wait, want := range map[time.Duration]int{time.Minute: 2, 24 * time.Hour: 1} {
			c := handoverClinic(t)
			c.dispense(line(1, enalapril, 10, 28))
			_, path := advise(c, line(1, amlodipine, 5, 28))
			c.Advance(wait)
			note := c.adopt(path)
			c.station.Look(func(r protocol.Reader) error {
				notes, err := record.NotesOfVisit(r, note)
				if len(notes) != want {
					t.Errorf("%s after %s: the visit has the notes %v, want %d", path, wait, notes, want)
				}
				return err
			})
		}
	}
}

func TestAnOpinionCountsOnlyOnceAdopted(t *testing.T) {
	c := handoverClinic(t)
	c.dispense(line(1, enalapril, 10, 28) + line(2, amlodipine, 5, 28))
	id, path := c.advised(c.about(enalapril, "rx.stop=@&rx.use.@.why=干咳") + line(1, valsartan, 80, 28) +
		c.about(amlodipine, "&rx.adjust=@&rx.use.@.dose=2.5&rx.use.@.often=qd"))
	c.wantInUse("amlodipine 5", "enalapril 10")
	shows(t, c.shown(newVisit), "会诊意见", "停用"+enalapril, "核对并采纳")
	shows(t, c.shown(path), "本站没有此药")

	note := c.adopt(path, "rx.adjust")
	c.wantInUse("amlodipine 5")
	shows(t, c.visitText(note), "ACEI相关干咳；原发性高血压", "I10", "!2.5")
	shows(t, c.expertReads("/consult/case/"+string(id)), "已采纳 停用"+enalapril, "已采纳 "+valsartan, "未采纳 "+amlodipine)
	shows(t, c.shown(newVisit), "!核对并采纳")

	shows(t, c.visitText(c.adopt(path)), "!"+valsartan) // the rest, and nothing twice
	c.wantInUse("amlodipine 2.5")
}

func TestAdviceDoesNotUndoALaterDecision(t *testing.T) {
	for name, decision := range map[string]string{"stopped": "rx.stop=@", "halved": "rx.adjust=@&rx.use.@.dose=5&rx.use.@.often=qd"} {
		t.Run(name, func(t *testing.T) {
			c := handoverClinic(t)
			c.dispense(line(1, enalapril, 10, 28))
			_, path := c.advised(c.about(enalapril, "rx.adjust=@&rx.use.@.dose=20&rx.use.@.often=qd"))
			c.note(c.about(enalapril, decision))
			shows(t, c.shown(path), "另有医嘱")
			shows(t, c.visitText(c.adopt(path)), "!20 mg")
		})
	}
}

func TestADischargeWarnsBeforeItIsAdopted(t *testing.T) {
	c := handoverClinic(t)
	c.dispense("past=无" + line(1, enalapril, 10, 28) + line(2, amlodipine, 5, 28))
	outside := "&rx.more.6.medicine=替格瑞洛片&rx.more.6.dose=90mg&rx.more.6.route=1&rx.more.6.often=bid"
	id, path := c.discharged(c.about(enalapril, "rx.stop=@") + line(1, aspirin, 100, 0) + outside +
		c.about(amlodipine, "&rx.adjust=@&rx.use.@.dose=2.5&rx.use.@.often=qd"))
	c.station.Do(doctor, "referral.remark", values{"referral": id, "text": "已电话联系"})
	c.Advance(10 * day)
	shows(t, c.previewed(line(1, "布洛芬混悬液", 200, 3)), "出血", aspirin)
	shows(t, c.shown(chartPath), "冠心病", aspirin, "替格瑞洛片", enalapril)
	shows(t, c.shown(newVisit), "回转小结", "停用"+enalapril, "医院让停用")
	shows(t, c.get(care.Phone, caretest.Resident("p1"), "/taking/list"), "医院说要停这种药")

	note := c.adopt(path)
	c.wantInUse(" ", "amlodipine 2.5", "aspirin 100")
	shows(t, c.visitText(note), "90mg", "!待核实")
	shows(t, c.expertReads("/referral/sheet/"+string(id)), "已采纳 "+aspirin, "已采纳 替格瑞洛片", "已采纳 停用", "!未采纳")
	shows(t, c.shown(newVisit), "!核对并采纳")
}

func TestADraftOpinionOpensWithItsLines(t *testing.T) {
	c := handoverClinic(t)
	c.dispense(line(1, enalapril, 10, 28))
	id := string(c.consulted())
	opinion := "diagnosis=高血压&plan=限盐&case=" + id + "&"
	for order, want := range map[string]string{
		line(1, "缬沙", 80, 28):                                       "medicine-missing rx.1.medicine",
		line(1, "阿莫西林胶囊", 250, 0):                                   "days-wrong rx.1.days",
		line(2, "替格瑞洛片", 90, 28):                                    "dose-unit rx.2.dose",
		"rx.stop=entry-of-yesterday":                                "summary-changed rx.use",
		c.about(enalapril, "rx.stop=@") + line(1, enalapril, 5, 28): "decisions-conflict rx.use",
	} {
		no, _ := protocol.AsRefusal(c.expertSends("consult.opinion", opinion+order))
		if no == nil || string(no.Code)+" "+no.Field != want {
			t.Errorf("%s: %#v, want %s", order, no, want)
		}
	}
	var refused []string
	for _, no := range care.Refusals(c.expertSends("consult.opinion", opinion+"rx.1.medicine=磷酸奥司他韦干混悬剂")) {
		refused = append(refused, no.Field)
	}
	if got, want := strings.Join(refused, " "), "rx.1.dose rx.1.route rx.1.often rx.1.days"; got != want {
		t.Errorf("a medicine outside the catalogue is refused for %q, want %q", got, want)
	}
	c.must(c.expertSends("consult.opinion", opinion+c.about(enalapril, "rx.stop=@")+line(1, valsartan, 80, 28)))
	shows(t, c.get(care.Portal, expert, "/consult/opinion/"+id), c.about(enalapril, `name="rx.stop" value="@" checked`), `value="`+valsartan, "!【用药】")
}

func TestARequestStartsFromItsOwnVisit(t *testing.T) {
	c := handoverClinic(t)
	first := c.reviewed("complaint=干咳两周&past=高血压3年" + line(1, enalapril, 10, 28))
	c.note("complaint=膝痛")
	for _, path := range []string{"/consult/invite/p1", "/referral/new/p1"} {
		shows(t, c.get(care.Desk, doctor, path+"?note="+string(first)), "干咳两周", "高血压3年", enalapril+" 10mg 每次", "!膝痛")
	}
}

func TestARequestProposesNoDiagnosisThatWasEnteredInError(t *testing.T) {
	c := newClinic(t)
	note := c.note("diagnosis=原发性高血压；2型糖尿病&code=I10,E11.9")
	path := "/referral/new/p1?note=" + string(note)
	shows(t, c.get(care.Desk, doctor, path), "原发性高血压；2型糖尿病")
	c.station.Do(doctor, "record.mark-problem", map[string]any{"note": note, "diagnosis": "2型糖尿病", "status": "entered-in-error"})
	shows(t, c.get(care.Desk, doctor, path), "原发性高血压", "!2型糖尿病")
	shows(t, c.get(care.Desk, doctor, chartPath), "有诊断录入有误")
	for _, page := range []string{"/visit/note/" + string(note), "/record/print/" + string(note), "/record/person/p1"} {
		shows(t, c.get(care.Desk, doctor, page), "录入有误的诊断")
	}
}

func TestAHospitalsOwnSummaryIsAdopted(t *testing.T) {
	c := handoverClinic(t)
	c.dispense("past=无" + line(1, warfarin, 3, 28))
	c.County().Do(care.Machine("hospital"), consult.ReceiveDocument, consult.IncomingDocument{Number: "1", Name: "王样例", Content: documentreference.HospitalDocument{
		Person: "p1", Type: consult.DischargeSummary, At: c.Now(),
		Text: "出院诊断：冠心病。出院带药：阿司匹林肠溶片 100mg qd；阿莫西林胶囊 250mg tid。停用华法林",
	}})
	c.Advance(time.Minute)
	c.Settle()
	path := newVisit + "?adopt=hospital"
	shows(t, c.shown(path), "请对照原文", "不知道要用几天", "医院可能有调整", "「停用华法林」")
	shows(t, c.visitText(c.adopt(path)), "医嘱提到了"+warfarin)
	shows(t, c.shown("/"), "收到医院的出院小结")
	if c.entry(aspirin).Reported() || !c.entry("阿莫西林").Reported() || c.entry(warfarin).Questioned == nil {
		t.Error("want only aspirin decided")
	}
	c.note(c.about(warfarin, "rx.keep=@") + c.about("阿莫西林", "&rx.stop=@"))
	c.Settle()
	shows(t, c.shown("/"), "!收到医院的出院小结")
	shows(t, c.shown(newVisit), "!医院可能有调整")
}

func TestAnAdoptedHistoryIsNoPresentDiagnosis(t *testing.T) {
	c := handoverClinic(t)
	c.dispense("past=无" + line(1, warfarin, 3, 28))
	c.County().Do(care.Machine("hospital"), consult.ReceiveDocument, consult.IncomingDocument{Number: "1", Name: "王样例", Content: documentreference.HospitalDocument{
		Person: "p1", Type: consult.DischargeSummary, At: c.Now(), Text: "出院诊断：冠心病；胆囊炎病史。出院带药：阿司匹林肠溶片 100mg qd",
	}})
	c.Advance(time.Minute)
	c.Settle()
	c.adopt(newVisit + "?adopt=hospital")
	conditions := c.facts("p1").Summary.Conditions
	for _, e := range conditions {
		if confirmed := !e.History && !e.Reported(); confirmed == strings.Contains(e.Name, "胆囊炎") {
			t.Errorf("%s is a confirmed diagnosis: %t", e.Name, confirmed)
		}
	}
	if len(conditions) < 2 {
		t.Errorf("the conditions are %+v", conditions)
	}
}

func TestTypedDaysStayACourse(t *testing.T) {
	c := handoverClinic(t)
	c.note("past=无")
	_, path := c.discharged(line(1, "盐酸氨溴索片", 30, 28) + line(2, aspirin, 100, 0))
	shows(t, c.shown(path), "口服，28 天", "口服，长期用药")
	shows(t, c.visitText(c.adopt(path)), "用到 ")
	c.dispense(line(1, "盐酸氨溴索片", 30, 28))
	if c.entry("氨溴索").Order.LongTerm || !c.entry(aspirin).Order.LongTerm {
		t.Error("want only aspirin to be long-term")
	}
}

func TestAPartlyStockedPrescriptionWarns(t *testing.T) {
	c := handoverClinic(t)
	c.station.Do(doctor, "prescription.stock-in", values{"place": "v01", "medicine": "aspirin", "batch": "A1", "expires": "2032-01", "packs": 9})
	shows(t, c.previewed(line(1, aspirin, 100, 7)), "!另开一张")
	shows(t, c.previewed(line(1, aspirin, 100, 7)+line(2, clopidogrel, 75, 7)), "另开一张")
}

func TestProtectedAdviceStaysOffTheVisitPage(t *testing.T) {
	c := handoverClinic(t)
	id := c.consulted()
	c.must(c.expertSends("consult.opinion", "diagnosis=梅毒&plan=随访&case="+string(id)+line(1, valsartan, 80, 28)))
	c.expertSigns(consult.KindOpinion, id)
	for _, path := range []string{newVisit, "/consult/case/" + string(id), "/consult/invite/p1"} {
		shows(t, c.get(care.Desk, doctor, path), "!梅毒", "!"+valsartan)
	}
}

func TestTeleconsultationIsOfferedOnlyWhereATerminalHasIt(t *testing.T) {
	c := handoverClinic(t)
	pages := []string{chartPath, "/visit/note/" + string(c.saved(""))}
	for _, page := range pages {
		shows(t, c.get(care.Desk, doctor, page), "/consult/invite/p1")
	}
	c.County().Seed(care.ItemRef("teleconsult"), "", &care.Item{State: care.ItemOnline, Needs: []string{care.CanConsult}})
	c.County().Seed(care.TerminalKind.Ref("t1"), "", &care.Terminal{Site: "v01"})
	c.Settle()
	for _, page := range pages {
		shows(t, c.get(care.Desk, doctor, page), "!/consult/invite/", "/referral/")
	}
}

func TestASpecialistsCourseIsTheReasonForItsLengthOnly(t *testing.T) {
	c := handoverClinic(t)
	c.dispense(line(1, enalapril, 10, 28))
	_, path := c.advised(line(1, clopidogrel, 75, 28))
	shows(t, c.get(care.Desk, doctor, path), `value="按上级医师写明的疗程用药"`)
	shows(t, c.visitText(c.adopt(path)), "本次接诊已签名", "28 天")

	const reason = "rx.why=按上级医师写明的疗程用药"
	batch := c.review(reason + line(1, "苯磺酸氨氯地平片", 15, 14)).Signing.(*signature.Batch)
	if batch.Blocked == nil || batch.Blocked.Code != "reason-missing" {
		t.Errorf("an overdose: %v, want reason-missing", batch.Blocked)
	}
}

func TestAnOpinionNeedNotMentionMedicines(t *testing.T) {
	c := handoverClinic(t)
	c.dispense(line(1, enalapril, 10, 28))
	id, path := c.advised("")
	shows(t, c.shown("/consult/case/"+string(id)), "未另列用药调整")
	shows(t, c.shown("/"), "会诊意见已签名")
	c.adopt(strings.Replace(path, "/prescribe", "/plan", 1))
	shows(t, c.shown("/"), "!会诊意见已签名")
	c.wantInUse("enalapril 10")
}
