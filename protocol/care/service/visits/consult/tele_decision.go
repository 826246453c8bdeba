package consult

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/noteplan"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
)

// followOns are three of the four actions after an opinion. The fourth is a signed referral.
var followOns = []care.Coded{
	{Code: "plan", Label: "调整治疗方案"}, {Code: "prescribe", Label: "开具新处方"}, {Code: "examine", Label: "进一步检查"},
}

const decisionPath = "/consult/decision/"

// seeRequest stands for the findings of a decision, whose note repeats the request.
const seeRequest = "同会诊申请"

const inviterDecides = "会诊意见供参考，诊断和治疗由邀请方医生决定并负责。"

// FollowOn is the input of consult.follow-on.
type FollowOn struct {
	Case      care.ID `json:"case"`
	Action    string  `json:"action"`
	Diagnosis string  `json:"diagnosis"`
	Findings  string  `json:"findings"`
	Allergies string  `json:"allergies"`
	Plan      string  `json:"plan"`
}

// Decision is what the inviting doctor does about an opinion. It is never changed. It has a visit note with the
// same ID, which the patient reads. That is filed with the order form, or else by the decision's signature.
type Decision struct {
	FollowOn
	Person care.ID       `json:"person"`
	By     care.ID       `json:"by"`
	Site   protocol.Site `json:"site"`
	At     time.Time     `json:"at"`
	Rest   protocol.Rest `json:",unknown"`
}

var (
	DecisionKind = care.Declare[Decision](KindDecision, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Decider: care.Supervisor})
	DecisionsByCase = DecisionKind.Index(protocol.Index{Name: "case", Fields: []string{"case"}, Time: "at"})
)

// Check implements care.Checked.
func (in FollowOn) Check() error {
	if care.CodedLabel(followOns, in.Action) == "" {
		return protocol.Refuse("action-unknown", "请选择处理方式").OnField("action")
	}
	return cmp.Or(needText("diagnosis", in.Diagnosis), needText("findings", in.Findings),
		needText("allergies", in.Allergies), needText("plan", in.Plan))
}

func (in FollowOn) lines() []care.Line {
	return labelled("处理方式", care.WordOf(followOns, in.Action), "诊断", in.Diagnosis, "体格检查", in.Findings,
		"过敏史", in.Allergies, "治疗意见和医嘱", in.Plan, "会诊编号", string(in.Case))
}

// needInviter admits the qualified doctors of the inviting station.
func needInviter(r protocol.Reader, c *consultation.Case, who care.Actor) error {
	v, readErr := invitationOf(r, c)
	employer, err := care.WorkplaceOf(r, who.ID)
	if err := cmp.Or(readErr, err); err != nil {
		return err
	}
	if who.Role != care.Doctor || employer != v.Station {
		return protocol.Refuse("not-inviter", inviterDecides)
	}
	return care.Qualified(r, who.ID, employer, r.Now())
}

func advisedCase(r protocol.Reader, who care.Actor, id care.ID) (*consultation.Case, error) {
	c, err := Load(r, id)
	if err != nil {
		return nil, err
	}
	return c, cmp.Or(needInviter(r, c, who), c.NeedOpinion(), care.NeedLiving(r, c.Person))
}

type followOnInput[Order any] struct {
	FollowOn

	// Ordering is sent by the order form. The note and the order are then saved at once, to be signed with the decision.
	Ordering  bool   `json:"ordering,omitzero"`
	Complaint string `json:"complaint,omitempty"`
	Code      string `json:"code,omitempty"`
	Order     Order  `json:"rx,omitzero"`
}

func followOnAction[Order any](chart Chart, place func(d *care.Deed, note care.ID, order Order) error) care.Action {
	a := careAction("consult.follow-on", "会诊后处理", care.Everywhere, invitingDoctor)
	return care.Do(a, func(d *care.Deed, in followOnInput[Order]) error {
		c, err := advisedCase(d, d.Actor, in.Case)
		if err != nil {
			return err
		}
		id := d.NewID()
		decision := &Decision{FollowOn: in.FollowOn, Person: c.Person, By: d.Actor.ID, Site: d.Site(), At: d.Now()}
		if err := writeDerived(d, c, KindOpinion, DecisionKind, id, decision); err != nil {
			return err
		}
		if !in.Ordering {
			return nil
		}
		if in.Plan, err = noteplan.WithOrder(d, c.Person, in.Plan, in.Order); err != nil {
			return err
		}
		if err := chart.writeDecisionNote(d, c, id, &in.FollowOn, NoteText{Complaint: in.Complaint, Code: in.Code}); err != nil {
			return err
		}
		return place(d, id, in.Order)
	})
}

func maySignDecision(r protocol.Reader, who care.Actor, head *protocol.Head) error {
	var v Decision
	if err := head.Decode(&v); err != nil {
		return err
	}
	if v.By != who.ID || v.Site != r.Site() { // two sites would each file the note
		return protocol.Refuse("not-author", "须由书写的医生在书写的站点签名")
	}
	_, err := advisedCase(r, who, v.Case)
	return err
}

func (records Chart) fileDecision(d *care.Deed, head *protocol.Head) error {
	var v Decision
	if err := head.Decode(&v); err != nil {
		return err
	}
	c, err := Load(d, v.Case)
	if err != nil {
		return err
	}
	noted, err := care.Exists(d, chart.VisitNoteKind.Ref(head.Ref.ID))
	if err != nil {
		return err
	}
	if !noted {
		if err := records.writeDecisionNote(d, c, head.Ref.ID, &v.FollowOn, NoteText{}); err != nil {
			return err
		}
	}
	return followedUp(d, c, Entry{Label: care.WordOf(followOns, v.Action), Path: decisionPath + string(head.Ref.ID)})
}

// writeDecisionNote completes what the order form gave of the note, if anything, from the decision and the request.
func (chart Chart) writeDecisionNote(d *care.Deed, c *consultation.Case, id care.ID, v *FollowOn, text NoteText) error {
	request, err := invitationOf(d, c)
	if err != nil {
		return err
	}
	expert, err := leadExpert(d, c)
	if err != nil {
		return err
	}
	text.Complaint, text.Illness = cmp.Or(text.Complaint, request.complaint()), request.Illness
	text.Allergies, text.Findings, text.Diagnosis, text.Plan = v.Allergies, v.Findings, v.Diagnosis, v.Plan
	text.Results = "远程会诊：" + expert
	return chart.WriteFollowOnNote(d, id, c.Person, text)
}

// followedUp links a follow-on from the timeline.
func followedUp(d *care.Deed, c *consultation.Case, e Entry) error {
	e.Event = true
	if err := postEntry(d, c, e); err != nil {
		return err
	}
	if c.Type == consultation.Teleconsult && !c.Signed.IsZero() && e.isDecision() {
		return announceOpinion(d, c)
	}
	return nil
}

// acknowledgeAction records what follows a case without an opinion, or why an opinion's open lines are not adopted.
func acknowledgeAction() care.Action {
	a := careAction("consult.acknowledge", "记录后续安排", care.Everywhere, invitingDoctor)
	return care.Do(a, func(d *care.Deed, in Explained) error {
		c, err := Load(d, in.Case)
		if err != nil {
			return err
		}
		if err := needInviter(d, c, d.Actor); err != nil {
			return err
		}
		declines, err := mayDeclineOpinion(d, c, d.Roster())
		if err != nil {
			return err
		}
		if declines {
			return followedUp(d, c, Entry{Label: labelDeclined, Text: in.Text})
		}
		if err := c.NeedNoDecision(d); err != nil {
			return err
		}
		return followedUp(d, c, Entry{Label: labelArranged, Text: in.Text})
	})
}

type followOnChoice struct {
	ByCase
	Action string `json:"action"`
}

func followOnView(notes Chart) care.View {
	v := careView("consult.follow-on-form", care.Everywhere, invitingDoctor)
	return care.Show(v, func(l *care.Look, in followOnChoice) (p signedForm, err error) {
		if _, err = viewCase(l, in.Case); err == nil {
			p.Case, err = advisedCase(l, l.Actor, in.Case)
		}
		if err != nil {
			return p, err
		}
		var known NoteText
		if notes.History != nil {
			if known, err = notes.History(l, p.Case.Person); err != nil {
				return p, err
			}
		}
		o, _, err := care.Read(l, OpinionKind, p.Case.ID)
		action := selectField("action", "处理方式", followOns...)
		plan := screen.Field{Name: "plan", Label: "治疗意见和医嘱", Type: "textarea", Hint: "写明检查项目、地点和期限；居民会看到"}
		if action.Value = in.Action; in.Action != "examine" {
			plan.Value, plan.Hint = chart.WithoutRecheck(o.Plan)+"\n"+o.Medication, "已带入会诊意见，请核对修改；居民会看到"
		}
		p.Action, p.Kind, p.Hint = "consult.follow-on", KindDecision, inviterDecides
		p.Fields = []screen.Field{
			action,
			{Name: "diagnosis", Label: "诊断", Value: o.Diagnosis},
			{Name: "findings", Label: "体格检查", Value: seeRequest},
			{Name: "allergies", Label: "过敏史", Value: known.Allergies, Hint: "请向本人核实；没有写“无”，没问到写“不详”"},
			plan,
		}
		p.Panels = []*Panel{{Title: "会诊意见", Lines: o.lines()}}
		if err != nil {
			return p, err
		}
		changesMedicines := in.Action == "prescribe" || in.Action == "plan"
		if !changesMedicines {
			return p, nil
		}
		p.Choice = in.Action
		err = p.addOrderForm(l, notes, known.Allergies, o.advice(p.Case))
		return p, err
	})
}

// decisionSigned reads the timeline, to which the signature adds the decision.
func decisionSigned(r protocol.Reader, c *consultation.Case, id care.ID) (bool, error) {
	entries, err := entriesOf(r, c)
	return slices.ContainsFunc(entries, func(e care.Found[Entry]) bool { return e.Value.Path == decisionPath+string(id) }), err
}

type decisionPage struct {
	caseForm
	Panels    []*Panel
	Prescribe care.ID // the note to prescribe from
}

type byDecision struct {
	Decision care.ID `json:"decision"`
}

func decisionView() care.View {
	v := careView("consult.decision", care.Everywhere, teleReaders)
	return care.Show(v, func(l *care.Look, in byDecision) (p decisionPage, err error) {
		v, err := care.ReadOrNone(l, DecisionKind, in.Decision)
		if err == nil {
			p.Case, err = viewCase(l, v.Case)
		}
		if err != nil {
			return p, err
		}
		panel := &Panel{Title: care.WordOf(followOns, v.Action), Lines: v.lines()[1:], Hint: "尚未签名，还没有生效"}
		p.Panels = []*Panel{panel}
		panel.offerSignature(l, DecisionKind.Ref(in.Decision))
		panel.offerLink(l, "会诊记录", "file-text", p.Case.MinutesPath())
		signed, err := decisionSigned(l, p.Case, in.Decision)
		if err != nil {
			return p, err
		}
		if !signed {
			ordered, err := care.Exists(l, chart.VisitNoteKind.Ref(in.Decision))
			if ordered && v.By == l.Actor.ID && len(panel.Links) > 0 { // its order is signed with it
				panel.Links[0].Path = "/visit/note/" + string(in.Decision)
			}
			return p, err
		}
		panel.Hint = "已电子签名"
		panel.offerLink(l, "门诊病历", "clipboard-list", "/record/note/"+string(in.Decision))
		switch person := string(v.Person); {
		case v.By != l.Actor.ID:
		case v.Action == "prescribe":
			p.Prescribe = in.Decision
		case v.Action == "examine":
			panel.offerLink(l, "开检查单", "flask-conical", "/order/person/"+person+"?decision="+string(in.Decision))
			panel.offerLink(l, "手工录入读数", "pencil", "/exam/enter/"+person)
			panel.offerLink(l, "转医院检查", "hospital", p.Case.ReferPath())
		default:
			panel.offerLink(l, "正在用的药", "pill", "/taking/person/"+person)
		}
		return p, nil
	})
}
