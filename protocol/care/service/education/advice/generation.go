package advice

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/education/advice/internal/medication"
	"xiangyi/protocol/care/service/education/advice/knowledge"
	"xiangyi/protocol/clinical"
)

// Actions of the county's language model connector.
const (
	ConfigureAction protocol.ActionName = "advice.configure"
	CompleteAction  protocol.ActionName = "advice.complete"
)

// Partner names the model's operator in the register of data recipients.
const Partner care.ID = "language-model"

const (
	partnerTitle     = "语言模型服务"
	dailyGenerations = 20
	generationWindow = 10 * time.Minute // after which nobody is waiting, and nothing is sent
	aiLabel          = "【AI 生成】"
)

// States of a generation.
const (
	statePending  = "pending"
	stateReady    = "ready"
	stateFailed   = "failed"
	stateAccepted = "accepted"
	stateRejected = "rejected"
)

// Settings tells every site what the county's model is used for. The zero value is off.
type Settings struct {
	Model       string        `json:"model,omitempty"`
	Answers     bool          `json:"answers,omitzero"`
	Suggestions bool          `json:"suggestions,omitzero"`
	Rest        protocol.Rest `json:",unknown"`
}

var SettingsKind = care.Declare[Settings](KindSettings, protocol.ClassPublic, protocol.RetainClinical,
	care.Kind{Edits: care.EditedWhole, Decider: care.Supervisor})

const settingsID care.ID = "county"

// Current reports whether these are the settings on record.
func (s Settings) Current(r protocol.Reader) (bool, error) {
	old, err := care.ReadOrNone(r, SettingsKind, settingsID)
	return old.Model == s.Model && old.Answers == s.Answers && old.Suggestions == s.Suggestions, err
}

func configure(d *care.Deed, in Settings) error {
	return putEverywhere(d, SettingsKind, settingsID, &in)
}

// Generation is a request to the model, and its result. ID: that of the inquiry that it rephrases, or minted.
type Generation struct {
	Person   care.ID       `json:"person"`
	Doctor   care.ID       `json:"doctor,omitempty"` // who asked for a suggestion; empty: a rephrased answer
	Question string        `json:"question"`         // as sent
	Material string        `json:"material"`         // the retrieved text, as sent
	Flag     string        `json:"flag,omitempty"`
	At       time.Time     `json:"at"`
	State    string        `json:"state"`
	Sent     time.Time     `json:"sent,omitzero"`
	Text     string        `json:"text,omitempty"` // begins with the visible label, so that every copy has it
	AIGC     string        `json:"aigc,omitempty"` // the metadata label, JSON
	By       care.ID       `json:"by,omitempty"`   // who accepted or rejected a suggestion
	Rest     protocol.Rest `json:",unknown"`
}

var (
	GenerationKind = care.Declare[Generation](KindGeneration, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Edits: care.EditedWhole, Decider: care.Doctor})
	GenerationsByPerson = GenerationKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
	GenerationsByState  = GenerationKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "at"})
	AllGenerations      = GenerationKind.Index(protocol.Index{Name: "all", Time: "at"})
)

func (g *Generation) enabled(s Settings) bool {
	return g.Doctor == "" && s.Answers || g.Doctor != "" && s.Suggestions
}

func (g *Generation) expired(now time.Time) bool {
	return g.State == statePending && now.Sub(g.At) > generationWindow
}

func noModel() error {
	return protocol.Refuse("no-model", "这里不能使用 AI，请看原文或问医生")
}

func protectedText(text string) bool { return len(clinical.ProtectedTerms(text, false)) > 0 }

func (g *Generation) request(d *care.Deed, id care.ID) error {
	settings, err := care.ReadOrNone(d, SettingsKind, settingsID)
	if err != nil || !g.enabled(settings) {
		return cmp.Or(err, noModel())
	}
	if protectedText(g.Question) {
		return protocol.Refuse("protected", "内容涉及特别保护的疾病，不能发给 AI").OnField("text")
	}
	person, err := care.ReadOrNone(d, care.ResidentKind, g.Person)
	if err := cmp.Or(err, needQuota(d, GenerationsByPerson, g.Person, dailyGenerations)); err != nil {
		return err
	}
	g.Question, g.At, g.State = redact(g.Question, person), d.Now(), statePending
	return care.Put(d, GenerationKind, id, g)
}

// rephrasable keeps the model away from emergencies, distress, named medicines and questions without a current article.
func (q *Inquiry) rephrasable(lib *library) bool {
	p := lib.byID[q.Article]
	if !p.visible() {
		return false
	}
	_, instead := p.Article.For(q.Traits) // the model would repeat what is withheld
	return q.Flag == "" && !q.Distress && instead == nil && p.Version == q.Version && !protectedText(q.Text) &&
		q.warning(lib) == nil && len(medication.Named(q.aboutPatient())) == 0
}

func (s *service) rephrase(d *care.Deed, in OneInquiry) error {
	q, err := in.read(d, d.Actor)
	if err != nil {
		return err
	}
	lib, err := s.cache.load(d)
	if err != nil {
		return err
	}
	if _, err := lib.refit(d, &q, in.Inquiry); err != nil {
		return err
	}
	if !q.rephrasable(lib) {
		return noModel()
	}
	if asked, err := care.Exists(d, GenerationKind.Ref(in.Inquiry)); asked || err != nil {
		return err
	}
	g := Generation{Person: q.Person, Question: q.Text, Material: material(&lib.byID[q.Article].Article)}
	g.Material += lib.showFor(*lib.byID[q.Article], &q).Answer
	return g.request(d, in.Inquiry)
}

// Suggest is the input of advice.suggest (F7.1.2).
type Suggest struct {
	care.AboutPerson
	Text string `json:"text"`
}

func (s *service) suggest(d *care.Deed, in Suggest) error {
	if err := needText("text", in.Text, maxText); err != nil {
		return err
	}
	urgency, err := screening.Assess(d, in.Person, &screening.Complaint{Text: in.Text})
	if err != nil {
		return err
	}
	lib, err := s.cache.load(d)
	if err != nil {
		return err
	}
	g := Generation{Person: in.Person, Doctor: d.Actor.ID, Question: in.Text, Flag: cmp.Or(urgency.Flag, screening.RedFlag(in.Text))}
	recorded, err := s.recorded(d, in.Person)
	if err != nil {
		return err
	}
	group, err := chartedGroup(d, in.Person, union(recorded.codes(), knowledge.ReadCues(in.Text).Traits))
	if err != nil {
		return err
	}
	query := knowledge.Query{Text: in.Text, Traits: union(knowledge.ReadCues(in.Text).Traits, groupTraits[group]), Group: group}
	for _, offer := range lib.index().Offers(query, 2) {
		if text := material(offer.Article); g.Material != text {
			g.Material += text
		}
	}
	return g.request(d, d.NewID())
}

// Completion is the input of CompleteAction. Without text the request failed.
type Completion struct {
	Generation care.ID `json:"generation"`
	Sent       bool    `json:"sent,omitzero"`
	Text       string  `json:"text,omitempty"`
}

func complete(d *care.Deed, in Completion) error {
	g, err := care.ReadOrNone(d, GenerationKind, in.Generation)
	if err != nil || g.State == "" {
		return cmp.Or(err, noInquiry())
	}
	if g.State != statePending {
		return nil
	}
	settings, err := care.ReadOrNone(d, SettingsKind, settingsID)
	if err != nil {
		return err
	}
	if g.State = stateFailed; in.Sent {
		g.Sent = d.Now()
	}
	if text := strings.TrimSpace(in.Text); g.acceptable(text) {
		g.State, g.Text, g.AIGC = stateReady, aiLabel+text, metadataLabel(settings.Model, string(in.Generation))
	}
	return care.Put(d, GenerationKind, in.Generation, &g)
}

// metadataLabel is the implicit label of GB 45438-2025. Label 1 means "generated".
func metadataLabel(producer, id string) string {
	return fmt.Sprintf(`{"AIGC":{"Label":"1","ContentProducer":%q,"ProduceID":%q}}`, producer, id)
}

// Decision is the input of advice.decide. Accepting writes no note, diagnosis or prescription.
type Decision struct {
	Generation care.ID `json:"generation"`
	Accept     bool    `json:"accept"`
}

func decide(d *care.Deed, in Decision) error {
	g, err := care.ReadOrNone(d, GenerationKind, in.Generation)
	if err != nil || g.Doctor != d.Actor.ID || g.State != stateReady {
		return cmp.Or[error](err, protocol.Refuse("no-suggestion", "没有等您处理的 AI 建议"))
	}
	if g.State, g.By = stateRejected, d.Actor.ID; in.Accept {
		g.State = stateAccepted
	}
	return care.Put(d, GenerationKind, in.Generation, &g)
}

func recipients(r protocol.Reader) ([]care.Partner, error) {
	if s, err := care.ReadOrNone(r, SettingsKind, settingsID); !s.Answers && !s.Suggestions {
		return nil, err
	}
	return []care.Partner{{Name: Partner, Title: partnerTitle}}, nil
}

func disclosures(r protocol.Reader, from, to time.Time) (out []care.Share, err error) {
	q := AllGenerations.Since(from).Before(to).NewestFirst()
	all, err := care.All(r, GenerationKind, q)
	for _, f := range all {
		if g := f.Value; !g.Sent.IsZero() {
			out = append(out, care.Share{
				At: g.Sent, To: partnerTitle, What: "健康咨询", Person: g.Person, By: g.Doctor, Purpose: care.ForCare,
			})
		}
	}
	return out, err
}
