package sample

import (
	"fmt"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/visits/order"
)

// Offerings of the sandbox's allow-list.
const (
	glucoseTest  = "c1.14771-0"
	basicCheckup = "c1.basic"
)

// placeOrder orders and pays for a slot in two or three days.
func (h *history) placeOrder(p *resident, offering string) (id care.ID, slot time.Time) {
	at := p.home.site
	slot = time.Date(h.now.Year(), h.now.Month(), h.now.Day()+2, h.between(8, 10), 0, 0, 0, care.Zone)
	if slot.Weekday() == time.Sunday {
		slot = slot.Add(day)
	}
	id = h.do(at, p.Actor, "order.start", form{"person": p.ID, "offering": offering})
	for _, q := range read(h, at, order.ApplicationKind, id).Answers {
		h.do(at, p.Actor, "order.answer", form{"id": id, "question": q.Question, "reply": "no"})
	}
	h.do(at, p.Actor, "order.submit", form{"id": id, "start": slot})
	h.sync(p.home)
	if read(h, at, servicerequest.RequestKind, id).Status == servicerequest.InReview { // they take a diabetes medicine
		h.do(h.county.site, internist, "order.assess", form{"id": id, "text": "当天抽血后再吃早饭和降糖药。"})
		h.sign(h.county.site, internist, signed{order.KindApplication, id, "countersigner"})
		h.sync(p.home)
	}
	h.pay(p, servicerequest.RequestKind.Ref(id), read(h, at, servicerequest.RequestKind, id).Fen)
	return id, slot
}

func (h *history) completedOrder(p *resident, offering string) {
	id, slot := h.placeOrder(p, offering)
	county := h.county.site
	h.do(county, hospital, order.ActEvent, form{"id": id, "event": order.EventAccepted})
	if len(read(h, county, servicerequest.RequestKind, id).Concerns) == 0 { // otherwise it is signed
		h.after(20, 180, func() { h.sign(county, internist, signed{order.KindApplication, id, "countersigner"}) })
	}
	h.at(slot, func() { h.do(county, hospital, order.ActEvent, form{"id": id, "event": order.EventCollected}) })
	h.at(slot.Add(5*time.Hour), func() {
		request := read(h, county, servicerequest.RequestKind, id)
		category, items := diagnosticreport.Exam, h.bloodResults(p)
		if offering == glucoseTest {
			category, items = diagnosticreport.Lab, items[:1]
		}
		h.receiveReport(p, category, request.Name, request.Number, items)
	})
}

func (h *history) laboratoryReport(p *resident) care.ID {
	return h.receiveReport(p, diagnosticreport.Lab, "慢性病复查", "", h.bloodResults(p))
}

func (h *history) bloodResults(p *resident) []diagnosticreport.Item {
	return []diagnosticreport.Item{
		{Code: "GLU", Name: "空腹血糖", Value: string(h.around(p.glucose, 0.6, 1)), Unit: "mmol/L", Range: "3.9-6.1"},
		{Code: "HGB", Name: "血红蛋白", Value: string(h.around(140, 9, 0)), Unit: "g/L", Range: "115-175"},
		{Code: "ALT", Name: "丙氨酸氨基转移酶", Value: string(h.around(24, 14, 0)), Unit: "U/L", Range: "7-40"},
		{Code: "CREA", Name: "肌酐", Value: string(h.around(64, 10, 0)), Unit: "umol/L", Range: "41-111"},
		{Code: "TC", Name: "总胆固醇", Value: string(h.around(4.8, 1.2, 2)), Unit: "mmol/L", Range: "2.80-5.20"},
	}
}

// receiveReport files a report, which the patient reads on the next day.
func (h *history) receiveReport(p *resident, category diagnosticreport.Category, title, placer string, items []diagnosticreport.Item) care.ID {
	h.reports++
	in := diagnosticreport.Incoming{Person: p.ID, Name: p.name, Content: diagnosticreport.Content{
		Source:   "c1",
		Issuer:   read(h, h.county.site, care.OrganisationKind, "c1").Name,
		Number:   fmt.Sprintf("S%06d", h.reports),
		Category: category,
		Title:    title,
		Issued:   h.now,
		Status:   diagnosticreport.Final,
		Reviewer: "简检验",
		Items:    items,
	}}
	in.Panels = []diagnosticreport.Panel{in.AsPanel()}
	in.Panels[0].Order = placer
	h.do(h.county.site, hospital, report.Receive, in)
	id := report.ReportID("c1", in.Number)
	h.at(h.now.Add(day), func() { h.do(h.county.site, p.Actor, "report.open", form{"report": id}) })
	return id
}
