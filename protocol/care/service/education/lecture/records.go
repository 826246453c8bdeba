package lecture

import (
	"errors"
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// A lecture's draft, published version and captions share one ID.
const (
	kindLecture    protocol.Kind = "lecture"
	kindCaptions   protocol.Kind = "lecture-captions"
	kindDraft      protocol.Kind = "lecture-draft"
	KindScore      protocol.Kind = "lecture-score"
	kindPost       protocol.Kind = "lecture-post"
	kindComment    protocol.Kind = "lecture-comment"
	kindPreference protocol.Kind = "lecture-preference"
)

// States of drafts, lectures, posts and comments.
const (
	editing   = "editing"
	pending   = "pending"
	published = "published"
	private   = "private"
	withdrawn = "withdrawn"
)

const (
	maxPublished = 200
	maxDrafts    = 1000
)

var everyStation = []protocol.Scope{protocol.CatalogueScope}

// Content is what a reviewer approves, beside the captions.
type Content struct {
	Title     string     `json:"title"`
	Category  string     `json:"category"`
	Author    string     `json:"author"` // speaker and institution
	Source    string     `json:"source"`
	Generated bool       `json:"generated,omitzero"` // made with AI
	Keywords  []string   `json:"keywords,omitempty"` // diagnoses, examinations and findings that it is recommended for
	Quiz      []Question `json:"quiz,omitempty"`
	Video     Video      `json:"video,omitzero"`
}

// Question has one right answer.
type Question struct {
	Text    string   `json:"text"`
	Options []string `json:"options"`
	Answer  int      `json:"answer"` // from 1
	Why     string   `json:"why,omitempty"`
}

// Lecture is the published version, which every station has.
type Lecture struct {
	Content  Content       `json:"content"`
	Version  int           `json:"version"`
	State    string        `json:"state"`              // published or withdrawn
	Reviewer string        `json:"reviewer,omitempty"` // name; empty for an unreviewed sample
	At       time.Time     `json:"at"`
	Rest     protocol.Rest `json:",unknown"`
}

// Content is approved as a whole, so it does not merge by field.
var (
	lectureKind = care.Declare[Lecture](kindLecture, protocol.ClassPublic, protocol.RetainOperational,
		care.Kind{Edits: care.EditedWhole, Decider: care.Supervisor})
	lecturesByState   = lectureKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "at"})
	lecturesBySegment = lectureKind.Index(protocol.Index{Name: "segment", Fields: []string{"state", "content.video.segments[]"}, Time: "at"})
)

// captionTrack is a record of its own so that lists need not decode it.
type captionTrack struct {
	WebVTT string        `json:"webvtt"`
	More   []care.ID     `json:"more,omitempty"` // further parts, each a record of this kind
	Rest   protocol.Rest `json:",unknown"`
}

var captionsKind = care.Declare[captionTrack](kindCaptions, protocol.ClassPublic, protocol.RetainOperational,
	care.Kind{Edits: care.EditedWhole, Decider: care.Supervisor})

// draft is the working copy of the next version. It stays in the county.
type draft struct {
	Content  Content       `json:"content"`
	Captions string        `json:"captions,omitempty"`
	State    string        `json:"state"`             // editing, pending or published
	Edit     int           `json:"edit"`              // counts changes, so that a stale form is refused
	Editors  []care.ID     `json:"editors,omitempty"` // since it was last published
	Reason   string        `json:"reason,omitempty"`  // why it was returned or withdrawn
	At       time.Time     `json:"at"`
	Rest     protocol.Rest `json:",unknown"`

	MoreCaptions []care.ID `json:"moreCaptions,omitempty"` // see captionTrack.More
}

var (
	draftKind = care.Declare[draft](kindDraft, protocol.ClassInternal, protocol.RetainOperational,
		care.Kind{Edits: care.EditedWhole, Decider: care.Supervisor})
	draftsByState = draftKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "at"})
	allDrafts     = draftKind.Index(protocol.Index{Name: "all", Time: "at"})
)

type category struct{ code, label, icon string }

var categories = []category{
	{"habits", "生活习惯", "heart-pulse"},
	{"disease", "疾病专题", "stethoscope"},
	{"exams", "体检和检查", "flask-conical"},
	{"care", "日常保健", "hand-heart"},
}

func categoryOf(code string) category {
	for _, c := range categories {
		if c.code == code {
			return c
		}
	}
	return category{}
}

func kinds() []care.Kind {
	return []care.Kind{
		lectureKind.Kind(),
		captionsKind.Kind(),
		draftKind.Kind(),
		ScoreKind.Kind(),
		commentKind.Kind(),
		postKind.Kind(), preferenceKind.Kind(),
	}
}

func edition(id care.ID, version int) string { return fmt.Sprintf("%s.v%d", id, version) }

// putIn writes a revision that names its scopes and no subject.
func putIn[T any](d *care.Deed, c care.Collection[T], id care.ID, record *T, scopes ...protocol.Scope) error {
	_, err := care.Write(d, c, protocol.Draft{Ref: c.Ref(id), Scopes: scopes}, record)
	return err
}

func notFound() error {
	return protocol.Refuse("not-found", "没有找到这项内容，可能已经下架")
}

func find[T any](r protocol.Reader, c care.Collection[T], id care.ID) (v T, err error) {
	if !id.Valid() {
		return v, notFound()
	}
	if v, _, err = care.Read(r, c, id); errors.Is(err, protocol.ErrNotFound) {
		err = notFound()
	}
	return v, err
}

func findPublished(r protocol.Reader, id care.ID) (Lecture, error) {
	l, err := find(r, lectureKind, id)
	if err == nil && l.State != published {
		return Lecture{}, notFound()
	}
	return l, err
}

func publishedQuery() protocol.Query { return lecturesByState.Where(published).NewestFirst() }

// CountReviewed counts the published lectures, without the samples, which have no reviewer.
func CountReviewed(r protocol.Reader) (n int, _ error) {
	found, err := care.All(r, lectureKind, publishedQuery())
	for i := range found {
		if found[i].Value.Reviewer != "" {
			n++
		}
	}
	return n, err
}
