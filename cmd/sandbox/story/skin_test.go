package story

import (
	"context"
	"path"
	"strings"
	"testing"

	"xiangyi/cmd/sandbox/outsider"
)

type fields = map[string]string

const signingPassword = "Skin-test-2030-Sign"

// withSigners is withReleasedStations with signing keys for the desk's doctor and for a pharmacist, who is s.doctor.
// press waits for a form, submits it, and returns the path of the next page.
func withSigners(t *testing.T) (_ context.Context, _ *tale, press func(*outsider.Browser, string, string, fields) string) {
	ctx, s := withReleasedStations(t)
	noError(t, s.enter(ctx, s.doctor, "pharmacist1"))
	noError(t, s.enter(ctx, s.scheduler, "security"))
	desk, pharmacist, security := s.atDesk, s.doctor, s.scheduler

	press = func(b *outsider.Browser, page, action string, values fields) string {
		t.Helper()
		retry(ctx, t, func() error { // the form may wait for a record from the other site
			p, err := b.Open(ctx, page)
			if err == nil {
				_, err = p.Form("/do/" + action)
			}
			return err
		})
		p, err := b.Press(ctx, page, "/do/"+action, values)
		noError(t, err)
		noError(t, p.OK())
		return p.URL.Path
	}
	for _, b := range []*outsider.Browser{desk, pharmacist} {
		press(b, "/signature/mine", "signature.ask", fields{"secret.text": signingPassword, "secret.again": signingPassword})
		p, err := b.Open(ctx, "/signature/mine")
		noError(t, err)
		key, err := p.Form("/do/signature.end")
		noError(t, err)
		press(security, "/signature/key/"+key.Get("id"), "signature.approve", nil)
		awaitText(ctx, t, b, "/signature/mine", "您可以签名")
	}
	return ctx, s, press
}

// TestAReleasedStationObeysAPositiveSkinTest has a released station hold a reviewed prescription. On fc61490b, which
// knows no skin tests, its doctor gets a task about untested lines. A positive result in the county stops its counter.
func TestAReleasedStationObeysAPositiveSkinTest(t *testing.T) {
	ctx, s, press := withSigners(t)
	desk, pharmacist := s.atDesk, s.doctor
	person := s.person(villager)
	note := press(desk, "/record/new/"+person, "record.write", fields{
		"complaint": "咽痛", "illness": "两天", "allergies": "无", "findings": "扁桃体肿大", "diagnosis": "急性扁桃体炎", "plan": "服药",
	})
	sheet := press(desk, note, "prescription.begin", nil)
	id := path.Base(sheet)
	press(desk, "/prescription/line/"+id+"/amoxicillin-250", "prescription.add", fields{"dose": "0.5", "days": "3", "test": "before"})
	press(desk, "/prescription/line/"+id+"/loratadine-10", "prescription.add", fields{"dose": "10", "days": "3"})
	press(desk, sheet, "prescription.settle", fields{"where": "here", "asked": "true", "expects": "no"})
	for _, b := range []*outsider.Browser{desk, pharmacist} {
		press(b, "/signature/of/prescription/"+id, "signature.sign", fields{"password.text": signingPassword})
	}
	press(desk, "/prescription/places/"+id, "prescription.choose", fields{"place": "v01"})
	waiting, err := desk.Open(ctx, "/prescription/counter")
	noError(t, err)
	counter, err := waiting.Link("/prescription/counter?code=")
	noError(t, err)
	if releasedSince("0.3") {
		awaitText(ctx, t, desk, counter.Href, "皮试")
		awaitText(ctx, t, desk, "/", "!不会拦截没有皮试结果的药")
	} else {
		awaitText(ctx, t, desk, counter.Href, "核对好了，发药")
		awaitText(ctx, t, desk, "/", "不会拦截没有皮试结果的药")
	}

	press(pharmacist, "/prescription/treatment/"+id, "prescription.skin-test", fields{"result": "positive"})
	awaitText(ctx, t, desk, sheet, "已作废", "皮试阳性")
	awaitText(ctx, t, desk, "/identity/person/"+person, "阿莫西林胶囊过敏")
	if p, err := desk.Open(ctx, counter.Href); err != nil || !strings.Contains(p.Text, "这张处方已经作废") {
		t.Errorf("the released station's counter does not refuse the prescription: %v", err)
	}
	again := path.Base(press(desk, note, "prescription.begin", nil))
	press(desk, "/prescription/line/"+again+"/amoxicillin-250", "prescription.add", fields{"dose": "0.5", "days": "3", "test": "before"})
	awaitText(ctx, t, desk, "/prescription/sheet/"+again, "对这种药或同类药过敏")
	if releasedSince("0.5") { // the portal writes what the station's form cannot: a ticked test, a range and q4h
		portal := s.scheduler
		noError(t, s.enter(ctx, portal, "doctor1"))
		visit := "/visit/note/" + path.Base(press(portal, "/record/new/"+person, "record.write", fields{
			"complaint": "咳嗽", "illness": "两天", "allergies": "阿莫西林", "findings": "咽红", "diagnosis": "急性支气管炎", "plan": "服药",
		}))
		press(portal, visit, "prescription.compose", fields{
			"rx.where": "here", "rx.asked": "true", "rx.expects": "no",
			"rx.1.medicine": "板蓝根颗粒", "rx.1.dose": "1-2袋", "rx.1.route": "1", "rx.1.often": "q4h", "rx.1.days": "2",
			"rx.bag1.1.medicine": "0.9%氯化钠注射液", "rx.bag1.1.dose": "250", "rx.bag1.1.skinTest": "true",
			"rx.bag1.route": "drip", "rx.bag1.often": "qd", "rx.bag1.days": "1", "rx.bag1.rate": "40",
		})
		page, err := portal.Open(ctx, visit)
		noError(t, err)
		written, err := page.Link("/prescription/sheet/")
		noError(t, err)
		for _, b := range []*outsider.Browser{portal, pharmacist} {
			press(b, "/signature/of/prescription/"+path.Base(written.Href), "signature.sign", fields{"password.text": signingPassword})
		}
		awaitText(ctx, t, desk, written.Href, "已审核，待皮试", "暂不能发药", "每 4 小时", "～")
	}
	if releasedSince("0.3") {
		noError(t, s.enter(ctx, s.scheduler, "finance"))
		financeRefundsAtAReleasedStation(ctx, t, desk, s.scheduler, person)
	}
	releasedStationObeysStockCorrections(ctx, t, s)
}
