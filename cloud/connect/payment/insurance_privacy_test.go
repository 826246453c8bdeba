package payment

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	service "xiangyi/protocol/care/service/visits/payment"
)

func insurerText(p service.OrderPage) string {
	return p.Insurance.Refusal + fmt.Sprint(p.Insurance.Remarks)
}

func (c *clinic) financePage() service.OrderPage {
	return caretest.Show[service.OrderPage](c.county, officer, "payment.order", service.ByOrder{Order: c.sale.Sale.Order})
}

func TestInsurersTextIsShownOnlyWithHealthData(t *testing.T) {
	warn := func(c *clinic, text string) { c.alter("2204", `"warn_msg":null`, `"warn_msg":"`+text+`"`) }
	refuse := func(c *clinic, text string) {
		c.plan(map[string][]mishap{"2206": {busy}})
		c.busyWords = text
	}
	for _, tc := range []struct {
		name, text      string
		arrange         func(c *clinic, text string)
		protected       bool
		doctor, finance bool
	}{
		{name: "warning", text: "恶性肿瘤门特限额已满", arrange: warn, doctor: true},
		{name: "refusal", text: "二甲双胍不予支付", arrange: refuse, doctor: true},
		{name: "refusal with a protected term", text: "诊断精神分裂症与备案不符", arrange: refuse},
		{name: "warning on a protected charge", text: "该项目每年限一次", arrange: warn, protected: true},
		{name: "refusal of a protected charge", text: "该项目每年限一次", arrange: refuse, protected: true},
		{name: "cover", text: "糖尿病（两病）", doctor: true, arrange: func(c *clinic, text string) {
			terms := billing.ClaimTerms{Person: c.patient.ID, Cover: billing.ChronicCover{Code: "M01600", Name: text}}
			c.station.Seed(billing.ClaimTermsKind.Ref(c.sale.Sale.Order), terms.Person, &terms)
		}},
		{name: "invalid split", text: "现金 12.60", doctor: true, finance: true, arrange: func(c *clinic, _ string) {
			c.alter("2206", `"psn_cash_pay":11.6`, `"psn_cash_pay":12.6`)
		}},
		{name: "unmapped diagnosis", text: "没有医保对码", doctor: true, finance: true, arrange: endHypertensionCode},
		{name: "its code", text: "ICD-10 I10", doctor: true, arrange: endHypertensionCode},
	} {
		t.Run(tc.name, func(t *testing.T) {
			c := newClinic(t)
			if tc.protected {
				c.sale.Sale.Lines[1].Name = "艾滋病抗体检测"
			}
			tc.arrange(c, tc.text)
			c.sellAuthorised()
			doctor, finance := insurerText(c.page(villageDoctor)), insurerText(c.financePage())
			if strings.Contains(doctor, tc.text) != tc.doctor {
				t.Errorf("the doctor reads %s", doctor)
			}
			if !tc.doctor {
				says(t, doctor, care.Withheld)
			}
			if strings.Contains(finance, tc.text) != tc.finance {
				t.Errorf("finance staff read %s", finance)
			}
		})
	}
}

func endHypertensionCode(c *clinic, _ string) {
	ended := service.DiagnosisCategory{Category: "I10", Ended: []string{"I10.x09"}}
	c.county.Do(officer, service.ActMapCodes, service.Mappings{Diagnoses: []service.DiagnosisCategory{ended}})
}

func TestDifferenceWithholdsInsurersTextOnMedicinesAndProtectedCare(t *testing.T) {
	for _, tc := range []struct {
		name, text, want string
		protected        bool
	}{
		{name: "ordinary", text: "追溯码重复", want: "追溯码重复"},
		{name: "medicine", text: "盐酸二甲双胍片追溯码重复", want: "***追溯码重复"},
		{name: "substance", text: "药品[二甲双胍]已停用", want: "药品[***]已停用"},
		{name: "codes", text: "metformin未对照XA10BAE021A001010100001", want: "***未对照***"},
		{name: "protected term", text: "诊断精神分裂症与备案不符", want: care.Withheld},
		{name: "protected charge", text: "追溯码重复", protected: true, want: care.Withheld},
	} {
		t.Run(tc.name, func(t *testing.T) {
			c := newClinic(t)
			if tc.protected {
				c.sale.Sale.Lines[1].Name = "艾滋病抗体检测"
			}
			c.plan(map[string][]mishap{"3505": {busy}})
			c.busyWords = tc.text
			c.sellAuthorised()
			upload := c.difference(service.UploadFailed)
			batch, _, _ := strings.Cut(upload.Value.Detail, " ")

			paid := caretest.Show[service.OrderPage](c.county, officer, "payment.order", service.ByOrder{Order: upload.Value.Order})
			payment := care.ID(paid.Entries.Rows[0].Cells[1].Note)
			c.county.Do(care.Machine("payment"), service.ActFlag, service.Finding{Difference: service.Difference{
				Type: service.TotalsDiffer, Number: "totals", Entries: []service.DifferingEntry{{Memo: tc.text, Payment: payment}},
			}})

			for id, kept := range map[care.ID]string{upload.Ref.ID: batch, c.difference(service.TotalsDiffer).Ref.ID: string(payment)} {
				page := caretest.Show[service.DifferencePage](c.county, officer, "payment.difference", map[string]any{"difference": id})
				got := fmt.Sprint(page.Summary, page.Entries)
				if tc.want != tc.text && strings.Contains(got, tc.text) {
					t.Errorf("finance staff read %s", got)
				}
				says(t, got, kept, tc.want)
			}
		})
	}
}

func TestClaimCarriesAProtectedDiagnosisOnlyIfItRestsOnIt(t *testing.T) {
	for name, tc := range map[string]struct {
		text, codes, cover string
		sent               bool
	}{
		"beside another": {text: "2型糖尿病；肺结核", codes: "E11.9 A16.200"},
		"principal":      {text: "肺结核；2型糖尿病", codes: "A16.200 E11.9", sent: true},
		"the cover's":    {text: "2型糖尿病；肺结核", codes: "E11.9 A16.200", cover: "肺结核", sent: true},
	} {
		t.Run(name, func(t *testing.T) {
			c := newClinic(t)
			sale := &c.sale.Sale
			sale.Authorised = true
			c.sell(c.sale)
			note := chart.Note{Person: c.patient.ID, Site: "v01", By: villageDoctor.ID, At: c.World.Now(), NoteText: chart.NoteText{Diagnosis: tc.text, Code: tc.codes}}
			c.station.Seed(chart.VisitNoteKind.Ref(sale.Visit), note.Person, &note)
			if tc.cover != "" {
				terms := billing.ClaimTerms{Person: c.patient.ID, Cover: billing.ChronicCover{Code: "M00100", Name: tc.cover}}
				c.station.Seed(billing.ClaimTermsKind.Ref(sale.Order), terms.Person, &terms)
			}
			if warned := c.page(villageDoctor).Insurance.Protected; warned != tc.sent {
				t.Errorf("the order's page warns: %v", warned)
			}
			c.station.Look(func(r protocol.Reader) error {
				found, err := billing.CheckClaim(r, testRoster(), billing.ClaimDraft{Person: sale.Person, Code: tc.codes})
				if principal := name == "principal"; found.Protected != principal {
					t.Errorf("the checkout warns: %v", found.Protected)
				}
				return err
			})
			c.run()
			says(t, c.bodies.String(), "E11.9")
			if sent := strings.Contains(c.bodies.String(), "A16.2") || strings.Contains(c.bodies.String(), "肺结核"); sent != tc.sent {
				t.Errorf("the insurer has the diagnosis: %v; calls: %v", sent, c.log)
			}
		})
	}
}

func TestSaleCarriesTheCataloguesSupplyClass(t *testing.T) {
	for supply, want := range map[string]string{"rx": `"rx_flag":"1"`, chart.OverTheCounter: `"rx_flag":"0"`} {
		c := newClinic(t)
		c.county.Seed(chart.MedicineKind.Ref("metformin"), "", &chart.Medicine{Generic: "盐酸二甲双胍片", Supply: supply})
		c.sellAuthorised()
		says(t, c.bodies.String(), want)
	}
}

func TestSaleWaitsForItsSupplyClass(t *testing.T) {
	c := newClinic(t)
	product := chart.Medicine{Generic: "盐酸二甲双胍片"}
	c.county.Seed(chart.MedicineKind.Ref("metformin"), "", &product)
	c.sellAuthorised()
	if strings.Contains(c.bodies.String(), "rx_flag") {
		t.Fatal("a class was sent that nobody entered")
	}
	product.Supply = chart.OverTheCounter
	c.county.Seed(chart.MedicineKind.Ref("metformin"), "", &product)
	c.run()
	says(t, c.bodies.String(), `"rx_flag":"0"`)
}
