package advice

import (
	"cmp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/education/advice/knowledge"
	"xiangyi/protocol/triage"
)

const (
	maxQuestion    = 500  // characters
	maxText        = 2000 // of a reply, findings or generated text
	dailyQuestions = 60
	maxOffers      = 3
	followUpWindow = 30 * time.Minute
)

// Inquiry is a question and what it was answered from. Only the resident's choice among the offers, a doctor's
// reply or a confirmed emergency changes it.
type Inquiry struct {
	Person   care.ID       `json:"person"`
	Text     string        `json:"text"`
	Earlier  string        `json:"earlier,omitempty"`  // the question that it follows
	ForGroup triage.Group  `json:"forGroup,omitempty"` // who was ill in that question, if this one refers to it
	Charted  triage.Group  `json:"charted,omitempty"`  // the group of Person, by their chart
	At       time.Time     `json:"at"`
	Flag     string        `json:"flag,omitempty"` // red flag; there is then no article
	Distress bool          `json:"distress,omitzero"`
	Chosen   string        `json:"chosen,omitempty"` // the listed question that the resident meant
	Article  string        `json:"article,omitempty"`
	Version  int           `json:"version,omitzero"`
	Unfit    string        `json:"unfit,omitempty"`   // the article that would answer, were it written for the patient
	Related  []string      `json:"related,omitempty"` // first aid for Flag
	Traits   []string      `json:"traits,omitempty"`
	Reply    string        `json:"reply,omitempty"`
	By       care.ID       `json:"by,omitempty"`
	Answered time.Time     `json:"answered,omitzero"` // when Reply was written
	Rest     protocol.Rest `json:",unknown"`
}

var (
	InquiryKind = care.Declare[Inquiry](KindInquiry, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Edits: care.EditedWhole, Decider: care.Doctor})
	InquiriesByPerson = InquiryKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

func needText(field, text string, limit int) error {
	if strings.TrimSpace(text) == "" {
		return protocol.Refuse("no-text", "这一项必须填写").OnField(field)
	}
	if utf8.RuneCountInString(text) > limit {
		return protocol.Refuse("too-long", "这一项最多 %d 个字", limit).OnField(field)
	}
	return nil
}

func clip(text string, limit int) string {
	if runes := []rune(text); len(runes) > limit {
		return string(runes[:limit]) + "…"
	}
	return text
}

// answer fills in what the question, with its Flag already set, is answered from.
func (lib *library) answer(q *Inquiry, profile []string, previous Inquiry) {
	cues := knowledge.ReadCues(q.Text)
	if cues.Other {
		profile = nil
	} else if before := knowledge.ReadCues(previous.Earlier + "。" + previous.Text); cues.FollowUp {
		if before.Other {
			profile = nil
		}
		profile = union(profile, before.Traits)
	}
	q.Distress, q.Traits = cues.Distress, union(profile, cues.Traits)
	lib.search(q, q.patientGroup(screening.Complaint{}))
}

// search finds the article that answers the question, or the one that the resident chose, and is written for the group.
func (lib *library) search(q *Inquiry, group triage.Group) {
	q.Article, q.Version, q.Unfit, q.Related = "", 0, "", nil
	q.Traits = union(q.Traits, groupTraits[group])
	if q.Flag != "" {
		for _, offer := range lib.offers(q, group) {
			if a := offer.Article; a.Category == knowledge.FirstAid && !slices.Contains(q.Related, a.ID) {
				q.Related = append(q.Related, a.ID)
			}
		}
		return
	}
	listed := lib.listed(q)
	if at := slices.IndexFunc(listed, func(l *knowledge.Question) bool { return l.Article.Fits(group) }); at >= 0 {
		q.Article = listed[at].Article.ID
		q.Version = lib.byID[q.Article].Version
	} else if len(listed) > 0 {
		q.Unfit = listed[0].Article.ID
	}
}

// listed are the listed questions that the inquiry equals, or else that clearly answer it. A follow-up has none:
// 那能喝酒吗 depends on what came before.
func (lib *library) listed(q *Inquiry) []*knowledge.Question {
	if q.Chosen == "" && q.continued() != "" {
		return nil
	}
	equal := lib.index().Lookup(cmp.Or(q.Chosen, q.Text), q.Traits)
	if len(equal) > 0 || q.Chosen != "" || knowledge.ReadCues(q.Text).Beyond {
		return equal
	}
	return lib.index().Matches(knowledge.Query{Text: q.Text, Traits: q.Traits})
}

// answersFirst reports whether the answer comes before the danger screen. A text that seems to tell of a complaint
// is a general question only if a listed one accounts for all its words.
func (q *Inquiry) answersFirst(r triage.Result) bool {
	if r.Urgency.Rank() >= triage.Urgent.Rank() {
		return false
	}
	return !r.Present || r.MayBeGeneral && q.Article != "" && !q.Distress
}

// offers are the listed questions that the resident may mean. There are none where general advice may be wrong. If no
// article is written for the group, those with a note for it are offered, which is then all that a choice shows.
func (lib *library) offers(q *Inquiry, group triage.Group) []*knowledge.Question {
	if q.Flag == "" && knowledge.ReadCues(q.aboutPatient()).Beyond {
		return nil
	}
	query := knowledge.Query{Text: q.Text, Earlier: q.continued(), Traits: q.Traits, Group: group}
	offers := lib.index().Offers(query, maxOffers)
	if len(offers) > 0 || q.Flag != "" || q.Unfit != "" {
		return offers
	}
	query.Group = ""
	return slices.DeleteFunc(lib.index().Offers(query, 1), func(offer *knowledge.Question) bool {
		return len(q.groupNotes(offer.Article)) == 0
	})
}

// groupNotes are what an article says for the patient as a child or in pregnancy.
func (q *Inquiry) groupNotes(a *knowledge.Article) []knowledge.Note {
	own, _ := a.NotesFor(slices.DeleteFunc(slices.Clone(q.Traits), func(t string) bool { return !isGroupTrait(t) }))
	return own
}

// Choice is the input of advice.choose.
type Choice struct {
	OneInquiry
	Chosen string `json:"chosen"`
}

func (s *service) choose(d *care.Deed, in Choice) error {
	q, err := in.read(d, d.Actor)
	if err != nil {
		return err
	}
	lib, err := s.cache.load(d)
	if err != nil {
		return err
	}
	said, err := q.screened(d, in.Inquiry)
	if err != nil {
		return err
	}
	q.Chosen = in.Chosen
	seen := q // the stored traits stay the asker's, whoever is ill
	lib.search(&seen, lib.answerFor(&seen, said))
	if cmp.Or(seen.Article, seen.Unfit) == "" || q.Text == care.Withheld {
		return protocol.Refuse("choice-unknown", "没有这个选项，请重新选择").Offer("/advice/answer/" + string(in.Inquiry))
	}
	q.Article, q.Version, q.Unfit = seen.Article, seen.Version, seen.Unfit
	return care.Put(d, InquiryKind, in.Inquiry, &q)
}

// Ask is the input of advice.ask.
type Ask struct {
	care.AboutPerson
	Text     string  `json:"text"`
	Previous care.ID `json:"previous,omitempty"`
}

func (s *service) ask(d *care.Deed, in Ask) error {
	previous, err := in.previous(d)
	if err != nil {
		return err
	}
	profile, err := readProfile(d, in.Person)
	if err != nil {
		return err
	}
	recorded, err := s.recorded(d, in.Person)
	if err != nil {
		return err
	}
	q := Inquiry{Person: in.Person, Text: clip(strings.TrimSpace(in.Text), maxText), Earlier: previous.Text, At: d.Now()}
	said, urgency, err := q.assess(d, profile.Added)
	if err != nil {
		return err
	}
	if q.Flag = urgency.Flag; q.Flag == "" { // no limit refuses an emergency
		err = cmp.Or(needText("text", q.Text, maxQuestion), care.NeedItem(d, Item),
			needQuota(d, InquiriesByPerson, in.Person, dailyQuestions))
	}
	if err != nil {
		return err
	}
	if q.Charted, err = chartedGroup(d, in.Person, profile.corrected(recorded)); err != nil {
		return err
	}
	lib, err := s.cache.load(d)
	if err != nil {
		return err
	}
	if cues := knowledge.ReadCues(q.Text); previous.Person != "" && cues.FollowUp && !cues.Other {
		if q.ForGroup, err = lib.refit(d, &previous, in.Previous); err != nil {
			return err
		}
	}
	traits := profile.traits(recorded)
	if recorded[knowledge.Teen] != "" { // age counts whatever the profile says
		traits = append(traits, knowledge.Teen)
	}
	lib.answer(&q, traits, previous)
	id := d.NewID()
	if err := care.Put(d, InquiryKind, id, &q); err != nil {
		return err
	}
	screen := screening.Screen
	if q.answersFirst(urgency) {
		screen = screening.Offer
	}
	if err := screen(d, q.Person, said, urgency, InquiryKind.Ref(id), "/advice/answer/"+string(id)); err != nil {
		return err
	}
	if q.Flag == "" {
		return nil
	}
	return q.openTask(d, id)
}

// previous is the inquiry that this one follows, or the zero value.
func (in Ask) previous(r protocol.Reader) (Inquiry, error) {
	if in.Previous == "" {
		return Inquiry{}, nil
	}
	q, err := care.ReadOrNone(r, InquiryKind, in.Previous)
	if err != nil {
		return Inquiry{}, err
	}
	theirs, err := care.SamePerson(r, q.Person, in.Person)
	if !theirs || r.Now().Sub(q.At) > followUpWindow {
		return Inquiry{}, err
	}
	return q, err
}

func needQuota(r protocol.Reader, byPerson protocol.Query, person care.ID, daily int) error {
	n, err := care.Tally(r, byPerson.For(person).Since(r.Now().Add(-24*time.Hour)).NewestFirst())
	if n >= daily {
		return protocol.Refuse("too-many", "24 小时内最多 %d 次，请明天再试，或直接问医生", daily)
	}
	return err
}
