package payment

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/connect/internal/splittest"
	"xiangyi/cmd/sandbox/peer/insurer"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	service "xiangyi/protocol/care/service/visits/payment"
)

const (
	restrictedCode = "XA10" + insurer.Restricted + "0000000000000001"
	delistedCode   = "XA10" + insurer.Delisted + "0000000000000001"
)

func (c *clinic) mapMedicine(own, code string) {
	c.county.Do(officer, "payment.map-code", service.OneMapping{Type: service.CodeMedicine, Own: own, Code: code})
	c.Settle()
}

func (c *clinic) rename(name string) {
	p := residentOf(1)
	p.Name, p.Home = name, "v01"
	c.county.Seed(care.ResidentKind.Ref(personOf(1)), personOf(1), &p)
	splittest.Split(c.t, c.county.Model, personOf(1))
}

func (c *clinic) remarks() string { return fmt.Sprint(c.page(villageDoctor).Insurance.Remarks) }

func (c *clinic) calls(infno string) int { return strings.Count(strings.Join(c.log, " "), infno) }

func (c *clinic) sellAuthorised() {
	c.sale.Sale.Authorised = true
	c.sell(c.sale)
	c.run()
}

func (c *clinic) findings() (found billing.ClaimFindings) {
	c.station.Look(func(r protocol.Reader) (err error) {
		s := &c.sale.Sale
		found, err = billing.CheckClaim(r, testRoster(), billing.ClaimDraft{Person: s.Person, Lines: s.Lines, Order: s.Order})
		return err
	})
	return found
}

func TestFamilyAccountIsCountedOnce(t *testing.T) {
	c := newClinic(t)
	c.sellAuthorised()
	if s := c.Books().Settlements; len(s) != 1 || s[0].Family != 1740 || c.calls("2201") != 1 {
		t.Fatalf("settlements %v after %v", s, c.log)
	}
	c.agrees(5800)
	says(t, rows(c.page(villageDoctor).Summary)+c.remarks(), "医保个人账户（元）17.40 自付（元）14.60", "家庭共济（元） 17.40")
	says(t, fmt.Sprint(claims(t, c.county).Rows), "46.40")
	if s := collect[service.Statement](t, c.county.Model, service.KindStatement, "all"); s[0].Value.Books.In != 4640 {
		t.Errorf("the day's statement is %+v", s[0].Value)
	}
	stored := service.Settlement{Total: 5800, Fund: 2900, Family: 1740, Cash: 1160}
	if got := stored.Personal(); got != 1740 {
		t.Errorf("a settlement stored with the family account apart has %d from accounts", got)
	}
}

func TestInvalidReplyStopsAtOnceAndShowsItsFigures(t *testing.T) {
	for _, infno := range []string{"2206", "2207"} {
		c := newClinic(t)
		c.alter(infno, `"psn_cash_pay":11.6`, `"psn_cash_pay":12.6`)
		c.sellAuthorised()
		if c.agrees(); c.calls(infno) != 1 || c.calls("2201") != 1 || len(c.Books().Visits) != 0 {
			t.Errorf("%s: calls %v, registrations left %v", infno, c.log, c.Books().Visits)
		}
		says(t, c.page(villageDoctor).Insurance.Refusal+c.tasks(), "核对不通过", "基金 29.00", "现金 12.60", "没有结算成功")
	}
}

func TestInvalidCancellationIsReversedOnceAndGoesToFinance(t *testing.T) {
	c := newClinic(t)
	c.sellAuthorised()
	c.alter("2208", `"medfee_sumamt":-58.0`, `"medfee_sumamt":-57.0`)
	c.plan(map[string][]mishap{"2601": {requestLost}})
	c.sell(returnOf(c.sale))
	c.run()
	if c.agrees(5800); c.calls("2208") != 1 {
		t.Errorf("calls: %v", c.log)
	}
	failed := c.difference(service.RefundFailed)
	says(t, failed.Value.Detail, "总额 -57.00", "原结算仍然有效")
	c.alter("", "", "")
	c.county.Do(officer, "payment.resolve", service.Resolution{Difference: failed.Ref.ID, Note: "平台已修复", Retry: true})
	c.run()
	c.agrees(3700)
}

func TestRestrictedLineIsSelfPaidUntilTheDoctorConfirmsIt(t *testing.T) {
	c := newVisit(t)
	c.mapMedicine("metformin", restrictedCode)
	if found := c.findings(); len(found.Restricted)+len(found.Covers) > 0 {
		t.Fatalf("before any answer: %+v", found)
	}
	c.station.Do(villageDoctor, "counter.estimate", c.with(billing.Tender{}))
	c.run()
	found := c.findings()
	if e := c.draftEstimate(); e.Fund != 500 || len(found.Restricted) != 1 || found.Restricted[0].Code != "metformin" {
		t.Fatalf("the fund pays %d; findings %+v", e.Fund, found)
	}
	says(t, fmt.Sprint(found.Covers), "[{M03900 高血压（两病）} {M01600 糖尿病（两病）}]")

	terms := billing.ClaimTerms{Person: c.patient.ID, Cover: found.Covers[1], Indicated: []string{"metformin"}}
	c.station.Seed(billing.ClaimTermsKind.Ref(c.sale.Sale.Order), terms.Person, &terms)
	c.checkout(awaiting)
	c.run()
	says(t, rows(c.page(villageDoctor).Summary)+c.remarks(), "医保统筹（元）34.80", "盐酸二甲双胍片 限定支付，按符合条件申报")
	c.returnPack(billing.Tender{})
	c.run()
	c.agrees(3700)
	for _, v := range c.Books().Visits {
		if v.MedicalType != "14" || v.Disease != "M01600" || v.Lines[0].Approved || !v.Lines[1].Approved {
			t.Errorf("settled again as %+v", v)
		}
	}
	if len(c.findings().Covers) != 2 {
		t.Error("an answer without the query has replaced the known covers")
	}
}

func TestHerbsOfAFormulaNeedNoConfirmation(t *testing.T) {
	for herbs, want := range map[int]string{1: "[{false 2}]", 2: "[{true 1} {true 1}]"} {
		c := newClinic(t)
		c.sale.Sale.Lines = nil
		for i := range herbs {
			own := fmt.Sprint("herb", i)
			c.mapMedicine(own, fmt.Sprintf("T%09d", i))
			c.sale.Sale.Lines = append(c.sale.Sale.Lines, billing.BillLine{Key: own, Type: billing.LineHerb, Code: own, Quantity: 10, Fen: 200})
		}
		c.sellAuthorised()
		var sent []string
		for _, v := range c.Books().Visits {
			for _, l := range v.Lines {
				sent = append(sent, fmt.Sprintf("{%t %s}", l.Approved, l.HerbUse))
			}
		}
		if asked := len(c.findings().Restricted); fmt.Sprint(sent) != want || asked != 2-herbs {
			t.Errorf("%d herbs are sent as %v, and the doctor is asked about %d", herbs, sent, asked)
		}
	}
}

func TestRefusedLineAndItsUploadAreShown(t *testing.T) {
	c := newClinic(t)
	c.mapMedicine("metformin", delistedCode)
	c.alter("2207", `"warn_msg":null`, `"warn_msg":"年度限额即将用完"`)
	c.sellAuthorised()
	says(t, c.remarks(), "盐酸二甲双胍片", "全自费（元） 48.00", "医保目录已失效，按全自费处理", "存在已失效的目录编码", "年度限额即将用完")
	if got := fmt.Sprint(caretest.Show[service.OrderPage](c.county, officer, "payment.order",
		service.ByOrder{Order: c.sale.Sale.Order}).Insurance.Remarks); strings.Contains(got, "二甲双胍") || !strings.Contains(got, "48.00") {
		t.Errorf("finance staff read %s", got)
	}
	if says(t, c.difference(service.UploadFailed).Value.Detail, "医保目录已失效"); c.calls("3505") != 1 {
		t.Errorf("calls: %v", c.log)
	}
}

func TestStaffLearnWhyTheFundPaysNothing(t *testing.T) {
	for want, arrange := range map[string]func(*clinic){
		"现在不能享受医保待遇 [] 处于待遇等待期": func(c *clinic) { c.rename(insurer.Waiting) },
		"门诊选点不在本机构 [] 邻镇卫生院":    func(c *clinic) { c.rename(insurer.Elsewhere) },
		"医保查询未成功 [] 待遇检查（2001）：医保平台没有应答": func(c *clinic) {
			c.rename(insurer.Waiting)
			c.plan(map[string][]mishap{"2001": {replyLost}})
		},
	} {
		c := newClinic(t)
		arrange(c)
		c.sellAuthorised()
		if says(t, c.remarks(), want); strings.Contains(c.remarks(), "待遇正常") {
			t.Errorf("remarks: %s", c.remarks())
		}
		c.agrees(5800)
	}
	c := newClinic(t)
	c.rename(insurer.Waiting)
	c.plan(map[string][]mishap{"2206": {busy}})
	c.sellAuthorised()
	says(t, c.page(villageDoctor).Insurance.Refusal+c.remarks(), "系统繁忙", "处于待遇等待期")
}

// unbookedCancellation leaves the platform with a cancellation of the settled sale that the books lack, and compares the day.
func (c *clinic) unbookedCancellation(faults map[string][]mishap) care.Found[service.Difference] {
	faults["2208"] = []mishap{replyLost}
	c.plan(faults)
	c.sell(returnOf(c.sale))
	c.step()
	must(c.t, c.claims.reconcileDay(c.t.Context(), care.StartOfDay(c.World.Now())))
	return c.difference(service.TotalsDiffer)
}

func TestDayThatDiffersNamesItsEntries(t *testing.T) {
	c := newClinic(t)
	c.sellAuthorised()
	says(t, c.unbookedCancellation(map[string][]mishap{"9102": {requestLost}}).Value.Detail, "中心 2 笔", "明细对账没有完成")
	must(t, c.claims.reconcileDay(t.Context(), care.StartOfDay(c.World.Now())))
	cancellation := c.Books().Settlements[1]
	want := service.DifferingEntry{
		Settlement: cancellation.ID,
		Visit:      cancellation.Visit,
		Message:    cancellation.Message,
		Result:     "1",
		Memo:       "中心有，医药机构无",
		Payment:    c.bill().Payments[0].Number,
	}
	if d := c.difference(service.TotalsDiffer).Value; len(d.Entries) != 1 || d.Entries[0] != want {
		t.Errorf("the difference is %+v, want the entry %+v", d, want)
	}
}

func TestRefusedTotalsAreListedAndRetried(t *testing.T) {
	c := newClinic(t)
	c.sellAuthorised()
	c.plan(map[string][]mishap{"3201": {busy}})
	c.World.At(care.StartOfDay(c.World.Now()).AddDate(0, 0, 1))
	for range 2 { // the second comes too soon to ask again
		must(t, c.claims.reconcile(t.Context()))
	}
	says(t, c.difference(service.TotalsDiffer).Value.Detail, "总额对账没有完成：系统繁忙")
	c.World.Advance(billInterval)
	must(t, c.claims.reconcile(t.Context()))
	c.agrees(5800)
}

// stockCatalogue gives the station a visit fee, and the county mapped medicines, of which the first is delisted.
func (c *clinic) stockCatalogue(medicines int) {
	c.county.Seed(billing.PriceRef("v01", "fee"), "", &billing.Price{Organisation: "v01", Code: "FEE", Name: "一般诊疗费"})
	for i := range medicines {
		own, code := fmt.Sprint("m", i), fmt.Sprintf("XA10%019d", i)
		if i == 0 {
			code = delistedCode
		}
		c.county.Seed(chart.MedicineKind.Ref(care.ID(own)), "", &chart.Medicine{Generic: fmt.Sprint("示例药", i)})
		c.mapMedicine(own, code)
	}
}

func TestCatalogueAndDepartmentUpload(t *testing.T) {
	c := newClinic(t)
	c.stockCatalogue(catalogueBatch + 9) // beside the clinic's metformin
	place := service.FilingInput{Place: "v01"}
	page := func() service.FilingPage {
		c.run()
		return caretest.Show[service.FilingPage](c.county, officer, "payment.filing", place)
	}
	c.county.Refused("unmapped", officer, "payment.file-catalogue", service.FilingInput{Place: "v02"})
	c.plan(map[string][]mishap{"3301": {requestLost}})
	c.county.Do(officer, "payment.file-catalogue", place)
	p := page()
	if len(c.Books().Catalogue) != catalogueBatch+10 || p.Missing != 1 {
		t.Errorf("the platform has %d entries; the page is %+v", len(c.Books().Catalogue), p)
	}
	says(t, fmt.Sprint(p.Catalogue.Refusals), "[{示例药0 医疗目录编码不存在或已失效}]")

	c.mapMedicine("m0", restrictedCode)
	c.plan(nil)
	c.county.Do(officer, "payment.file-catalogue", place)
	if p = page(); p.Missing != 0 || p.Catalogue.Mark.Text != "医保平台已接收" || c.calls("3301") != 1 {
		t.Errorf("after the correction: %+v, calls %v", p, c.log)
	}

	in := service.DepartmentInput{FilingInput: place, Department: service.Department{Head: "区村医", Phone: "13800000001", Doctors: 1}}
	in.Founded = c.World.Now().Add(48 * time.Hour).Format(time.DateOnly)
	c.county.Refused("bad-day", officer, "payment.file-department", in)
	in.Founded = "2010-05-01"
	c.county.Do(officer, "payment.file-department", in)
	says(t, page().Department.Mark.Text+fmt.Sprint(c.Books().Departments), "医保平台已接收", "H99010100002 A02:区村医")
	in.Head = "新村医"
	c.county.Do(officer, "payment.file-department", in)
	says(t, page().Department.Mark.Text+fmt.Sprint(c.Books().Departments), "医保平台已接收", "H99010100002 A02:新村医")
}

func TestDepartmentUploadShowsWhatThePlatformHolds(t *testing.T) {
	for name, tc := range map[string]struct {
		plan     map[string][]mishap
		refusals string
		held     int
	}{
		"lost reply":       {map[string][]mishap{"3401": {replyLost}}, "[]", 1},
		"two lost replies": {map[string][]mishap{"3401": {replyLost}, "3402": {replyLost}}, "[]", 1},
		"refused":          {map[string][]mishap{"3401": {busy}}, "科别不正确", 0},
	} {
		t.Run(name, func(t *testing.T) {
			c := newClinic(t, func(g *gateway) { g.busyWords = "科别不正确" })
			c.plan(tc.plan)
			place := service.FilingInput{Place: "v01"}
			department := service.Department{Head: "区村医", Phone: "13800000001", Founded: "2010-05-01"}
			c.county.Do(officer, "payment.file-department", service.DepartmentInput{FilingInput: place, Department: department})
			c.run()
			got := caretest.Show[service.FilingPage](c.county, officer, "payment.filing", place).Department
			says(t, fmt.Sprint(got.Refusals), tc.refusals)
			if held := len(c.Books().Departments); held != tc.held || (got.Mark.Text == "医保平台已接收") != (held == 1) {
				t.Errorf("the platform has %d departments; the page is %+v", held, got)
			}
		})
	}
}

func TestCatalogueUploadFollowsChangedCodes(t *testing.T) {
	c := newClinic(t)
	c.stockCatalogue(1)
	place := service.FilingInput{Place: "v01"}
	mark := func() string {
		return caretest.Show[service.FilingPage](c.county, officer, "payment.filing", place).Catalogue.Mark.Text
	}
	const first, second = "XA100000000000000000001", "XA100000000000000000002"
	for i, code := range []string{first, second, first} {
		c.mapMedicine("m0", code)
		if i > 0 {
			says(t, mark(), "请重新上传")
		}
		c.county.Do(officer, "payment.file-catalogue", place)
		c.run()
		says(t, mark(), "医保平台已接收")
		if got := c.Books().Catalogue["H99010100002 m0"]; got != code {
			t.Errorf("upload %d: the platform has %s, want %s", i, got, code)
		}
	}
	c.county.Do(officer, "payment.map-code", service.OneMapping{Type: service.CodeInstitution, Own: "v01", Code: "H99010100009"})
	says(t, mark(), "尚未上传")
}

func TestCoversListedUnderAWrongNumberAreNotOffered(t *testing.T) {
	c := newVisit(t)
	c.station.Do(villageDoctor, "counter.estimate", c.with(billing.Tender{}))
	c.run()
	if len(c.findings().Covers) != 2 {
		t.Fatalf("before the correction: %+v", c.findings())
	}
	if id := c.patient.ID; splittest.Active() { // the linked record has the number too
		c.county.Seed(care.SameKind.Ref("twin-"+id), id, &care.Same{Person: id, Other: "twin-" + id, At: c.World.Now()})
	}
	person, err := readRef[care.Person](t.Context(), c.claims.Config, care.ResidentKind.Ref(c.patient.ID))
	must(t, err)
	person.Document = residentOf(11).Document
	c.county.Seed(care.ResidentKind.Ref(c.patient.ID), c.patient.ID, &person)
	c.run()
	if covers := c.findings().Covers; len(covers) > 0 {
		t.Errorf("another person's covers are offered: %v", covers)
	}
}
