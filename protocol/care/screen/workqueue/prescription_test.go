package workqueue_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

const (
	reviewQueue = "/prescription/queue"
	amoxicillin = 5 // in medicines
)

func sheetPath(id care.ID) string { return "/prescription/sheet/" + string(id) }

func (f *fixture) sheet(who care.Actor, id care.ID) prescription.SheetPage {
	return caretest.Show[prescription.SheetPage](f.county, who, "prescription.sheet", map[string]any{"prescription": id})
}

// signForm is the signature form of a sheet as it is now, filled in.
func (f *fixture) signForm(who care.Actor, id care.ID) string {
	form := url.Values{"password.text": {password}}
	for _, h := range f.sheet(who, id).Review.Form.Hidden {
		form.Add(h.Name, h.Value)
	}
	return form.Encode()
}

func (f *fixture) wantState(id care.ID, want medicationrequest.State) {
	f.t.Helper()
	f.county.Look(func(r protocol.Reader) error {
		review, _, err := care.Read(r, medicationrequest.ReviewKind, id)
		if review.State != want {
			f.t.Errorf("the prescription is %s, want %s", review.State, want)
		}
		return err
	})
}

func TestReviewTakesOneKeyAndThePassword(t *testing.T) {
	tab, f := browser(t), setUp(t)
	f.certify()
	five, second, third := f.prescribe("p1", "", 0, 1, 2, 3, 4), f.prescribe("p2", "", 0), f.prescribe("p3", "", 3)
	u := f.sit(tab, pagetest.On(care.Portal, screen.Chinese), pharmacist)
	u.Open(reviewQueue)
	u.Check("start", "3 项待办理", "")
	time.Sleep(quiet)
	u.finish()
	u.isAt(sheetPath(five))
	u.Check("five", "通过并签名，下一张", "")
	u.shows("王样例", "女", "无已知过敏", "原发性高血压", "头晕三天", "148 mmHg", "eGFR\n不详", "在用药品\n未记录", "氯雷他定片", "陈测一")
	if over := webtest.Eval[int](t, u.Tab, "document.documentElement.scrollHeight - innerHeight"); over > 0 {
		t.Errorf("five medicines need %d px of scrolling", over)
	}

	time.Sleep(quiet)
	u.ignores("the key without a password", func() { u.key("F2", false) })
	u.types("wrong-key-2030")
	u.finish()
	u.shows("签名密码")
	f.wantState(five, medicationrequest.Sent)

	u.Open(sheetPath(five))
	u.types(password)
	u.ignores("a repeated key", func() { u.key("F2", true) })
	u.finish()
	f.wantState(five, medicationrequest.Good)
	u.isAt(sheetPath(second))
	u.shows("上一项已办理")

	// Even with a password that the browser filled in, a held key does not reach the next prescription.
	u.holds("document.querySelector('main [type=password]').value = %q", password)
	u.ignores("a held key", func() {
		u.key("F2", true)
		u.key("F2", false) // released and pressed again at once
	})
	f.wantState(second, medicationrequest.Sent)

	time.Sleep(quiet)
	u.key("F4", false)
	u.Await("document.activeElement.name === 'why'")
	u.types("Dose too low\r")
	u.Await(fmt.Sprintf("location.pathname === %q && document.activeElement.type === 'password'", sheetPath(third)))
	f.wantState(second, medicationrequest.Returned)
	u.types(password)
	u.finish()
	f.wantState(third, medicationrequest.Good)
	u.Check("empty", "暂无待审核处方", "")
}

func TestReviewStaysPutWhileTheQueueChanges(t *testing.T) {
	tab, f := browser(t), setUp(t)
	f.certify()
	first := f.prescribe("p1", "", 0)
	u := f.sit(tab, pagetest.On(care.Portal, screen.Chinese), pharmacist)
	u.Open(sheetPath(first))
	u.types("sample")
	second := f.prescribe("p2", "", 3)
	u.awaits("陈测一")
	if !u.holds("document.activeElement.value === 'sample'") {
		t.Error("the refresh lost the typed text or the focus")
	}

	_, err := f.submit(f.county, colleague, signature.Sign, f.signForm(colleague, first))
	f.must(err)
	u.awaits("这张处方已不在待审核队列中")
	u.Check("finished", "晏药师", "")
	u.ignores("the key on a finished prescription", func() { u.key("F2", false) })
	u.isAt(sheetPath(first))
	u.Press(".queue-finished a")
	u.isAt(sheetPath(second))
}

func TestAPrescriptionThatChangesWhileShownCannotBeFinished(t *testing.T) {
	tab, f := browser(t), setUp(t)
	f.certify()
	id := f.prescribe("p1", "", 0)
	seen := f.sheet(pharmacist, id).Review.Revision
	u := f.sit(tab, pagetest.On(care.Portal, screen.Chinese), pharmacist)
	u.Open(sheetPath(id))
	u.types(password)
	f.prescribe("p2", "", 3)
	u.awaits("陈测一")
	if strings.Contains(u.Text(), "内容已更新") {
		t.Error("a change of the list is announced as one of the item")
	}

	f.station.Do(doctor, "prescription.compose", f.station.ChangedOrder(id, nil, f.station.Row(caretest.Daily("loratadine", "10", 5))))
	var written chart.Prescription
	f.station.Look(func(r protocol.Reader) (err error) {
		written, _, err = care.Read(r, chart.PrescriptionKind, id)
		return err
	})
	f.signVisit(written.Note)
	u.awaits("内容已更新")
	u.ignores("the key on an old revision", func() { u.key("F2", false) })
	_, err := f.submit(f.county, pharmacist, "prescription.return", fmt.Sprintf("prescription=%s&why=剂量&revision=%s", id, seen))
	wantRefusal(t, err, "changed")

	u.Press(".queue-finished a")
	u.shows("氯雷他定片", "通过并签名")
}

func TestReviewInEnglishOnAPhoneAndWithoutScript(t *testing.T) {
	tab, f := browser(t), setUp(t)
	f.certify()
	first, second := f.prescribe("p1", "", 0, 1, 2, 3, 4), f.prescribe("p2", "", 3)
	u := f.sit(tab, narrow(care.Portal), pharmacist)
	u.Open(sheetPath(first))
	u.Check("narrow", "", "Approve, sign and go on")
	u.hasItemAboveList()

	webtest.WithoutScript(t, u.Tab, true)
	u.Open(sheetPath(first))
	u.holds("document.querySelector('main [type=password]').value = %q", password)
	u.holds("document.querySelector('.queue-finish button').click()")
	u.Await(fmt.Sprintf("location.pathname === %q", sheetPath(second)))
	f.wantState(first, medicationrequest.Good)
}

func TestKeyDoesNotPassASeriousAlert(t *testing.T) {
	tab, f := browser(t), setUp(t)
	f.certify()
	serious, next := f.prescribe("p1", "allergies=青霉素&rx.why=已脱敏", amoxicillin, 0), f.prescribe("p2", "", 3)
	u := f.sit(tab, pagetest.On(care.Portal, screen.Chinese), pharmacist)
	u.Open(sheetPath(serious))
	u.Check("serious", "已核对严重警示，去签名", "")
	time.Sleep(quiet)
	u.ignores("the key", func() { u.key("F2", false) })

	u.Press("a.queue-finish")
	u.holds("document.querySelector('main [type=password]').value = %q", password)
	u.Press(`[action="/do/signature.sign"] button`)
	f.wantState(serious, medicationrequest.Good)
	u.isAt(sheetPath(next))
}

func TestQueueFormIsRefusedForAnAlertThatAroseLater(t *testing.T) {
	f := setUp(t)
	f.certify()
	id := f.prescribe("p1", "rx.why=病情需要", amoxicillin)
	form := f.signForm(pharmacist, id)
	if f.sheet(pharmacist, id).Review.Serious {
		t.Fatal("the sheet has a serious alert from the start")
	}
	f.Advance(time.Minute)
	f.note("p1", "allergies=青霉素")
	_, err := f.submit(f.county, pharmacist, signature.Sign, form+"&queue=true")
	wantRefusal(t, err, "serious-alert")
	f.wantState(id, medicationrequest.Sent)
}
