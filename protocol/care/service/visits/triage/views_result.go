package triage

import (
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/riskassessment"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
	rules "xiangyi/protocol/triage"
)

const (
	casePath     = "/triage/case/"
	consultPath  = "/consult/doctors/consult"
	earliestPath = "/appointment/earliest?department="
	carePathPath = "/triage/path/"
)

type caseInput struct {
	ID care.ID `json:"id"`
}

// AssessmentPage is the open question, or the result.
type AssessmentPage struct {
	riskassessment.Assessment
	ID      care.ID
	Ideal   rules.Text // the best specialty, which the county may lack
	Prompt  *screening.Prompt
	Service *screen.Button // that an errand asks for
	Choices screen.Tiles   // departments
	Buttons []screen.Button
	Ways    []screen.Button     // to a doctor: the earliest booking, and a consultation
	Today   *screening.Guidance // of an urgent result

	OtherPatient care.ID // the screening, if the patient is not the asker
}

// Frame makes the question the title, so that it is read aloud.
func (p AssessmentPage) Frame(c *screen.Chrome) {
	p.Prompt.Frame(c)
	if p.Flag != "" {
		c.Title, c.Handover = "急救提示", false
	}
}

func assessmentPage(l *care.Look, in caseInput) (AssessmentPage, error) {
	a, err := findOwn(l, l.Actor, in.ID)
	if err != nil {
		return AssessmentPage{}, err
	}
	l.Saw(a.Person, 1)
	p := AssessmentPage{Assessment: a, ID: in.ID}
	if a.Urgency == rules.Emergency {
		p.Cards = a.Cards[:min(len(a.Cards), 1)] // first aid for several conditions could conflict
		return p, nil
	}
	if n := len(a.Answers); n > 0 {
		p.addButton("改上一题", "answer", "question", a.Answers[n-1].Shared().Step())
	}
	if p.Today, err = assessedToday(l, &a, in.ID); err != nil {
		return p, err
	}
	described := a.SelfCheck == "" && a.Voice == ""
	if described {
		p.Buttons = append(p.Buttons, screen.Button{Label: "还有别的不舒服", Icon: "plus", Href: "/triage/body?add=" + string(p.ID)})
	}
	if a.Pending.Question != "" {
		err = p.offerAnswers(l)
		return p, err
	}
	if p.OtherPatient, err = screening.OtherPatient(l, a.Person, riskassessment.AssessmentKind.Ref(in.ID)); err != nil {
		return p, err
	}
	if claimsRelativesComplaint(l.Actor, a.AsComplaint()) {
		p.addButton(notMeLabel, "answer", "question", screening.WhoQuestion)
	}
	if p.OtherPatient == "" && described {
		label := "不参考我的档案"
		if a.NoRecords {
			label = "参考我的档案"
		}
		p.addButton(label, "personalise", "noRecords", strconv.FormatBool(!a.NoRecords))
	}
	err = p.offerServices(l)
	return p, err
}

// assessedToday gives the places for an urgent result, also of one that has no screening.
func assessedToday(l *care.Look, a *riskassessment.Assessment, id care.ID) (*screening.Guidance, error) {
	if a.Urgency != rules.Urgent {
		return nil, nil
	}
	if g, err := screening.GuidanceFor(l, riskassessment.AssessmentKind.Ref(id)); g != nil || err != nil {
		return g, err
	}
	places, err := screening.PlacesToday(l, a.Person)
	return &screening.Guidance{Places: places}, err
}

func (p *AssessmentPage) fields(pairs ...string) []screen.Hidden {
	return hidden(append(pairs, "id", string(p.ID), "next", casePath+string(p.ID))...)
}

func (p *AssessmentPage) addButton(label, action string, pairs ...string) {
	p.Buttons = append(p.Buttons, screen.Button{Label: label, Action: "/do/triage." + action, Fields: p.fields(pairs...)})
}

func (p *AssessmentPage) offerAnswers(l *care.Look) error {
	sc, err := care.ReadOrNone(l, screening.ScreeningKind, screeningID(p.ID))
	if err != nil {
		return err
	}
	sc.Complaint = p.AsComplaint() // a self-check has no screening
	p.Prompt, err = sc.Prompt(l, screeningID(p.ID), p.Pending.Shared(), "/do/triage.answer", p.fields()...)
	return err
}

func (p *AssessmentPage) offerServices(l *care.Look) (err error) {
	if len(p.Suggested) > 0 {
		p.Ideal = rules.Default().Department(p.Suggested[0])
	}
	if p.OtherPatient != "" {
		return nil
	}
	if p.Urgency != rules.Urgent {
		if p.Service, err = screening.ErrandButton(l, p.Errand); err != nil {
			return err
		}
	}
	if err := p.offerDepartments(l); err != nil {
		return err
	}
	open, err := care.ItemOpen(l, "consult")
	if open && p.Urgency != rules.Urgent && l.MayOpen(consultPath) {
		p.Ways = append(p.Ways, screen.Button{Label: "在网上问医生", Icon: "message-circle", Href: consultPath})
	}
	return err
}

func (p *AssessmentPage) offerDepartments(r protocol.Reader) error {
	local, err := localDepartments(r, p.Suggested)
	for i := range local {
		org, err := care.ReadOrNone(r, care.OrganisationKind, local[i].Value.Org)
		if err != nil {
			return err
		}
		tile := screen.Tile{
			Label:  local[i].Value.Name,
			Note:   org.Name,
			Main:   i == 0 && p.Urgency != rules.Urgent, // a booking may be for another day
			Action: "/do/triage.choose",
			Fields: hidden("id", string(p.ID), "department", string(local[i].Ref.ID), "next", carePathPath+string(p.ID)),
		}
		if p.ID == "" { // a visitor has no care path
			tile.Action, tile.Href = "", stageOf(parts.StageBooking).path+string(local[i].Ref.ID)
		} else if tile.Main {
			id := string(local[i].Ref.ID)
			fields := hidden("id", string(p.ID), "department", id, "next", earliestPath+id)
			p.Ways = []screen.Button{{Label: "约最早的号", Icon: "calendar-plus", Look: screen.Primary, Action: tile.Action, Fields: fields}}
			tile.Main = false
		}
		p.Choices.Items = append(p.Choices.Items, tile)
	}
	return err
}
