package consult

import (
	"cmp"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
)

var teleReaders = care.Roles(care.Clinicians, care.Supervisor)

func (p *Panel) offerLink(l *care.Look, label, icon, path string) {
	if path != "" && l.MayOpen(path) {
		p.Links = append(p.Links, Link{label, icon, path})
	}
}

func (p *Panel) offerSignature(l *care.Look, ref protocol.Ref) {
	p.offerLink(l, "电子签名", "pencil", "/signature/of/"+string(ref.Kind)+"/"+string(ref.ID))
}

func casePanels(l *care.Look, c *consultation.Case, sources ...panelSource) (out []*Panel, err error) {
	for _, source := range sources {
		if source == nil {
			continue
		}
		p, err := source(l, c)
		if err != nil {
			return nil, err
		}
		if p != nil {
			out = append(out, p)
		}
	}
	return out, nil
}

// recordPanel shows a record or, if it is specially protected, the way to open it.
func recordPanel[T interface{ lines() []care.Line }](
	l *care.Look, title string, c care.Collection[T], id care.ID,
) (*Panel, error) {
	v, _, err := care.Read(l, c, id)
	p := &Panel{Title: title, Lines: v.lines()}
	if refusal, ok := protocol.AsRefusal(err); ok {
		p.Hint, err = "内容受特别保护", nil
		p.offerLink(l, "打开查看", "shield-check", refusal.Next)
	}
	return p, err
}

func dossierPanel(l *care.Look, c *consultation.Case) (*Panel, error) {
	return recordPanel(l, "会诊申请", InvitationKind, c.ID)
}

func opinionPanel(l *care.Look, c *consultation.Case) (*Panel, error) {
	p, err := recordPanel(l, "会诊意见", OpinionKind, c.ID)
	p.Hint = cmp.Or(p.Hint, inviterDecides)
	return p, err
}

func staffNames(r protocol.Reader, ids ...care.ID) (_ string, err error) {
	names := make([]string, len(ids))
	for i := 0; i < len(ids) && err == nil; i++ {
		names[i], err = staffName(r, ids[i])
	}
	return strings.Join(names, " "), err
}

func (s *Schedule) when() string {
	if s.Start.IsZero() {
		return ""
	}
	return screen.Stamp(s.Start)
}

func arrangementPanel(l *care.Look, c *consultation.Case) (*Panel, error) {
	v, readErr := invitationOf(l, c)
	s, scheduleErr := care.ReadOrNone(l, ScheduleKind, c.ID)
	row, rowErr := caseRow(l, c)
	members, err := staffNames(l, c.Members...)
	p := &Panel{Title: "会诊安排", Lines: labelled("居民", row.Patient, "邀请方", v.Inviting, "受邀方", v.Invited,
		"协议编号", v.Agreement, "会诊时间", s.when(), "主会诊专家", row.DoctorName, "参加医生", members, "会诊编号", string(c.ID))}
	if c.Urgent {
		p.Hint = "急会诊"
	}
	return p, cmp.Or(readErr, scheduleErr, rowErr, err)
}

// telePanel shows the dossier on the case page until there is a signed opinion.
func telePanel(l *care.Look, c *consultation.Case) (*Panel, error) {
	if !c.Signed.IsZero() {
		return followOnPanel(l, c)
	}
	p, readErr := dossierPanel(l, c)
	s, err := care.ReadOrNone(l, ScheduleKind, c.ID)
	p.Lines = append(labelled("会诊时间", s.when()), p.Lines...)
	if c.Urgent && c.State != consultation.Closed {
		p.Hint = cmp.Or(p.Hint, "危及生命时不要等会诊，请就地抢救并打 120。")
	}
	p.offerLink(l, "会诊记录", "file-text", c.MinutesPath())
	return p, cmp.Or(readErr, err)
}

func followOnPanel(l *care.Look, c *consultation.Case) (*Panel, error) {
	p, readErr := opinionPanel(l, c)
	if err := p.addAdoption(l, c); err != nil {
		return p, err
	}
	if needInviter(l, c, l.Actor) == nil {
		for _, f := range followOns {
			p.offerLink(l, f.Label, "clipboard-check", "/consult/follow-on/"+string(c.ID)+"/"+f.Code)
		}
		p.offerLink(l, "开转诊单", "hospital", c.ReferPath())
	}
	p.offerLink(l, "会诊记录", "file-text", c.MinutesPath())
	decisions, err := care.All(l, DecisionKind, DecisionsByCase.For(c.ID))
	if n := len(decisions) - 1; n >= 0 && decisions[n].Value.By == l.Actor.ID {
		var signed bool
		if signed, err = decisionSigned(l, c, decisions[n].Ref.ID); !signed {
			p.offerLink(l, "待签名的处理", "pencil", decisionPath+string(decisions[n].Ref.ID))
		}
	}
	return p, cmp.Or(readErr, err)
}

// MinutesPage is the consultation record, which both institutions hold.
type MinutesPage struct {
	caseForm
	Panels           []*Panel
	Signer, Relation string
	Strokes          []string
	Paper            care.ID // the entry with the signed form
	Withdraw         *screen.Field
	Acknowledge      *screen.Field
}

func minutesView() care.View {
	return care.Show(careView("consult.minutes", care.Everywhere, teleReaders), func(l *care.Look, in ByCase) (p MinutesPage, err error) {
		c, err := viewCase(l, in.Case)
		if p.Case = c; err != nil {
			return p, err
		}
		if p.Panels, err = casePanels(l, c, arrangementPanel, dossierPanel, resultPanel); err != nil {
			return p, err
		}
		v, _, readErr := care.Read(l, InvitationKind, c.ID)
		if isRefusal(readErr) { // it is protected, and its panel offers the opening
			readErr = nil
		}
		if p.Signer, p.Relation = v.Signer, care.WordOf(consentRelations, v.Relation); v.Hand != "" {
			p.Strokes = strings.Split(v.Hand, ";")
		}
		entries, err := entriesOf(l, c)
		for _, e := range entries {
			if e.Value.Label == labelConsentPaper {
				p.Paper = e.Ref.ID
			}
		}
		if err != nil {
			return p, err
		}
		declinable, err := mayDeclineOpinion(l, c, l.Roster())
		switch {
		case needInviter(l, c, l.Actor) != nil:
		case declinable:
			p.Acknowledge = &screen.Field{Name: "text", Label: "不采纳其余用药意见的理由"}
		case c.State != consultation.Closed:
			p.Withdraw = &screen.Field{Name: "text", Label: "停止的原因"}
		case c.NeedNoDecision(l) == nil:
			p.Acknowledge = &screen.Field{Name: "text", Label: "后续安排"}
		}
		return p, cmp.Or(readErr, err)
	})
}

// resultPanel is the signed opinion, or why there is none.
func resultPanel(l *care.Look, c *consultation.Case) (*Panel, error) {
	if !c.Signed.IsZero() {
		p, err := opinionPanel(l, c)
		p.Lines = append(p.Lines, labelled("签名时间", screen.Stamp(c.Signed))...)
		p.offerSignature(l, c.PartRef(KindOpinion))
		p.offerLink(l, "下载共享文档（C0045）", "file-text", c.MinutesPath()+"/file")
		return p, err
	}
	p := &Panel{Title: cmp.Or(outcomes[c.Outcome].label, "会诊意见还没有签名")}
	entries, err := entriesOf(l, c)
	for _, e := range entries {
		if e.Value.Label == p.Title {
			p.Lines = labelled("原因和建议", e.Value.Text)
		}
	}
	return p, err
}
