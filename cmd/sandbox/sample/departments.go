package sample

import (
	"fmt"
	"slices"
	"time"

	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/people/licensing"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/payment"
)

const countyHospital care.ID = "c1"

// specialty is a department of the county hospital that only the sample county has, with its one doctor.
type specialty struct {
	code, name, route string // the code is of 医疗机构诊疗科目名录
	questionnaire     care.ID
	weekdays          []int // of its morning clinics; Monday is 1
	doctor            identity.Enrolment
}

// Titles are codes of GB/T 8561.
var specialties = []specialty{
	{"07", "儿科", "门诊楼一楼", "children", []int{1, 3, 5, 6}, identity.Enrolment{
		ID: "d07", Login: "county7", Name: "佟儿科", Title: "232", Since: 2005,
		Expertise: "小儿发热、咳嗽、腹泻", Profile: "儿童常见病的诊治和喂养指导。",
	}},
	{"04.03", "骨科", "门诊楼二楼西", "surgery", []int{2, 4}, identity.Enrolment{
		ID: "d08", Login: "county8", Name: "谷骨科", Title: "233", Since: 2010,
		Expertise: "骨折、腰腿痛、关节炎", Profile: "四肢骨折和颈肩腰腿痛的诊治。",
	}},
	{"13", "皮肤科", "门诊楼三楼", "internal", []int{2, 5}, identity.Enrolment{
		ID: "d09", Login: "county9", Name: "蒲皮肤", Title: "233", Since: 2013,
		Expertise: "湿疹、荨麻疹、手足癣", Profile: "常见皮肤病的诊治。",
	}},
}

func (s *specialty) id() care.ID { return appointment.DepartmentID(countyHospital, s.code) }

func (s *specialty) person() demo.Person {
	p := demo.Person{Enrolment: s.doctor, Does: s.name + "医生"}
	p.Organisation, p.Department, p.Roles = countyHospital, s.id(), []string{string(care.CountyDoctor)}
	p.Phone = demo.AlarmPhone(p.ID)
	return p
}

func isSpecialty(department care.ID) bool {
	return slices.ContainsFunc(specialties, func(s specialty) bool { return s.id() == department })
}

// openSpecialties extends the hospital's licence, and opens the departments. They release their slots without the
// hospital's system, so that they can be booked while its connector still sends the year's documents.
func (h *history) openSpecialties() {
	subjects := "03 04 05" // of the seeded licence
	var codes []payment.Mapping
	for i := range specialties {
		s := &specialties[i]
		subjects += " " + s.code
		h.do(h.county.site, scheduler, "appointment.set-department", appointment.DepartmentInput{
			Org: countyHospital, Code: s.code, Name: s.name, Route: s.route, Form: s.questionnaire, Prompt: true,
		})
		h.enrolDoctor(s.person())
		codes = append(codes, payment.Mapping{
			Type: payment.CodeStaff, Own: string(s.doctor.ID), Code: fmt.Sprintf("D990101%06d", 901+i),
		})
	}
	h.do(h.county.site, care.Machine("setup"), "dossier.add", licensing.Entry{
		Holder:   licensing.Holder{Of: "organisation", ID: countyHospital},
		Sort:     care.Licence,
		Number:   "示例许可-c1-增项",
		Subjects: subjects,
		From:     h.today(),
		Until:    h.end.AddDate(5, 0, 0).Format(time.DateOnly),
	})
	h.mapInsuranceCodes(codes)
	h.runRegistrar()
	// Just before the seeded timetable, whose last step plans the sessions of every department.
	h.at(h.end.Add(-todaySpan-time.Second), h.scheduleSpecialties)
}

// enrolDoctor gives a county doctor a sandbox account, credentials and a signing certificate.
func (h *history) enrolDoctor(p demo.Person) {
	account := county.Account{
		Login:    p.Login,
		Password: "Demo-" + randomHex()[:8],
		Name:     p.Name,
		Title:    p.Does,
		Where:    "county",
		Staff:    string(p.ID),
	}
	h.sandbox.Plan.Accounts = append(h.sandbox.Plan.Accounts, account)
	first := account.Password + "-first"
	p.Secret = identity.Secret{Text: first, Again: first, Salt: randomHex()}
	p.Phone = fmt.Sprintf("138000007%02d", len(h.sandbox.Plan.Accounts)%100)
	p.EnrolmentCode = demo.EnrolmentCode
	h.do(h.county.site, care.Machine("setup"), "identity.enrol-staff", p.Enrolment)
	for _, e := range []licensing.Entry{
		{Sort: care.Qualification, Number: "示例资格", From: fmt.Sprintf("%d-07-01", p.Since)},
		{Sort: care.Registration, Number: "示例注册", From: fmt.Sprintf("%d-09-01", p.Since), Organisation: p.Organisation},
		{Sort: care.Training, Number: "示例培训", From: h.today(), Until: h.end.AddDate(1, 0, 0).Format(time.DateOnly)},
		{Sort: care.Online, Number: "示例授权", From: h.today(), Organisation: p.Organisation},
	} {
		e.Holder, e.Number = licensing.Holder{Of: "staff", ID: p.ID}, e.Number+"-"+string(p.ID)
		h.do(h.county.site, care.Machine("setup"), "dossier.add", e)
	}
	h.certify(staff(p.Login))
}

// scheduleSpecialties sets the weekly clinics, and gives each station the share that it has of the seeded ones.
func (h *history) scheduleSpecialties() {
	for i := range specialties {
		s := &specialties[i]
		for _, site := range h.sites() {
			h.do(h.county.site, scheduler, "appointment.allot", appointment.AllotInput{
				Department: s.id(), Site: site, Share: 25, Reserve: 2, Before: 60,
			})
		}
		var weekdays []string
		for _, weekday := range s.weekdays {
			weekdays = append(weekdays, fmt.Sprint(weekday))
		}
		h.do(h.county.site, scheduler, "appointment.set-pattern", form{
			"doctor": s.doctor.ID, "department": s.id(), "minutes": "20", "places": "1",
			"am": form{"weekdays": weekdays, "from": "08:30", "to": "11:30"},
		})
	}
	h.rosterNextMonth(&specialties[1])
}

// rosterNextMonth adds Wednesday afternoons to a doctor's Tuesday and Thursday mornings, and a leave late in the month.
func (h *history) rosterNextMonth(s *specialty) {
	now := h.end.In(care.Zone)
	first := time.Date(now.Year(), now.Month()+1, 1, 8, 30, 0, 0, care.Zone)
	h.do(h.county.site, scheduler, "appointment.set-pattern", form{
		"doctor": s.doctor.ID, "department": s.id(), "minutes": "20", "places": "1",
		"first": first.Format(time.DateOnly), "last": first.AddDate(0, 1, -1).Format(time.DateOnly),
		"am": form{"weekdays": []string{"2", "4"}, "from": "08:30", "to": "11:30"},
		"pm": form{"weekdays": []string{"3"}, "from": "14:30", "to": "17:30"},
	})
	leave := first.AddDate(0, 0, 21+int(time.Thursday-first.Weekday()+7)%7)
	h.do(h.county.site, scheduler, "appointment.add-leave", form{
		"doctor": s.doctor.ID, "reason": "外出学习",
		"from": leave.AddDate(0, 0, -2).Format(time.DateOnly), "to": leave.Format(time.DateOnly),
	})
}
