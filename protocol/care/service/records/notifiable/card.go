package notifiable

import (
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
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
	Residence  string `json:"residence,omitempty"` // 病人属于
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

	Subtypes []string `json:"subtypes,omitempty"` // each with its disease: 乙型肝炎（急性）
	// Chosen says that a doctor chose the Diseases, knowing what the note Suggested. Without it they were
	// copied from a word list.
	Chosen    bool     `json:"chosen,omitzero"`
	Suggested []string `json:"suggested,omitempty"`

	Rest protocol.Rest `json:",unknown"`
}

var (
	CardKind = care.Declare[Card](KindCard, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Decider: care.CountyDoctor})
	CardsByPerson = CardKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "diagnosed"})
	AllCards      = CardKind.Index(protocol.Index{Name: "all", Time: "diagnosed"})
)

// standing lists the card's diseases that still hold for a note which now suggests these. One that the doctor took
// from a suggestion goes when the diagnosis is corrected; one that they added goes only with the note.
func (c *Card) standing(note *chart.Note, suggested []disease) (out []string) {
	if note.Diagnosis == "" {
		return nil
	}
	fromEarlierWords := !c.Chosen && note.Changed.Before(c.At)
	for _, name := range c.Diseases {
		if !c.wasSuggested(name) || fromEarlierWords || slices.Contains(namesOf(suggested), name) {
			out = append(out, name)
		}
	}
	return out
}

// wasSuggested is false for a disease that the doctor added to the card.
func (c *Card) wasSuggested(name string) bool { return !c.Chosen || slices.Contains(c.Suggested, name) }

// choiceOf is a disease with its subtype, if the card has one.
func (c *Card) choiceOf(d *disease) string {
	for _, subtype := range d.subtypes {
		if choice := d.withSubtype(subtype); slices.Contains(c.Subtypes, choice) {
			return choice
		}
	}
	return d.name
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

var FilingKind = care.Declare[Filing](KindFiling, protocol.ClassHealth, protocol.RetainClinical,
	care.Kind{Subject: "person", Decider: care.CountyDoctor})

const (
	notACase    = "不属于报告病例"
	suspected   = "疑似病例"
	carrier     = "病原携带者"
	inCounty    = "本县区"
	reported    = "reported"
	notRequired = "not-required"
	maxText     = 200
)

var (
	certainties = []string{suspected, "临床诊断病例", "确诊病例", carrier}
	residences  = []string{inCounty, "本市其他县区", "本省其他地市", "外省", "港澳台", "外籍"}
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
	note      chart.Note
	suggested []disease // by the note as it stands, without those that an earlier card covers
	diseases  []disease // to report: the card's that still hold, and the suggestions that nobody has answered
	card      Card
	filing    Filing
	withdrawn bool           // the note
	protected *protocol.Head // see protectedPart
	filers    []care.ID      // known in the county only
	opened    bool           // by the filer who asks
	leftover  bool           // nothing is suggested, but a task is open: another word list opened it
}

// diagnosisOf reads the diseases that a note suggests. A withdrawn note has no diagnosis, but keeps its code.
func diagnosisOf(r protocol.Reader, id care.ID) (v chart.Note, changed time.Time, found []disease, err error) {
	if gone, err := care.Retracted(r, chart.VisitNoteKind.Ref(id)); gone || err != nil {
		return v, changed, nil, err
	}
	v, rec, err := care.Read(r, chart.VisitNoteKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return v, changed, nil, nil
	}
	if err != nil || v.Diagnosis == "" {
		return v, changed, nil, err
	}
	return v, care.DateOf(rec.Head()), diseases().diagnosed(v.Diagnosis, v.Code), nil
}

func load(r protocol.Reader, id care.ID) (p report, changed time.Time, err error) {
	v, changed, found, err := diagnosisOf(r, id)
	if err != nil {
		return p, changed, err
	}
	p = report{id: id, person: v.Person, site: v.Site, doctor: v.By, diagnosed: v.At, note: v, suggested: slices.Clone(found)}
	if p.card, err = care.ReadOrNone(r, CardKind, id); err != nil {
		return p, changed, err
	}
	if p.filing, err = care.ReadOrNone(r, FilingKind, id); err != nil {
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
	names := p.card.standing(&v, found)
	for _, d := range p.suggested {
		if !slices.Contains(p.card.Suggested, d.name) {
			names = append(names, d.name)
		}
	}
	p.diseases = diseases().named(names)
	err = p.readAccess(r)
	return p, changed, err
}

// readAccess finds what protects the report, and who files it.
func (p *report) readAccess(r protocol.Reader) (err error) {
	if p.protected, err = protectedPart(care.Unmasked(r), p.id); err != nil {
		return err
	}
	if r.Site() == protocol.County {
		p.filers, err = filersFor(r, p.site)
	}
	return err
}

// dropRepeats leaves out a suggestion for which an earlier visit of the same episode has a card.
func (p *report) dropRepeats(r protocol.Reader) error {
	earlier, err := care.All(r, CardKind, CardsByPerson.For(p.person))
	if err != nil && !errors.Is(err, protocol.ErrNoIndex) {
		return err
	}
	for _, f := range earlier {
		if !f.Value.Diagnosed.Before(p.diagnosed) || f.Value.Certainty == notACase {
			continue
		}
		note, _, suggested, err := diagnosisOf(r, f.Ref.ID)
		if err != nil {
			return err
		}
		standing := f.Value.standing(&note, suggested)
		p.suggested = slices.DeleteFunc(p.suggested, func(d disease) bool {
			over := d.episodeDays > 0 && p.diagnosed.After(f.Value.Diagnosed.AddDate(0, 0, d.episodeDays))
			covered := slices.Contains(standing, d.name)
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

// confirmedBesideSuggestion lists what the saved card reports, if a corrected diagnosis suggests a further disease.
func (p *report) confirmedBesideSuggestion() []string {
	if p.card.Certainty == notACase {
		return nil
	}
	confirmed := slices.DeleteFunc(namesOf(p.diseases), func(name string) bool {
		return !slices.Contains(p.card.Diseases, name)
	})
	if len(confirmed) == len(p.diseases) {
		return nil
	}
	return confirmed
}

// filed reports whether the township has dealt with the note and the card as they stand.
func (p *report) filed() bool {
	return !p.filing.At.IsZero() && slices.Equal(p.filing.Diseases, namesOf(p.diseases)) && p.filing.Card.Equal(p.card.At)
}

// amends reports whether something was reported that no longer holds.
func (p *report) amends() bool { return p.filing.Outcome == reported && !p.filed() }

// dismissed reports whether the treating doctor ruled the case out. For a two-hour disease, and for a card without
// Chosen, the township confirms that.
func (p *report) dismissed() bool {
	ruledOut := p.completed() && p.card.Certainty == notACase
	return ruledOut && p.card.Chosen && p.card.By == p.doctor && !p.urgent()
}

func (p *report) awaitsTownship() bool {
	return p.amends() || p.leftover || len(p.diseases) > 0 && !p.filed() && !p.dismissed()
}

func (p *report) awaitsDoctor() bool { return len(p.diseases) > 0 && !p.completed() && !p.filed() }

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
	return care.Put(d, FilingKind, p.id, &f)
}
