package visit_test

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/codec/table"
	"xiangyi/protocol/host/sheet"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func (c *clinic) daysAgo(n int) string {
	return c.Now().In(care.Zone).AddDate(0, 0, -n).Format(time.DateOnly)
}

// saved writes a note, and lets a minute pass.
func (c *clinic) saved(fields string) care.ID {
	c.t.Helper()
	id, err := c.write(fields)
	c.must(err)
	c.Advance(time.Minute)
	return id
}

// pupil registers a child of nine with her mother.
func (c *clinic) pupil() care.ID {
	c.t.Helper()
	fields := "name=陈小测&sex=2&birth=" + c.born(9) + "&occupation=学生&address=青石村二组&guardian.name=林测二" +
		"&guardian.birth=1995&guardian.relation=52&guardian.basis=birth"
	for _, f := range caretest.Show[identity.RegisterPage](c.station, doctor, "identity.register-form", nil).Consents.Forms {
		fields += "&chosen=" + string(f.Purpose) + "@" + f.Version
	}
	child, err := c.submit("identity.register", fields)
	c.must(err)
	return child
}

// signVisit signs a note with its prescriptions.
func (c *clinic) signVisit(note care.ID) {
	c.t.Helper()
	form := "password.text=" + password
	batch := c.visitPage(note).Signing.(*signature.Batch)
	if batch.Further.Also != "" {
		form += "&also=" + batch.Further.Also
	}
	for _, h := range batch.Hidden {
		form += "&" + h.Name + "=" + h.Value
	}
	_, err := c.submit("signature.sign", form)
	c.must(err)
}

func (c *clinic) visitPage(note care.ID) visit.Page {
	return caretest.Show[visit.Page](c.station, doctor, "visit.review", map[string]any{"note": note})
}

func (c *clinic) herbs(note care.ID) care.ID {
	c.t.Helper()
	return c.formula(note, "脾胃气虚证", "甘草 4g，砂仁 3g 后下", "")
}

// formula saves five 剂 through the order form.
func (c *clinic) formula(note care.ID, pattern, herbs, why string) care.ID {
	c.t.Helper()
	herbal := map[string]any{"pattern": pattern, "herbs": herbs, "doses": 5, "portions": 2, "decoction": "水煎", "use": "内服"}
	return c.station.Do(doctor, "prescription.compose", caretest.NewOrder(note, map[string]any{"herbal": herbal, "why": why})).About.ID
}

// registers are today's page and spreadsheet.
func (c *clinic) registers() []string {
	sheets, err := table.Read(caretest.Show[care.File](c.station, doctor, "visit.register-file", nil).Data)
	c.must(err)
	return []string{fmt.Sprint(sheets), c.get(care.Desk, doctor, "/visit/register")}
}

func TestRegisterAndCardCarryOccupationOnsetAndParent(t *testing.T) {
	c := newClinic(t)
	child, onset := c.pupil(), c.daysAgo(3)
	if got := c.formErrors("record.write", "person=p1&complaint=a&illness=b&allergies=无&findings=c&diagnosis=d&plan=e&onset="+
		c.daysAgo(-1)); got != "onset" {
		t.Errorf("an onset tomorrow is refused at %q", got)
	}
	note := c.saved("person=" + string(child) + "&diagnosis=流行性腮腺炎&onset=" + strings.ReplaceAll(onset, "-", "/"))
	c.saved("diagnosis=梅毒&onset=" + c.daysAgo(9))
	for _, text := range c.registers() {
		shows(t, text, "学生", onset, "林测二", "!"+c.daysAgo(9))
	}
	shows(t, c.get(care.Desk, doctor, cardPage(note)), `value="学生" selected`, `value="`+onset+`"`, `value="林测二"`)

	edit := identity.Correction{Person: "p1", Name: "王样例", Sex: "2", Birth: "1955-03-07", Occupation: "种地"}
	c.station.Refused("occupation-unknown", doctor, "identity.edit", edit)
	for _, edit.Occupation = range []string{"农民", ""} { // a form without the field keeps it
		c.station.Do(doctor, "identity.edit", edit)
		shows(t, c.registers()[0], "农民")
	}
}

func TestRegisterListsOnlySignedMedicines(t *testing.T) {
	c := treatmentClinic(t)
	tablets, herbal := c.saved(line(1, "苯磺酸氨氯地平片", 5, 7)), c.saved("")
	c.herbs(herbal)
	for _, text := range c.registers() {
		shows(t, text, "王样例", "!氨氯地平", "!甘草")
	}
	c.signVisit(tablets)
	c.signVisit(herbal)
	for _, text := range c.registers() {
		shows(t, text, "氨氯地平", "甘草")
	}
}

func TestRegisterOmitsAMedicineThatWasReturnedInFull(t *testing.T) {
	for returned, want := range map[string]string{"2": "!氨溴索", "1": "氨溴索", "2&noGoods=true": "氨溴索"} {
		c := stockedClinic(t)
		c.certify()
		note := c.saved("rx.1.often=tid" + line(1, "盐酸氨溴索片", 30, 7) + line(2, "对乙酰氨基酚片", 500, 3))
		c.signVisit(note)
		c.pharmacistApproves(note)
		sale, err := c.submit("prescription.checkout", "paid=cash&note="+string(note))
		c.must(err)
		_, err = c.submit("prescription.return-sale", "why=开错了&sale="+string(sale)+"&packs="+returned)
		c.must(err)
		for _, text := range c.registers() {
			shows(t, text, want, "对乙酰氨基酚")
		}
	}
}

func TestRegisterFindsAVisitByItsRecordNumber(t *testing.T) {
	c := newClinic(t)
	note, protected, withdrawn := c.saved("diagnosis=腰痛"), c.saved("diagnosis=梅毒"), c.saved("")
	c.withdraw(withdrawn)
	c.Advance(40 * day)
	c.saved("diagnosis=咳嗽")
	find := func(number string) string { return c.get(care.Desk, doctor, "/visit/register?number="+number) }
	shows(t, find("+"+strings.ToUpper(string(note))), "王样例", "腰痛", "1 份病历", "/record/note/"+string(note))
	shows(t, find(string(protected)), "王样例", "1 份病历", "!梅毒")
	for _, unknown := range []string{string(withdrawn), "v01.none", "%3F"} {
		shows(t, find(unknown), "没有这个病历号", "!咳嗽")
	}
}

// keepPDF saves a printed page if PICTURES names a folder.
func keepPDF(t *testing.T, name string, data []byte) {
	if dir := os.Getenv("PICTURES"); dir != "" {
		if err := os.WriteFile(filepath.Join(dir, name+".pdf"), data, 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

func TestPrescriptionsCarryTheStatutoryItems(t *testing.T) {
	for _, tt := range []struct {
		name, paid, payer string
	}{
		{"tablets", "cash", "费别 自费"},
		{"herbs", "cash", "费别 自费"},
		{"debt", "account", "费别 □医保 □自费 □其他"},
		{"free", "free", "费别 免费"},
		{"terminal", "terminal&settlement=S0001&copay=2.00", "费别 医保"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			c := treatmentClinic(t)
			var note, id care.ID
			if tt.name == "herbs" {
				note = c.saved("")
				id = c.herbs(note)
			} else {
				note = c.saved(line(1, "苯磺酸氨氯地平片", 5, 7))
				id = c.visitPage(note).Orders.Records()[0].ID
			}
			c.signVisit(note)
			c.pharmacistApproves(note)
			printed := func(name string) string {
				paper := caretest.Show[parts.Sheet](c.station, care.Machine("printing"), prescription.File, map[string]any{"prescription": id})
				doc := sheet.Report(&paper, "https://health.example")
				data, err := doc.Bytes()
				c.must(err)
				if missing := doc.Missing(); len(missing) > 0 {
					t.Errorf("the font lacks %q", missing)
				}
				keepPDF(t, "prescription-"+name, data)
				return fmt.Sprint(paper.Facts, paper.Sections)
			}
			shows(t, printed("unpaid"), "费别 □医保 □自费 □其他", "科别 全科", "病历号 "+c.recordNumber(note), "调配 __", "核对 __", "发药 __")
			_, err := c.submit("prescription.checkout", "note="+string(note)+"&paid="+tt.paid)
			c.must(err)
			shows(t, printed(tt.name), tt.payer, "发药 石医生")
		})
	}
}

func TestThePrintedPayerFollowsLaterPayments(t *testing.T) {
	for _, tt := range []struct {
		name, paid, tender string
		refunded           bool
		payer              string
	}{
		{name: "debt paid in cash", paid: "account", tender: "cash", payer: "自费"},
		{name: "debt paid at the terminal", paid: "account", tender: "terminal&settlement=S0001&copay=0", payer: "医保"},
		{name: "cash refunded", paid: "cash", refunded: true, payer: "已退费"},
		{name: "terminal refunded", paid: "terminal&settlement=S0001&copay=2.00", refunded: true, payer: "已退费"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			c := treatmentClinic(t)
			note := c.saved(line(1, "苯磺酸氨氯地平片", 5, 7))
			id := c.visitPage(note).Orders.Records()[0].ID
			c.signVisit(note)
			c.pharmacistApproves(note)
			_, err := c.submit("prescription.checkout", "note="+string(note)+"&paid="+tt.paid)
			c.must(err)
			var account *billing.VisitAccount
			c.station.Look(func(r protocol.Reader) (err error) {
				account, err = billing.ReadAccount(r, c.services, note)
				return err
			})
			order, sale := account.Orders[0], account.Sales[0]
			if tt.refunded {
				form := "why=患者退药&sale=" + string(sale.ID)
				for _, l := range sale.Kept {
					form += fmt.Sprintf("&packs=%d&pieces=%d", l.Quantity, l.Pieces)
				}
				_, err = c.submit("prescription.return-sale", form)
			} else {
				const form = "order=%s&shown=%d&amount=%s&paid=%s"
				_, err = c.submit("payment.tender", fmt.Sprintf(form, order.ID, order.Due, order.Due.Yuan(), tt.tender))
			}
			c.must(err)
			c.Settle()
			paper := caretest.Show[parts.Sheet](c.station, care.Machine("printing"), prescription.File, map[string]any{"prescription": id})
			shows(t, fmt.Sprint(paper.Facts), "费别 "+tt.payer)
		})
	}
}

func TestStatutoryFormsInBrowser(t *testing.T) {
	tab := webtest.Browser(t, 1366, 768)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		c := newClinic(t)
		child := c.pupil()
		c.station.Cut()
		c.saved("")
		note := c.saved("person=" + string(child) + "&complaint=腹泻三天&diagnosis=急性胃肠炎&code=A09.9&past=无&onset=" + c.daysAgo(3))
		sites := pagetest.Sites{Services: c.services, Station: c.station, County: c.County(), Now: c.Now, Names: strings.Fields(
			"陈小测 林测二 王样例 石医生 青石村卫生站 青石村二组 腹泻三天 急性胃肠炎 原发性高血压 复诊 同前 青霉素 神清 按时服药 无 岁 女")}
		desk := sites.Serve(t, tab, pagetest.On(care.Desk, lang), doctor)
		printOnePage := func(name string) {
			params := page.PrintToPDFParams{PreferCSSPageSize: new(true)}
			pdf, err := cdp.Call(desk.Tab, chromedp.FromContext(desk.Tab).Target, page.PrintToPDF, params)
			c.must(err)
			keepPDF(t, name+"-"+string(lang), pdf.Data)
			if pages := bytes.Count(pdf.Data, []byte("/MediaBox")); pages != 1 {
				t.Errorf("%s prints on %d pages", name, pages)
			}
		}
		desk.Open("/visit/register")
		desk.Check("register", "林测二", "Occupation")
		desk.Open("/visit/register?print=true")
		printOnePage("register")

		desk.Open("/visit/note/" + string(note))
		desk.Press(`a[href^="/record/print/"]`)
		desk.Check("note", "病历号", "Record number")
		printOnePage("note")
		shows(t, webtest.Eval[string](t, desk.Tab, `document.querySelector('.print-sheet thead').innerText`), "陈小测")

		const save = `form[action="/do/notifiable.complete"] .buttons button`
		desk.Open("/visit/note/" + string(note))
		desk.Press(`a[href^="/notifiable/card/"]`)
		desk.Check("card-blank", "暂无报告卡", "No card yet")
		desk.Fill("diseases", "细菌性和阿米巴性痢疾", "certainty", "临床诊断病例", "workplace", "School 1", "phone", "none")
		webtest.Eval[string](t, desk.Tab, `document.getElementById('f-diseases-1').value = '聚集性疫情'`)
		desk.Press(save)
		desk.Check("card-refused", "要报分型", "with its subtype")
		desk.Fill("diseases", "细菌性和阿米巴性痢疾（细菌性）", "remark", "Five pupils")
		desk.Press(save)
		desk.Check("card-saved", "聚集性疫情", "Cluster or outbreak")
		printOnePage("card")

		desk.Open("/visit/note/" + string(c.saved("diagnosis=流行性感冒")))
		desk.Press(`.notice a[href^="/notifiable/card/"]`)
		desk.Fill("remark", "Negative test")
		desk.Press("[name=dismiss]")
		desk.Check("card-dismissed", "医生已排除", "Ruled out")
	}
}
