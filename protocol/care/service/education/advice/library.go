package advice

import (
	"errors"
	"slices"
	"sync"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/education/advice/knowledge"
)

const (
	maxArticles = 2000 // of the county's own; bounds a station's memory
	reviewYears = 2    // after which an article is due for another review
)

// Published is the current version of an article; the record's history holds the earlier ones. It replaces the starter
// article of the same ID, which is version 0 and is not stored.
type Published struct {
	Article   knowledge.Article `json:"article"`
	Version   int               `json:"version"`
	Author    care.ID           `json:"author,omitempty"`
	By        care.ID           `json:"by"`   // who approved or withdrew it
	Name      string            `json:"name"` // theirs, for the citation
	At        time.Time         `json:"at"`
	Withdrawn string            `json:"withdrawn,omitempty"` // the reason
	Rest      protocol.Rest     `json:",unknown"`
}

// Content is approved as a whole, so none of it merges by field.
var (
	ArticleKind = care.Declare[Published](KindArticle, protocol.ClassPublic, protocol.RetainClinical,
		care.Kind{Edits: care.EditedWhole, Decider: care.Supervisor})
	AllArticles = ArticleKind.Index(protocol.Index{Name: "all", Time: "at"})
)

func (p *Published) visible() bool { return p != nil && p.Article.ID != "" && p.Withdrawn == "" }

// AIGC is the metadata label of model-written starter text that no editor has changed, or "".
func (p Published) AIGC() string {
	if p.Author != "" {
		return ""
	}
	return metadataLabel("xiangyi", p.Article.ID)
}

// Edition changes with every publication, so that one read tells whether the index is current.
type Edition struct {
	Versions int           `json:"versions"` // sum over all articles
	Articles int           `json:"articles"`
	Rest     protocol.Rest `json:",unknown"`
}

var EditionKind = care.Declare[Edition](KindEdition, protocol.ClassPublic, protocol.RetainClinical,
	care.Kind{Edits: care.EditedWhole, Decider: care.Supervisor})

const editionID care.ID = "county"

func starter(id string) Published {
	for _, a := range knowledge.Starters() {
		if a.ID == id {
			return Published{Article: a}
		}
	}
	return Published{}
}

func noArticle() error {
	return protocol.Refuse("no-article", "没有这篇文章，或者已经撤下").Offer("/")
}

// current reads an article. One that was never published is the zero value.
func current(r protocol.Reader, id string) (Published, error) {
	if !knowledge.ValidID(id) {
		return Published{}, noArticle()
	}
	p, _, err := care.Read(r, ArticleKind, care.ID(id))
	if errors.Is(err, protocol.ErrNotFound) {
		return starter(id), nil
	}
	return p, err
}

// library is an immutable snapshot of the knowledge base.
type library struct {
	all     []*Published
	byID    map[string]*Published
	visible []*knowledge.Article
	index   func() *knowledge.Index // built on first use
}

type libraryCache struct {
	mu      sync.Mutex
	edition protocol.Rev
	library *library
}

// load gives the library for one request, whose steps ask the index the same question several times.
func (c *libraryCache) load(r protocol.Reader) (*library, error) {
	shared, err := c.shared(r)
	if err != nil {
		return nil, err
	}
	own := *shared
	own.index = sync.OnceValue(func() *knowledge.Index { return shared.index().Remembering() })
	return &own, nil
}

func (c *libraryCache) shared(r protocol.Reader) (*library, error) {
	var rev protocol.Rev
	edition, rec, err := care.Read(r, EditionKind, editionID)
	if err == nil {
		rev = rec.Head().Rev
	} else if !errors.Is(err, protocol.ErrNotFound) {
		return nil, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.library != nil && c.edition == rev {
		return c.library, nil
	}
	lib, versions, err := readLibrary(r)
	// A station in the middle of a snapshot can hold the edition before its articles.
	if err == nil && versions == edition.Versions {
		c.edition, c.library = rev, lib
	}
	return lib, err
}

func readLibrary(r protocol.Reader) (lib *library, versions int, err error) {
	stored, err := care.All(r, ArticleKind, AllArticles)
	if err != nil {
		return nil, 0, err
	}
	if len(stored) == 0 {
		return starterLibrary(), 0, nil
	}
	for _, f := range stored {
		versions += f.Value.Version
	}
	return newLibrary(stored), versions, nil
}

// starterLibrary is shared by every service in the process, because an index takes half a second to build.
var starterLibrary = sync.OnceValue(func() *library { return newLibrary(nil) })

// newLibrary lays the stored articles over the starters.
func newLibrary(stored []care.Found[Published]) *library {
	lib := &library{byID: map[string]*Published{}}
	add := func(p Published) {
		if old := lib.byID[p.Article.ID]; old != nil {
			*old = p
		} else {
			lib.byID[p.Article.ID], lib.all = &p, append(lib.all, &p)
		}
	}
	for _, a := range knowledge.Starters() {
		add(Published{Article: a})
	}
	for _, f := range stored {
		add(f.Value)
	}
	for _, p := range lib.all {
		if p.visible() {
			lib.visible = append(lib.visible, &p.Article)
		}
	}
	lib.index = sync.OnceValue(func() *knowledge.Index { return knowledge.NewIndex(lib.visible) })
	return lib
}

// history lists an article's versions, the newest first.
func history(r protocol.Reader, id string) (out []Published, err error) {
	if p := starter(id); p.visible() {
		out = append(out, p)
	}
	heads, err := r.History(ArticleKind.Ref(care.ID(id)))
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return nil, err
	}
	for _, h := range heads {
		var p Published
		if err := h.Decode(&p); err != nil {
			return nil, err
		}
		out = append(out, p)
	}
	slices.Reverse(out)
	return out, nil
}

// CountReviewed counts the articles that are not withdrawn. A starter article is stored only once it is reviewed.
func CountReviewed(r protocol.Reader) (n int, _ error) {
	found, err := care.All(r, ArticleKind, AllArticles)
	for i := range found {
		if found[i].Value.Withdrawn == "" {
			n++
		}
	}
	return n, err
}
