package referral

import (
	"fmt"
	"slices"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/handover"
)

// WithOrders is Service, with a 回转小结 that also takes the order form's fields. Its page needs the visit service's
// templates.
func WithOrders[Order any](ports Ports) care.Service {
	s, action := Service(ports), summarise[Order]()
	s.Actions[slices.IndexFunc(s.Actions, func(a care.Action) bool { return a.Name == action.Name })] = action
	s.Pages[slices.IndexFunc(s.Pages, func(p care.Page) bool { return p.View == "referral.sheet" })].Template = "visit/referral"
	s.Contributes = append(s.Contributes, handover.Source{Pending: pendingAdvice, Adopted: adopted})
	return care.WithTimedRules(s, taskTypes...)
}

func (s *Summary) advice() handover.Advice {
	return handover.Advice{
		ID:        s.Referral,
		Title:     "回转小结",
		At:        s.At,
		Path:      handover.VisitPath(s.Person, s.Referral),
		Lines:     s.Lines,
		Discharge: true,
		Note: chart.NoteText{
			Complaint: "上级医院诊治后随访",
			Illness:   fmt.Sprintf("%s 由%s诊治：%s", s.Day, s.Sender, s.Treatment),
			Findings:  handover.SeeHospital,
			Results:   s.Day + " " + s.Results,
			Diagnosis: s.Diagnosis,
			Plan:      s.Plan,
		},
	}
}

// pendingAdvice keeps a summary with lines until a visit is saved from it. A follow-up by telephone changes no medicine.
func pendingAdvice(l *care.Look, person care.ID) (out []handover.Advice, _ error) {
	referrals, err := find(l, 0, ReferralsByPerson.For(person))
	for _, p := range referrals {
		if p.State != Returned {
			continue
		}
		s, rec, err := care.Read(care.Unmasked(l), SummaryKind, p.ID)
		if err != nil {
			return nil, err
		}
		remarks, err := care.All(l, RemarkKind, p.remarks())
		if err != nil {
			return nil, err
		}
		done := l.Now().Sub(s.At) > handover.PendingFor
		for _, f := range remarks {
			withdrawn := false
			if f.Value.Note != "" {
				if withdrawn, err = care.Retracted(l, chart.VisitNoteKind.Ref(f.Value.Note)); err != nil {
					return nil, err
				}
			}
			done = done || f.Value.Note != "" && !withdrawn || len(s.Lines) == 0 && !f.Value.At.Before(s.At)
		}
		if !done && !care.Locked(&rec) {
			out = append(out, s.advice())
		}
	}
	return out, err
}

// adopted records the visit as the referral's follow-up.
func adopted(d *care.Deed, person, id, note care.ID) error {
	referrals, err := find(d, 0, ReferralsByPerson.For(person))
	for _, p := range referrals {
		if p.ID != id || p.State != Returned {
			continue
		}
		in := RemarkInput{Explained: Explained{ByReferral{id}, "已在门诊核对回转小结"}}
		return p.addRemark(d, Remark{RemarkInput: in, Note: note})
	}
	return err
}

// addAdoption says what became of the summary's lines, and offers the village doctor to adopt them, or to decide
// those that the adopting visit left open.
func (s *Sheet) addAdoption(l *care.Look) error {
	if s.State != Returned || s.Documents[0].Withheld != nil {
		return nil
	}
	v, _, err := care.Read(l, SummaryKind, s.ID)
	if err != nil {
		return err
	}
	a := v.advice()
	if s.Adoption, err = a.Adoption(l, s.Person); err != nil {
		return err
	}
	if l.Actor.Role != care.Doctor || care.NeedChart(l, s.Person) != nil {
		return nil
	}
	pending, err := pendingAdvice(l, s.Person)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(pending, func(b handover.Advice) bool { return b.ID == a.ID }) && l.MayOpen(a.Path) {
		s.AdoptPath = a.Path
		return nil
	}
	undecided, err := s.undecided(l)
	if list := "/taking/person/" + string(s.Person); undecided && l.MayOpen(list) {
		s.DecidePath = list
	}
	return err
}
