package consult

import (
	"cmp"
	"errors"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// followOns are three of the four actions after an opinion. The fourth is a signed referral.
var followOns = []care.Coded{
	{Code: "plan", Label: "调整治疗方案"}, {Code: "prescribe", Label: "开具新处方"}, {Code: "examine", Label: "进一步检查"},
}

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

// Decision is what the inviting doctor does about an opinion. It is never changed. Its signature files a visit
// note with the same ID, which the patient reads and from which the doctor prescribes.
type Decision struct {
	FollowOn
	Person care.ID       `json:"person"`
	By     care.ID       `json:"by"`
	Site   protocol.Site `json:"site"`
	At     time.Time     `json:"at"`
	Rest   protocol.Rest `json:",unknown"`
}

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
func (c *Case) needInviter(r protocol.Reader, who care.Actor) error {
	v, readErr := invitationOf(r, c)
	employer, err := employerOf(r, who.ID)
	if err := cmp.Or(readErr, err); err != nil {
		return err
	}
	if who.Role != care.Doctor || employer != v.Station {
		return protocol.Refuse("not-inviter", inviterDecides)
	}
	return care.Qualified(r, who.ID, employer, r.Now())
}

func (c *Case) needOpinion() error {
	if c.Signed.IsZero() {
		return protocol.Refuse("not-signed", "会诊意见还没有签名").Offer(c.Path())
	}
	return nil
}

func advisedCase(r protocol.Reader, who care.Actor, id care.ID) (*Case, error) {
	c, err := Load(r, id)
	if err != nil {
		return nil, err
	}
	return c, cmp.Or(c.needInviter(r, who), c.needOpinion(), care.NeedLiving(r, c.Person))
}

func followOnAction() care.Action {
	a := careAction("consult.follow-on", "会诊后处理", care.Everywhere, invitingDoctor)
	return care.Do(a, func(d *care.Deed, in FollowOn) error {
		c, err := advisedCase(d, d.Actor, in.Case)
		if err != nil {
			return err
		}
		decision := &Decision{FollowOn: in, Person: c.Person, By: d.Actor.ID, Site: d.Site(), At: d.Now()}
		return c.writeDerived(d, protocol.Ref{Kind: KindDecision, ID: d.NewID()}, KindOpinion, decision)
	})
}

func maySignDecision(r protocol.Reader, who care.Actor, head *protocol.Head) error {
	var v Decision
	if err := protocol.Decode(head.Value, &v); err != nil {
		return err
	}
	if v.By != who.ID || v.Site != r.Site() { // two sites would each file the note
		return protocol.Refuse("not-author", "须由书写的医生在书写的站点签名")
	}
	_, err := advisedCase(r, who, v.Case)
	return err
}

func (chart Chart) fileDecision(d *care.Deed, head *protocol.Head) error {
	var v Decision
	if err := protocol.Decode(head.Value, &v); err != nil {
		return err
	}
	c, err := Load(d, v.Case)
	if err != nil {
		return err
	}
	request, err := invitationOf(d, c)
	if err != nil {
		return err
	}
	label := care.WordOf(followOns, v.Action)
	if err := chart.WriteNote(d, head.Ref.ID, c.Person, NoteText{
		Complaint: "会诊后处理" + " " + label, Illness: request.Illness, Allergies: v.Allergies, Findings: v.Findings,
		Results: strings.Join([]string{request.Invited, "会诊编号", string(c.ID)}, " "), Diagnosis: v.Diagnosis, Plan: v.Plan,
	}); err != nil {
		return err
	}
	return c.followedUp(d, Entry{Label: label, Path: "/consult/decision/" + string(head.Ref.ID)})
}

// followedUp links a follow-on from the timeline and closes the station's task.
func (c *Case) followedUp(d *care.Deed, e Entry) error {
	e.Event = true
	return cmp.Or(c.post(d, e), care.CloseTask(d, c.resultTask(), "followed-up"))
}

// needNoDecision refuses unless the case ended with nothing to sign: without an opinion, or the patient has died.
func (c *Case) needNoDecision(r protocol.Reader) error {
	dead, err := care.Deceased(r, c.Person)
	if err == nil && (c.State != Closed || c.Outcome == Completed && !dead) {
		err = protocol.Refuse("decision-needed", "请在收到会诊意见后选择处理方式并签名").Offer(c.Path())
	}
	return err
}

func acknowledgeAction() care.Action {
	a := careAction("consult.acknowledge", "记录后续安排", care.Everywhere, invitingDoctor)
	return care.Do(a, func(d *care.Deed, in Explained) error {
		c, err := Load(d, in.Case)
		if err != nil {
			return err
		}
		if err := cmp.Or(c.needInviter(d, d.Actor), c.needNoDecision(d)); err != nil {
			return err
		}
		return c.followedUp(d, Entry{Label: "后续安排", Text: in.Text})
	})
}

type followOnChoice struct {
	ByCase
	Action string `json:"action"`
}

func followOnView() care.View {
	v := careView("consult.follow-on-form", care.Everywhere, invitingDoctor)
	return care.Show(v, func(l *care.Look, in followOnChoice) (p signedForm, err error) {
		if _, err = viewCase(l, in.Case); err == nil {
			p.Case, err = advisedCase(l, l.Actor, in.Case)
		}
		if err != nil {
			return p, err
		}
		o, _, err := care.Read[Opinion](l, p.Case.part(KindOpinion))
		action := selectField("action", "处理方式", followOns...)
		plan := screen.Field{Name: "plan", Label: "治疗意见和医嘱", Type: "textarea", Hint: "写明检查项目、地点和期限；居民会看到"}
		if action.Value = in.Action; in.Action != "examine" {
			plan.Value, plan.Hint = o.Plan+"\n"+o.Medication, "已带入会诊意见，请核对修改；居民会看到"
		}
		p.Action, p.Kind, p.Hint = "consult.follow-on", KindDecision, inviterDecides
		p.Fields = []screen.Field{
			action,
			{Name: "diagnosis", Label: "诊断", Value: o.Diagnosis},
			{Name: "findings", Label: "体格检查"},
			{Name: "allergies", Label: "过敏史", Hint: "请向本人核实；没有写“无”，没问到写“不详”"},
			plan,
		}
		p.Panels = []*Panel{{Title: "会诊意见", Lines: o.lines()}}
		return p, err
	})
}

func decisionSigned(r protocol.Reader, id care.ID) (bool, error) {
	_, err := r.Heads(care.VisitRef(id))
	if errors.Is(err, protocol.ErrNotFound) {
		return false, nil
	}
	return err == nil, err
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
		ref := protocol.Ref{Kind: KindDecision, ID: in.Decision}
		v, err := care.ReadOrNone[Decision](l, ref)
		if err == nil {
			p.Case, err = viewCase(l, v.Case)
		}
		if err != nil {
			return p, err
		}
		panel := &Panel{Title: care.WordOf(followOns, v.Action), Lines: v.lines()[1:], Hint: "尚未签名，还没有生效"}
		p.Panels = []*Panel{panel}
		panel.offerSignature(l, ref)
		panel.offerLink(l, "会诊记录", "file-text", p.Case.minutesPath())
		if signed, err := decisionSigned(l, ref.ID); !signed {
			return p, err
		}
		panel.Hint = "已电子签名"
		panel.offerLink(l, "门诊病历", "clipboard-list", "/record/note/"+string(ref.ID))
		switch person := string(v.Person); {
		case v.By != l.Actor.ID:
		case v.Action == "prescribe":
			p.Prescribe = ref.ID
		case v.Action == "examine":
			panel.offerLink(l, "开检查单", "flask-conical", "/order/person/"+person+"?decision="+string(ref.ID))
			panel.offerLink(l, "手工录入读数", "pencil", "/exam/enter/"+person)
			panel.offerLink(l, "转医院检查", "hospital", p.Case.referPath())
		default:
			panel.offerLink(l, "正在用的药", "pill", "/taking/person/"+person)
		}
		return p, nil
	})
}
