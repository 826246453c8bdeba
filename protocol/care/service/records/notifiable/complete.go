package notifiable

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/codec/normal"
)

// CardInput is the input of notifiable.complete that confirms the suggested diseases. ReportInput chooses them.
type CardInput struct {
	Note care.ID `json:"note"`
	Details
}

// ReportInput is the input of notifiable.complete.
type ReportInput struct {
	Note     care.ID  `json:"note"`
	Diseases []string `json:"diseases,omitempty"` // each a name, or a name with its subtype; blank ones are skipped
	Dismiss  bool     `json:"dismiss,omitzero"`   // it is no case, for the reason in Remark
	Details
}

// earlierForm reports whether the input comes from a form without the choice of diseases. It confirms the suggestions,
// and cannot state a subtype or 病人属于.
func (in *ReportInput) earlierForm() bool { return len(in.Diseases) == 0 }

func (in *ReportInput) trim() error {
	for _, f := range []struct {
		name string
		text *string
	}{
		{"workplace", &in.Workplace}, {"guardian", &in.Guardian}, {"phone", &in.Phone},
		{"address", &in.Address}, {"remark", &in.Remark},
	} {
		if *f.text = strings.TrimSpace(*f.text); len([]rune(*f.text)) > maxText {
			return protocol.Refuse("text-long", "这一项最多写 200 个字").OnField(f.name)
		}
	}
	return nil
}

// choice is what the input reports, in the table's order.
func (in *ReportInput) choice(p *report) (chosen []disease, subtypes []string, _ error) {
	if in.earlierForm() || in.Certainty == notACase {
		dismissesLeftover := p.leftover && in.Certainty == notACase
		if len(p.diseases) == 0 && !dismissesLeftover {
			return nil, nil, noCardNeeded()
		}
		return p.diseases, p.card.Subtypes, nil
	}
	var names []string
	for _, choice := range in.Diseases {
		if choice == "" {
			continue
		}
		d, known := diseases().chosen(choice)
		needsSubtype := len(d.subtypes) > 0 && in.Certainty != suspected && in.Certainty != carrier
		switch {
		case !known:
			return nil, nil, noDisease()
		case slices.Contains(names, d.name):
			return nil, nil, protocol.Refuse("disease-twice", "同一种疾病只选一次").OnField("diseases")
		case choice != d.name:
			subtypes = append(subtypes, choice)
		case needsSubtype:
			return nil, nil, protocol.Refuse("subtype-missing", "这种病要报分型，请选择带括号的一项").OnField("diseases")
		}
		names = append(names, d.name)
	}
	if len(names) == 0 {
		return nil, nil, noDisease()
	}
	sorting.Sort(subtypes)
	return diseases().named(names), subtypes, nil
}

func noDisease() error {
	return protocol.Refuse("disease-missing", "请选择疾病名称").OnField("diseases")
}

func noReason() error {
	return protocol.Refuse("reason-missing", "请在备注里写明原因").OnField("remark")
}

func noCardNeeded() error {
	return protocol.Refuse("not-notifiable", "诊断已更正或病历已作废，不用再填报告卡")
}

// checkRemark asks for a reason where a suggestion is dismissed, and for a name where the list has none.
func (in *ReportInput) checkRemark(p *report, chosen []disease) error {
	leftOut := func(d disease) bool { return !slices.Contains(namesOf(chosen), d.name) }
	switch {
	case in.Remark != "":
	case in.Certainty == notACase:
		return noReason()
	case slices.ContainsFunc(p.suggested, leftOut):
		return protocol.Refuse("reason-missing", "诊断提示的传染病没有选上，请在备注里写明原因").OnField("remark")
	case slices.ContainsFunc(chosen, func(d disease) bool { return d.unnamed }):
		return protocol.Refuse("description-missing", "请在备注里写明病名或主要表现；聚集性疫情写地点和人数").OnField("remark")
	}
	return nil
}

func (in *ReportInput) checkDetails(p *report, who *care.Person) error {
	onset, undated := normal.Day(in.Onset)
	in.Onset = onset
	residenceLeftOut := in.earlierForm() && in.Residence == ""
	switch {
	case !slices.Contains(certainties, in.Certainty):
		return protocol.Refuse("certainty-missing", "请选择病例分类").OnField("certainty")
	case undated != nil || onset > p.diagnosed.In(care.Zone).Format(time.DateOnly):
		return protocol.Refuse("onset-wrong", "请写发病日期，不能晚于诊断日期").OnField("onset")
	case !slices.Contains(care.Occupations, in.Occupation):
		return protocol.Refuse("occupation-missing", "请选择人群分类").OnField("occupation")
	case in.Workplace == "" && slices.Contains(needWorkplace, in.Occupation):
		return protocol.Refuse("workplace-missing", "请写学校、幼儿园或工作单位").OnField("workplace")
	case in.Guardian == "" && who.NeedsParentNamed(p.diagnosed):
		return protocol.Refuse("guardian-missing", "14 岁及以下的患儿请写家长姓名").OnField("guardian")
	case in.Phone == "":
		return protocol.Refuse("phone-missing", "请写联系电话；没有请写“无”").OnField("phone")
	case !residenceLeftOut && !slices.Contains(residences, in.Residence):
		return protocol.Refuse("residence-missing", "请按现住址选择病人属于哪里").OnField("residence")
	case in.Address == "":
		return protocol.Refuse("address-missing", "请写现住址").OnField("address")
	}
	return nil
}

func complete(d *care.Deed, in ReportInput) error {
	p, err := find(d, d.Actor, in.Note)
	if err != nil {
		return err
	}
	if !p.mayComplete(d.Actor) {
		return noCardNeeded()
	}
	if confirmed := p.confirmedBesideSuggestion(); in.Dismiss && len(confirmed) > 0 {
		return dismissSuggestion(d, &p, confirmed, in)
	}
	if in.Dismiss || in.Certainty == notACase {
		in.Details = Details{Certainty: notACase, Remark: in.Remark}
	}
	if err := in.trim(); err != nil {
		return err
	}
	chosen, subtypes, err := in.choice(&p)
	if err != nil {
		return err
	}
	who, err := care.ReadOrNone(d, care.ResidentKind, p.person)
	if err != nil {
		return err
	}
	if in.Certainty != notACase {
		if err := in.checkDetails(&p, &who); err != nil {
			return err
		}
	}
	if err := in.checkRemark(&p, chosen); err != nil {
		return err
	}
	card := Card{
		Person:    p.person,
		Diseases:  namesOf(chosen),
		Diagnosed: p.diagnosed,
		Details:   in.Details,
		By:        d.Actor.ID,
		Site:      p.site,
		At:        d.Now(),
		Subtypes:  subtypes,
		Chosen:    true,
		Suggested: namesOf(p.suggested),
		Rest:      p.card.Rest,
	}
	if p.completed() && card.saysTheSameAs(&p.card) { // so that the township is asked for no amendment
		card.At = p.card.At
	}
	return care.Put(d, CardKind, p.id, &card)
}

// dismissSuggestion keeps the card's confirmed diseases and its details.
func dismissSuggestion(d *care.Deed, p *report, confirmed []string, in ReportInput) error {
	card := p.card
	reason := strings.TrimSpace(in.Remark)
	if reason == "" || reason == card.Remark { // the form starts with the card's remark
		return noReason()
	}
	if !strings.Contains(reason, card.Remark) {
		in.Remark = card.Remark + "；" + reason
	}
	if err := in.trim(); err != nil {
		return err
	}
	card.Diseases, card.Suggested, card.Chosen = confirmed, namesOf(p.suggested), true
	card.Remark, card.By, card.At = in.Remark, d.Actor.ID, d.Now()
	_, err := care.Write(d, CardKind, protocol.Draft{Ref: CardKind.Ref(p.id), Subject: p.person}, &card)
	return err
}

func (c *Card) saysTheSameAs(other *Card) bool {
	sameDiseases := slices.Equal(c.Diseases, other.Diseases) && slices.Equal(c.Subtypes, other.Subtypes)
	return sameDiseases && c.Details == other.Details
}
