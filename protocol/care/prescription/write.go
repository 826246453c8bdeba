package prescription

import (
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/prescription/internal/forms"
	"xiangyi/protocol/care/prescription/internal/rx"
	"xiangyi/protocol/care/prescription/internal/safety"
)

// begin writes an empty prescription out of the doctor's own note, with its diagnosis.
func begin() care.Action {
	return care.Do(forms.ClinicalAction("prescription.begin", "开始写处方", care.Clinicians...), func(d *care.Deed, in FromNote) error {
		p, err := draftFrom(d, in.Note)
		if err != nil {
			return err
		}
		return rx.Save(d, d.NewID(), &p)
	})
}

func draftFrom(d *care.Deed, note care.ID) (p Prescription, _ error) {
	v, _, err := care.Read[care.Visit](d, care.VisitRef(note))
	if errors.Is(err, protocol.ErrNotFound) || !note.Valid() {
		return p, protocol.Refuse("no-note", "请先写好病历，再开处方")
	}
	switch {
	case err != nil:
		return p, err
	case v.By != d.Actor.ID:
		return p, protocol.Refuse("not-author", "处方由接诊的医生本人开，请先写自己的病历").Offer("/record/new/" + string(v.Person))
	case d.Now().Sub(v.At) > rx.NoteValidity:
		return p, protocol.Refuse("note-old", "这份病历是前几天的，请先写今天的病历").Offer("/record/new/" + string(v.Person))
	case v.Diagnosis == "":
		return p, protocol.Refuse("no-diagnosis", "处方要有诊断，请先在病历里写明")
	}
	if err := care.NeedLiving(d, v.Person); err != nil {
		return p, err
	}
	who, err := care.ReadOrNone[care.Person](d, care.ResidentRef(v.Person))
	if err != nil {
		return p, err
	}
	p = Prescription{Person: v.Person, Site: d.Site(), By: d.Actor.ID, Note: note, At: d.Now(), Age: care.AgeText(who.Birth, d.Now()), Diagnosis: v.Diagnosis, Code: v.Code}
	online, err := rx.CheckOnlineVisit(d, &p)
	if err != nil {
		return p, err
	}
	if online {
		p.Terms = rx.OnlineTerms
	}
	return p, nil
}

// Entry is the input of prescription.add: one medicine, as the doctor wants it taken. Each line is a deed of its own, one that is
// taken from an earlier prescription too.
type Entry struct {
	Prescription care.ID `json:"prescription"`
	care.Dosage
	Packs int     `json:"packs,omitzero"` // none: as many as it takes
	Test  string  `json:"test,omitempty"`
	Heed  string  `json:"heed,omitempty"`
	From  care.ID `json:"from,omitempty"`
	Group int     `json:"group,omitzero"`
	Rate  int     `json:"rate,omitzero"`

	Quantity string `json:"quantity,omitempty"` // 6片 or 1盒; it counts only without Packs

	DoseText string `json:"doseText,omitempty" form:"words=dose"` // 2片, 5mg or 适量, in place of Dose

	SkinTest bool `json:"skinTest,omitzero"` // orders one although the medicine needs none
}

const mostHeed = 60 // characters of the doctor's words about a line

// Check implements care.Checked.
func (in Entry) Check() error {
	dose, ok := in.Dose.Float()
	_, often := in.Choose()
	route := slices.ContainsFunc(care.Routes, func(c care.Coded) bool { return c.Code == in.Route })
	switch {
	case in.Medicine == "":
		return protocol.Refuse("medicine-missing", "请先选药").OnField("medicine")
	case (!ok || dose <= 0) && in.DoseText == "":
		return protocol.Refuse("dose-missing", "请写每次用多少").OnField("dose")
	case in.DoseText != "" && !isDose(in.DoseText):
		return protocol.Refuse("dose-unit", "剂量请写一个确定的数和单位，例如 2片 或 5mg").OnField("dose")
	case !route:
		return protocol.Refuse("route-missing", "请选怎么用").OnField("route")
	case !often:
		return protocol.Refuse("often-missing", "请选多久用一次").OnField("often")
	case !rx.SingleDose(in.Often) && (in.Days < 1 || in.Days > rx.MaxDays):
		return protocol.Refuse("days-wrong", "请写用几天，最多 84 天").OnField("days")
	case in.Packs < 0:
		return protocol.Refuse("packs-wrong", "请写一共给多少").OnField("packs")
	case len([]rune(in.Heed)) > mostHeed:
		return protocol.Refuse("heed-long", "给本人的话请写在 60 字以内").OnField("heed")
	}
	return in.checkInjection()
}

func add() care.Action {
	return care.Do(forms.ClinicalAction("prescription.add", "处方上加一种药", care.Clinicians...), func(d *care.Deed, in Entry) error {
		return change(d, in.Prescription, func(p *Prescription) error { return addLine(d, p, &in) })
	})
}

func addLine(r protocol.Reader, p *Prescription, in *Entry) error {
	m, err := rx.UsableMedicine(r, in.Medicine)
	if err != nil {
		return err
	}
	l, err := lineOfEntry(in, &m)
	switch {
	case err != nil:
		return err
	case m.Herb() || p.Formula != nil:
		return herbsApart().OnField("medicine")
	case slices.ContainsFunc(p.Lines, func(l Line) bool { return l.Medicine == in.Medicine }):
		return protocol.Refuse("line-twice", "处方上已经有这种药，要改请先删去那一行").OnField("medicine")
	case len(p.Lines) >= rx.MaxLines:
		return safety.TooManyLines()
	}
	if err := rx.JoinGroup(p, &l); err != nil {
		return err
	}
	p.Lines = append(p.Lines, l)
	return nil
}

// lineOfEntry is what an entry says of a medicine as it is listed today.
func lineOfEntry(in *Entry, m *care.Medicine) (Line, error) {
	dosage, _ := in.Choose()
	if rx.SingleDose(dosage.Often) {
		dosage.Days = 1
	}
	l := rx.NewLine(m, dosage)
	l.Heed, l.From, l.Group, l.Rate = strings.TrimSpace(in.Heed), in.From, in.Group, in.Rate
	if err := setDose(&l, m, in.DoseText); err != nil {
		return l, err
	}
	rx.MarkInstructions(&l)
	if err := in.setQuantity(&l, m); err != nil {
		return l, err
	}
	if err := limitUnmeasured(&l, m); err != nil {
		return l, err
	}
	rx.MarkSplit(&l)
	switch {
	case !m.Controlled().SkinTest && !in.SkinTest && !rx.OrdersSkinTest(in.Route, in.Heed):
	case in.Test != "" && care.CodedLabel(rx.SkinTestChoices, in.Test) == "":
		return l, protocol.Refuse("test-missing", "这种药要做皮试，请写明结果").OnField("test")
	case in.Test == rx.TestSpared && rx.Injected(in.Route):
		return l, protocol.Refuse("test-needed", "这种药注射前必须做皮试，不能免试").OnField("test")
	case in.Test == rx.TestSpared:
		l.Test = rx.TestSpared
	default: // a result is a record of its own, with time and reader
		l.Test = rx.TestBefore
	}
	return l, nil
}

func (in *Entry) setQuantity(l *Line, m *care.Medicine) error {
	if in.Packs == 0 && strings.TrimSpace(in.Quantity) != "" {
		return setQuantity(l, m, in.Quantity)
	}
	needs, known := rx.PacksFor(m, &l.Dosage)
	l.Packs = in.Packs
	switch {
	case in.Packs == 0 && needs == 0:
		return protocol.Refuse("packs-wrong", "请写一共给多少").OnField("packs")
	case in.Packs == 0:
		l.Packs = needs
	case known && in.Packs > needs:
		return protocol.Refuse("packs-many", "给的比这些天要用的多：%d %s就够了", needs, m.PackedIn()).OnField("packs")
	}
	rx.SplitPack(l, m, in.Packs != 0)
	return nil
}

// Removal is the input of prescription.drop: the line with this medicine.
type Removal struct {
	Prescription care.ID `json:"prescription"`
	Medicine     care.ID `json:"medicine"`
}

func drop() care.Action {
	return care.Do(forms.ClinicalAction("prescription.drop", "处方上删去一种药", care.Clinicians...), func(d *care.Deed, in Removal) error {
		return change(d, in.Prescription, func(p *Prescription) error {
			p.Lines = slices.DeleteFunc(p.Lines, func(l Line) bool { return l.Medicine == in.Medicine })
			return nil
		})
	})
}

// Settled is the input of prescription.settle.
type Settled struct {
	Prescription care.ID `json:"prescription"`
	Terms
}

// Check implements care.Checked.
func (in Settled) Check() error {
	kg, _ := in.Weight.Float()
	_, answered := safety.PregnancyAnswers[in.Expects]
	switch {
	case !answered:
		return protocol.Refuse("expects-wrong", "请选择是否怀孕或哺乳").OnField("expects")
	case in.Weight != "" && (kg < 0.5 || kg > 300):
		return protocol.Refuse("weight-wrong", "体重请按公斤填写，在 0.5 到 300 之间").OnField("weight")
	case in.Where != Here && in.Where != Online:
		return protocol.Refuse("where-missing", "请说明本人是不是在面前").OnField("where")
	case in.Valid < 1 || in.Valid > rx.MaxValidDays:
		return protocol.Refuse("valid-wrong", "处方当天有效，最多可以写 3 天").OnField("valid")
	case len([]rune(in.Why)) > 200:
		return protocol.Refuse("why-long", "原因请写在 200 字以内").OnField("why")
	}
	return nil
}

func settle() care.Action {
	return care.Do(forms.ClinicalAction("prescription.settle", "写明处方的有效期和说明", care.Clinicians...), func(d *care.Deed, in Settled) error {
		var before Prescription
		err := change(d, in.Prescription, func(p *Prescription) error {
			before = *p
			return setTerms(d, p, &in.Terms)
		})
		if err != nil {
			return err
		}
		return recordPregnancy(d, &before, in.Expects)
	})
}

func setTerms(r protocol.Reader, p *Prescription, t *Terms) error {
	p.Terms = *t
	p.Why, p.Guardian = strings.TrimSpace(t.Why), strings.TrimSpace(t.Guardian)
	_, err := rx.CheckOnlineVisit(r, p)
	return err
}

// change writes another revision, which nobody has signed: whatever signature was there is void. Its day is today.
func change(d *care.Deed, id care.ID, how func(*Prescription) error) error {
	c, err := rx.Read(d, id)
	switch {
	case err != nil:
		return err
	case c.By != d.Actor.ID:
		return rx.NotPrescriber()
	case c.State == Good || c.State == Stopped || c.State == Void || c.State == Handed:
		return rx.WhyUnchangeable(&c)
	case c.Rec.Conflicted():
		return editedAtTwoSites()
	}
	if err := care.NeedLiving(d, c.Person); err != nil {
		return err
	}
	if err := how(&c.Prescription); err != nil {
		return err
	}
	c.At = d.Now()
	if err := rx.Save(d, id, &c.Prescription); err != nil || c.Review.State == "" || c.Review.State == Draft {
		return err
	}
	return rx.WriteReview(d, &c, Draft)
}

func editedAtTwoSites() error {
	return protocol.Refuse("conflicted", "这张处方在两处都改过。请先在待办“记录冲突”里选定一份，或作废后另开")
}

type returnInput struct {
	Reason
	Revision string `json:"revision,omitempty"` // that the pharmacist saw; released forms name none
}

// GiveBack returns it to its writer, who changes it and signs again.
func giveBack() care.Action {
	return care.Do(forms.ClinicalAction("prescription.return", "退回处方", care.Pharmacist), func(d *care.Deed, in returnInput) error {
		c, err := rx.Read(d, in.Prescription)
		if err != nil {
			return err
		}
		if err := care.NeedConsent(d, d.Actor, c.Person, care.ConsentHealth); err != nil {
			return err
		}
		if err := reviewable(d, &c, d.Actor); err != nil {
			return err
		}
		if in.Revision != "" && in.Revision != c.Rec.Head().String() {
			return protocol.Refuse("changed", "医生刚刚修改了这张处方，请重新审核")
		}
		c.Review.Reviewer, c.Review.Why = d.Actor.ID, strings.TrimSpace(in.Why)
		return rx.WriteReview(d, &c, Returned)
	})
}

// checkInjection checks the group and rate of one entry.
func (in *Entry) checkInjection() error {
	switch {
	case in.Group < 0 || in.Group > rx.MaxLines:
		return protocol.Refuse("group-wrong", "组号请写 1 到 5").OnField("group")
	case in.Group > 0 && !rx.Injected(in.Route):
		return protocol.Refuse("group-wrong", "只有注射和输液才分组").OnField("group")
	case in.Rate < 0 || in.Rate > rx.MaxRate:
		return protocol.Refuse("rate-wrong", "滴速请写每分钟 1 到 120 滴").OnField("rate")
	case in.Rate > 0 && in.Route != rx.Intravenous:
		return protocol.Refuse("rate-wrong", "只有静脉滴注才写滴速").OnField("rate")
	}
	return nil
}
