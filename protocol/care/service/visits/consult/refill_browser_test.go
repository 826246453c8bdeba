package consult_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/sheet"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// payingTapper plays the providers and the insurer, whose own pages cost no tap.
type payingTapper struct {
	*tapper
	r        *regular
	provider string
}

// result answers the order's open attempt, once there is one by that method. Insurance pays 3 yuan.
func (b *payingTapper) result(about protocol.Ref, method billing.PayMethod, state billing.PaymentState) {
	b.T.Helper()
	b.r.Settle()
	in := payment.Result{Method: method, State: state, URL: b.provider}
	b.r.county.Look(func(r protocol.Reader) error {
		v, err := payment.BooksOf(serviceregistry.Services()).Invoice(r, care.OrderID(about))
		b.r.must(err)
		open := slices.DeleteFunc(v.Payments, func(p billing.Payment) bool { return !p.Open() })
		if len(open) != 1 || open[0].Method != method {
			b.T.Fatalf("open attempts: %+v, want one by %s", open, method)
		}
		in.Number, in.Fen = open[0].Number, open[0].Fen
		return nil
	})
	if method == billing.PayInsurance {
		in.Fund = 300
	}
	b.r.Advance(time.Second)
	b.r.do(b.r.county, care.Machine("payment"), payment.ActResult, in)
}

func (b *payingTapper) confirmAtProvider(about protocol.Ref, method billing.PayMethod) {
	b.T.Helper()
	b.Await("document.readyState === 'complete' && document.body.innerText.includes('正在联系支付平台')")
	b.result(about, method, billing.PaymentPending)
	if b.Channel == care.Kiosk {
		b.see(string(about.Kind)+"-"+string(method), "请用手机扫这个码")
		b.result(about, method, billing.PaymentPaid)
		return
	}
	b.Await("document.body.innerText === 'provider'")
	b.result(about, method, billing.PaymentPaid)
	b.Open(billing.OrderPath(care.OrderID(about)))
}

func (b *tapper) press(control string) {
	b.T.Helper()
	b.taps++
	b.Await(fmt.Sprintf("document.readyState === 'complete' && !!"+visibleControl, control))
	webtest.Eval[bool](b.T, b.Tab, fmt.Sprintf("!!setTimeout(() => "+visibleControl+".click())", control))
}

func (b *tapper) see(page, text string) {
	b.T.Helper()
	b.Await(fmt.Sprintf("document.readyState === 'complete' && document.querySelector('main').innerText.includes(%q)", text))
	b.Check(page, text, "")
}

func TestAnInsuredRefillInEightTapsInBrowser(t *testing.T) {
	browser := webtest.Browser(t, 800, 600)
	provider := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "provider") }))
	defer provider.Close()
	phone := pagetest.On(care.Phone, screen.Chinese)
	for name, display := range map[string]pagetest.Display{"kiosk": pagetest.ElderKiosk(), "phone": phone, "relative": phone} {
		t.Run(name, func(t *testing.T) {
			r, who := newRegular(t), patient
			r.Advance(12 * 24 * time.Hour)
			r.insure()
			r.county.Seed(payment.SettingsRef, "", &payment.Settings{
				National: true, Methods: []billing.PayMethod{billing.PayInsurance, billing.PayWeChat, billing.PayAlipay},
			})
			r.Settle()
			if name == "relative" {
				who = r.son(care.ErrandConsult, care.ErrandResults)
			}
			sites := r.sites()
			sites.Mount = func(h *web.Host) {
				sheet.Mount(h, "")
				if display.Channel == care.Phone {
					h.Terminal = care.PhoneTerminal
				}
			}
			display.Equipped = true
			b := &payingTapper{&tapper{Browser: sites.Serve(t, browser, display, who)}, r, provider.URL}
			b.requestRefill()
			b.payForMedicines()
		})
	}
}

func (b *payingTapper) requestRefill() {
	r := b.r
	b.tap("续药", "proposal", "氨氯地平片 28 天")
	for _, want := range []string{"就诊人", "曾内科", "10.00", "青石村卫生站", "和平时一样"} {
		if !strings.Contains(b.Text(), want) {
			b.T.Errorf("the proposal lacks %s: %s", want, b.Text())
		}
	}
	b.tap("同意须知", "fee", "请选择支付方式")
	if n := strings.Count(b.Text(), "10.00"); n != 1 {
		b.T.Errorf("the amount stands %d times", n)
	}
	r.id = webtest.Eval[care.ID](b.T, b.Tab, "location.pathname.split('/').pop()")
	b.press("医保结算")
	b.confirmAtProvider(consultation.CaseKind.Ref(r.id), billing.PayInsurance)
	b.see("remainder", "应缴 7.00")
	b.press("微信支付")
	b.confirmAtProvider(consultation.CaseKind.Ref(r.id), billing.PayWeChat)
	b.see("waiting", "续方正在办")
	if c := r.load(r.county, r.id); c.Terms == "" || c.Pickup != "v01" {
		b.T.Errorf("the case has terms %q and place %q", c.Terms, c.Pickup)
	}
}

func (b *payingTapper) payForMedicines() {
	r := b.r
	r.accept(r.id)
	r.stage = renewalAccepted
	r.advance(renewalReviewed)
	rx := chart.PrescriptionKind.Ref(r.rx)
	b.Open("/")
	b.press("请缴药费")
	b.press("去缴费")
	b.see("medicines", "请选择支付方式")
	b.press("医保结算")
	if b.Channel == care.Kiosk {
		b.see("asking", "正在向医保查询")
		b.result(rx, billing.PayInsurance, billing.PaymentPending)
		b.press("确认医保结算")
		b.see("settling", "正在办理医保结算")
		b.result(rx, billing.PayInsurance, billing.PaymentPaid)
	} else {
		b.confirmAtProvider(rx, billing.PayInsurance)
	}
	b.confirmAtProvider(rx, billing.PayWeChat)
	b.see("code", "取药码")
	b.see("instruction", "医生交代：多喝水")
	b.took("an insured refill", 8)
	if b.Channel == care.Kiosk {
		b.press("打印凭条")
		b.Await(fmt.Sprintf(`!!document.querySelector('.dock [href="/prescription/read/%s"]')`, r.rx))
		return
	}
	saved := fmt.Sprintf("fetch("+visibleControl+".href).then((r) => r.headers.get('content-type'))", "保存缴费凭证")
	if got := webtest.Eval[string](b.T, b.Tab, saved); got != "application/pdf" {
		b.T.Errorf("the receipt is %s", got)
	}
}

func TestAQuestionReachesPaymentInSevenTapsInBrowser(t *testing.T) {
	r := newRegular(t)
	b := &tapper{Browser: r.sites().Serve(t, webtest.Browser(t, 800, 600), pagetest.On(care.Phone, screen.Chinese), patient)}
	b.tap("问医生", "start", "用文字和照片")
	b.tap("图文问诊", "doctors", "曾内科")
	b.tap("曾内科", "describe", "拍照")
	b.Fill("text", "咳嗽三天")
	b.tap("下一步", "confirm", "8.00")
	b.Check("question", "咳嗽三天", "")
	b.tap("同意须知", "danger", "已经存好了")
	b.tap("都没有", "payment", "请选择支付方式")
	b.took("a question", 7)
}

func TestTheDoctorsAnswerComesFirstAndOnceInBrowser(t *testing.T) {
	f := setUp(t)
	sites := pagetest.Sites{Services: serviceregistry.Services(), Station: f.station, County: f.county, Now: f.Now, Blobs: &testBlobs}
	b := sites.Serve(t, webtest.Browser(t, 800, 600), pagetest.On(care.Phone, screen.Chinese), patient)
	id := f.urgentCase()
	f.do(f.county, doctor, "consult.send", form{"case": id, "text": "多喝水"})
	f.do(f.county, doctor, "consult.close", conclusion(id))
	b.Open("/consult/case/" + string(id))
	b.Check("answer", "系统自动提示", "")
	before, after, _ := strings.Cut(b.Text(), "多喝水")
	if strings.Contains(before, "请今天就看医生") || strings.Contains(after, "多喝水") || strings.Contains(after, "开始排队") {
		t.Errorf("the page says: %s", b.Text())
	}
}
