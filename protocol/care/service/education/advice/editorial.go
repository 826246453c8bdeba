package advice

import (
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/education/advice/knowledge"
)

// States of a draft.
const (
	draftEditing = "editing"
	draftReview  = "review"
	draftClosed  = "closed" // published or discarded
)

// Draft is the next version of an article. It stays in the county. ID: the article's.
type Draft struct {
	Article knowledge.Article `json:"article"`
	State   string            `json:"state"`
	Edits   int               `json:"edits"`
	Author  care.ID           `json:"author"`           // who last changed the content
	Reason  string            `json:"reason,omitempty"` // why a reviewer returned it
	At      time.Time         `json:"at"`
	Rest    protocol.Rest     `json:",unknown"`
}

var (
	DraftKind = care.Declare[Draft](KindDraft, protocol.ClassInternal, protocol.RetainClinical,
		care.Kind{Edits: care.EditedWhole, Decider: care.Supervisor})
	DraftsByState = DraftKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "at"})
)

// Open reports whether it is being edited or reviewed.
func (d Draft) Open() bool { return d.State == draftEditing || d.State == draftReview }

// workspace is an article with its draft.
type workspace struct {
	Current Published
	Draft   Draft
}

// Serial grows with every step and is 0 for an unused ID. Forms carry it, so that nobody overwrites or approves
// text that they have not seen.
func (w workspace) Serial() int {
	if w.Current.Article.ID == "" {
		return w.Draft.Edits
	}
	return 1 + w.Current.Version + w.Draft.Edits
}

// Latest is the content that an editor continues from.
func (w workspace) Latest() *knowledge.Article {
	if w.Draft.Open() || w.Current.Article.ID == "" {
		return &w.Draft.Article
	}
	return &w.Current.Article
}

func readWorkspace(r protocol.Reader, id string) (w workspace, err error) {
	if w.Current, err = current(r, id); err == nil {
		w.Draft, err = care.ReadOrNone(r, DraftKind, care.ID(id))
	}
	return w, err
}

func workspaceAt(r protocol.Reader, id string, serial int) (workspace, error) {
	w, err := readWorkspace(r, id)
	switch {
	case err != nil || w.Serial() == serial:
		return w, err
	case serial == 0:
		return w, protocol.Refuse("id-taken", "这个编号已经有文章在用").OnField("id")
	}
	return w, protocol.Refuse("stale", "这篇文章刚被别人改过，请先看最新的内容")
}

func (w *workspace) writeDraft(d *care.Deed, state string) error {
	w.Draft.State, w.Draft.At = state, d.Now()
	w.Draft.Edits++
	return care.Put(d, DraftKind, care.ID(w.Draft.Article.ID), &w.Draft)
}

func (w *workspace) edit(d *care.Deed, a knowledge.Article, state string) error {
	if !w.Draft.Open() || w.Draft.Article != a {
		w.Draft.Author = d.Actor.ID
	}
	w.Draft.Article, w.Draft.Reason = a, ""
	return w.writeDraft(d, state)
}

// publish writes Current as the next version.
func (w *workspace) publish(d *care.Deed) error {
	edition, err := care.ReadOrNone(d, EditionKind, editionID)
	if err != nil {
		return err
	}
	p := &w.Current
	if builtin := starter(p.Article.ID); p.Version == 0 && !builtin.visible() {
		if edition.Articles++; edition.Articles > maxArticles {
			return protocol.Refuse("library-full", "知识库最多收 %d 篇本县文章，请改写不用的旧文章", maxArticles)
		}
	}
	edition.Versions++
	p.Version++
	p.By, p.At = d.Actor.ID, d.Now()
	if p.Name, err = staffName(d, p.By); err != nil {
		return err
	}
	if err := putEverywhere(d, ArticleKind, care.ID(p.Article.ID), p); err != nil {
		return err
	}
	return putEverywhere(d, EditionKind, editionID, &edition)
}

func staffName(r protocol.Reader, id care.ID) (string, error) {
	staff, err := care.ReadOrNone(r, care.StaffKind, id)
	return cmp.Or(staff.Name, string(id)), err
}

// Save is the input of advice.save.
type Save struct {
	knowledge.Article
	Serial int  `json:"serial"`
	Review bool `json:"review,omitzero"` // submit it
}

func save(d *care.Deed, in Save) error {
	if r := in.Normalize(); r != nil {
		return r
	}
	w, err := workspaceAt(d, in.ID, in.Serial)
	if err != nil {
		return err
	}
	if in.Review {
		return w.edit(d, in.Article, draftReview)
	}
	return w.edit(d, in.Article, draftEditing)
}

// Step is the input of advice.review, advice.withdraw and advice.discard.
type Step struct {
	ID      string `json:"id"`
	Serial  int    `json:"serial"`
	Approve bool   `json:"approve,omitzero"`
	Reason  string `json:"reason,omitempty"`
}

func noDraft() error { return protocol.Refuse("no-draft", "没有等待处理的草稿") }

// review decides on a submitted draft. Without a draft it confirms the article as it stands.
func review(d *care.Deed, in Step) error {
	w, err := workspaceAt(d, in.ID, in.Serial)
	switch {
	case err != nil:
		return err
	case w.ownWork(d.Actor.ID):
		return protocol.Refuse("own-work", "自己写的文章要请另一位医生或药师审核")
	case !w.Draft.Open() && w.Current.visible() && in.Approve:
		return w.publish(d)
	case w.Draft.State != draftReview:
		return noDraft()
	case !in.Approve:
		if err := needText("reason", in.Reason, maxQuestion); err != nil {
			return err
		}
		w.Draft.Reason = in.Reason
		return w.writeDraft(d, draftEditing)
	}
	w.Current.Article, w.Current.Author, w.Current.Withdrawn = w.Draft.Article, w.Draft.Author, ""
	if err := w.publish(d); err != nil {
		return err
	}
	return w.writeDraft(d, draftClosed)
}

func (w *workspace) ownWork(who care.ID) bool {
	if w.Draft.Open() {
		return w.Draft.Author == who
	}
	return w.Current.Author == who
}

// withdraw needs no second person: wrong advice must stop at once.
func withdraw(d *care.Deed, in Step) error {
	w, err := workspaceAt(d, in.ID, in.Serial)
	if err := cmp.Or(err, needText("reason", in.Reason, maxQuestion)); err != nil {
		return err
	}
	if !w.Current.visible() {
		return noArticle()
	}
	w.Current.Withdrawn = in.Reason
	return w.publish(d)
}

func discard(d *care.Deed, in Step) error {
	w, err := workspaceAt(d, in.ID, in.Serial)
	if err != nil || !w.Draft.Open() {
		return cmp.Or(err, noDraft())
	}
	return w.writeDraft(d, draftClosed)
}
