package consult

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/records/consultation"
)

func (o *Opinion) advice(c *consultation.Case) handover.Advice {
	action := "plan"
	if slices.ContainsFunc(o.Lines, func(l handover.Line) bool { return l.Action == handover.Start }) {
		action = "prescribe"
	}
	return handover.Advice{
		ID:    c.ID,
		Title: "会诊意见",
		At:    c.Signed,
		Path:  "/consult/follow-on/" + string(c.ID) + "/" + action,
		Lines: o.Lines,
		Note:  chart.NoteText{Diagnosis: o.Diagnosis, Plan: o.Plan + "\n" + o.Medication},
	}
}

// pendingOpinions lists the opinions on which the viewer's station has not decided.
func pendingOpinions(l *care.Look, person care.ID) (out []handover.Advice, _ error) {
	cases, err := casesOf(l, person)
	for _, c := range cases {
		if c.Type != consultation.Teleconsult || l.Now().Sub(c.Signed) > handover.PendingFor || needInviter(l, c, l.Actor) != nil {
			continue
		}
		decided, err := standsDecided(l, c)
		if err != nil {
			return nil, err
		}
		o, rec, err := care.Read(care.Unmasked(l), OpinionKind, c.ID)
		if err != nil {
			return nil, err
		}
		if !decided && !care.Locked(&rec) {
			out = append(out, o.advice(c))
		}
	}
	return out, err
}

func findOpinion(r protocol.Reader, person, id care.ID) (handover.Advice, error) {
	cases, err := casesOf(r, person)
	for _, c := range cases {
		if c.ID == id && c.Type == consultation.Teleconsult && !c.Signed.IsZero() {
			o, _, err := care.Read(care.Unmasked(r), OpinionKind, c.ID)
			return o.advice(c), err
		}
	}
	return handover.Advice{}, err
}

// standsDecided is decided, without the decisions whose note was withdrawn.
func standsDecided(r protocol.Reader, c *consultation.Case) (stands bool, _ error) {
	entries, err := entriesOf(r, c)
	for _, e := range entries {
		withdrawn := false
		if note, noted := strings.CutPrefix(e.Value.Path, decisionPath); noted {
			if withdrawn, err = care.Retracted(r, chart.VisitNoteKind.Ref(care.ID(note))); err != nil {
				return false, err
			}
		}
		stands = stands || e.Value.isDecision() && !withdrawn
	}
	return stands, err
}

// awaitsAdoption reports whether the signed opinion has a line that the station has neither adopted nor declined.
func awaitsAdoption(r protocol.Reader, c *consultation.Case, roster []care.Service) (bool, error) {
	if c.Signed.IsZero() {
		return false, nil
	}
	entries, err := entriesOf(r, c)
	if err != nil {
		return false, err
	}
	if slices.ContainsFunc(entries, func(e care.Found[Entry]) bool { return e.Value.Event && e.Value.Label == labelDeclined }) {
		return false, nil
	}
	dead, err := care.Deceased(r, c.Person)
	if err != nil {
		return false, err
	}
	withdrawn, err := handover.ConsentWithdrawn(r, c.Person)
	if err != nil {
		return false, err
	}
	if dead || withdrawn {
		return false, nil
	}
	o, _, err := care.Read(care.Unmasked(r), OpinionKind, c.ID)
	if err != nil {
		return false, err
	}
	a := o.advice(c)
	return a.HasOpenLines(r, roster, c.Person)
}

// mayDeclineOpinion reports whether the station has decided on the opinion, and left some of its lines open.
func mayDeclineOpinion(r protocol.Reader, c *consultation.Case, roster []care.Service) (bool, error) {
	decided, err := isDecided(r, c)
	if err != nil {
		return false, err
	}
	if !decided {
		return false, nil
	}
	return awaitsAdoption(r, c, roster)
}

// addAdoption offers the village doctor to adopt the opinion. Once they have decided, it says what became of each line.
func (p *Panel) addAdoption(l *care.Look, c *consultation.Case) error {
	o, _, err := care.Read(l, OpinionKind, c.ID)
	if isRefusal(err) {
		return nil
	}
	if err != nil {
		return err
	}
	a := o.advice(c)
	adoption, err := a.Adoption(l, c.Person)
	if err != nil {
		return err
	}
	decided, err := isDecided(l, c)
	if decided {
		p.Lines = append(p.Lines, adoption...)
	}
	open := slices.ContainsFunc(adoption, func(l care.Line) bool { return l.Label == string(handover.Open) })
	if (open || !decided) && needInviter(l, c, l.Actor) == nil {
		p.offerLink(l, "核对并采纳", "check", a.Path)
	}
	if err != nil {
		return err
	}
	declinable, err := mayDeclineOpinion(l, c, l.Roster())
	if declinable && needInviter(l, c, l.Actor) == nil {
		p.offerLink(l, labelDeclined, "clipboard-check", c.MinutesPath())
	}
	return err
}
