package correction_test

import (
	"os"
	"reflect"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/example"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/oversight/privacy"
	"xiangyi/protocol/care/service/records/correction"
	"xiangyi/protocol/care/service/records/record"
)

func TestConforms(t *testing.T) {
	s := correction.Service(nil)
	caretest.Conform(t, s)
	caretest.SoundScreens(t, s.Screens, os.DirFS("."))
}

func stopped(at *caretest.Site, rx protocol.Ref) bool {
	return !read[prescription.Stop](at, protocol.Ref{Kind: prescription.KindStop, ID: rx.ID}).At.IsZero()
}

func TestNoteIsWithdrawnOfflineWithItsPrescription(t *testing.T) {
	c := newClinic(t)
	note := c.note("p1", "2型糖尿病", "青霉素过敏")
	rx := c.prescribe(note, "amlodipine")
	c.Settle()
	c.station.Cut()
	shows(t, c.page(c.station, doctor, "correction.record", wrong(note).Target, nil), "2型糖尿病", "remove:青霉素过敏", "处方", "氨氯地平")

	in := wrong(note)
	c.station.Refused("not-author", colleague, correction.Withdraw, in)
	c.station.Refused("no-reason", doctor, correction.Withdraw, correction.Input{Target: in.Target})
	c.station.Refused("not-found", doctor, correction.Withdraw, wrong(care.ResidentKind.Ref("p1")))
	in.Answers.A0 = "remove:青霉素过敏"
	c.station.Do(doctor, correction.Withdraw, in)
	c.station.Refused("entered-in-error", doctor, correction.Withdraw, in)
	c.station.Refused("entered-in-error", doctor, "prescription.compose", c.order(note, "amlodipine", "no"))
	c.station.Refused("entered-in-error", doctor, "record.correct", record.Correction{Note: note.ID, Words: words("感冒", "无"), Why: "改错"})
	c.station.ShowRefused("entered-in-error", caretest.Resident("p1"), "record.read", form{"note": note.ID})

	c.station.Restore()
	c.Settle()
	for _, at := range []*caretest.Site{c.station, c.county} {
		shows(t, c.chart(at, "p1"), "录入有误", "写错了人", "!2型糖尿病", "!青霉素", "!氨氯地平")
		shows(t, c.page(at, doctor, "visit.new", form{"person": "p1"}, nil), "!青霉素过敏")
		shows(t, c.page(at, doctor, "correction.record", in.Target, nil), "已经作废", "2型糖尿病", "处方")
		if !stopped(at, rx) {
			t.Error("the prescription stands")
		}
	}
	shows(t, c.page(c.county, pharmacist, "prescription.queue", form{}, nil), "!"+string(rx.ID), "!error")
	shows(t, taskWords(c.county, care.Doctor), "!:")
}

func TestSupervisorWithdrawsWithoutReadingAndTheDoctorIsAsked(t *testing.T) {
	c := newClinic(t)
	note := c.note("p1", "2型糖尿病", "青霉素过敏")
	c.Settle()
	c.station.Cut()
	shows(t, c.page(c.county, supervisor, "correction.recent", form{"q": "王样例"}, nil), "p1")
	shows(t, c.page(c.county, supervisor, "correction.person", form{"person": "p1"}, nil), "门诊病历", "职员vd01", "!糖尿病")
	in := wrong(note)
	in.Answers.A0 = "remove:青霉素过敏"
	shows(t, c.page(c.county, supervisor, "correction.record", in.Target, nil), "王样例", "!糖尿病", "!青霉素")
	c.county.Do(supervisor, correction.Withdraw, in)
	shows(t, c.page(c.county, supervisor, "correction.record", in.Target, nil), "已经作废", "!糖尿病", "!青霉素")
	shows(t, c.page(c.county, supervisor, "correction.recent", form{}, nil), "门诊病历", "职员q01")

	// The station has not heard of it: the doctor prescribes from the note and corrects it.
	rx := c.prescribe(note, "amlodipine")
	c.station.Do(doctor, "record.correct", record.Correction{Note: note.ID, Words: words("高血压", "青霉素过敏"), Why: "改诊断"})
	c.Settle()
	c.station.Restore()
	c.Settle()
	shows(t, taskWords(c.county, care.Doctor), "allergy-review", "!conflict")
	if !stopped(c.station, rx) {
		t.Error("a prescription that was written during the partition stands")
	}
	shows(t, c.allergies(c.station, "p1"), "青霉素过敏")
	shows(t, c.page(c.station, doctor, "record.allergy-review", form{"note": note.ID}, nil), "青霉素过敏", "待核实")
	c.station.Do(doctor, "record.review-allergy", record.AllergyDecision{Note: note.ID, Words: "青霉素过敏", Decision: record.AllergyRemove})
	shows(t, c.chart(c.station, "p1"), "!青霉素", "!高血压", "!请核实")
}

func TestEachAllergyIsDecidedAlsoInCopies(t *testing.T) {
	for name, tc := range map[string]struct {
		earlier, wrong, later string
		answers               correction.Answers
		want                  string
	}{
		"unanswered": {wrong: "青霉素过敏", want: "青霉素过敏"},
		"kept":       {wrong: "青霉素过敏", answers: correction.Answers{A0: "keep:青霉素过敏"}, want: "青霉素过敏"},
		"copy":       {wrong: "青霉素过敏", later: "青霉素过敏", answers: correction.Answers{A0: "remove:青霉素过敏"}},
		"copy with another": {
			wrong: "青霉素过敏，表现为皮疹", later: "青霉素过敏，表现为皮疹；磺胺过敏",
			answers: correction.Answers{A0: "remove:青霉素过敏，表现为皮疹"}, want: "磺胺过敏",
		},
		"one of two": {
			wrong: "海鲜、头孢过敏", later: "海鲜、头孢过敏",
			answers: correction.Answers{A0: "remove:海鲜", A1: "keep:头孢过敏"}, want: "头孢过敏",
		},
		"older note has it": {earlier: "青霉素过敏", wrong: "青霉素过敏", answers: correction.Answers{A0: "remove:青霉素过敏"}, want: "青霉素过敏"},
		"own finding": {
			wrong: "青霉素过敏", later: "青霉素皮试阳性", answers: correction.Answers{A0: "remove:青霉素过敏"}, want: "青霉素皮试阳性",
		},
		"a denial goes": {earlier: "磺胺过敏", wrong: "否认青霉素、头孢过敏", want: "磺胺过敏"},
	} {
		t.Run(name, func(t *testing.T) {
			c := newClinic(t)
			if tc.earlier != "" {
				c.note("p1", "感冒", tc.earlier)
			}
			in := wrong(c.note("p1", "胃炎", tc.wrong))
			if tc.later != "" {
				c.note("p1", "咽炎", tc.later)
			}
			in.Answers = tc.answers
			c.station.Do(doctor, correction.Withdraw, in)
			c.Settle()
			if got := c.allergies(c.county, "p1"); got != tc.want {
				t.Errorf("allergies %q, want %q", got, tc.want)
			}
			for _, f := range caretest.Show[record.FormPage](c.station, doctor, "record.form", form{"person": "p1"}).Fields {
				if f.Name == "allergies" && f.Value != tc.want {
					t.Errorf("the next visit is filled with %q, want %q", f.Value, tc.want)
				}
			}
			c.note("p1", "皮炎", tc.wrong)
			shows(t, c.allergies(c.station, "p1"), strings.Split(tc.wrong, "、")...) // recorded anew, it counts
		})
	}
}

func TestNoteThatCopiedAnAllergyWarns(t *testing.T) {
	c := newClinic(t)
	in := wrong(c.note("p1", "胃炎", "青霉素过敏"))
	later := c.note("p1", "咽炎", "青霉素过敏")
	in.Answers.A0 = "remove:青霉素过敏"
	c.station.Do(doctor, correction.Withdraw, in)
	shows(t, c.page(c.station, doctor, "record.note", form{"note": later.ID}, nil), "可能抄自一份已作废的病历")
	shows(t, c.page(c.station, doctor, "visit.review", form{"note": later.ID}, nil), "可能抄自一份已作废的病历")
	shows(t, c.page(c.station, caretest.Resident("p1"), "record.read", form{"note": later.ID}, nil), "可能记错了", "!/record/allergies")
	anew := c.note("p1", "皮炎", "青霉素过敏")
	shows(t, c.page(c.station, doctor, "visit.review", form{"note": anew.ID}, nil), "皮炎", "!可能抄自")
}

func TestAMovedNoteHasTheRightPatientsHistory(t *testing.T) {
	c := newClinic(t)
	earlier := words("感冒", "磺胺过敏")
	earlier.Past = "胆囊切除"
	c.station.Do(doctor, "record.write", record.Written{Person: "p1", Words: earlier})
	c.note("p2", "咽炎", "头孢过敏")
	c.Advance(time.Minute)
	text := words("2型糖尿病", "磺胺过敏；青霉素过敏")
	text.Past = "胆囊切除；痛风"
	note := c.station.Do(doctor, "record.write", record.Written{Person: "p1", Words: text}).About
	rx := c.prescribe(note, "amlodipine")

	in := wrong(rx)
	in.To = "p2"
	c.station.Refused("not-movable", doctor, correction.Withdraw, in)
	in = wrong(note)
	in.To = "p1"
	c.station.Refused("same-person", doctor, correction.Withdraw, in)
	in.To, in.Answers.A0 = "p2", "remove:青霉素过敏"
	moved := read[chart.Note](c.station, c.station.Do(doctor, correction.Withdraw, in).About)
	shows(t, moved.Allergies+moved.Past, "头孢过敏；青霉素过敏", "痛风", "!磺胺", "!胆囊")
	shows(t, c.chart(c.station, "p2"), "2型糖尿病", "青霉素", "氨氯地平", "!磺胺", "!请核实是不是")
}

func TestADenialFromTheWrongChartIsNotMoved(t *testing.T) {
	for prefilled, want := range map[bool]string{true: "不详", false: "无"} {
		c := newClinic(t)
		if prefilled {
			c.note("p1", "感冒", "无")
		}
		in := wrong(c.note("p1", "胃炎", "无"))
		in.To = "p2"
		if got := read[chart.Note](c.station, c.station.Do(doctor, correction.Withdraw, in).About).Allergies; got != want {
			t.Errorf("prefilled %t: the allergy history is %q, want %q", prefilled, got, want)
		}
	}
}

func TestAStoredDraftIsSavedOrDiscarded(t *testing.T) {
	c := newClinic(t)
	for _, id := range []care.ID{"saved", "discarded"} {
		draft := record.Draft{Person: "p2", By: doctor.ID, At: c.Now(), Words: words("2型糖尿病", "青霉素过敏")}
		ref := protocol.Ref{Kind: record.KindDraft, ID: id}
		c.station.Seed(ref, "p2", &draft)
		c.station.Seed(protocol.Ref{Kind: care.KindTask, ID: "note-draft-" + id}, "p2", &care.Task{
			Reason: "note-draft", For: care.Doctor, Site: "v01", Person: "p2", About: ref, Path: "/record/draft/" + string(id),
			Words: "一份写错了人的病历已转为这位居民的草稿，请核对、保存并签名", Opened: c.Now(), State: "open",
		})
	}
	shows(t, c.page(c.station, doctor, "record.draft", form{"draft": "saved"}, nil), "2型糖尿病", "青霉素过敏")
	saved := form{
		"person": "p1", "draft": "saved", "complaint": "复诊", "illness": "同前", "allergies": "青霉素过敏", "findings": "神清",
		"diagnosis": "2型糖尿病", "plan": "按时服药",
	}
	c.station.Refused("not-found", doctor, "record.write", saved)
	saved["person"] = "p2"
	c.station.Do(doctor, "record.write", saved)
	c.station.Refused("draft-closed", doctor, "record.write", saved)
	shows(t, c.chart(c.station, "p2"), "2型糖尿病", "青霉素")
	c.station.Do(doctor, "record.discard-draft", form{"draft": "discarded"})
	c.station.ShowRefused("draft-closed", doctor, "record.draft", form{"draft": "discarded"})
	for _, id := range []care.ID{"note-draft-saved", "note-draft-discarded"} {
		if task := read[care.Task](c.station, protocol.Ref{Kind: care.KindTask, ID: id}); task.State != "done" {
			t.Errorf("the task %s is %s", id, task.State)
		}
	}
}

func TestProtectedNoteStaysProtected(t *testing.T) {
	c := newClinic(t)
	note := c.station.Do(doctor, "record.write", record.Written{Person: "p1", Words: words("咨询", "无"), Protected: true}).About
	c.Settle()
	in := wrong(note)
	in.To = "p2"
	c.station.Refused("special", doctor, correction.Withdraw, in)
	moved := c.county.Do(supervisor, correction.Withdraw, in).About
	c.Settle()
	shows(t, c.page(c.station, doctor, "correction.record", in.Target, nil), "已经作废", "!咨询")
	c.station.ShowRefused("special", colleague, "record.note", form{"note": moved.ID})

	c.station.Do(doctor, "privacy.ask", form{"person": "p2", "about": "copy", "words": "转到外地看病"})
	c.station.Do(doctor, "privacy.make-copy", form{"person": "p2"})
	copied := func() string {
		return string(caretest.Show[care.File](c.station, doctor, privacy.FileView, form{"person": "p2"}).Data)
	}
	c.station.ShowRefused("special", doctor, privacy.FileView, form{"person": "p2"})
	c.station.Do(doctor, "privacy.open-special", form{"person": "p2", "why": "本人要副本"})
	shows(t, copied(), "咨询")
}

func TestProtectionHoldsAgainstAConcurrentCorrection(t *testing.T) {
	c := newClinic(t)
	note := c.note("p1", "家庭纠纷", "无")
	rx := c.prescribe(note, "amlodipine")
	c.Settle()
	c.station.Cut()
	page := caretest.Show[record.ProtectionPage](c.county, doctor, "record.protection", form{"note": note.ID})
	c.county.Do(doctor, "record.protect", record.ProtectionInput{Note: note.ID, Revision: page.Revision})
	c.Advance(time.Minute)
	c.station.Do(doctor, "record.correct", record.Correction{Note: note.ID, Words: words("家庭纠纷", "无"), Why: "补充"})
	c.station.Restore()
	c.Settle()
	for _, at := range []*caretest.Site{c.station, c.county} {
		for _, view := range []protocol.ActionName{"identity.person", "record.person", "prescription.person"} {
			shows(t, c.page(at, colleague, view, form{"person": "p1"}, nil), "!家庭纠纷")
		}
		at.ShowRefused("special", colleague, "prescription.sheet", form{"prescription": rx.ID})
		at.Refused("special", doctor, correction.Withdraw, wrong(note))
	}
}

func TestMedicineHandedOutStays(t *testing.T) {
	c := newClinic(t)
	note := c.note("p1", "高血压", "无")
	rx := c.prescribe(note, "amlodipine")
	c.approve(rx)
	c.handOut(rx)
	c.Settle()
	before := c.charge(rx)
	c.station.Cut()
	c.station.Do(doctor, correction.Withdraw, wrong(note))
	shows(t, taskWords(c.station, care.Doctor), "药已经发出")
	c.station.Restore()
	c.Settle()
	shows(t, c.chart(c.county, "p1"), "氨氯地平", "!高血压\n")
	shows(t, c.page(c.station, doctor, "prescription.sheet", form{"prescription": rx.ID}, nil), "这张处方录入有误", "已作废，药已取走")
	if after := c.charge(rx); !after.Delivered || !reflect.DeepEqual(after, before) {
		t.Errorf("the charge changed from %+v to %+v", before, after)
	}
	c.station.Look(func(r protocol.Reader) error {
		takes, err := chart.Takes(r, "p1")
		if len(takes) != 1 {
			t.Fatalf("the checks see %d medicines", len(takes))
		}
		rx = takes[0].Ref
		return err
	})
	c.station.Refused("dispensed", doctor, correction.Withdraw, wrong(rx))
}

func TestPregnancyAnswerOfAWithdrawnPrescription(t *testing.T) {
	c := newClinic(t)
	c.station.Do(doctor, "identity.pregnancy", form{"person": "p1", "status": chart.PregnancyBreastfeeding})
	note := c.note("p1", "高血压", "无")
	c.prescribe(note, "amlodipine") // answers "no"
	c.station.Do(doctor, correction.Withdraw, wrong(note))
	shows(t, c.chart(c.station, "p1"), "breastfeeding")

	note = c.note("p2", "高血压", "无")
	c.station.Do(doctor, "prescription.compose", c.order(note, "amlodipine", "pregnant"))
	c.station.Do(doctor, correction.Withdraw, wrong(note))
	shows(t, c.chart(c.station, "p2"), "pregnant")
	shows(t, c.page(c.station, doctor, "correction.record", wrong(note).Target, nil), "仍然有效，请核对")
}

func TestPharmacistIsWarnedOfACorrectedNote(t *testing.T) {
	c := newClinic(t)
	note := c.note("p1", "高血压", "无")
	sheet := form{"prescription": c.prescribe(note, "amlodipine").ID}
	c.Settle()
	shows(t, c.page(c.county, pharmacist, "prescription.sheet", sheet, nil), "高血压", "!病历有更正")
	c.Advance(time.Minute)
	c.station.Do(doctor, "record.correct", record.Correction{Note: note.ID, Words: words("胃炎", "无"), Why: "诊断写错"})
	c.Settle()
	shows(t, c.page(c.county, pharmacist, "prescription.sheet", sheet, nil), "开方以后病历有更正")
}

func TestACorrectedNoteIsNoticedAfterAClockWasAhead(t *testing.T) {
	c := newClinic(t)
	c.Advance(48 * time.Hour)
	c.note("p2", "高血压", "无")
	c.Advance(-48 * time.Hour)
	note := c.note("p1", "高血压", "无")
	sheet := form{"prescription": c.prescribe(note, "amlodipine").ID}
	c.Settle()
	shows(t, c.page(c.county, pharmacist, "prescription.sheet", sheet, nil), "!病历有更正")
	c.station.Do(doctor, "record.correct", record.Correction{Note: note.ID, Words: words("胃炎", "无"), Why: "诊断写错"})
	c.Settle()
	shows(t, c.page(c.county, pharmacist, "prescription.sheet", sheet, nil), "开方以后病历有更正")
}

func TestOfflineHandOutIsCreditedToItsOwnPlace(t *testing.T) {
	c := newClinic(t)
	rx := c.prescribe(c.note("p1", "高血压", "无"), "amlodipine")
	c.approve(rx)
	c.station.Cut()
	c.Advance(time.Minute)
	c.county.Do(caretest.Resident("p1"), prescription.Choose, form{"prescription": rx.ID, "place": "c1"})
	c.handOut(rx)
	c.station.Restore()
	c.Settle()
	shows(t, c.page(c.county, doctor, "prescription.sheet", form{"prescription": rx.ID}, nil), "取药地点\n青石村卫生站")
	shows(t, string(c.charge(rx).Payee), "v01")
}

func (c *clinic) charge(rx protocol.Ref) (charge billing.Charge) {
	for _, b := range care.Contributions[billing.Billable](services()) {
		if b.Kind == rx.Kind {
			c.county.Look(func(r protocol.Reader) (err error) {
				charge, err = b.Charge(r, rx.ID)
				return err
			})
		}
	}
	return charge
}

func TestHandOutThatTheWithdrawalMissedStaysInSight(t *testing.T) {
	c := newClinic(t)
	note := c.note("p1", "高血压", "无")
	rx := c.prescribe(note, "amlodipine")
	c.approve(rx)
	c.station.Cut()
	c.county.Do(supervisor, correction.Withdraw, wrong(note))
	c.handOut(rx)
	c.station.Restore()
	c.Settle()
	shows(t, taskWords(c.station, care.Doctor), "药已经发出")
	shows(t, c.page(c.station, doctor, "prescription.sheet", form{"prescription": rx.ID}, nil), "这张处方录入有误", "已作废，药已取走")
}

// The example service has no code for withdrawals.
func TestNewServiceObeys(t *testing.T) {
	c := newClinic(t, example.Service())
	var doses []protocol.Ref
	for _, vaccine := range []string{"流感疫苗", "乙脑疫苗"} {
		doses = append(doses, c.station.Do(doctor, "example.record", form{"person": "p1", "vaccine": vaccine}).About)
	}
	c.station.Refused("not-author", colleague, correction.Withdraw, wrong(doses[1]))
	c.station.Do(doctor, correction.Withdraw, wrong(doses[1]))
	shows(t, c.page(c.station, caretest.Resident("p1"), "example.mine", form{}, nil), "流感疫苗", "!乙脑疫苗")
}

func TestScanFillsItsLimitBehindWithdrawnRecords(t *testing.T) {
	probe := care.Show(care.View{Name: "probe.latest", Roles: care.Clinicians, Purpose: care.ForCare},
		func(l *care.Look, _ struct{}) (out []string, err error) {
			q := protocol.Query{Kind: chart.KindVisitNote, Index: "person", Match: []string{"p1"}, Latest: true, Limit: 2}
			found, err := caretest.Collect[chart.Note](l, q)
			for _, f := range found {
				out = append(out, f.Value.Diagnosis)
			}
			return out, err
		})
	c := newClinic(t, care.Service{Name: "probe", Views: []care.View{probe}})
	for i, diagnosis := range []string{"甲", "乙", "丙", "丁", "戊", "己"} {
		if note := c.note("p1", diagnosis, "无"); i >= 2 && i != 4 {
			c.station.Do(doctor, correction.Withdraw, wrong(note))
		}
	}
	if got := c.page(c.station, doctor, "probe.latest", form{}, nil); got != "戊\n乙\n" {
		t.Errorf("got %q", got)
	}
}

func init() { caretest.DeclareSiteReach("probe.latest") }

func TestACopiedDenialEndsWithItsNote(t *testing.T) {
	c := newClinic(t)
	write := func(past string) protocol.Ref {
		c.Advance(time.Minute)
		text := words("感冒", "无")
		text.Past = past
		return c.station.Do(doctor, "record.write", record.Written{Person: "p1", Words: text}).About
	}
	write("否认肝炎")
	in := wrong(write("否认肝炎；否认高血压"))
	later := write("否认肝炎；否认高血压；痛风")
	c.station.Do(doctor, correction.Withdraw, in)
	shows(t, c.page(c.station, doctor, "record.note", form{"note": later.ID}, nil), "既往史可能抄自")
	for _, f := range caretest.Show[record.FormPage](c.station, doctor, "record.form", form{"person": "p1"}).Fields {
		if f.Name == "past" {
			shows(t, f.Value, "否认肝炎", "痛风", "!高血压")
		}
	}
	shows(t, c.chart(c.station, "p1"), "!请核实是不是")
	anew := write("否认高血压")
	shows(t, c.page(c.station, doctor, "record.note", form{"note": anew.ID}, nil), "否认高血压", "!可能抄自")
}
