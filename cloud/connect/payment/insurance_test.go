package payment

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/connect/internal/splittest"
	"xiangyi/cmd/sandbox/peer/insurer"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/screen"
	service "xiangyi/protocol/care/service/visits/payment"
)

// The test bill is 61 yuan: 58 are mapped, of which the simulator's fund pays 29 and the account 17.40.
// After the return it is 40 yuan, with 37 mapped.

func rows(s screen.Summary) string {
	var out []string
	for _, r := range s.Rows {
		out = append(out, r.Key+r.Value)
	}
	return strings.Join(out, " ")
}

func says(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("%q lacks %q", text, part)
		}
	}
}

func (c *clinic) tasks() (words string) {
	for _, p := range c.bill().Payments {
		for _, prefix := range []care.ID{"insurance-", "cash-refund-"} {
			c.station.Look(func(r protocol.Reader) error {
				task, err := care.ReadOrNone(r, care.TaskKind, ref(care.KindTask, prefix+p.Number).ID)
				if task.State == "open" {
					words += task.Words
				}
				return err
			})
		}
	}
	return words
}

func TestNationalInsuranceSettlesAndSettlesTheRestAfterAReturn(t *testing.T) {
	for name, dialect := range map[string]func(*gateway){
		"common": func(*gateway) {},
		"strings": func(g *gateway) {
			g.Dialect = insurer.Dialect{Diagnoses2203A: true, Strings: true, NoSignIn: true, Cancellations: "separate", TraceCodes: "object"}
			k := &g.config
			k.Diagnoses, k.SignIn, k.Cancellations, k.TraceCodes = "2203A", "never", "separate", "object"
			k.SignatureCase, k.ContentType, k.Version, k.SaleTypeField = "upper", "text/plain", "1.0", "MDTRT_SETL_TYPE"
		},
		"older": func(g *gateway) {
			g.Dialect = insurer.Dialect{Cancellations: "subtracted", TraceCodes: "flat"}
			g.config.Cancellations, g.config.TraceCodes, g.config.SaleTypeField = "subtracted", "flat", "none"
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := newClinic(t, dialect)
			c.sell(c.sale)
			if got := c.page(c.patient).Insurance.SelfPaid; fmt.Sprint(got) != "[{拔罐 300}]" {
				t.Errorf("self-paid before settlement: %v", got)
			}
			estimate := c.estimate()
			const split = "医保统筹（元）29.00 医保个人账户（元）17.40 自付（元）14.60 其中未对码自费（元）3.00"
			says(t, rows(c.page(c.patient).Insurance.Estimate), split)
			c.agrees()
			c.confirm(estimate)
			says(t, rows(c.page(villageDoctor).Summary), split, "医保结算号S", "未缴（元）14.60")
			for _, v := range c.Books().Visits {
				says(t, fmt.Sprint(v.Diagnoses), "[E11.900 I10.x09]")
			}
			c.station.Do(villageDoctor, "payment.cash", service.Cash{Order: estimate.Order, Shown: 1460})
			c.agrees(5800)

			c.sell(returnOf(c.sale))
			if p := c.page(c.patient); p.Due != 0 || p.Status.Title != "正在重新结算" {
				t.Errorf("between cancellation and new settlement: %d due, %+v", p.Due, p.Status)
			}
			c.run()
			c.agrees(3700)
			says(t, rows(c.page(c.patient).Summary), "医保统筹（元）18.50 医保个人账户（元）11.10 自付（元）10.40", "待退（元）4.20")
			says(t, c.tasks(), "现金要退还")
			if got, want := uploaded(c.Books()), wantUploads(1, true); !slices.Equal(got, want) {
				t.Errorf("uploaded %v, want %v", got, want)
			}
		})
	}
}

func TestSelfPaidLinesNameNothingProtected(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*clinic)
		want   string
	}{
		"an ordinary sale": {func(*clinic) {}, "[{拔罐 300}]"},
		"a protected term": {func(c *clinic) { c.sale.Sale.Lines[1].Name = "艾滋病抗体检测" }, "[{ 300}]"},
	} {
		t.Run(name, func(t *testing.T) {
			c := newClinic(t)
			tc.change(c)
			c.sell(c.sale)
			for _, who := range []care.Actor{c.patient, villageDoctor} {
				if got := fmt.Sprint(c.page(who).Insurance.SelfPaid); got != tc.want {
					t.Errorf("the %s sees %s, want %s", who.Role, got, tc.want)
				}
			}
		})
	}
}

func TestAnOrderPaidInCashListsNoSelfPaidLines(t *testing.T) {
	c := newClinic(t)
	c.sell(c.sale)
	c.Settle()
	c.station.Do(villageDoctor, "payment.cash", service.Cash{Order: c.sale.Sale.Order, Shown: c.bill().Due})
	if got := c.page(villageDoctor).Insurance.SelfPaid; got != nil {
		t.Errorf("self-paid lines on the receipt: %v", got)
	}
}

// uploaded lists each traceability code that the platform has, with how it was reported.
func uploaded(b insurer.Books) (out []string) {
	for _, s := range b.Sales {
		for _, code := range s.TraceCodes {
			out = append(out, fmt.Sprint(code, " ", s.Return, s.Split, s.Count/int64(len(s.TraceCodes)), s.Settlement != ""))
		}
	}
	slices.Sort(out)
	return out
}

func wantUploads(n int, returned bool) []string {
	out := []string{traceCode(n, 1) + " false false 1 true", traceCode(n, 2) + " false false 1 true"}
	if returned {
		out = append(out, traceCode(n, 2)+" true false 1 true")
	}
	return append(out, traceCode(n, 3)+" false true 6 true")
}

func TestLostRepliesAreUndoneAndNeverRepeated(t *testing.T) {
	const prepare = "1101 2201 2203 2204 2206 "
	for want, plan := range map[string]map[string][]mishap{
		"2207 2601 2205 2202 " + prepare + "2207":                {"2207": {replyLost}},
		"2207 2601 2205 2202 " + prepare + "2207 ":               {"2207": {requestLost}},
		"2207 2601 2601 2205 2202 " + prepare + "2207":           {"2207": {replyLost}, "2601": {replyLost}},
		"2207 2601 2205 2202 2601 2205 2202 " + prepare + "2207": {"2207": {replyLost}, "2601": {busy}},
		"2208 2601 2208 2205 2202 " + prepare + "2207":           {"2208": {replyLost}},
		"2208 2601 5203 2208 2205 2202 " + prepare + "2207":      {"2208": {requestLost}},
		"2204 2205 2202 " + prepare + "2207":                     {"2204": {replyLost}},
		"2201 " + prepare + "2207":                               {"2201": {replyLost}},
	} {
		c := newClinic(t)
		c.channels = c.channels[:1]
		c.sell(c.sale)
		estimate := c.estimate()
		total := int64(5800)
		if plan["2207"] != nil {
			c.plan(plan)
		}
		if c.confirm(estimate); !strings.HasPrefix(want, "2207") {
			c.plan(plan)
			c.sell(returnOf(c.sale))
			c.run()
			total = 3700
		}
		withoutQueries := strings.NewReplacer("9001 ", "", "5301 ", "")
		says(t, withoutQueries.Replace(strings.Join(c.log, " ")+" "), want)
		c.agrees(total)
		for _, d := range c.differences() {
			if d.Value.Type != service.Underpaid && (d.Value.Type != service.LeftRegistered || want[:4] != "2201") {
				t.Errorf("%s: %+v", want, d.Value)
			}
		}
		if !c.bill().Insured {
			t.Errorf("%s: not settled", want)
		}
	}
}

func TestSettlementInDoubtWaitsForFinance(t *testing.T) {
	c := newClinic(t)
	c.sell(c.sale)
	estimate := c.estimate()
	c.plan(map[string][]mishap{"2207": {requestLost}, "2202": {replyLost}})
	c.confirm(estimate)
	if c.agrees(); c.bill().Insured {
		t.Error("shown as covered")
	}
	c.county.Do(officer, "payment.resolve", service.Resolution{Difference: c.difference(service.InDoubt).Ref.ID, Note: "平台没有这笔"})
	c.run()
	c.agrees(5800)
}

func TestSettlementWithoutReplyIsReversedIfThePayerTakesCash(t *testing.T) {
	c := newClinic(t)
	c.sell(c.sale)
	estimate := c.estimate()
	c.plan(map[string][]mishap{"2207": {replyLost}})
	c.station.Do(c.patient, "payment.confirm-insurance", estimate)
	c.step()
	c.station.Do(villageDoctor, "payment.cash", service.Cash{Order: estimate.Order, Shown: 6100})
	c.run()
	if c.agrees(); c.bill().State() != billing.OrderPaid || len(c.Books().Visits) != 0 {
		t.Errorf("%s; registrations left: %v", c.bill().State(), c.Books().Visits)
	}
}

func TestOutageIsSettledAfterSync(t *testing.T) {
	for deposit, want := range map[string]string{"": "补收", "10": "补收", "14.60": "", "20": "现金要退还", "61": "现金要退还"} {
		c := newClinic(t)
		c.station.Cut()
		c.sell(c.sale)
		in := service.Deferral{Order: c.sale.Sale.Order, Shown: 6100, Deposit: "61.01"}
		c.station.Refused("not-authorised", villageDoctor, "payment.await-insurance", in)
		in.Authorised = true
		c.station.Refused("deposit-too-high", villageDoctor, "payment.await-insurance", in)
		in.Deposit = deposit
		c.station.Do(villageDoctor, "payment.await-insurance", in)
		c.station.Refused("not-claimable", villageDoctor, "payment.await-insurance", in)
		if p := c.page(c.patient); p.Status.Title != "待医保结算" || p.Due != 0 || strings.Contains(rows(p.Summary), "统筹") {
			t.Errorf("during the outage: %+v, %s", p.Status, rows(p.Summary))
		}
		c.Advance(72 * time.Hour)
		c.station.Restore()
		c.run()
		c.agrees(5800)
		paid, _ := care.ParseYuan(deposit)
		if v := c.bill(); v.Due-v.Refunding != 1460-paid || !strings.Contains(c.tasks(), want) || want == "" && c.tasks() != "" {
			t.Errorf("deposit %q: %d due, %d to refund, tasks %q", deposit, v.Due, v.Refunding, c.tasks())
		}
	}
}

func TestReturnOrWithdrawalDuringAnOutage(t *testing.T) {
	for _, withdrawn := range []bool{false, true} {
		c := newClinic(t)
		c.station.Cut()
		c.sale.Sale.Authorised = true
		c.sell(c.sale)
		c.sell(returnOf(c.sale))
		want := []int64{3700}
		if withdrawn {
			number := care.ID(c.page(c.patient).Insurance.Buttons[0].Fields[1].Value)
			c.station.Do(c.patient, "payment.self-pay", service.Confirmation{Order: c.sale.Sale.Order, Payment: number})
			if want = nil; c.page(c.patient).Due != 4000 {
				t.Errorf("cannot be paid after the withdrawal: %+v", c.page(c.patient).Status)
			}
		}
		c.station.Restore()
		c.run()
		if c.agrees(want...); c.bill().AwaitsInsurance() || withdrawn && c.Books().Calls["1101"] > 0 {
			t.Errorf("withdrawn %t: calls %v", withdrawn, c.log)
		}
	}
}

func TestRefusalReachesTheDoctor(t *testing.T) {
	for reason, spoil := range map[string]func(*clinic){
		"没有查到正常参保": func(c *clinic) {
			p := residentOf(1)
			p.Name, p.Home = insurer.Uninsured, "v01"
			c.county.Seed(care.ResidentKind.Ref(personOf(1)), personOf(1), &p)
			splittest.Split(t, c.county.Model, personOf(1))
		},
		"接诊医生还没有医保编码": func(c *clinic) {
			c.county.Do(officer, "payment.map-code", service.OneMapping{Type: service.CodeStaff, Own: "vd01"})
		},
		"诊断编码没有医保对码": func(c *clinic) {
			ended := service.DiagnosisCategory{Category: "I10", Ended: []string{"I10.x09"}}
			c.county.Do(officer, service.ActMapCodes, service.Mappings{Diagnoses: []service.DiagnosisCategory{ended}})
		},
		"系统繁忙": func(c *clinic) { c.plan(map[string][]mishap{"2207": {busy}}) },
	} {
		c := newClinic(t)
		spoil(c)
		c.sale.Sale.Authorised = true
		c.sell(c.sale)
		c.run()
		c.agrees()
		p := c.page(villageDoctor)
		if says(t, p.Insurance.Refusal+c.tasks(), reason, "没有结算成功"); p.Due != 6100 || p.Insurance.Deferral == nil {
			t.Errorf("%s: %d due", reason, p.Due)
		}
		c.Advance(time.Minute)
		c.station.Do(villageDoctor, "payment.cash", service.Cash{Order: p.ID, Shown: 6100})
		if c.run(); c.tasks() != "" || len(c.Books().Visits) != 0 {
			t.Errorf("%s: tasks %q, registrations %v", reason, c.tasks(), c.Books().Visits)
		}
	}
}

func TestInstitutionsShareIsNotCollected(t *testing.T) {
	c := newClinic(t, func(g *gateway) { g.Dialect.InstitutionPct = 10 })
	c.sell(c.sale)
	c.confirm(c.estimate())
	says(t, rows(c.page(c.patient).Summary), "医疗机构承担（元）5.80 自付（元）8.80", "未缴（元）8.80")
	c.county.Do(officer, "payment.refund", service.Waiver{Order: c.sale.Sale.Order, Shown: 4640, Amount: "46.40", Reason: "误收"})
	c.run()
	if c.agrees(); c.bill().Due != 0 || c.bill().Refunded != 4640 {
		t.Errorf("after a full refund: %+v", c.bill())
	}
}

func TestSettlementThatPaidNothingIsCancelledToo(t *testing.T) {
	c := newClinic(t)
	c.sale.Sale.Lines = []billing.BillLine{{}, {}, {Key: "g", Type: billing.LineMaterial, Code: "gauze", Price: 200, Quantity: 2, Fen: 400}}
	c.sale.Sale.Lines[2].Codes = make([]billing.TraceCode, 2)
	c.sell(c.sale)
	c.confirm(c.estimate())
	c.agrees(400)
	c.sell(returnOf(c.sale))
	c.run()
	c.agrees(200)
}

func TestUploadWaitsForWhatItLacksAndIsMadeOnce(t *testing.T) {
	c := newClinic(t)
	c.sale.Sale.Authorised, c.sale.Sale.Lines[2].Lots[0].Batch = true, "B2"
	c.sell(c.sale)
	c.run()
	if u := collect[service.Upload](t, c.county.Model, service.KindUpload, "active", "true"); len(u) != 1 || u[0].Value.Undated != "metformin B2" {
		t.Fatalf("waiting uploads: %+v", u)
	}
	c.plan(map[string][]mishap{"3505": {replyLost, delivered, requestLost}})
	c.county.Do(officer, "payment.map-code", service.OneMapping{Type: service.CodeLot, Own: "metformin B2", Code: "2021-02-03"})
	c.run()
	c.county.Do(officer, "payment.resolve", service.Resolution{Difference: c.difference(service.UploadFailed).Ref.ID, Note: "平台没有", Retry: true})
	c.run()
	says(t, strings.Join(c.log, " "), "3505 3507 3505 3505 3507 3505")
	if got := uploaded(c.Books()); !slices.Equal(got, wantUploads(1, false)) {
		t.Errorf("uploaded %v", got)
	}
}

func TestTotalsThatDifferAreListedUntilTheyAgree(t *testing.T) {
	c := newClinic(t)
	c.sell(c.sale)
	c.confirm(c.estimate())
	c.plan(map[string][]mishap{"2208": {replyLost}})
	c.sell(returnOf(c.sale))
	c.step()
	must(t, c.claims.reconcileDay(t.Context(), care.StartOfDay(c.World.Now())))
	says(t, c.difference(service.TotalsDiffer).Value.Detail, "中心 2 笔")
	c.run()
	c.agrees(3700)
}
