package notifiable

import (
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/normal"
	"xiangyi/protocol/seal"
)

// Kinds of the service. The ID of both is the note's. They are apart because a station writes one and the township the
// other, possibly while the uplink is cut.
const (
	KindCard   protocol.Kind = "disease-card"
	KindFiling protocol.Kind = "disease-filing"
)

// Details are what a doctor adds to the facts of the record.
type Details struct {
	Onset      string `json:"onset,omitempty" form:"day"`
	Certainty  string `json:"certainty,omitempty"`  // 病例分类
	Occupation string `json:"occupation,omitempty"` // 人群分类
	Workplace  string `json:"workplace,omitempty"`  // or school
	Guardian   string `json:"guardian,omitempty"`
	Phone      string `json:"phone,omitempty"`
	Address    string `json:"address,omitempty"`
	Remark     string `json:"remark,omitempty"`
}

// Card is a completed 传染病报告卡. Until a doctor saves one, the page derives it from the note.
type Card struct {
	Person    care.ID   `json:"person"`
	Diseases  []string  `json:"diseases"`
	Diagnosed time.Time `json:"diagnosed"`
	Details
	By   care.ID       `json:"by"`
	Site protocol.Site `json:"site"` // of the visit
	At   time.Time     `json:"at"`
	Rest protocol.Rest `json:",unknown"`
}

// Filing is a township doctor's word that they dealt with a card in the national reporting system.
type Filing struct {
	Person   care.ID       `json:"person"`
	Diseases []string      `json:"diseases,omitempty"` // as the note stood; empty: the report was deleted
	Card     time.Time     `json:"card,omitzero"`      // the At of the card that was filed
	Outcome  string        `json:"outcome"`
	Number   string        `json:"number,omitempty"` // that the national system gave
	Remark   string        `json:"remark,omitempty"`
	By       care.ID       `json:"by"`
	At       time.Time     `json:"at"`
	Rest     protocol.Rest `json:",unknown"`
}

const (
	notACase    = "不属于报告病例"
	reported    = "reported"
	notRequired = "not-required"
	childYears  = 14 // up to which the card names a parent
	maxText     = 200
)

var (
	certainties = []string{"疑似病例", "临床诊断病例", "确诊病例", "病原携带者", notACase}
	occupations = []string{
		"幼托儿童", "散居儿童", "学生", "教师", "保育员及保姆", "餐饮食品业", "商业服务", "医务人员", "工人", "民工", "农民", "牧民",
		"渔（船）民", "干部职员", "离退人员", "家务及待业", "其他", "不详",
	}
	// needWorkplace are the groups in which an outbreak is traced through the institution.
	needWorkplace = []string{"幼托儿童", "学生", "教师", "保育员及保姆", "医务人员"}
	outcomes      = []care.Coded{{Code: reported, Label: "已在直报系统报出或订正"}, {Code: notRequired, Label: "不需报告，或已删除报告"}}
)

// report is all that is known of one note.
type report struct {
	id        care.ID
	person    care.ID
	site      protocol.Site
	doctor    care.ID
	diagnosed time.Time
	diseases  []disease // of the note as it stands, without those that an earlier card covers
	card      Card
	filing    Filing
	withdrawn bool           // the note
	protected *protocol.Head // see protectedPart
	filers    []care.ID      // known in the county only
	opened    bool           // by the filer who asks
}

// diagnosisOf reads a note's diseases. A withdrawn note has no diagnosis, but keeps its code.
func diagnosisOf(r protocol.Reader, id care.ID) (v care.Visit, changed time.Time, found []disease, err error) {
	if gone, err := care.Retracted(r, care.VisitRef(id)); gone || err != nil {
		return v, changed, nil, err
	}
	v, rec, err := care.Read[care.Visit](r, care.VisitRef(id))
	if errors.Is(err, protocol.ErrNotFound) {
		return v, changed, nil, nil
	}
	if err != nil || v.Diagnosis == "" {
		return v, changed, nil, err
	}
	return v, rec.Head().HLC.Time(), diseases().diagnosed(v.Diagnosis, v.Code), nil
}

func load(r protocol.Reader, id care.ID) (p report, changed time.Time, err error) {
	v, changed, found, err := diagnosisOf(r, id)
	if err != nil {
		return p, changed, err
	}
	p = report{id: id, person: v.Person, site: v.Site, doctor: v.By, diagnosed: v.At, diseases: found}
	if p.card, err = care.ReadOrNone[Card](r, protocol.Ref{Kind: KindCard, ID: id}); err != nil {
		return p, changed, err
	}
	if p.filing, err = care.ReadOrNone[Filing](r, protocol.Ref{Kind: KindFiling, ID: id}); err != nil {
		return p, changed, err
	}
	if p.withdrawn = v.Person == ""; p.withdrawn {
		p.person, p.site, p.doctor, p.diagnosed = p.card.Person, p.card.Site, p.card.By, p.card.Diagnosed
	}
	if len(found) == 0 && p.card.At.IsZero() {
		return p, changed, nil
	}
	if err := p.dropRepeats(care.Unmasked(r)); err != nil {
		return p, changed, err
	}
	if p.protected, err = protectedPart(care.Unmasked(r), id); err != nil {
		return p, changed, err
	}
	if r.Site() == protocol.County {
		p.filers, err = filersFor(r, p.site)
	}
	return p, changed, err
}

// dropRepeats leaves out a disease for which an earlier visit of the same episode has a card.
func (p *report) dropRepeats(r protocol.Reader) error {
	earlier, err := care.All[Card](r, protocol.Query{Kind: KindCard, Index: "person", Match: []string{string(p.person)}})
	if err != nil && !errors.Is(err, protocol.ErrNoIndex) {
		return err
	}
	for _, f := range earlier {
		if !f.Value.Diagnosed.Before(p.diagnosed) || f.Value.Certainty == notACase {
			continue
		}
		_, _, still, err := diagnosisOf(r, f.Ref.ID)
		if err != nil {
			return err
		}
		p.diseases = slices.DeleteFunc(p.diseases, func(d disease) bool {
			over := d.episodeDays > 0 && p.diagnosed.After(f.Value.Diagnosed.AddDate(0, 0, d.episodeDays))
			covered := slices.Contains(f.Value.Diseases, d.name) && slices.Contains(namesOf(still), d.name)
			return covered && !over && !slices.Contains(p.card.Diseases, d.name)
		})
	}
	return nil
}

func namesOf(all []disease) (out []string) {
	for _, d := range all {
		out = append(out, d.name)
	}
	return out
}

// deadline is the shortest of its diseases.
func (p *report) deadline() time.Duration {
	shortest := 24 * time.Hour
	for _, d := range p.diseases {
		shortest = min(shortest, d.deadline)
	}
	return shortest
}

func (p *report) urgent() bool { return p.deadline() < 24*time.Hour }

func (p *report) completed() bool {
	return len(p.diseases) > 0 && slices.Equal(p.card.Diseases, namesOf(p.diseases))
}

// filed reports whether the township has dealt with the note and the card as they stand.
func (p *report) filed() bool {
	return !p.filing.At.IsZero() && slices.Equal(p.filing.Diseases, namesOf(p.diseases)) && p.filing.Card.Equal(p.card.At)
}

// amends reports whether something was reported that no longer holds.
func (p *report) amends() bool { return p.filing.Outcome == reported && !p.filed() }

func (p *report) awaitsTownship() bool { return p.amends() || len(p.diseases) > 0 && !p.filed() }
func (p *report) awaitsDoctor() bool   { return len(p.diseases) > 0 && !p.completed() && !p.filed() }

// CardInput is the input of notifiable.complete.
type CardInput struct {
	Note care.ID `json:"note"`
	Details
}

func (in *CardInput) check(p *report, age int) error {
	for _, f := range []struct {
		name string
		text *string
	}{{"workplace", &in.Workplace}, {"guardian", &in.Guardian}, {"phone", &in.Phone}, {"address", &in.Address}, {"remark", &in.Remark}} {
		if *f.text = strings.TrimSpace(*f.text); len([]rune(*f.text)) > maxText {
			return protocol.Refuse("text-long", "这一项最多写 200 个字").OnField(f.name)
		}
	}
	onset, undated := normal.Day(in.Onset)
	in.Onset = onset
	switch {
	case !slices.Contains(certainties, in.Certainty):
		return protocol.Refuse("certainty-missing", "请选择病例分类").OnField("certainty")
	case in.Certainty == notACase && in.Remark == "":
		return protocol.Refuse("reason-missing", "请在备注里写明原因").OnField("remark")
	case in.Certainty == notACase:
		in.Details = Details{Certainty: in.Certainty, Remark: in.Remark}
	case undated != nil || onset > p.diagnosed.In(care.Zone).Format(time.DateOnly):
		return protocol.Refuse("onset-wrong", "请写发病日期，不能晚于诊断日期").OnField("onset")
	case !slices.Contains(occupations, in.Occupation):
		return protocol.Refuse("occupation-missing", "请选择人群分类").OnField("occupation")
	case in.Workplace == "" && slices.Contains(needWorkplace, in.Occupation):
		return protocol.Refuse("workplace-missing", "请写学校、幼儿园或工作单位").OnField("workplace")
	case in.Guardian == "" && age >= 0 && age <= childYears:
		return protocol.Refuse("guardian-missing", "14 岁及以下的患儿请写家长姓名").OnField("guardian")
	case in.Phone == "":
		return protocol.Refuse("phone-missing", "请写联系电话；没有请写“无”").OnField("phone")
	case in.Address == "":
		return protocol.Refuse("address-missing", "请写现住址").OnField("address")
	}
	return nil
}

func complete(d *care.Deed, in CardInput) error {
	p, err := find(d, d.Actor, in.Note)
	if err != nil {
		return err
	}
	if len(p.diseases) == 0 {
		return protocol.Refuse("not-notifiable", "诊断已更正或病历已作废，不用再填报告卡")
	}
	who, err := care.ReadOrNone[care.Person](d, care.ResidentRef(p.person))
	if err != nil {
		return err
	}
	if err := in.check(&p, who.Age(p.diagnosed)); err != nil {
		return err
	}
	if !p.completed() || p.card.Details != in.Details { // saving the same again asks for no amendment
		p.card.At = d.Now()
	}
	p.card = Card{
		Person: p.person, Diseases: namesOf(p.diseases), Diagnosed: p.diagnosed, Details: in.Details,
		By: d.Actor.ID, Site: p.site, At: p.card.At, Rest: p.card.Rest,
	}
	_, err = care.Write(d, protocol.Draft{Ref: protocol.Ref{Kind: KindCard, ID: p.id}, Subject: p.person}, &p.card)
	return err
}

// FilingInput is the input of notifiable.file.
type FilingInput struct {
	Note    care.ID `json:"note"`
	Outcome string  `json:"outcome"`
	Number  string  `json:"number,omitempty"`
	Why     string  `json:"why,omitempty"`
	Seen    string  `json:"seen,omitempty"` // the version that the page showed
}

// version changes with what the township has to enter: the diseases and the card. It names no disease.
func (p *report) version() string {
	return seal.Sum([]byte(p.id), []byte(strings.Join(namesOf(p.diseases), " ")), []byte(p.card.At.UTC().Format(time.RFC3339Nano))).String()
}

func file(d *care.Deed, in FilingInput) error {
	p, err := find(d, d.Actor, in.Note)
	if err != nil {
		return err
	}
	f := Filing{
		Person: p.person, Diseases: namesOf(p.diseases), Card: p.card.At, Outcome: in.Outcome,
		Number: strings.TrimSpace(in.Number), Remark: strings.TrimSpace(in.Why), By: d.Actor.ID, At: d.Now(), Rest: p.filing.Rest,
	}
	switch {
	case !p.awaitsTownship():
		return protocol.Refuse("filed", "这张报告卡已经处理过").Offer(listPath)
	case in.Seen != "" && in.Seen != p.version():
		return protocol.Refuse("changed", "诊断或报告卡刚有改动，请核对直报系统里的内容后再登记").Offer(cardPath + string(p.id))
	case care.CodedLabel(outcomes, f.Outcome) == "":
		return protocol.Refuse("outcome-missing", "请选择处理结果").OnField("outcome")
	case len([]rune(f.Number)) > maxText:
		return protocol.Refuse("text-long", "这一项最多写 200 个字").OnField("number")
	case len([]rune(f.Remark)) > maxText:
		return protocol.Refuse("text-long", "这一项最多写 200 个字").OnField("why")
	case f.Outcome == notRequired && f.Remark == "":
		return protocol.Refuse("reason-missing", "请写明不需报告的原因").OnField("why")
	case f.Outcome == reported && len(p.diseases) > 0 && (!p.completed() || p.card.Certainty == notACase):
		return protocol.Refuse("card-incomplete", "请先填好并保存报告卡")
	case f.Outcome == reported && f.Number == "":
		return protocol.Refuse("number-missing", "请写直报系统给的卡片编号").OnField("number")
	}
	_, err = care.Write(d, protocol.Draft{Ref: protocol.Ref{Kind: KindFiling, ID: p.id}, Subject: p.person}, &f)
	return err
}
