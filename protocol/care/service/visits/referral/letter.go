package referral

import (
	"cmp"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
)

// Request is the input of referral.write.
type Request struct {
	care.AboutPerson
	Case       care.ID `json:"case,omitempty"` // the consultation that it follows
	Department care.ID `json:"department"`
	Urgent     bool    `json:"urgent,omitzero"`
	Diagnosis  string  `json:"diagnosis"`
	Illness    string  `json:"illness"`
	Treatment  string  `json:"treatment"`
	Reason     string  `json:"reason"`
	Allergies  string  `json:"allergies,omitempty"`
	Medicines  string  `json:"medicines,omitempty"`
	Agreed     bool    `json:"agreed,omitzero"` // by the patient or guardian, as the doctor attests
	Past       string  `json:"past,omitempty"`
	Tests      string  `json:"tests,omitempty"` // recent results
}

// Letter is the referral document. It is a draft until its signature creates a Progress.
type Letter struct {
	Request
	Organisation care.ID       `json:"organisation"` // that receives the patient
	Sender       string        `json:"sender"`       // institution and doctor, in words
	Recipient    string        `json:"recipient"`    // institution and department
	By           care.ID       `json:"by"`
	Site         protocol.Site `json:"site"`
	At           time.Time     `json:"at"`
	Stated       bool          `json:"stated,omitzero"`  // its signature stores its new allergies as statements
	Alarms       []string      `json:"alarms,omitempty"` // that it answers, by alarmKey
	Flag         string        `json:"flag,omitempty"`   // the red flag that Illness describes
	Raised       bool          `json:"raised,omitzero"`  // its author chose routine, and Flag made it urgent
	Rest         protocol.Rest `json:",unknown"`
}

var (
	LetterKind = care.Declare[Letter](KindLetter, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Decider: care.Supervisor})
	LettersByPerson = LetterKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

var urgencies = map[bool]string{false: "普通转诊", true: "紧急转诊"}

func (in Request) fields() []screen.Field {
	return []screen.Field{
		{Name: "diagnosis", Label: "初步印象", Value: in.Diagnosis},
		{Name: "illness", Label: "病情描述", Value: in.Illness, Type: "textarea"},
		{Name: "tests", Label: labelTests, Value: in.Tests, Type: "textarea", Optional: true},
		{Name: "treatment", Label: "已做的治疗", Value: in.Treatment, Type: "textarea", Hint: "用药、剂量和效果", Optional: true},
		{Name: "reason", Label: "转诊原因和目的", Value: in.Reason, Type: "textarea"},
		{Name: "past", Label: labelPast, Value: in.Past, Type: "textarea", Optional: true},
		{Name: "allergies", Label: labelAllergies, Value: in.Allergies, Optional: true},
		{Name: "medicines", Label: "当前用药", Hint: "受特别保护的用药不自动带入", Value: in.Medicines, Type: "textarea", Optional: true},
	}
}

// Check implements care.Checked.
func (in Request) Check() error { return checkFields(in.fields()...) }

func (v Letter) lines() []care.Line { return append(v.header(), v.body()...) }

func (v Letter) body() (out []care.Line) {
	if v.Raised {
		out = append(out, care.Line{Label: handover.LabelRaised, Value: handover.RaisedBy(v.Flag)})
	}
	return append(out, linesOf(v.fields())...)
}

func (v Letter) header() []care.Line {
	return []care.Line{
		{Label: "转出方", Value: v.Sender}, {Label: "接收科室", Value: v.Recipient},
		{Label: "时间", Value: screen.Stamp(v.At)}, {Label: "紧急程度", Value: urgencies[v.Urgent]},
	}
}

// atInstitution puts an organisation's name before that of a doctor or department.
func atInstitution(r protocol.Reader, org care.ID, name string) (string, error) {
	o, err := care.ReadOrNone(r, care.OrganisationKind, org)
	return o.Name + " " + name, err
}

func openDepartment(r protocol.Reader, id care.ID) (to care.Department, err error) {
	if id.Valid() {
		to, err = care.ReadOrNone(r, care.DepartmentKind, id)
	}
	if err == nil && (to.Org == "" || to.Closed) {
		err = protocol.Refuse("no-department", "请选择接收科室").OnField("department")
	}
	return to, err
}

// author names a doctor whose papers are in order.
func author(r protocol.Reader, doctor care.ID) (string, error) {
	me, readErr := care.ReadOrNone(r, care.StaffKind, doctor)
	name, err := atInstitution(r, me.Organisation, me.Name)
	return name, cmp.Or(readErr, err, care.Qualified(r, doctor, me.Organisation, r.Now()))
}

func (ports Ports) origin(r protocol.Reader, who care.Actor, person, consultation care.ID) (o Origin, err error) {
	if consultation == "" {
		return o, nil
	}
	if o, err = ports.Origin(r, who, consultation); err != nil {
		return o, err
	}
	a, readErr := care.Main(r, o.Person)
	b, err := care.Main(r, person)
	if err = cmp.Or(readErr, err); err == nil && a != b {
		err = protocol.Refuse("other-patient", "这次问诊不是这位居民的")
	}
	return o, err
}

type writeInput struct {
	Request
	Alarms []string `json:"alarms,omitempty"`
}

func (ports Ports) write() care.Action {
	a := action("referral.write", "开转诊单", care.Everywhere, care.Clinicians...)
	return care.Do(a, func(d *care.Deed, in writeInput) error {
		flag := screening.RedFlag(in.Illness)
		raised := flag != "" && !in.Urgent
		in.Urgent = in.Urgent || raised
		if err := in.needAgreement(d, d.Actor); err != nil {
			return err
		}
		_, originErr := ports.origin(d, d.Actor, in.Person, in.Case)
		to, err := openDepartment(d, in.Department)
		if err := cmp.Or(originErr, err, in.mayOpen(d)); err != nil {
			return err
		}
		v := Letter{Request: in.Request, Organisation: to.Org, By: d.Actor.ID, Site: d.Site(), At: d.Now()}
		v.Past, v.Stated = cmp.Or(v.Past, unknownText), true
		v.Treatment = cmp.Or(strings.TrimSpace(v.Treatment), unknownText)
		v.Flag, v.Raised = flag, raised
		if v.Alarms, err = in.tickedAlarms(d); err != nil {
			return err
		}
		if v.Sender, err = author(d, v.By); err != nil {
			return err
		}
		if v.Recipient, err = atInstitution(d, to.Org, to.Name); err != nil {
			return err
		}
		_, err = care.Write(d, LetterKind, protocol.Draft{Ref: LetterKind.Ref(d.NewID()), Subject: in.Person}, &v)
		return err
	})
}

// mayOpen allows a living patient one open referral to a department, and an urgent one on top of a routine one.
func (in Request) mayOpen(r protocol.Reader) error {
	others, err := find(r, 0, ReferralsByPerson.For(in.Person))
	for _, p := range others {
		if p.open() && p.Department == in.Department && (p.Urgent || !in.Urgent) {
			return protocol.Refuse("referral-open", "已有转往该科室的转诊单").Offer(p.Path())
		}
	}
	return cmp.Or(err, care.NeedLiving(r, in.Person))
}

func maySend(r protocol.Reader, who care.Actor, head *protocol.Head) error {
	var v Letter
	if err := head.Decode(&v); err != nil {
		return err
	}
	if v.By != who.ID || v.Site != r.Site() { // two sites would each create the Progress
		return protocol.Refuse("not-author", "须由书写的医生在书写的站点签名")
	}
	if err := v.needAgreement(r, who); err != nil {
		return err
	}
	_, err := author(r, who.ID)
	return cmp.Or(err, v.mayOpen(r))
}

func (ports Ports) send(d *care.Deed, head *protocol.Head) error {
	var v Letter
	if err := head.Decode(&v); err != nil {
		return err
	}
	if err := v.stateAllergies(d, head.Ref); err != nil {
		return err
	}
	p := v.draft(head.Ref.ID)
	p.State, p.At, p.Due = Sent, d.Now(), d.Now().Add(answerPeriod)
	if p.Urgent {
		p.Due = d.Now().Add(urgentAnswerPeriod)
	}
	if p.Site == protocol.County {
		patient, _, err := care.Read(d, care.ResidentKind, p.Person)
		if err != nil {
			return err
		}
		p.Site = cmp.Or(patient.Home, p.Site)
	}
	task := p.task(care.Scheduler, protocol.County, "有转诊申请，请接收并预约")
	task.Organisation = p.Organisation
	if err := p.save(d); err != nil {
		return err
	}
	if err := task.Open(d, p.intakeTask()); err != nil {
		return err
	}
	err := v.closeAlarms(d)
	if err == nil && ports.Sent != nil {
		err = ports.Sent(d, v.Person, v.Recipient, v.Urgent)
	}
	if err != nil || v.Case == "" {
		return err
	}
	return ports.Link(d, v.Case, p.Path())
}

type formInput struct {
	care.AboutPerson
	Case care.ID `json:"case,omitempty"`
	Note care.ID `json:"note,omitempty"` // the visit that it starts from

	Unsigned bool `json:"unsigned,omitzero"` // that visit is ready to be signed, and its page signs the letter too
}

// FormPage is a new letter.
type FormPage struct {
	Person, Case care.ID
	Fields       []screen.Field
	Alarms       []alarmOption
	Visit        care.ID // on whose page it is signed; empty: on its own
	Emergency    bool    // the doctor holds emergency access
}

func (ports Ports) formView() care.View {
	v := view("referral.form", care.Clinicians)
	v.Consent = care.ConsentHealth
	return care.Show(v, func(l *care.Look, in formInput) (FormPage, error) {
		l.Saw(in.Person, 1)
		o, originErr := ports.origin(l, l.Actor, in.Person, in.Case)
		if in.Case == "" && ports.Pending != nil {
			o, originErr = ports.Pending(l, in.Person)
		}
		to := screen.Field{Name: "department", Label: "接收科室", Type: "select", Options: []screen.Option{{Label: "请选择"}}}
		found, err := care.All(l, care.DepartmentKind, care.AllDepartments)
		for _, f := range found {
			name, err := atInstitution(l, f.Value.Org, f.Value.Name)
			if err != nil {
				return FormPage{}, err
			}
			if !f.Value.Closed {
				to.Options = append(to.Options, screen.Option{Value: string(f.Ref.ID), Label: name})
			}
		}
		if err := cmp.Or(originErr, err); err != nil {
			return FormPage{}, err
		}
		if len(to.Options) == 1 {
			to.Hint = "还没有科室，请县里的排班员先在“科室设置”里建立"
		}
		types := care.TaskTypesOf(l.Roster())
		alarms, err := openAlarms(l, types, in.Person)
		if err != nil {
			return FormPage{}, err
		}
		emergency, err := inEmergency(l, l.Actor, in.Person)
		if err != nil {
			return FormPage{}, err
		}
		urgent := o.Urgent || len(alarms) > 0 || emergency
		urgency := screen.Field{Name: "urgent", Label: "紧急程度", Type: "select", Options: []screen.Option{
			{Value: "false", Label: urgencies[false]}, {Value: "true", Label: urgencies[true], Checked: urgent},
		}}
		reported := ""
		if in.Case != "" && ports.Reported != nil {
			if reported, err = ports.Reported(l, in.Case); err != nil {
				return FormPage{}, err
			}
		}
		held, err := handover.Draft(l, in.Person, in.Note, reported)
		if err != nil {
			return FormPage{}, err
		}
		tests, err := handover.Results(l, in.Person, in.Note)
		text := Request{
			Tests:     tests,
			Diagnosis: cmp.Or(o.Diagnosis, held.Diagnosis),
			Illness:   cmp.Or(o.Illness, held.Illness),
			Treatment: withNewLines(o.Treatment, held.Treatment),
			Reason:    o.Reason,
			Past:      held.Past,
			Allergies: held.Allergies,
			Medicines: held.Medicines,
		}
		fields := append([]screen.Field{to, urgency}, text.fields()...)
		page := FormPage{Person: in.Person, Case: in.Case, Fields: fields, Alarms: alarmOptions(types, alarms)}
		page.Emergency = emergency
		if in.Unsigned {
			page.Visit = in.Note
		}
		return page, err
	})
}
