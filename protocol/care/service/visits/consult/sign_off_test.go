package consult_test

import (
	"bytes"
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/host/web/webtest"
)

// offeredNote is what the case page's form posts if the doctor types only the password.
func (f *fixture) offeredNote(id care.ID, changes form) form {
	f.t.Helper()
	offered := f.page(f.county, doctor, id).SignOff
	if offered == nil {
		f.t.Fatal("the case page has no note")
	}
	in := form{"case": id, "versions": offered.Versions, "password": form{"text": signingPassword, "lock": offered.Lock}}
	for _, field := range offered.Fields {
		in[field.Name] = field.Value
	}
	maps.Copy(in, changes)
	return in
}

func (f *fixture) expectSigned(refs ...protocol.Ref) {
	f.t.Helper()
	f.county.Look(func(r protocol.Reader) error {
		for _, ref := range refs {
			rec, err := r.Get(ref)
			if err != nil {
				return err
			}
			signed, err := signature.Exists(r, rec.Head())
			if err != nil {
				return err
			}
			if !signed {
				f.t.Errorf("%s is not signed", ref.Kind)
			}
		}
		return nil
	})
}

func TestNoteStartsFromTheQuestionAndTheAdviceSent(t *testing.T) {
	f := setUp(t)
	f.certify(doctor)
	id := f.active()
	for _, text := range []string{
		"您好，我看到了您的情况，再问您几个问题。", "发烧吗", "每天盐不超过2.5克。体温到过37.5吗？多喝水。", "Rest. Any fever?",
	} {
		f.do(f.county, doctor, "consult.send", form{"case": id, "text": text})
	}
	in := f.offeredNote(id, nil)
	want := form{"complaint": "咳嗽三天", "illness": "患者自述：咳嗽三天", "allergies": "不详", "plan": "每天盐不超过2.5克。多喝水。\nRest."}
	for name, text := range want {
		if in[name] != text {
			t.Errorf("%s is %q, want %q", name, in[name], text)
		}
	}
	for _, who := range []care.Actor{patient, supervisor} {
		if f.page(f.county, who, id).SignOff != nil {
			t.Errorf("%s is offered the note", who.Role)
		}
	}
	f.do(f.county, doctor, "consult.close", in)
	f.expect(id, consultation.Closed, consultation.Completed)
	f.expectSigned(chart.VisitNoteKind.Ref(id))
}

func TestAMessageThatThePageHasNotShownKeepsTheCaseOpen(t *testing.T) {
	f := setUp(t)
	f.certify(doctor)
	id := f.active()
	shown := func() int { return len(f.page(f.county, doctor, id).Items) }
	in := f.offeredNote(id, form{"plan": "多喝水", "shown": shown()})
	f.do(f.station, patient, "consult.send", form{"case": id, "text": "忘了说，我怀孕两个月了"})
	f.county.Refused("message-arrived", doctor, "consult.close", in)
	in["shown"] = shown()
	f.do(f.county, doctor, "consult.close", in)
	f.expect(id, consultation.Closed, consultation.Completed)
}

func TestWrongPasswordsLeaveTheCaseOpenAndLockTheKey(t *testing.T) {
	f := setUp(t)
	f.certify(doctor)
	id := f.active()
	right := f.offeredNote(id, form{"plan": "多喝水"})
	for _, text := range []string{"", "wrong-1", "wrong-2", "wrong-3", "wrong-4"} {
		in := maps.Clone(right)
		in["password"] = form{"text": text, "lock": right["password"].(form)["lock"]}
		f.county.Refused("signing-password", doctor, "consult.close", in)
		f.Settle()
	}
	f.county.Refused("password-locked", doctor, "consult.close", right)
	f.expect(id, consultation.Active, "")
	if advice := f.page(f.county, patient, id).Advice; advice != "" {
		t.Errorf("the patient reads an unsigned note: %s", advice)
	}
}

func TestNoteThatNamesAProtectedDiseaseIsSignedAndProtected(t *testing.T) {
	f := setUp(t)
	f.certify(doctor)
	id := f.active()
	f.do(f.county, doctor, "consult.close", f.offeredNote(id, form{"past": "肺结核", "plan": "请到门诊复查"}))
	f.expectSigned(chart.VisitNoteKind.Ref(id))
	f.county.Look(func(r protocol.Reader) error {
		locked, err := care.LockedRef(r, chart.VisitNoteKind.Ref(id))
		if !locked {
			t.Error("the note is not protected")
		}
		return err
	})
}

func TestNoteOnAProtectedReportIsProtected(t *testing.T) {
	for _, class := range []protocol.Class{protocol.ClassHealth, protocol.ClassSensitive} {
		f := setUp(t)
		f.certify(doctor)
		f.labReport(1, "lab1")
		order := protocol.Order{Actor: care.Machine("setup"), Action: "test.seed", Purpose: care.ForOperations}
		_, err := f.county.Model.Do(t.Context(), order, func(tx protocol.Tx) error {
			rec, err := tx.Get(diagnosticreport.ReportKind.Ref("r1"))
			if err != nil {
				return err
			}
			_, err = tx.Put(protocol.Draft{Ref: rec.Ref, Subject: patient.ID, Value: rec.Head().Value, Class: class})
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
		id := f.accept(f.do(f.county, patient, "consult.interpret", request(form{"reports": []string{"r1"}, "text": ""})))
		if class == protocol.ClassSensitive {
			f.do(f.county, doctor, "privacy.open-special", form{"person": patient.ID, "why": "网上接诊需要"})
		}
		f.do(f.county, doctor, "consult.close", f.offeredNote(id, form{"plan": "请按时服药"}))
		f.expectSigned(chart.VisitNoteKind.Ref(id))
		f.county.Look(func(r protocol.Reader) error {
			revisions, err := r.History(chart.VisitNoteKind.Ref(id))
			if len(revisions) != 1 || revisions[0].Class != class {
				t.Errorf("a report of class %v gives the note %+v", class, revisions)
			}
			return err
		})
	}
}

func TestOneSignatureInterpretsAndEndsTheCase(t *testing.T) {
	f := setUp(t)
	f.certify(doctor)
	f.labReport(1, "lab1")
	id := f.accept(f.do(f.county, patient, "consult.interpret", request(form{"reports": []string{"r1"}, "text": ""})))
	f.county.Refused("text-missing", doctor, "consult.close", f.offeredNote(id, nil))
	f.county.Refused("report-changed", doctor, "consult.close", f.offeredNote(id, form{"plan": "复查", "versions": "9."}))
	f.do(f.county, doctor, "consult.close", f.offeredNote(id, form{"plan": "一个月后复查"}))
	f.expect(id, consultation.Closed, consultation.Completed)
	f.expectSigned(chart.VisitNoteKind.Ref(id), protocol.Ref{Kind: consult.KindInterpretation, ID: id})
	if p := f.page(f.station, patient, id); p.Signed.IsZero() || !offers(p, "/feedback/visit/") {
		t.Errorf("the patient's page: %+v", p)
	}
}

// inspect checks the open page in both languages. Unlike judge, it allows what was written in Chinese.
func (s *userScreen) inspect(name string) {
	t := s.f.t
	t.Helper()
	path := s.run("return location.pathname")
	for _, lang := range []string{"en", "zh-CN"} {
		webtest.Eval[bool](t, s.tab,
			"fetch('/look', {method: 'POST', redirect: 'manual', body: new URLSearchParams('lang="+lang+"')}).then(() => true)")
		s.open(path)
		s.until("!document.querySelector('[aria-busy=true]')")
		if dir := os.Getenv("SHOTS"); dir != "" {
			webtest.Shot(t, s.tab, filepath.Join(dir, name+"-"+lang+".png"))
		}
		webtest.Clean(t, s.tab)
	}
}

// typeInto types into the field with a visible label.
func (s *userScreen) typeInto(label, text string) {
	s.f.t.Helper()
	s.run("[...document.querySelectorAll('main label')].find((e) => e.checkVisibility() && e.innerText.includes(%q)).control.focus()", label)
	if err := chromedp.Do(s.tab, chromedp.KeyEvent(text)); err != nil {
		s.f.t.Fatal(err)
	}
}

// expectInView requires the last match of each selector to be uncovered, without scrolling.
func (s *userScreen) expectInView(selectors ...string) {
	s.f.t.Helper()
	const inView = `const e = [...document.querySelectorAll(%q)].pop(), r = e.getBoundingClientRect();
		return [r.top + 2, r.bottom - 2].every((y) => e.contains(document.elementFromPoint(r.x + r.width / 2, y)))`
	for _, selector := range selectors {
		if s.run(inView, selector) != "true" {
			s.f.t.Errorf("%s is out of view", selector)
		}
	}
}

func storedPhoto(t *testing.T) care.Blob {
	picture := image.NewRGBA(image.Rect(0, 0, 800, 600))
	draw.Draw(picture, picture.Bounds(), image.NewUniform(color.RGBA{214, 170, 150, 255}), image.Point{}, draw.Src)
	var data bytes.Buffer
	if err := png.Encode(&data, picture); err != nil {
		t.Fatal(err)
	}
	ref, err := testBlobs.Put("image/png", data.Bytes())
	if err != nil {
		t.Fatal(err)
	}
	return care.Blob{Ref: ref, Type: "image/png", Size: int64(data.Len())}
}

// dangerScreen is what a typed question is asked, in order.
var dangerScreen = []string{screening.WhoQuestion, screening.SignsQuestion}

// answerScreen denies some questions of the patient's danger screen.
func (f *fixture) answerScreen(steps ...string) {
	f.t.Helper()
	for _, step := range steps {
		var open care.Found[screening.Screening]
		f.station.Look(func(r protocol.Reader) error {
			q := screening.ScreeningsByPerson.For(patient.ID)
			all, err := care.All(r, screening.ScreeningKind, q)
			open = all[0]
			return err
		})
		f.do(f.station, patient, "triage.confirm", form{"id": open.Ref.ID, "question": step, "value": "no"})
	}
}

func TestOnlyAFinishedDangerScreenIsNegative(t *testing.T) {
	f := setUp(t)
	id := f.pay(f.ask(form{"text": "平时吃饭要注意什么"}))
	negative := func() bool { return f.page(f.county, doctor, id).Screenings[0].Negative() }
	for _, step := range dangerScreen {
		if negative() {
			t.Errorf("negative while %s is unanswered", step)
		}
		f.answerScreen(step)
	}
	if !negative() {
		t.Error("not negative although every sign is denied")
	}
}

func TestAdviceOnlyConsultationTakesFourClicksInBrowser(t *testing.T) {
	f, browser := setUpBrowser(t)
	f.certify(doctor)
	const question, advice = "家里做菜口味重，常吃咸菜，平时吃饭要注意什么？", "每天盐不超过5克，少吃咸菜。"
	id := f.pay(f.ask(form{"text": question, "duration": "半年", "history": "高血压", "allergies": "无", "photo": storedPhoto(t)}))
	f.answerScreen(dangerScreen...)
	for _, e := range f.page(f.county, doctor, id).Items {
		if e.Media != "" {
			f.do(f.county, care.Machine("blobs"), "media.hold", form{"media": e.Media})
		}
	}

	portal := f.serve(browser, f.county, care.Portal, doctor)
	if err := chromedp.Do(portal.tab, chromedp.EmulateViewport(1366, 768)); err != nil {
		t.Fatal(err)
	}
	portal.open("/")
	portal.says("已等待")
	portal.inspect("home-queue")
	portal.follow("去处理") // 1
	other := f.register("bert", "1960-01-01")
	next := f.pay(f.do(f.station, other, "consult.ask", request(form{"person": other.ID})))
	portal.inspect("advice-queued")
	portal.expectInView("#request .said", "#request img", ".screened")
	portal.follow("实名认证并接诊") // 2
	portal.typeInto("写消息", advice)
	portal.press("签名并结束，下一位") // a slip, which the page holds back
	portal.says("还有一条消息没有发送")
	portal.follow("作为医嘱发出") // 3
	portal.inspect("advice-answered")
	portal.expectInView("#request .said", "#request img", ".entry.mine", "#compose .send button", "#sign-off .signing button")
	f.do(f.county, patient, "consult.send", form{"case": id, "text": "谢谢医生"}) // shown live, so it costs no refusal
	portal.until("document.querySelector('#timeline').innerText.includes('谢谢医生')")
	if portal.run("return new FormData(document.forms['sign-off']).has('shown')") != "true" {
		t.Error("the form does not say how much the page shows")
	}
	portal.typeInto("签名密码", signingPassword)
	portal.follow("签名并结束，下一位") // 4

	if got := portal.caseID(); got != next || !strings.Contains(portal.run("return document.querySelector('.patient-bar').innerText"), "bert") {
		t.Errorf("signing opened %s, want bert's case", got)
	}
	portal.says("上一项已办理")
	portal.inspect("advice-next")
	f.expect(next, consultation.Queued, "")
	f.expect(id, consultation.Closed, consultation.Completed)
	f.expectSigned(chart.VisitNoteKind.Ref(id))
	f.county.Look(func(r protocol.Reader) error {
		note, _, err := care.Read(r, chart.VisitNoteKind, id)
		if note.Complaint != "家里做菜口味重，常吃咸菜 半年" || !strings.Contains(note.Illness, question) || note.Plan != advice || note.Findings != "网上问诊，未做体格检查" {
			t.Errorf("the note is %+v", note)
		}
		return err
	})
}

func TestAdviceGivenOnlyInTheNoteIsAToDoUntilItIsRead(t *testing.T) {
	f := setUp(t)
	f.certify(doctor)
	id := f.active()
	f.do(f.county, doctor, "consult.close", f.offeredNote(id, form{"plan": "多喝水"}))
	toDos := func() (list []care.ToDo) {
		f.station.Look(func(r protocol.Reader) (err error) {
			list, err = care.Contributions[care.ToDoList]([]care.Service{consult.Service(consult.Chart{})})[0](r, patient.ID)
			return err
		})
		return list
	}
	if got := toDos(); len(got) != 1 || got[0].Label != "看医生的回复" {
		t.Fatalf("before reading: %+v", got)
	}
	f.do(f.station, patient, "consult.read", form{"case": id, "entries": f.page(f.station, patient, id).ToRead})
	if got := toDos(); len(got) != 0 {
		t.Errorf("after reading: %+v", got)
	}
}
