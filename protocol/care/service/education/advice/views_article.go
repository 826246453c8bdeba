package advice

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/education/advice/internal/medication"
	"xiangyi/protocol/care/service/education/advice/knowledge"
)

// shownArticle is an article split into its lists.
type shownArticle struct {
	Published
	Steps, Warnings, Sources []string
	Notes, Cautions          []knowledge.Note
	Question, Answer         string // the listed question that was asked or chosen
	Personal                 bool   // Notes are a selection

	Lead         []knowledge.Note // come before the answer, or replace it
	Folded       []knowledge.Note // general cautions that do not bear on the answer
	Prohibitions []string         // what remains of home care beside a warning
	Unreviewed   bool             // some of the text is a starter's
	Inferred     bool             // a note's trait was read from the question's words, and may not hold
}

func show(p Published) *shownArticle {
	a := &p.Article
	return &shownArticle{
		Published: p, Notes: a.TraitNotes(), Unreviewed: p.Version == 0,
		Steps: knowledge.Lines(a.Steps), Warnings: knowledge.Lines(a.Warnings), Sources: knowledge.Lines(a.Sources),
	}
}

// FirstAid articles are never folded or reordered.
func (s *shownArticle) FirstAid() bool { return s.Article.Category == knowledge.FirstAid }

// AskedSteps labels a step that was written as the answer to one listed question with that question: alone, it may
// only say "no" or "most people do not".
func (s *shownArticle) AskedSteps() (out []knowledge.Note) {
	listed, texts := s.Article.Listed(), knowledge.Lines(s.Article.Summary+"\n"+s.Article.Steps)
	for _, step := range s.Steps {
		answers := func(q *knowledge.Question) bool {
			rest, leads := strings.CutPrefix(q.Answer, step)
			return leads && !slices.ContainsFunc(texts, func(other string) bool { return strings.Contains(rest, other) })
		}
		note := knowledge.Note{Text: step}
		if i := slices.IndexFunc(listed, answers); i >= 0 {
			note.Label = listed[i].Text()
		}
		out = append(out, note)
	}
	return out
}

var restrictedTraits = []string{knowledge.Child, knowledge.Teen, knowledge.Pregnant, knowledge.Breastfeeding}

// showFor arranges an article as the answer to one of its questions. If the article withholds anything from the patient,
// only the sentences of the answer that remain in its text are shown, and their note leads in place of the others.
func (lib *library) showFor(p Published, q *Inquiry) *shownArticle {
	listed := p.Article.Listed()[0] // if the article no longer lists the question
	for _, l := range lib.listed(q) {
		if l.Article.ID == p.Article.ID {
			listed = l
			break
		}
	}
	whole := p.Article
	var instead []knowledge.Note
	p.Article, instead = whole.For(q.Traits)
	s := show(p)
	s.Personal = true
	s.Notes, s.Cautions = whole.NotesFor(q.Traits)
	for _, n := range instead {
		if !slices.Contains(whole.TraitNotes(), n) {
			s.Notes, s.Unreviewed = append(s.Notes, n), true
		}
	}
	inferred := knowledge.ReadCues(q.aboutPatient()).Traits
	s.Inferred = slices.ContainsFunc(slices.Concat(s.Notes, s.Cautions), func(n knowledge.Note) bool {
		return slices.Contains(inferred, knowledge.TraitOf(n.Label).Code)
	})
	s.Question, s.Answer, s.Unreviewed = listed.Text(), listed.Answer, s.Unreviewed || listed.Borrowed
	if len(instead) > 0 {
		s.Answer = p.Article.Remaining(listed.Answer)
	}
	// An adult's advice on medicines does not hold for a child or a mother, so their note on medicines comes first too.
	leads := func(n knowledge.Note) bool {
		replaces := s.Answer != listed.Answer && slices.Contains(instead, n)
		return replaces || isRestricted(n) && medication.Mentioned(n.Text) && medication.Mentioned(q.Text+listed.Answer)
	}
	for _, n := range slices.Concat(s.Notes, s.Cautions) {
		if leads(n) {
			s.Lead = append(s.Lead, n)
		}
	}
	s.Notes, s.Cautions = slices.DeleteFunc(s.Notes, leads), slices.DeleteFunc(s.Cautions, leads)
	if !s.FirstAid() {
		s.foldCautions()
		s.Steps = slices.DeleteFunc(s.Steps, func(step string) bool { return strings.Contains(s.Answer, step) })
	}
	if strings.Contains(s.Answer, s.Article.Summary) {
		s.Article.Summary = ""
	}
	return s
}

// foldCautions leaves visible the general cautions for a child or a mother, and those on medicines if the answer speaks
// of one.
func (s *shownArticle) foldCautions() {
	var visible []knowledge.Note
	for _, n := range s.Cautions {
		bothOnMedicines := medication.Mentioned(n.Text) && medication.Mentioned(s.Answer)
		if isRestricted(n) || bothOnMedicines {
			visible = append(visible, n)
		} else {
			s.Folded = append(s.Folded, n)
		}
	}
	s.Cautions = visible
}

func isRestricted(n knowledge.Note) bool {
	return slices.Contains(restrictedTraits, knowledge.TraitOf(n.Label).Code)
}

func day(t time.Time) string { return t.In(care.Zone).Format(time.DateOnly) }

// Day is the date of its review.
func (p Published) Day() string { return day(p.At) }

type oneArticle struct {
	ID string `json:"id"`
}

type articlePage struct{ Shown *shownArticle }

func articleView(l *care.Look, in oneArticle) (articlePage, error) {
	p, err := current(l, in.ID)
	if err != nil || !p.visible() {
		return articlePage{}, cmp.Or(err, noArticle())
	}
	return articlePage{show(p)}, nil
}

func topicsView(_ *care.Look, in paging) (screen.Pick, error) {
	icons := []string{"thermometer", "heart-pulse", "pill", "triangle-alert", "syringe", "users", "hand-heart", "weight"}
	out := screen.Pick{Label: "按分类看", Path: "/advice/topics", Page: in.Page}
	for i, name := range knowledge.Categories {
		out.All = append(out.All, screen.Tile{Label: name, Icon: icons[i], Href: fmt.Sprint("/advice/topic/", i+1)})
	}
	return out, nil
}

type topicInput struct {
	Topic int `json:"topic"` // from 1
	Page  int `json:"page"`
}

type topicPage struct {
	in       topicInput
	articles []*knowledge.Article
}

// PageTitle is the category.
func (p topicPage) PageTitle() string { return knowledge.Categories[p.in.Topic-1] }

// Tiles is one page of titles.
func (p topicPage) Tiles(size int, english bool) screen.Tiles {
	pick := screen.Pick{Path: fmt.Sprint("/advice/topic/", p.in.Topic), Page: p.in.Page}
	for _, a := range p.articles {
		pick.All = append(pick.All, screen.Tile{Label: a.TitleIn(english), Href: "/advice/article/" + a.ID})
	}
	return pick.Shown(size)
}

func (s *service) topicView(l *care.Look, in topicInput) (topicPage, error) {
	p := topicPage{in: in}
	lib, err := s.cache.load(l)
	if err != nil || in.Topic < 1 || in.Topic > len(knowledge.Categories) {
		return p, cmp.Or(err, noArticle())
	}
	for _, a := range lib.visible {
		if a.Category == p.PageTitle() {
			p.articles = append(p.articles, a)
		}
	}
	return p, nil
}
