package consult

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
)

// teleTerms identifies the text of the template "consult/tele-terms". Change both together.
const teleTerms = "tele-1"

const labelConsentPaper = "纸质知情同意书"

// Dossier is what the inviting doctor tells the expert.
type Dossier struct {
	Illness   string `json:"illness"`
	Diagnosis string `json:"diagnosis"`
	Treatment string `json:"treatment"`
	Purpose   string `json:"purpose"` // the doctor's assessment, and the question for the expert
	Specialty string `json:"department,omitempty"`

	// The patient summary, as the form showed it.
	Past      string `json:"past,omitempty"`
	Allergies string `json:"allergies,omitempty"`
	Medicines string `json:"medicines,omitempty"`
}

// WrittenConsent is the patient's or guardian's consent to one teleconsultation.
type WrittenConsent struct {
	Relation string `json:"relation"`
	Signer   string `json:"name,omitempty"`
	Hand     string `json:"hand,omitempty"` // pen strokes; without them the timeline has a photo of the signed form
}

var consentRelations = []care.Coded{{Code: "self", Label: "患者本人"}, {Code: "guardian", Label: "监护人或近亲属"}}

// Invitation is the request for a teleconsultation. It is never changed. ID: the case.
type Invitation struct {
	Dossier
	WrittenConsent
	Station   care.ID       `json:"station"`
	Site      protocol.Site `json:"site"`
	Inviting  string        `json:"inviting"` // the institutions' names at the time of consent
	Invited   string        `json:"invited"`
	Agreement string        `json:"number"`
	At        time.Time     `json:"at"`
	Raised    string        `json:"raised,omitempty"` // why it is urgent although the doctor chose routine
	Rest      protocol.Rest `json:",unknown"`
}

var InvitationKind = care.Declare[Invitation](KindInvitation, protocol.ClassHealth, protocol.RetainClinical,
	care.Kind{Decider: care.Supervisor})

// complaint is the first sentence of the illness, since a request has no chief complaint of its own.
func (v Dossier) complaint() string {
	first, _, _ := strings.Cut(strings.Replace(v.Illness, "；", "。", 1), "。")
	return cmp.Or(strings.Join(strings.Fields(first), " "), v.Illness)
}

func (v Dossier) lines() []care.Line {
	return labelled("病情描述", v.Illness, "已有诊断", v.Diagnosis, "已做的治疗", v.Treatment, "评估和会诊目的", v.Purpose,
		"拟请科室", v.Specialty, "既往史", v.Past, "过敏史", v.Allergies, "当前用药", v.Medicines)
}

func (v Invitation) lines() []care.Line {
	return append(labelled(handover.LabelRaised, v.Raised), v.Dossier.lines()...)
}

// Invite is the input of consult.invite.
type Invite struct {
	care.AboutPerson
	Dossier
	WrittenConsent
	Hospital care.ID           `json:"organisation"`
	Mode     consultation.Mode `json:"mode,omitempty"`
	Urgent   bool              `json:"urgent,omitzero"`
	Paper    care.Blob         `json:"paper,omitzero"` // the signed consent form
	Photo    care.Blob         `json:"photo,omitzero"`
	Reports  []care.ID         `json:"reports,omitempty"`
	Readings []care.ID         `json:"readings,omitempty"`
}

// penStrokes is what sign.js sends: points separated by spaces, strokes by semicolons.
var penStrokes = regexp.MustCompile(`^\d{1,3},\d{1,3}([ ;]\d{1,3},\d{1,3})+$`)

const maxPenBytes = 4096

// Check implements care.Checked.
func (in Invite) Check() error {
	if err := cmp.Or(needText("illness", in.Illness), needText("diagnosis", in.Diagnosis), needText("treatment", in.Treatment),
		needText("purpose", in.Purpose), limitText("department", in.Specialty)); err != nil {
		return err
	}
	if err := limitText("medicines", in.Past+in.Allergies+in.Medicines); err != nil {
		return err
	}
	signed := len(in.Hand) <= maxPenBytes && penStrokes.MatchString(in.Hand)
	onPaper := in.Hand == "" && in.Paper.Ref != "" && strings.HasPrefix(in.Paper.Type, "image/")
	switch {
	case care.CodedLabel(consentRelations, in.Relation) == "":
		return protocol.Refuse("signer-missing", "请选择由谁签署知情同意").OnField("relation")
	case !signed && !onPaper:
		return protocol.Refuse("no-written-consent", "会诊前须书面同意：请在框里签名，或上传签过字的同意书").OnField("paper")
	case in.Relation != "self":
		return needText("name", in.Signer)
	}
	return nil
}

// invitation checks both institutions, the doctor and the signer.
func (in *Invite) invitation(d *care.Deed) (*Invitation, error) {
	id, station, err := invitingStation(d, d.Actor.ID)
	if err != nil {
		return nil, err
	}
	agreement, err := needAgreement(d, id, in.Hospital)
	if err := cmp.Or(err, care.MayPractise(d, d.Actor.ID, id, "", d.Now())); err != nil {
		return nil, err
	}
	hospital, readErr := institution(d, in.Hospital)
	patient, err := care.ReadOrNone(d, care.ResidentKind, in.Person)
	switch err := cmp.Or(readErr, err); {
	case err != nil:
		return nil, err
	case d.Site() == protocol.County && patient.Home != station.Site:
		return nil, protocol.Refuse("not-your-patient", "外村居民的会诊请在卫生站申请")
	case in.Relation == "self" && patient.Child(d.Now()):
		return nil, protocol.Refuse("guardian-needed", "儿童会诊须由监护人签署知情同意").OnField("relation")
	case in.Relation == "self":
		in.Signer = patient.Name
	}
	return &Invitation{
		Dossier: in.Dossier, WrittenConsent: in.WrittenConsent, Station: id, Site: station.Site,
		Inviting: station.Name, Invited: hospital.Name, Agreement: agreement.Number, At: d.Now(),
	}, needNoOpenInvitation(d, in.Person, in.Hospital)
}

func needNoOpenInvitation(r protocol.Reader, person, hospital care.ID) error {
	cases, err := casesOf(r, person)
	for _, c := range cases {
		if c.Type == consultation.Teleconsult && c.State != consultation.Closed && c.Organisation == hospital {
			return protocol.Refuse("case-open", "这位居民在该院已有未结束的会诊，请在其中补充").Offer(c.Path())
		}
	}
	return err
}

func inviteAction(chart Chart) care.Action {
	a := careAction("consult.invite", "申请会诊", care.Everywhere, invitingDoctor)
	a.Consent = care.ConsentHealth
	return care.Do(a, func(d *care.Deed, in Invite) error {
		v, err := in.invitation(d)
		if err != nil {
			return err
		}
		c := &consultation.Case{
			Type: consultation.Teleconsult, Mode: in.Mode, Person: in.Person, Terms: teleTerms,
			Organisation: in.Hospital, Members: []care.ID{d.Actor.ID}, Urgent: in.Urgent,
		}
		reports, reportErr := attachRecords(d, c, chart, reportKind, "reports", in.Reports)
		readings, err := attachRecords(d, c, chart, readingKind, "readings", in.Readings)
		if err := cmp.Or(reportErr, err); err != nil {
			return err
		}
		// A doctor is with the patient already, so a red flag raises the priority instead of stopping the case.
		switch flag := screening.RedFlag(in.Illness); {
		case in.Urgent:
		case flag != "":
			v.Raised = handover.RaisedBy(flag)
		case c.Urgent || c.Cause != "":
			v.Raised = "所附的报告或测量结果有异常"
		}
		c.Urgent, c.Cause = in.Urgent || v.Raised != "", ""
		if err := startCase(d, c, slices.Concat([]Entry{{Event: true, Label: "已取得书面同意，申请会诊"}}, reports, readings)...); err != nil {
			return err
		}
		_, err = care.Write(d, InvitationKind, protocol.Draft{Ref: c.PartRef(KindInvitation), Subject: c.Person}, v)
		task := care.Task{
			Reason: "teleconsult", For: care.Scheduler, Site: protocol.County, About: consultation.CaseKind.Ref(c.ID), Person: c.Person,
			Path: "/consult/schedule/" + string(c.ID), Words: "有会诊申请，请安排专家和时间", Now: c.Urgent,
			Organisation: c.Organisation,
		}
		return cmp.Or(err, postFile(d, c, chart, Entry{Label: labelConsentPaper}, in.Paper),
			postFile(d, c, chart, Entry{}, in.Photo), task.Open(d, c.ScheduleTask(0)))
	})
}

// withdrawInvitationAction lets the patient withdraw consent after the expert has accepted, too.
func withdrawInvitationAction() care.Action {
	a := careAction("consult.withdraw-invitation", "停止会诊", care.Everywhere, invitingDoctor)
	return care.Do(a, func(d *care.Deed, in Explained) error {
		c, err := Load(d, in.Case)
		if err == nil {
			err = cmp.Or(needInviter(d, c, d.Actor), c.NeedState(consultation.Queued, consultation.Active))
		}
		if err != nil {
			return err
		}
		return cmp.Or(stopCase(d, c, consultation.Cancelled, ""), postEntry(d, c, Entry{Event: true, Label: "停止会诊", Text: in.Text}))
	})
}

type invitePage struct {
	Person          care.ID
	Station         string
	Unavailable     string
	Fields, Consent []screen.Field
	Summary         []screen.Field              // shown and sent, but edited in the chart
	Records         map[string][]*parts.Excerpt // by form field
}

// Frame leads back to the patient's chart.
func (p invitePage) Frame(c *screen.Chrome) { c.Back = "/identity/person/" + string(p.Person) }

func teleModeField(chosen consultation.Mode) screen.Field {
	f := screen.Field{Name: "mode", Label: "会诊方式", Type: "select", Value: string(chosen)}
	for _, m := range []consultation.Mode{consultation.ByText, consultation.ByVoice, consultation.ByVideo} {
		f.Options = append(f.Options, screen.Option{Value: string(m), Label: modeNames[m]})
	}
	return f
}

// invitable lists the hospitals with which a station has an agreement today.
func invitable(r protocol.Reader, station care.ID) (out []screen.Option, err error) {
	found, err := care.All(r, AgreementKind, AgreementsByStation.For(station))
	for _, a := range found {
		o, err := institution(r, a.Value.Hospital)
		if err != nil {
			return nil, err
		}
		if a.Value.holds(r.Now()) {
			out = append(out, screen.Option{Value: string(a.Value.Hospital), Label: o.Name})
		}
	}
	if err == nil && len(out) == 0 {
		err = protocol.Refuse("no-agreement", noAgreement)
	}
	return out, err
}

type inviteFormInput struct {
	care.AboutPerson
	Note care.ID `json:"note,omitempty"` // the visit that it starts from
}

func inviteView(chart Chart) care.View {
	v := careView("consult.invite-form", care.Everywhere, invitingDoctor)
	v.Consent = care.ConsentHealth
	return care.Show(v, func(l *care.Look, in inviteFormInput) (p invitePage, err error) {
		l.Saw(in.Person, 1)
		var hospitals []screen.Option
		id, station, err := invitingStation(l, l.Actor.ID)
		if p.Person, p.Station = in.Person, station.Name; err == nil {
			hospitals, err = invitable(l, id)
		}
		if refusal, ok := protocol.AsRefusal(err); ok {
			p.Unavailable = refusal.Words
			return p, nil
		}
		if err != nil {
			return p, err
		}
		held, err := handover.Draft(l, in.Person, in.Note, "")
		if err != nil {
			return p, err
		}
		p.Summary = []screen.Field{
			{Name: "past", Label: "既往史", Value: cmp.Or(held.Past, "未记录")},
			{Name: "allergies", Label: "过敏史", Value: cmp.Or(held.Allergies, "未记录")},
			{Name: "medicines", Label: "当前用药", Value: cmp.Or(held.Medicines, "未记录")},
		}
		p.Fields = []screen.Field{
			{Name: "purpose", Label: "评估和会诊目的", Type: "textarea", Hint: "为什么需要会诊，要请专家解决什么", Autofocus: true},
			{Name: "illness", Label: "病情描述", Value: held.Illness, Type: "textarea", Hint: "主诉、病史和查体所见"},
			{Name: "diagnosis", Label: "已有诊断", Value: held.Diagnosis},
			{Name: "treatment", Label: "已做的治疗", Value: held.Treatment, Type: "textarea", Hint: "用药、剂量和效果；没有写“无”"},
			{Name: "department", Label: "拟请科室", Optional: true},
			teleModeField(consultation.ByText),
			{Name: "urgent", Label: "紧急程度", Type: "select", Options: []screen.Option{
				{Value: "false", Label: "普通会诊"}, {Value: "true", Label: "急会诊"},
			}},
		}
		p.Consent = []screen.Field{
			{Name: "organisation", Label: "受邀方", Type: "select", Options: hospitals},
			selectField("relation", "签署人", consentRelations...),
			{Name: "name", Label: "代签人姓名", Hint: "不是本人签署时必填", Optional: true},
		}
		patient, err := care.ReadOrNone(l, care.ResidentKind, in.Person)
		if p.Consent[1].Value = "self"; patient.Child(l.Now()) {
			p.Consent[1].Value = "guardian"
		}
		reports, reportErr := chart.recent(l, reportKind, in.Person, maxAttached)
		readings, readingErr := chart.recent(l, readingKind, in.Person, maxAttached)
		p.Records = map[string][]*parts.Excerpt{"reports": reports, "readings": readings}
		return p, cmp.Or(err, reportErr, readingErr)
	})
}
