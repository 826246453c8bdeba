package consult

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/internal/noteplan"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
)

// OpinionText is what the lead expert concludes.
type OpinionText struct {
	Diagnosis  string `json:"diagnosis"`
	Plan       string `json:"plan"`
	Medication string `json:"medication"`
	Discussion string `json:"discussion,omitempty"`
	Quality    string `json:"quality,omitempty"` // of the photos; required if the case has any
}

// Opinion is a draft until Case.Signed, and fixed from then on. ID: the case.
type Opinion struct {
	OpinionText
	Person care.ID         `json:"person"`
	By     care.ID         `json:"by"`
	At     time.Time       `json:"at"`
	Photos []care.ID       `json:"photos,omitempty"` // that Quality is about
	Lines  []handover.Line `json:"lines,omitempty"`  // which Medication also states
	Rest   protocol.Rest   `json:",unknown"`
}

var OpinionKind = care.Declare[Opinion](KindOpinion, protocol.ClassHealth, protocol.RetainClinical,
	care.Kind{Decider: care.Supervisor})

var imageQualities = []care.Coded{
	{Code: "adequate", Label: "图像清晰，可作为依据"},
	{Code: "unused", Label: "本意见不以图像为依据"},
}

func (o OpinionText) lines() []care.Line {
	return labelled("诊断意见", o.Diagnosis, "治疗方案", o.Plan, "用药建议", o.Medication, "讨论记录", o.Discussion,
		"图像质量", care.CodedLabel(imageQualities, o.Quality))
}

type opinionInput[Order any] struct {
	ByCase
	OpinionText
	Recheck chart.RecheckInput `json:"recheck,omitzero"`
	Order   Order              `json:"rx,omitzero"`
}

// Check implements care.Checked.
func (in opinionInput[Order]) Check() error {
	return cmp.Or(needText("diagnosis", in.Diagnosis), needText("plan", in.Plan), limitText("medication", in.Medication),
		limitText("discussion", in.Discussion))
}

// leadsCase loads an active teleconsultation for its lead expert, with its clinical photos.
func leadsCase(r protocol.Reader, who care.Actor, id care.ID) (c *consultation.Case, photos []care.ID, err error) {
	if c, err = doctorsCase(r, who, id, consultation.Active); err != nil {
		return nil, nil, err
	}
	entries, readErr := entriesOf(r, c)
	for i := range entries {
		if e := &entries[i].Value; e.Media != "" && !e.Voice && e.Label != labelConsentPaper {
			photos = append(photos, e.Media)
		}
	}
	_, err = eligibleDoctor(r, who.ID)
	return c, photos, cmp.Or(readErr, c.NeedType(consultation.Teleconsult), err)
}

func (chart Chart) checkImages(r protocol.Reader, quality string, photos []care.ID) error {
	if care.CodedLabel(imageQualities, quality) == "" {
		return protocol.Refuse("image-quality", "请确认图像质量；不清晰的请村医重拍").OnField("quality")
	}
	for _, id := range photos {
		if _, held, err := chart.Attached(r, id); err != nil {
			return err
		} else if !held && quality == "adequate" {
			return protocol.Refuse("image-pending", "照片或录音还在从卫生站上传").OnField("quality")
		}
	}
	return nil
}

// writeDerived writes a record that is specially protected if its source is.
func writeDerived[T any](
	d *care.Deed, c *consultation.Case, source protocol.Kind, into care.Collection[T], id care.ID, record *T,
) error {
	rec, err := d.Get(c.PartRef(source))
	if err != nil {
		return err
	}
	draft := protocol.Draft{Ref: into.Ref(id), Subject: c.Person}
	if care.Locked(&rec) {
		draft.Class = protocol.ClassSensitive
	}
	_, err = care.Write(d, into, draft, record)
	return err
}

func opinionAction[Order any](chart Chart) care.Action {
	a := careAction("consult.opinion", "写会诊意见", care.InCounty, countyDoctor)
	a.ListsErrors = true
	return care.Do(a, func(d *care.Deed, in opinionInput[Order]) error {
		c, photos, err := leadsCase(d, d.Actor, in.Case)
		if err != nil {
			return err
		}
		if err := in.Recheck.AddTo(&in.Plan, d); err != nil {
			return err
		}
		if len(photos) == 0 {
			in.Quality = ""
		} else if err := chart.checkImages(d, in.Quality, photos); err != nil {
			return err
		}
		o := &Opinion{OpinionText: in.OpinionText, Person: c.Person, By: d.Actor.ID, At: d.Now(), Photos: photos}
		if o.Lines, err = handover.Read(d, c.Person, in.Order, &o.Medication); err != nil {
			return err
		}
		if strings.TrimSpace(o.Medication) == "" { // not 照旧, since the plan may advise a change in words
			o.Medication = noteplan.Add("", "未另列用药调整")
		}
		return writeDerived(d, c, KindInvitation, OpinionKind, c.ID, o)
	})
}

func maySignOpinion(r protocol.Reader, who care.Actor, head *protocol.Head) error {
	var o Opinion
	_, photos, err := leadsCase(r, who, head.Ref.ID)
	switch err := cmp.Or(err, head.Decode(&o)); {
	case err != nil:
		return err
	case o.By != who.ID || r.Site() != protocol.County:
		return protocol.Refuse("not-responsible", "只有接诊医生本人可以办理")
	case !slices.Equal(o.Photos, photos):
		return protocol.Refuse("images-changed", "写意见后又收到了照片，请看过后重新保存会诊意见")
	}
	return nil
}

func fileOpinion(d *care.Deed, head *protocol.Head) error {
	c, err := Load(d, head.Ref.ID)
	if err != nil {
		return err
	}
	plan, err := head.Value.Text("plan")
	if err != nil {
		return err
	}
	if err := chart.RecordRecheck(d, c.Person, head.Ref, plan); err != nil {
		return err
	}
	c.Signed, c.Answered = d.Now(), cmp.Or(c.Answered, d.Now())
	return finishCase(d, c, consultation.Completed, "")
}

// signedForm writes a record and leads to its signature.
type signedForm struct {
	caseForm
	Action protocol.ActionName
	Kind   protocol.Kind
	Hint   string
	Fields []screen.Field
	Panels []*Panel
	Orders any    // the body of the order form, in an opinion, or a decision to prescribe or to change the plan
	Choice string // which of the two

	Held screen.Table // with Orders; see Chart.Held
}

func opinionView(records Chart) care.View {
	v := careView("consult.opinion-form", care.InCounty, countyDoctor)
	return care.Show(v, func(l *care.Look, in ByCase) (p signedForm, err error) {
		if p.Case, err = viewCase(l, in.Case); err != nil {
			return p, err
		}
		c, photos, err := leadsCase(l, l.Actor, in.Case)
		if err != nil {
			return p, err
		}
		o, err := care.ReadOrNone(l, OpinionKind, c.ID)
		if err != nil {
			return p, err
		}
		request, _, err := care.Read(l, InvitationKind, c.ID)
		if err != nil && !isRefusal(err) {
			return p, err
		}
		if p.Orders, err = handover.Form(l, c.Person, o.Lines); err != nil {
			return p, err
		}
		if p.Held, err = records.heldItems(l, c.Person); err != nil {
			return p, err
		}
		p.Action, p.Kind, p.Hint = "consult.opinion", KindOpinion, "签名后会诊结束，意见发给邀请方，不能再改。"
		p.Fields = []screen.Field{
			{Name: "diagnosis", Label: "诊断意见", Value: cmp.Or(o.Diagnosis, request.Diagnosis)},
			{Name: "plan", Label: "治疗方案", Value: o.Plan, Type: "textarea"},
			{Name: "medication", Label: "其他用药说明", Value: noteplan.Typed(o.Medication), Type: "textarea", Hint: "药品请填在下面", Optional: true},
			{Name: "discussion", Label: "讨论记录", Value: o.Discussion, Type: "textarea", Hint: "通话要点和不同意见", Optional: true},
		}
		p.Fields = append(p.Fields, chart.RecheckFields()...)
		if len(photos) > 0 {
			p.Fields = append(p.Fields, selectField("quality", "图像质量", imageQualities...))
		}
		p.Panels, err = casePanels(l, c, dossierPanel)
		return p, err
	})
}
