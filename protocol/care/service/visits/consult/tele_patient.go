package consult

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
)

// The patient reads an expert's opinion only once the village doctor has decided on it, so that they do not act
// on advice that their doctor has not adopted.

// isDecided reports whether a teleconsultation's opinion was followed by a signed decision or referral.
func isDecided(r protocol.Reader, c *consultation.Case) (bool, error) {
	if c.Type != consultation.Teleconsult || c.Signed.IsZero() {
		return false, nil
	}
	entries, err := entriesOf(r, c)
	return slices.ContainsFunc(entries, func(e care.Found[Entry]) bool { return e.Value.isDecision() }), err
}

func (e *Entry) isDecision() bool {
	return e.Event && (strings.HasPrefix(e.Path, decisionPath) || e.Label == labelReferred)
}

// announceOpinion tells the patient, once. The text may go out by SMS, so it names neither expert nor department.
func announceOpinion(d *care.Deed, c *consultation.Case) error {
	return care.Notify(d, care.Notice{
		Person: c.Person,
		About:  consultation.CaseKind.Ref(c.ID),
		Reason: "advised",
		Text:   "您的会诊有结果了，请在自助机或手机上查看。",
		Path:   c.AdvicePath(),
	})
}

type advicePage struct{ Panels []*Panel }

// Frame leads back to the patient's cases.
func (advicePage) Frame(c *screen.Chrome) { c.Back = "/consult/mine" }

// adviceView shows the patient the opinion without the discussion among the clinicians.
func adviceView() care.View {
	v := careView("consult.advice", care.Everywhere, resident)
	return care.Show(v, func(l *care.Look, in ByCase) (p advicePage, _ error) {
		c, err := Load(l, in.Case)
		if err != nil {
			return p, err
		}
		if err := l.Own(c.Person); err != nil {
			return p, err
		}
		private, err := c.PrivateFrom(l, l.Actor)
		if err != nil {
			return p, err
		}
		if private {
			return p, protocol.Refuse("not-participant", "您没有参加这次问诊")
		}
		l.Saw(c.Person, 1)
		if err := l.NeedConsent(c.Person, care.ConsentHealth); err != nil {
			return p, err
		}
		decided, err := isDecided(l, c)
		if err != nil {
			return p, err
		}
		if !decided {
			return p, protocol.Refuse("decision-needed", "村医看过专家的意见后，您就能在这里看").Offer("/consult/mine")
		}
		if p.Panels, err = decisionPanels(l, c); err != nil {
			return p, err
		}
		panel, err := advicePanel(l, c)
		return advicePage{append(p.Panels, panel)}, err
	})
}

// decisionPanels give the village doctor's advice from the note of each signed decision, newest first.
func decisionPanels(l *care.Look, c *consultation.Case) (out []*Panel, _ error) {
	entries, err := entriesOf(l, c)
	for _, e := range slices.Backward(entries) {
		id, isDecision := strings.CutPrefix(e.Value.Path, decisionPath)
		if !isDecision {
			continue
		}
		note, err := care.ReadOrNone(l, chart.VisitNoteKind, care.ID(id))
		if err != nil && !isRefusal(err) {
			return nil, err
		}
		p := &Panel{Title: "村医的医嘱", Lines: labelled("怎么治", note.Plan)}
		p.offerLink(l, "看病记录", "clipboard-list", "/record/read/"+id)
		out = append(out, p)
	}
	return out, err
}

func advicePanel(l *care.Look, c *consultation.Case) (*Panel, error) {
	o, _, err := care.Read(l, OpinionKind, c.ID)
	if err != nil {
		return nil, err
	}
	expert, err := leadExpert(l, c)
	if err != nil {
		return nil, err
	}
	p := &Panel{
		Title: "专家的意见",
		Lines: labelled("会诊专家", expert, "专家认为是", o.Diagnosis, "怎么治", o.Plan, "用药建议", o.Medication),
		Hint:  "吃药和治疗请照村医的医嘱，不要自己改药。",
	}
	asked, err := care.Exists(l, protocol.Ref{Kind: "visit-survey", ID: c.ID})
	if asked {
		p.offerLink(l, "评价这次会诊", "star", "/feedback/visit/"+string(c.ID))
	}
	return p, err
}

// leadExpert names the lead expert and their hospital.
func leadExpert(r protocol.Reader, c *consultation.Case) (string, error) {
	request, err := invitationOf(r, c)
	if err != nil {
		return "", err
	}
	name, err := staffName(r, c.Doctor)
	return request.Invited + " " + name, err
}
