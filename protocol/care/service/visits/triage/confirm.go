package triage

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/records/riskassessment"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
	rules "xiangyi/protocol/triage"
)

// The danger screen serves every channel, so it works whether or not the catalogue offers triage.

func (s service) confirmActions() []care.Action {
	system := func(name protocol.ActionName, title string) care.Action {
		return care.Action{
			Name: name, Title: title, Roles: care.Roles(care.System), Purpose: care.ForCare, Lane: protocol.Urgent, Always: true,
		}
	}
	return []care.Action{
		care.Do(care.Action{
			Name: "triage.confirm", Title: "回答急症确认问题", Asks: care.AsksHealth, Roles: care.Roles(care.Resident),
			Errand: care.ErrandAny, Purpose: care.ForCare, Lane: protocol.Clinical, Always: true, ForAnybody: true,
		}, s.confirm),
		care.Do(system(screening.DoubtAction, "记录待确认的急症提示"), storeDoubt),
		care.DespiteClockDoubt(care.Do(system(screening.UnansweredAction, "急症确认没有答完"), unanswered)),
	}
}

var confirmView = care.Show(care.View{
	Name: "triage.question", Personal: true, Roles: care.Roles(care.Resident), Errand: care.ErrandAny, Purpose: care.ForCare,
}, confirmPage)

// findScreening reads a screening for the resident who was asked, or for the person it is about.
func findScreening(r protocol.Reader, who care.Actor, id care.ID) (screening.Screening, error) {
	s, _, err := care.Read(r, screening.ScreeningKind, id)
	if err == nil {
		err = care.OwnLinked(r, who, s.Person)
	}
	if errors.Is(err, protocol.ErrNotFound) || err == nil && s.By != who.ID && who.ID != care.Self(who) {
		err = notFound()
	}
	return s, err
}

func needAnswerable(r protocol.Reader, sc *screening.Screening) error {
	if sc.Urgency == rules.Emergency && !sc.AwaitsPatient() {
		return emergencyRefusal(sc.Flag)
	}
	if r.Now().Sub(sc.At) > validity {
		return expired()
	}
	return nil
}

// confirm answers a screening's open question, or an earlier one anew. It needs no consent: it may be an emergency.
func (s service) confirm(d *care.Deed, in Answer) error {
	sc, err := findScreening(d, d.Actor, in.ID)
	if err != nil {
		return err
	}
	if err := needAnswerable(d, &sc); err != nil {
		return err
	}
	switch {
	case riskassessment.AnswerLabels[in.Value] == "" || in.Question == "":
		return unknownChoice()
	case sc.Urgency == rules.Emergency:
		return s.namePatient(d, &sc, in)
	case in.Choice == screening.ChoiceRefiled:
		return withdraw(d, &sc, in.ID)
	case sc.About.Kind == riskassessment.KindAssessment:
		a, err := find(d, sc.About.ID)
		if err != nil {
			return err
		}
		in.ID = sc.About.ID
		return s.record(d, &a, in)
	}
	c := &sc.Complaint
	c.Screen = true // also for one that was stored without it
	if err := in.apply(d, sc.Person, sc.About, c, screening.Reply{Question: sc.Question, Wording: sc.Wording}); err != nil {
		return err
	}
	r, err := screening.Assess(d, sc.Person, c)
	if err != nil {
		return err
	}
	if err := sc.Save(d, in.ID, r); err != nil || r.Flag == "" {
		return err
	}
	for _, on := range care.Contributions[screening.OnEmergency](d.Roster()) {
		if on.Kind == sc.About.Kind {
			return on.Raise(d, sc.About.ID, r.Flag, c.Account())
		}
	}
	return care.AlarmAbout(sc.Person, "导诊提示可能有急症，请马上联系本人。").RaiseAlarm(d, d.NewID(), r.Flag, c.Account())
}

// storeDoubt keeps the doubt in a form that was refused. Sending the form again takes it over; otherwise it falls due.
func storeDoubt(d *care.Deed, in care.AlarmReport) error {
	if !in.Person.Valid() {
		return protocol.Refuse("no-person", "没有找到这位居民")
	}
	if err := care.NeedRegisteredName(d, in.Person); err != nil {
		return err
	}
	sc := screening.Screening{Person: in.Person, By: in.Person, About: care.ResidentKind.Ref(in.Person), Path: "/"}
	sc.Complaint = screening.Complaint{Text: in.Text, NoRecords: true}
	return sc.Save(d, d.NewID(), rules.Default().Assess(sc.Complaint.Case()))
}

func unanswered(d *care.Deed, in screening.Unanswered) error {
	sc, err := care.ReadOrNone(d, screening.ScreeningKind, in.Screening)
	left := in.Left && (in.By == sc.By || in.By == sc.Person)
	if err != nil || sc.State != screening.StateAsking || !left && d.Now().Before(sc.Due) {
		return err
	}
	return sc.Alert(d, in.Screening)
}

// overdue finds this site's questions that nobody answered in time. It needs no uplink.
func overdue(r protocol.Reader) (out []care.Request, _ error) {
	q := screening.ScreeningsByState.Where(string(r.Site()), screening.StateAsking)
	asking, err := care.All(r, screening.ScreeningKind, q)
	for i := range asking {
		if r.Now().Before(asking[i].Value.Due) {
			continue
		}
		input, err := protocol.Encode(screening.Unanswered{Screening: asking[i].Ref.ID})
		if err != nil {
			return nil, err
		}
		out = append(out, care.Request{Actor: care.Machine("clerk"), Name: screening.UnansweredAction, Input: input})
	}
	return out, err
}

// ConfirmPage is a screening's open question, or the way on once there is none.
type ConfirmPage struct {
	screening.Screening
	Prompt *screening.Prompt

	// Choices and Number are not filled; Prompt has the answers.
	Choices screen.Tiles
	Number  int
}

// Frame makes the question the title, so that it is read aloud.
func (p ConfirmPage) Frame(c *screen.Chrome) { p.Prompt.Frame(c) }

type confirmInput struct {
	caseInput
	Who bool `json:"who,omitzero"` // ask who is ill, although the form named the patient
}

const notMeLabel = "生病的不是我"

// claimsRelativesComplaint reports the answer "myself" to a text that begins with a relative or speaks of a child. It
// can be right, as in 孙子抱多了腰疼, so it stands; the pages that follow offer to change it.
func claimsRelativesComplaint(who care.Actor, c screening.Complaint) bool {
	myself := slices.ContainsFunc(c.Answers, func(r screening.Reply) bool {
		return r.Question == screening.WhoQuestion && r.Value == rules.No
	})
	if !myself || who.ID != care.Self(who) {
		return false
	}
	return prose.AboutRelative(c.Text) || slices.Contains(rules.Default().Facts(c.Case()), "says-child")
}

func confirmPage(l *care.Look, in confirmInput) (ConfirmPage, error) {
	sc, err := findScreening(l, l.Actor, in.ID)
	if err != nil {
		return ConfirmPage{}, err
	}
	l.Saw(sc.Person, 1)
	if sc.Question == "" && !sc.AwaitsPatient() {
		return ConfirmPage{Screening: sc}, nil
	}
	open := screening.Reply{Question: sc.Question, Wording: sc.Wording}
	mayHaveErred := claimsRelativesComplaint(l.Actor, sc.Complaint)
	if in.Who && mayHaveErred || sc.Question == "" {
		open = screening.Complaint{Screen: true}.Open(rules.Result{})
	}
	fields := hidden("id", string(in.ID), "next", sc.Path)
	p, err := sc.Prompt(l, in.ID, open, "/do/triage.confirm", fields...)
	if err != nil {
		return ConfirmPage{}, err
	}
	if !in.Who {
		p = sc.SignsPrompt(in.ID, p, fields...)
	}
	if mayHaveErred && !in.Who {
		p.Others = &screen.Button{Label: notMeLabel, Icon: "users", Href: screening.ConfirmPath(in.ID) + "?who=true"}
	}
	p.Timed, p.Alerted = sc.State == screening.StateAsking, !sc.Alerted.IsZero()
	return ConfirmPage{Screening: sc, Prompt: p}, nil
}
