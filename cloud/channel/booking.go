package channel

import (
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/visits/appointment"
)

// local gives a time with China's offset.
func local(t time.Time) time.Time { return t.In(care.Zone) }

type department struct {
	ID           care.ID   `json:"id"`
	Name         string    `json:"name"`
	Organization string    `json:"organization"`
	Location     string    `json:"location,omitempty"`
	NextStart    time.Time `json:"nextStart,omitzero"`
}

func departments(_ *API, v appointment.Departments) list[department] {
	return list[department]{each(v.List.Items, func(d appointment.DepartmentRow) department {
		return department{ID: d.ID, Name: d.Name, Organization: d.Org, Location: d.Route, NextStart: local(d.Next)}
	})}
}

type day struct {
	Date      string `json:"date"`
	Free      int    `json:"free"`
	OnRequest int    `json:"onRequest"`
}

type dayList struct {
	list[day]
	Warning *warning `json:"warning,omitempty"`
}

type warning struct {
	Text string `json:"text"`
	Page string `json:"page"`
}

func days(_ *API, v appointment.Days) (out dayList) {
	out.Items = each(v.List.Items, func(d appointment.DayRow) day {
		return day{Date: local(d.Date).Format(time.DateOnly), Free: d.Free, OnRequest: d.Ask}
	})
	if v.Today != nil {
		out.Warning = &warning{"这位就诊人一天内在导诊、咨询或问诊里说过的不舒服，不能等到改天。", v.Today.Source}
	}
	return out
}

type doctor struct {
	ID           care.ID `json:"id"`
	Name         string  `json:"name"`
	Title        string  `json:"title,omitempty"`
	Department   string  `json:"department"`
	Organization string  `json:"organization"`
	Specialty    string  `json:"specialty,omitempty"`
}

func doctors(a *API, v appointment.Doctors) list[doctor] {
	return list[doctor]{each(v.List.Items, func(d appointment.DoctorRow) doctor {
		return doctor{
			ID:           d.ID,
			Name:         d.Name,
			Title:        a.chinese(d.Title),
			Department:   d.Department,
			Organization: d.Org,
			Specialty:    d.Expertise,
		}
	})}
}

// visit is what a schedule and an appointment share.
type visit struct {
	Start        time.Time `json:"start"`
	End          time.Time `json:"end"`
	Doctor       string    `json:"doctor"`
	Department   string    `json:"department"`
	Organization string    `json:"organization"`
	FeeFen       *care.Fen `json:"feeFen,omitempty"`
}

type schedule struct {
	ID care.ID `json:"id"`
	visit
	Free      int `json:"free"`
	OnRequest int `json:"onRequest"`
}

func scheduleOf(s appointment.SessionRow) schedule {
	at := visit{Start: local(s.From), End: local(s.To), Doctor: s.Doctor, Department: s.Department, Organization: s.Org, FeeFen: s.Fee}
	return schedule{ID: s.ID, visit: at, Free: s.Free, OnRequest: s.Ask}
}

func schedulesOfDay(_ *API, v appointment.Sessions) list[schedule] {
	return list[schedule]{each(v.List.Items, scheduleOf)}
}

func schedulesOfDoctor(_ *API, v appointment.Profile) list[schedule] {
	return list[schedule]{each(v.List.Items, scheduleOf)}
}

type slot struct {
	ID       care.ID   `json:"id"`
	Start    time.Time `json:"start"`
	End      time.Time `json:"end"`
	Bookable bool      `json:"bookable"`
	Page     string    `json:"page"`
}

func slots(_ *API, v appointment.Times) list[slot] {
	return list[slot]{each(v.List.Items, func(s appointment.SlotRow) slot {
		return slot{ID: s.ID, Start: local(s.Start), End: local(s.End), Bookable: s.Offer == appointment.OfferBook, Page: s.Href}
	})}
}

type booking struct {
	ID     care.ID           `json:"id"`
	Number string            `json:"number"`
	Status appointment.State `json:"status"`
	visit
	Location    string   `json:"location,omitempty"`
	QueueNumber string   `json:"queueNumber,omitempty"`
	Reason      string   `json:"reason,omitempty"`
	Receipt     string   `json:"receipt"`
	Notes       []string `json:"notes"`
	Page        string   `json:"page"`
}

func (a *API) booking(v appointment.Visit) booking {
	at := visit{Start: local(v.Start), End: local(v.End), Doctor: v.Doctor, Department: v.Department, Organization: v.Org, FeeFen: v.Fee}
	return booking{
		ID:          v.ID,
		Number:      v.Number,
		Status:      v.State,
		visit:       at,
		Location:    v.Route,
		QueueNumber: v.Turn,
		Reason:      v.Reason,
		Receipt:     a.chinese(v.Level),
		Notes:       each(v.Notes(), func(note string) string { return a.chinese(note) }),
		Page:        v.Href,
	}
}

func appointments(a *API, v appointment.Mine) list[booking] {
	return list[booking]{each(v.List.Items, a.booking)}
}

type bookingDetail struct {
	booking
	Cancellable       bool     `json:"cancellable"`
	QuestionnairePage string   `json:"questionnairePage,omitempty"`
	Payment           *payment `json:"payment,omitempty"`
}

type payment struct {
	Status      billing.OrderState `json:"status"`
	DueFen      care.Fen           `json:"dueFen"`
	PaidFen     care.Fen           `json:"paidFen"`
	RefundedFen care.Fen           `json:"refundedFen"`
	Page        string             `json:"page,omitempty"`
}

func oneAppointment(a *API, v appointment.One) bookingDetail {
	out := bookingDetail{booking: a.booking(v.Visit), Cancellable: v.CanCancel}
	if v.Form && v.Answered < v.Questions {
		out.QuestionnairePage = "/appointment/previsit/" + string(v.ID)
	}
	if p := v.Pay; p != nil {
		out.Payment = &payment{Status: p.State, DueFen: p.Due, PaidFen: p.Paid, RefundedFen: p.Refunded, Page: p.Href}
	}
	return out
}
