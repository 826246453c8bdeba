package consult

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen/workqueue"
)

// Kinds of records of a teleconsultation.
const (
	KindAgreement  protocol.Kind = "consult-agreement"
	KindInvitation protocol.Kind = "consult-invitation"
	KindSchedule   protocol.Kind = "consult-schedule"
	KindOpinion    protocol.Kind = "consult-opinion"
	KindDecision   protocol.Kind = "consult-decision"
)

// scheduleHorizon is how far ahead the centre may schedule. The timeout is longer, so no case expires before its time.
const scheduleHorizon = 7 * 24 * time.Hour

var (
	invitingDoctor = []care.Role{care.Doctor}
	centreStaff    = []care.Role{care.Scheduler}
)

func teleconsultType() caseType {
	return caseType{
		Title: "基层医院会诊", StaffOnly: true, Timeout: scheduleHorizon + 24*time.Hour,
		Panel: telePanel, OnClose: teleClosed, MayAccept: needCaseAgreement,
		MayNote: func(protocol.Reader, *consultation.Case) error { return protocol.Refuse("not-inviter", inviterDecides) },
		MayComplete: func(_ protocol.Reader, c *consultation.Case) error { // the signature completes it
			return protocol.Refuse("not-signed", "会诊意见还没有签名").Offer("/consult/opinion/" + string(c.ID))
		},
	}
}

func teleconsults(chart Chart) care.Service {
	opinion := OpinionKind.Kind()
	opinion.Signs = []care.Signing{{
		As: "author", Title: "会诊意见", Roles: countyDoctor, Page: "/consult/case/",
		Lines: signedLines[Opinion], May: maySignOpinion, Then: fileOpinion,
		Next: func(care.Actor, *protocol.Head) (string, error) { return workqueue.DonePath(workbenchPath), nil },
	}}
	decision := DecisionKind.Kind()
	decision.Signs = []care.Signing{{
		As: "author", Title: "会诊后处理", Roles: invitingDoctor, Page: decisionPath,
		Lines: signedLines[Decision], May: maySignDecision, Then: chart.fileDecision,
	}}
	return care.Service{
		Kinds: []care.Kind{
			AgreementKind.Kind(), InvitationKind.Kind(), ScheduleKind.Kind(), opinion, decision,
		},
		Actions: []care.Action{
			agreementAction(), inviteAction(chart), scheduleAction(), rejectAction(), attendAction(), opinionAction[struct{}](chart),
			followOnAction(chart, noOrder), acknowledgeAction(), withdrawInvitationAction(),
		},
		Views: []care.View{
			agreementsView(), inviteView(chart), centreView(), scheduleView(), attendView(), opinionView(chart),
			followOnView(chart), decisionView(), adviceView(), minutesView(), minutesFileView(chart),
		},
		Pages: telePages(),
		Contributes: []care.Contribution{
			care.ChartLink{Label: "申请会诊", Icon: "users", Path: "/consult/invite/", Offered: OffersTeleconsult},
			care.WorkCounts{Count: teleCount, Live: []protocol.Kind{consultation.KindCase}, HomeOnly: true},
			care.Cares(mayStillRefer),
			chart.Documents(),
			handover.Source{Pending: pendingOpinions, Find: findOpinion},
		},
	}
}

func telePages() []care.Page {
	page := func(path string, on care.Channels, view protocol.ActionName, template, title string) care.Page {
		return care.Page{Path: "/consult/" + path, Channels: on, View: view, Template: "consult/" + template, Title: title}
	}
	const both = "desk,portal"
	agreements := page("agreements", "portal", "consult.agreements", "agreements", "会诊协议")
	agreements.Entry = &care.Entry{Icon: "file-text", Label: "会诊协议", Order: 48}
	centre := page("centre", both, "consult.centre", "centre", "基层医院会诊")
	centre.Entry = &care.Entry{Icon: "users", Label: "会诊中心", Order: 16, Roles: centreStaff}
	centre.Live = []protocol.Kind{consultation.KindCase, consultation.KindStop}
	return []care.Page{
		agreements, centre,
		page("invite/{person}", both, "consult.invite-form", "invite", "申请会诊"),
		page("schedule/{case}", "portal", "consult.schedule-form", "schedule", "安排会诊"),
		page("attend/{case}", "portal", "consult.attend-form", "attend", "参加会诊"),
		page("opinion/{case}", "portal", "consult.opinion-form", "signed-form", "写会诊意见"),
		page("follow-on/{case}/{action}", both, "consult.follow-on-form", "signed-form", "会诊后处理"),
		page("advice/{case}", "kiosk", "consult.advice", "advice", "会诊结果"),
		page("decision/{decision}", both, "consult.decision", "decision", "会诊后处理"),
		page("minutes/{case}", both, "consult.minutes", "minutes", "会诊记录"),
		{Path: "/consult/minutes/{case}/file", Channels: both, View: "consult.minutes-file", Title: "会诊记录"},
	}
}

func signedLines[T interface{ lines() []care.Line }](v protocol.Value) ([]care.Line, error) {
	var record T
	err := protocol.Decode(v, &record)
	return record.lines(), err
}

// labelled pairs labels with values, leaving out empty values.
func labelled(pairs ...string) (out []care.Line) {
	for pair := range slices.Chunk(pairs, 2) {
		if pair[1] != "" {
			out = append(out, care.Line{Label: pair[0], Value: pair[1]})
		}
	}
	return out
}

// invitationOf reads a case's request whatever its protection. A view may show only its non-clinical fields.
func invitationOf(r protocol.Reader, c *consultation.Case) (Invitation, error) {
	if err := c.NeedType(consultation.Teleconsult); err != nil {
		return Invitation{}, err
	}
	v, _, err := care.Read(care.Unmasked(r), InvitationKind, c.ID)
	return v, err
}

// tellStation opens a task for the inviting station's doctors.
func tellStation(d *care.Deed, c *consultation.Case, task care.ID, path, words string) error {
	v, err := invitationOf(d, c)
	if err != nil {
		return err
	}
	return care.Task{
		Reason: "teleconsult", For: care.Doctor, Site: v.Site, About: consultation.CaseKind.Ref(c.ID), Person: c.Person,
		Path: path, Words: words,
	}.Open(d, task)
}

func teleClosed(d *care.Deed, c *consultation.Case) error {
	switch c.Outcome {
	case consultation.Cancelled:
		return nil
	case consultation.Completed:
		return tellStation(d, c, c.ResultTask(), c.Path(), "会诊意见已签名，请决定后续处理")
	}
	return tellStation(d, c, c.ResultTask(), c.MinutesPath(), "会诊未完成，请查看原因并另作安排")
}
