package consult

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/triage"
)

// startPage offers the kinds of case, or says why none can be opened and where to go instead.
type startPage struct {
	screen.Pick
	Today *screening.Guidance // set while an alarm closes online care
}

func startView() care.View {
	return care.Show(careView("consult.start", care.Everywhere, resident), func(l *care.Look, _ struct{}) (p startPage, err error) {
		locked := needNoAlarm(l, care.Self(l.Actor))
		if _, refused := protocol.AsRefusal(locked); refused {
			p.Today = &screening.Guidance{}
			p.Today.Places, locked = screening.PlacesToday(l, care.Self(l.Actor))
		}
		if locked != nil {
			return p, locked
		}
		todo, err := caseToDos(l, care.Self(l.Actor))
		l.Saw(care.Self(l.Actor), len(todo))
		todo = slices.DeleteFunc(todo, func(t care.ToDo) bool { return t.Label == renewalPending || t.Label == replyPending })
		for _, offer := range []struct {
			of         consultation.Type
			icon, note string
		}{
			{consultation.Question, "message-circle", "用文字和照片问医生"},
			{consultation.Interpretation, "file-text", "请医生讲解报告"},
			{consultation.Renewal, "pill", "慢性病复诊、续开常用药"},
		} {
			open, err := care.ItemOpen(l, string(offer.of))
			if err != nil {
				return p, err
			}
			if t := caseTypes()[offer.of]; open && t.Request != "" && p.Today == nil {
				href := "/consult/doctors/" + string(offer.of)
				p.All = append(p.All, screen.Tile{Label: t.Title, Note: offer.note, Icon: offer.icon, Href: href})
			}
		}
		p.All = append(p.All, screen.Tile{Label: "我的问诊", Note: "看医生的回复", Icon: "history", Href: "/consult/mine", Count: len(todo)})
		return p, err
	})
}

// endingShown is how long the home page says that a doctor sent the patient elsewhere.
const endingShown = 3 * 24 * time.Hour

const renewalPending, replyPending = "续方正在办", "等医生回复"

// caseToDos lists a resident's cases that wait for payment, have unread replies, or were lately ended by a doctor,
// and those that wait for the doctor.
func caseToDos(r protocol.Reader, person care.ID) (out []care.ToDo, err error) {
	cases, err := casesOf(r, person)
	for _, c := range cases {
		if rulesOf(c).StaffOnly || c.State == consultation.Closed && r.Now().Sub(c.Closed) > followUpPeriod {
			continue
		}
		paid := c.State != consultation.Unpaid
		if !paid { // the county may not have heard of the payment yet
			if paid, _, err = isPaid(r, c); err != nil {
				return nil, err
			}
		}
		unread, err := unreadOf(r, c, care.Actor{ID: c.By, Role: care.Resident, For: c.Person})
		sentElsewhere, sinceEnd := c.Outcome == consultation.Referred || c.Outcome == consultation.Declined, r.Now().Sub(c.Closed)
		switch {
		case err != nil:
			return nil, err
		case !paid:
			out = append(out, care.ToDo{Label: "问诊还没有缴费", Icon: "wallet", Path: c.Path(), Due: c.Due, Subject: rulesOf(c).Title, Fen: c.Fen})
		case c.Cause == causeEmergency && sinceEnd < alarmPeriod: // its Due puts it before what can wait
			out = append(out, care.ToDo{Label: "医生请您马上去医院", Icon: "triangle-alert", Path: c.Path(), Due: c.Closed, Urgent: true})
		case sentElsewhere && sinceEnd < endingShown:
			out = append(out, care.ToDo{Label: "网上没办成，看医生的建议", Icon: "message-circle", Path: c.Path()})
		case len(unread) > 0:
			doctor, err := staffName(r, c.Doctor)
			if err != nil {
				return nil, err
			}
			out = append(out, care.ToDo{Label: "看医生的回复", Icon: "message-circle", Path: c.Path(), Subject: doctor, Reply: true})
		case c.Type == consultation.Renewal && c.State != consultation.Closed:
			served, err := isServed(r, c)
			if err != nil {
				return nil, err
			}
			if !served { // afterwards the prescription has its own step
				out = append(out, care.ToDo{Label: renewalPending, Icon: "pill", Path: c.Path(), Subject: "点开看进度"})
			}
		case c.State != consultation.Closed && c.Answered.IsZero():
			out = append(out, care.ToDo{Label: replyPending, Icon: "hourglass", Path: c.Path(), Subject: "回复会显示在这里"})
		}
	}
	return out, err
}

type pageInput struct {
	Page int `json:"page,omitzero"`
}

// mineView also lists the cases of those for whom the viewer acts.
func mineView() care.View {
	return care.Show(careView("consult.mine", care.Everywhere, resident), func(l *care.Look, in pageInput) (minePage, error) {
		rows, err := patientRows(l)
		if err != nil {
			return minePage{}, err
		}
		err = l.ForWards("consult.mine", func(ward *care.Look) error {
			more, err := patientRows(ward)
			if err != nil {
				return err
			}
			person, err := care.ReadOrNone(ward, care.ResidentKind, ward.Actor.For)
			if err != nil {
				return err
			}
			for _, row := range more {
				row.Ward, row.Patient = ward.Actor.For, person.Name
				rows = append(rows, row)
			}
			return nil
		})
		sorting.SortStableFunc(rows, func(a, b CaseRow) int {
			return cmp.Or(consultation.TrueFirst(a.State != consultation.Closed, b.State != consultation.Closed), b.At.Compare(a.At))
		})
		return minePage{Rows: rows, page: in.Page}, err
	})
}

// patientRows lists the cases of the person for whom the viewer acts.
func patientRows(l *care.Look) ([]CaseRow, error) {
	cases, err := casesOf(l, care.Self(l.Actor))
	if err != nil {
		return nil, err
	}
	if cases, err = shownToPatient(l, cases); err != nil {
		return nil, err
	}
	l.Saw(care.Self(l.Actor), len(cases))
	rows, err := caseRows(l, cases)
	if err != nil {
		return nil, err
	}
	others, err := screening.AboutOthers(l, care.Self(l.Actor))
	for i := range rows {
		rows[i].AboutAnother = others[consultation.CaseKind.Ref(rows[i].ID)]
	}
	return rows, err
}

// shownToPatient leaves out the teleconsultations on which the village doctor has not decided.
func shownToPatient(r protocol.Reader, cases []*consultation.Case) (out []*consultation.Case, _ error) {
	for _, c := range cases {
		decided, err := isDecided(r, c)
		if err != nil {
			return nil, err
		}
		if decided || !rulesOf(c).StaffOnly {
			out = append(out, c)
		}
	}
	return out, nil
}

type minePage struct {
	Rows  []CaseRow
	Pager screen.Pager
	page  int
}

// Shown cuts the list to one page.
func (p minePage) Shown(size int) minePage {
	p.Rows, p.Pager = screen.Window(p.Rows, size, p.page, func(n int) string { return "/consult/mine?page=" + strconv.Itoa(n) })
	return p
}

type doctorsInput struct {
	Type    consultation.Type `json:"type"`
	Subject string            `json:"subject,omitempty"`
	Report  string            `json:"report,omitempty"` // passed on to the request form
	Page    int               `json:"page,omitzero"`
}

// link adds the filter, the report and a page number to a path.
func (in doctorsInput) link(path, subject string, page int) string {
	query := url.Values{}
	for name, value := range map[string]string{"subject": subject, "report": in.Report} {
		if value != "" {
			query.Set(name, value)
		}
	}
	if page > 1 {
		query.Set("page", strconv.Itoa(page))
	}
	return (&url.URL{Path: path, RawQuery: query.Encode()}).String()
}

// DoctorsPage is the doctor list.
type DoctorsPage struct {
	Filters []screen.NavItem
	Doctors []DoctorCard
	Pager   screen.Pager
	in      doctorsInput
}

// DoctorCard presents a doctor to residents.
type DoctorCard struct {
	Name, Title, Specialty, Expertise, Hospital, Status, Href string

	Since   int
	Fen     care.Fen
	Last    bool // the viewer's doctor of last time
	id      care.ID
	subject string
}

func doctorCard(r protocol.Reader, p *Practitioner, t consultation.Type) (DoctorCard, error) {
	hospital, readErr := care.ReadOrNone(r, care.OrganisationKind, p.Organisation)
	_, fen, err := caseFee(r, p.Organisation, t, consultation.ByText)
	return DoctorCard{
		Name: p.Name, Title: care.TitleWord(p.Title), Specialty: p.Specialty, Expertise: p.Expertise, Since: p.Since,
		Hospital: hospital.Name, Status: dutyNames[p.Status], Fen: fen, id: p.ID, subject: p.Subject,
	}, cmp.Or(readErr, err)
}

func doctorsView() care.View {
	return care.Show(care.View{Name: "consult.doctors", Roles: resident, Purpose: care.ForCare}, doctorsPage)
}

// doctorsPage lists the doctors who take cases, beginning with the one who completed the viewer's last of this type.
func doctorsPage(l *care.Look, in doctorsInput) (p DoctorsPage, err error) {
	form, here := caseTypes()[in.Type].Request, "/consult/doctors/"+string(in.Type)
	if form == "" {
		return p, protocol.Refuse("not-found", "没有找到这次问诊").Offer("/consult")
	}
	if err := care.NeedItem(l, string(in.Type)); err != nil {
		return p, err
	}
	doctors, err := availableDoctors(l)
	if err != nil {
		return p, err
	}
	cases, err := casesOf(l, care.Self(l.Actor))
	if err != nil {
		return p, err
	}
	last := slices.IndexFunc(cases, func(c *consultation.Case) bool { return c.Type == in.Type && c.Outcome == consultation.Completed })
	if in.Type == consultation.Renewal {
		if doctors, err = renewingFor(l, care.Self(l.Actor), doctors); err != nil {
			return p, err
		}
	}
	p.Filters = []screen.NavItem{{Label: "全部科室", Href: in.link(here, "", 1), Current: in.Subject == ""}}
	for i := range doctors {
		d := &doctors[i]
		filter := screen.NavItem{Label: d.Specialty, Href: in.link(here, d.Subject, 1), Current: in.Subject == d.Subject}
		if d.Subject != "" && !slices.Contains(p.Filters, filter) {
			p.Filters = append(p.Filters, filter)
		}
		if in.Subject == "" || filter.Current {
			card, err := doctorCard(l, d, in.Type)
			if err != nil {
				return p, err
			}
			card.Href, card.Last = in.link(form+"/"+string(d.ID), "", 1), last >= 0 && cases[last].Doctor == d.ID
			if d.Status == dutyAway { // the usual state tells no doctor from another
				card.Status = ""
			}
			card.showOpen(openWith(cases, in.Type, d.ID))
			p.Doctors = append(p.Doctors, card)
		}
	}
	sorting.SortStableFunc(p.Doctors, func(a, b DoctorCard) int { return consultation.TrueFirst(a.Last, b.Last) })
	p.in = in
	return p, nil
}

// Shown cuts the list to one page.
func (p DoctorsPage) Shown(size int) DoctorsPage {
	p.Doctors, p.Pager = screen.Window(p.Doctors, size, p.in.Page, func(n int) string {
		return p.in.link("/consult/doctors/"+string(p.in.Type), p.in.Subject, n)
	})
	return p
}

// requestInput is the address of a request form.
type requestInput struct {
	typedInput
	Doctor string  `json:"doctor"`
	Report care.ID `json:"report,omitempty"`
}

// typedInput is a form's text before it is submitted. steps.js sends it through screen.SeekPath, which seals it.
type typedInput struct {
	Q string `json:"q,omitempty"`
}

// emergency reads the text alone, as the host does for a refused form. The chart counts once the form is submitted.
func (in typedInput) emergency() bool {
	return in.Q != "" && triage.Default().Assess(triage.Case{Text: in.Q}).Flag != ""
}

// RequestForm is the dot of the template "consult/modes", which has the fields of Opening.
type RequestForm struct {
	Type           consultation.Type
	Person, Doctor care.ID
	Card           DoctorCard
	Modes          []ModeFee
	Emergency      bool // the typed text describes one, so the page submits the form without its later steps
}

// ModeFee is a mode on offer.
type ModeFee struct {
	Mode  consultation.Mode
	Label string
	Fen   care.Fen
}

// requestForm checks consent and prepares the viewer's request to a doctor.
func requestForm(l *care.Look, t consultation.Type, in requestInput) (f RequestForm, err error) {
	f.Type, f.Person, f.Doctor, f.Emergency = t, care.Self(l.Actor), care.ID(in.Doctor), in.emergency()
	l.Saw(f.Person, 1)
	p, err := eligibleDoctor(l, f.Doctor) // one who went off duty refuses the request, and the form keeps its text
	if err := cmp.Or(l.NeedConsent(f.Person, care.ConsentHealth), care.NeedItem(l, string(t)), needNoAlarm(l, f.Person), err); err != nil {
		return f, err
	}
	modes, err := offeredModes(l, t)
	if err != nil {
		return f, err
	}
	for _, mode := range modes {
		_, fen, err := caseFee(l, p.Organisation, t, mode)
		if err != nil {
			return f, err
		}
		f.Modes = append(f.Modes, ModeFee{mode, modeNames[mode], fen})
	}
	f.Card, err = doctorCard(l, &p, t)
	return f, err
}
