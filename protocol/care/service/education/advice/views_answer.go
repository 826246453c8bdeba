package advice

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/education/advice/knowledge"
	"xiangyi/protocol/triage"
)

// answerPage is a question with its answer, and the form for the next one.
type answerPage struct {
	Inquiry
	ID       care.ID // empty: anonymous, nothing was stored
	Asker    care.ID // empty: the form asks anonymously
	Field    screen.Field
	Examples []string
	Services []screen.Button

	Shown     *shownArticle
	Changed   bool             // the article was revised or withdrawn since
	Instead   []knowledge.Note // what the article in Unfit says for children or in pregnancy
	Today     *screening.Guidance
	Prompt    *screening.Prompt // for an anonymous question, in place of the answer
	Signs     *screen.Button    // to the danger screen, if the answer came without it
	Errand    *screen.Button
	Warning   *knowledge.Warning
	Links     []*knowledge.Article // first aid in an emergency
	Offers    []*knowledge.Question
	Answers   string         // to the danger screen of an anonymous question, which a choice must carry along
	Medicines medicineAnswer // leads the answer

	OtherPatient care.ID // the screening, if the patient is not the asker

	Escalated bool
	Doctor    string
	OfferAI   bool
	AI        Generation

	soleOffer bool // the answer is not in the stored inquiry
}

// Frame implements web.Framed.
func (p answerPage) Frame(c *screen.Chrome) { p.Prompt.Frame(c) }

// Asking holds the answer back until the danger questions are answered.
func (p answerPage) Asking() bool { return p.Today != nil && p.Today.Confirm != "" }

// hidesEmergency reports a complaint that can be one particular emergency, such as a newborn's cough. Home care is wrong for it.
func (p answerPage) hidesEmergency() bool {
	const unspecific = "RF15"
	if p.Today == nil {
		return false
	}
	return len(p.Today.Questions) > 0 || p.Today.Suspected != "" && p.Today.Suspected != unspecific
}

// Choosing reports a page on which the resident picks a listed question.
func (p answerPage) Choosing() bool {
	return p.Shown == nil && p.Reply == "" && !p.AnswersDose() && len(p.Offers) > 0
}

// AnswersDose reports a page whose answer is the situation on the dose card that the question states.
func (p answerPage) AnswersDose() bool {
	return p.Shown == nil && p.Reply == "" && p.Medicines.statesDose()
}

// DoctorFirst puts the offer of a doctor before the choices and the answer.
func (p answerPage) DoctorFirst() bool {
	urgent := p.Distress || p.Today != nil || p.Warning != nil || p.Medicines.Serious()
	return urgent || p.Shown == nil && !p.Choosing() && !p.AnswersDose()
}

// questionForm asks in the resident's name if they consented, and anonymously otherwise. No errand covers advice, so
// only a guardian asks in another person's name.
func questionForm(l *care.Look) (p answerPage, err error) {
	p.Field = screen.Field{Name: "q", Label: "您想问什么？", Type: "textarea"}
	if l.Actor.Role != care.Resident {
		return p, nil
	}
	decides, err := l.Decides()
	if err != nil || !decides {
		return p, err
	}
	consented, err := l.MayShow(care.Self(l.Actor), care.ConsentHealth)
	if consented {
		p.Asker, p.Field.Name = care.Self(l.Actor), "text"
	}
	return p, err
}

func (s *service) startPage(l *care.Look) (answerPage, error) {
	lib, err := s.cache.load(l)
	if err != nil {
		return answerPage{}, err
	}
	lib.index() // here, so that advice.ask does not build it inside a write transaction
	p, err := questionForm(l)
	p.Examples = []string{"感冒了怎么办", "血压高要注意什么", "晚上睡不着", "孩子发烧怎么办"}
	return p, err
}

// Search is the input of advice.search, an anonymous question. The host seals q in addresses.
type Search struct {
	Q string `json:"q"`
}

type screenedSearch struct {
	Search
	Answers string `json:"answers,omitempty"` // see screening.AnonymousComplaint
	Chosen  string `json:"chosen,omitempty"`
	Signs   bool   `json:"signs,omitzero"` // the asker opened the danger screen
}

func (s *service) searchView(l *care.Look, in screenedSearch) (answerPage, error) {
	text := clip(strings.TrimSpace(in.Q), maxText)
	if text == "" {
		return s.startPage(l)
	}
	said, urgency, wrongAnswer := screening.AnonymousComplaint{Text: text, Answers: in.Answers}.Assess()
	p := answerPage{Inquiry: Inquiry{Text: text, Flag: urgency.Flag, Chosen: in.Chosen}, Answers: in.Answers}
	p.Field = screen.Field{Name: "q", Label: "您想问什么？", Type: "textarea"}
	lib, err := s.cache.load(l)
	if err == nil && p.Flag == "" {
		err = cmp.Or(wrongAnswer, care.NeedItem(l, Item), needText("q", text, maxQuestion))
	}
	if err != nil {
		return p, err
	}
	lib.answer(&p.Inquiry, nil, Inquiry{})
	if slices.Contains(public, l.Actor.Role) {
		if said.Screen = in.Signs || in.Answers != "" || !p.answersFirst(urgency); !said.Screen {
			p.Signs = signsButton(screen.Button{Action: screen.SeekPath, Fields: []screen.Hidden{
				{Name: "_health", Value: "1"}, {Name: "q", Value: text}, {Name: "signs", Value: "true"},
			}})
		}
		p.Prompt = said.AnonymousPrompt(said.Open(urgency), urgency)
	}
	if p.Today, err = screening.AnonymousGuidance(l, said, urgency); err != nil {
		return p, err
	}
	err = s.fill(l, lib, &p, said)
	return p, err
}

func signsButton(b screen.Button) *screen.Button {
	b.Label, b.Icon = "看看有没有危险情况", "triangle-alert"
	return &b
}

func (s *service) answerView(l *care.Look, in OneInquiry) (p answerPage, err error) {
	if p, err = questionForm(l); err != nil {
		return p, err
	}
	if p.Inquiry, err = in.read(l, l.Actor); err != nil {
		return p, err
	}
	l.Saw(p.Person, 1)
	p.ID, p.Field.Label = in.Inquiry, "还想问什么？"
	if p.Today, err = screening.GuidanceFor(l, InquiryKind.Ref(p.ID)); err != nil {
		return p, err
	}
	lib, err := s.cache.load(l)
	if err != nil {
		return p, err
	}
	found, err := p.screening(l, p.ID)
	if err != nil {
		return p, err
	}
	if found.Value.Question != "" && found.Value.Unscreened() && found.Value.By == l.Actor.ID {
		p.Signs = signsButton(screen.Button{Href: screening.ConfirmPath(found.Ref.ID)})
	}
	if err := s.fill(l, lib, &p, found.Value.Complaint); err != nil {
		return p, err
	}
	if p.Escalated, err = care.Exists(l, care.TaskKind.Ref(taskID(p.ID))); err == nil && p.By != "" {
		p.Doctor, err = staffName(l, p.By)
	}
	if err == nil && !p.soleOffer && p.rephrasable(lib) {
		err = p.fillAI(l)
	}
	if err != nil {
		return p, err
	}
	err = p.markOtherPatient(l)
	return p, err
}

func (p *answerPage) fillAI(r protocol.Reader) error {
	settings, err := care.ReadOrNone(r, SettingsKind, settingsID)
	if err != nil {
		return err
	}
	if p.AI, err = care.ReadOrNone(r, GenerationKind, p.ID); p.AI.expired(r.Now()) {
		p.AI.State = stateFailed
	}
	p.OfferAI = settings.Answers && p.AI.State == ""
	return err
}

// fill shows the article as it stands now: advice that was corrected or withdrawn is not repeated.
func (s *service) fill(l *care.Look, lib *library, p *answerPage, said screening.Complaint) (err error) {
	group := lib.answerFor(&p.Inquiry, said)
	if p.Flag == "" {
		p.Offers = lib.offers(&p.Inquiry, group)
		if p.Medicines, err = s.checkMedicines(l, &p.Inquiry, said); err != nil {
			return err
		}
		p.Offers = slices.DeleteFunc(p.Offers, func(q *knowledge.Question) bool { return p.Medicines.overrules(q.Article) })
	}
	if len(p.Offers) == 1 && p.Article == "" && !p.Medicines.statesDose() {
		lib.answerBySoleOffer(p, group)
	}
	if a := lib.byID[p.Article]; a.visible() {
		p.Shown = lib.showFor(*a, &p.Inquiry)
		p.Offers = slices.DeleteFunc(p.Offers, func(offer *knowledge.Question) bool { return offer.Text() == p.Shown.Question })
	}
	if a := lib.byID[p.Unfit]; a.visible() {
		p.Instead = p.groupNotes(&a.Article)
	}
	if p.Warning = p.warning(lib); p.Warning != nil || p.hidesEmergency() {
		p.Shown.dropSelfCare(p.Warning)
	}
	p.Changed = p.Article != "" && (p.Shown == nil || p.Shown.Version != p.Version)
	if p.Shown != nil && (p.Medicines.overrules(&p.Shown.Article) || p.Medicines.answersBetter() && p.Chosen == "") {
		p.Shown = nil
	}
	for _, id := range p.Related {
		if a := lib.byID[id]; a.visible() && p.Flag != "" {
			p.Links = append(p.Links, &a.Article)
		}
	}
	if !slices.Contains(public, l.Actor.Role) {
		return nil
	}
	if p.Today == nil {
		if p.Errand, err = screening.ErrandButton(l, triage.Default().ErrandOf(p.Text)); err != nil {
			return err
		}
	}
	for _, other := range l.Roster() {
		if other.Name != "consult" && other.Name != "triage" {
			continue
		}
		if open, err := care.ItemOpen(l, other.Name); err != nil {
			return err
		} else if open {
			p.Services = append(p.Services, screen.Button{Label: other.Title, Href: "/" + other.Name, Icon: "stethoscope"})
		}
	}
	return nil
}

// answerBySoleOffer spares a list of one. The offer is the answer if the question names its article's subject.
// Otherwise there is no answer.
func (lib *library) answerBySoleOffer(p *answerPage, group triage.Group) {
	offer := p.Offers[0]
	if p.Offers = nil; !lib.index().Names(p.aboutPatient(), offer.Article) {
		return
	}
	p.Chosen, p.soleOffer = offer.Text(), true
	lib.search(&p.Inquiry, group)
}

type paging struct {
	Page int `json:"page"`
}

const inquiriesListed = 60

func mineView(l *care.Look, in paging) (screen.Pick, error) {
	me := care.Self(l.Actor)
	out := screen.Pick{Label: "我问过的", Path: "/advice/mine", Page: in.Page, None: screen.Empty{Title: "还没有问过"}}
	if err := l.NeedConsent(me, care.ConsentHealth); err != nil {
		return out, err
	}
	all, err := care.All(l, InquiryKind, InquiriesByPerson.For(me).NewestFirst())
	if err != nil {
		return out, err
	}
	others, err := screening.AboutOthers(l, me)
	if err != nil {
		return out, err
	}
	for _, f := range all {
		tile := screen.Tile{Label: clip(f.Value.Text, 16), Note: day(f.Value.At), Href: "/advice/answer/" + string(f.Ref.ID)}
		switch replied := f.Value.Reply != ""; {
		case others[f.Ref] && replied:
			tile.Note = "替别人问的，医生已回复"
		case others[f.Ref]:
			tile.Note = "替别人问的"
		case replied:
			tile.Note = "医生已回复"
		}
		out.All = append(out.All, tile)
	}
	l.Saw(me, len(all))
	return out, nil
}

type profilePage struct {
	Person care.ID
	Off    bool
	Traits screen.Choices
}

func (s *service) profileView(l *care.Look, _ struct{}) (profilePage, error) {
	p := profilePage{Person: care.Self(l.Actor), Traits: screen.Choices{
		Name: "traits", Legend: "哪些符合您的情况？", Hint: "在这里改，不会改动您的病历", Many: true,
	}}
	if err := l.NeedConsent(p.Person, care.ConsentHealth); err != nil {
		return p, err
	}
	l.Saw(p.Person, 1)
	profile, err := readProfile(l, p.Person)
	if p.Off = profile.Off; p.Off || err != nil {
		return p, err
	}
	recorded, err := s.recorded(l, p.Person)
	active := profile.traits(recorded)
	for _, t := range knowledge.Traits() {
		o := screen.Option{Value: t.Code, Label: t.Label, Note: recorded[t.Code], Checked: slices.Contains(active, t.Code)}
		if o.Checked && o.Note == "" {
			o.Note = "您自己选的"
		}
		p.Traits.Options = append(p.Traits.Options, o)
	}
	return p, err
}
