package serviceregistry

import (
	"cmp"
	"slices"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/reception"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/records/riskassessment"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/education/advice"
	"xiangyi/protocol/care/service/education/lecture"
	"xiangyi/protocol/care/service/operations/equipment"
	"xiangyi/protocol/care/service/oversight/dashboard"
	"xiangyi/protocol/care/service/oversight/feedback"
	"xiangyi/protocol/care/service/oversight/safety"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/visits/alarm"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/referral"
)

// DashboardSources says what the services' records count for. docs/reference/dashboard.md states the same definitions.
func DashboardSources() dashboard.Sources {
	return dashboard.Sources{
		riskassessment.KindAssessment: dashboard.FromLatest(triageFact),
		appointment.KindAppointment:   dashboard.FromHistory(appointmentFact),
		billing.KindPayment:           dashboard.FromLatest(paymentFact),
		consultation.KindCase:         dashboard.FromLatest(caseFact),
		report.KindRead:               dashboard.FromHistory(reportReadFact),
		report.KindPrint:              dashboard.FromLatest(reportPrintFact),
		advice.KindInquiry:            dashboard.FromLatest(adviceFact),
		servicerequest.KindRequest:    dashboard.FromLatest(orderFact),
		lecture.KindScore:             dashboard.FromHistory(lectureFact),
		feedback.KindSurvey:           dashboard.FromLatest(ratingFact),
		safety.KindMatter:             dashboard.FromLatest(complaintFact),
		medicationrequest.KindReview:  dashboard.FromHistory(reviewFact),
		chart.KindVisitNote:           dashboard.FromHistory(visitFact),
		reception.KindArrival:         dashboard.FromHistory(arrivalFact),
		billing.KindSale:              dashboard.FromLatest(saleFact),
		referral.KindProgress:         dashboard.FromHistory(referralFact),
		equipment.KindRepair:          dashboard.FromLatest(repairFact),
		care.KindTask:                 alarmSource(care.TaskTypesOf(Services())),
		alarm.KindOutcome:             dashboard.FromLatest(alarmOutcomeFact),
		screening.KindScreening:       dashboard.FromLatest(screeningFact),
	}
}

type fact = dashboard.Fact

func triageFact(a *riskassessment.Assessment) fact {
	return fact{Topic: dashboard.Triage, At: a.At, Success: a.Pending.Question == ""}
}

// appointmentFact waits from check-in to the first call. A rescheduled appointment counts as its successor.
func appointmentFact(history []appointment.Appointment) fact {
	last := &history[len(history)-1]
	f := fact{Topic: dashboard.Appointment, Site: last.Site, At: last.At}
	switch last.State {
	case appointment.Rescheduled:
		return fact{}
	case appointment.Seen:
		f.Success = true
	case appointment.Declined, appointment.Cancelled, appointment.NoShow:
	default:
		f.Open = true
	}
	for i := range history {
		switch a := &history[i]; a.State {
		case appointment.CheckedIn:
			f.WaitFrom = cmp.Or(f.WaitFrom, a.Changed)
		case appointment.Called, appointment.Seen:
			f.WaitTo = cmp.Or(f.WaitTo, a.Changed)
		}
	}
	return f
}

// arrivalFact waits from check-in to the first call. A patient who got their number by being called has no wait.
func arrivalFact(history []reception.Arrival) fact {
	first := slices.IndexFunc(history, func(a reception.Arrival) bool { return a.State == reception.Called })
	if first < 1 || history[first-1].State != reception.Waiting {
		return fact{}
	}
	a := &history[first]
	return fact{Topic: dashboard.Queue, Site: a.Site, At: a.At, WaitFrom: a.At, WaitTo: a.Claimed}
}

// visitFact counts a note once, however often it is corrected.
func visitFact(history []chart.Note) fact {
	return fact{Topic: dashboard.Visit, Site: history[0].Site, At: history[0].At, Success: true}
}

// saleFact counts a return against the month in which it is made, as the daily close does.
func saleFact(s *billing.Sale) fact {
	return fact{Topic: dashboard.Sale, Site: s.Site, At: s.At, Success: true, Fen: int64(s.Takings.Revenue())}
}

// referralFact counts for the station that follows the patient up, in the month of signing.
func referralFact(history []referral.Progress) fact {
	last := &history[len(history)-1]
	if last.State == referral.Withdrawn {
		return fact{}
	}
	return fact{Topic: dashboard.Referral, Site: last.Site, At: history[0].At, Success: last.State == referral.Returned}
}

func paymentFact(p *billing.Payment) fact {
	if p.EstimateOf != "" || p.Method == billing.PayWriteOff { // neither is an attempt to pay
		return fact{}
	}
	paid := p.State == billing.PaymentPaid
	return fact{Topic: dashboard.Payment, Site: p.Site, At: p.At, Success: paid, Open: !paid && p.State != billing.PaymentClosed}
}

var caseTopics = map[consultation.Type]dashboard.Topic{
	consultation.Question:       dashboard.Question,
	consultation.Interpretation: dashboard.Interpretation,
	consultation.Renewal:        dashboard.Renewal,
	consultation.Teleconsult:    dashboard.Teleconsult,
}

func caseFact(c *consultation.Case) fact {
	return fact{
		Topic: cmp.Or(caseTopics[c.Type], dashboard.Unreadable), Site: c.Site, At: c.At,
		Open: c.State != consultation.Closed, Success: c.Outcome == consultation.Completed || c.Outcome == consultation.Referred,
		WaitFrom: c.Queued, WaitTo: c.Accepted,
	}
}

func reportReadFact(history []report.Read) fact {
	return fact{Topic: dashboard.Report, At: history[0].At, Success: true}
}

func reportPrintFact(p *report.Print) fact {
	done := p.State == report.PrintDone
	return fact{Topic: dashboard.Report, Site: p.Site, At: p.Asked, Success: done, Open: !done && p.State != report.PrintFailed}
}

func adviceFact(q *advice.Inquiry) fact {
	return fact{Topic: dashboard.Advice, At: q.At, Success: q.Article != "" || q.Reply != "" || q.Flag != "" || q.Distress}
}

// orderFact waits from sampling to the report.
func orderFact(r *servicerequest.ServiceRequest) fact {
	f := fact{Topic: dashboard.Order, Site: r.Site, At: r.At, Open: r.Status != servicerequest.Cancelled}
	if r.Category == servicerequest.Checkup {
		f.Topic = dashboard.Checkup
	}
	if r.Status == servicerequest.Completed {
		f.Open, f.Success, f.WaitFrom, f.WaitTo = false, true, r.Collected, r.Changed
	}
	return f
}

func lectureFact(history []lecture.Score) fact {
	if history[0].Metric != "completion" {
		return fact{}
	}
	return fact{Topic: dashboard.Lecture, At: history[0].At, Success: history[len(history)-1].Value > 0}
}

func ratingFact(s *feedback.Survey) fact {
	f := fact{Topic: dashboard.Survey, Site: s.Site, At: s.At, Success: !s.Done.IsZero()}
	if s.Whole != "" {
		f.More = append(f.More, fact{Topic: dashboard.Rating, Success: s.Whole == "good"})
	}
	countPoor := func(answer string, topic dashboard.Topic) {
		if answer == "poor" {
			f.More = append(f.More, fact{Topic: topic})
		}
	}
	countPoor(s.Whole, dashboard.Dissatisfied)
	countPoor(s.Clear, dashboard.Unclear)
	countPoor(s.Wait, dashboard.LongWait)
	return f
}

func complaintFact(m *safety.Matter) fact {
	if m.Sort != safety.Complaint {
		return fact{}
	}
	f := fact{Topic: dashboard.Complaint, Site: m.Site, At: m.At, Open: m.State != "done"}
	if n := len(m.Steps); n > 0 {
		f.Success = !m.Steps[n-1].Done.After(m.Steps[n-1].Due)
	}
	return f
}

// reviewFact goes by the first decision, so that correcting a returned prescription does not raise the pass rate.
func reviewFact(history []medicationrequest.Review) (f fact) {
	for i := range history {
		switch r := &history[i]; r.State {
		case medicationrequest.Sent:
			f = fact{Topic: dashboard.Prescription, Site: r.Site, At: cmp.Or(r.Signed, r.At), Open: true, WaitFrom: r.At}
		case medicationrequest.Good, medicationrequest.Returned:
			return fact{
				Topic: dashboard.Prescription, Site: r.Site, At: cmp.Or(f.At, r.Signed, r.At),
				Success: r.State == medicationrequest.Good, WaitFrom: cmp.Or(f.WaitFrom, r.Signed), WaitTo: r.At,
			}
		}
	}
	return f
}

func repairFact(r *equipment.Repair) fact {
	return fact{
		Topic: dashboard.Repair, Site: r.Site, At: r.Opened,
		Open: r.State == "open", Success: !r.Closed.After(r.Due), WaitFrom: r.Opened, WaitTo: r.Closed,
	}
}
