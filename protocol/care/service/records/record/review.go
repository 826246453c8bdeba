package record

import (
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// The states of a review.
const (
	Drawn    = "drawn"    // nobody has read it yet
	Good     = "good"     // nothing is missing
	Wanting  = "wanting"  // its doctor has to answer
	Answered = "answered" // they did
)

// Review is what a colleague found in a note. ID: the note's.
type Review struct {
	By       care.ID       `json:"by"` // whose note it is
	Site     protocol.Site `json:"site"`
	Person   care.ID       `json:"person"`
	At       time.Time     `json:"at"` // drawn
	Judge    care.ID       `json:"judge,omitempty"`
	Judged   time.Time     `json:"judged,omitzero"`
	Missing  []string      `json:"missing,omitempty"` // names of points
	Words    string        `json:"words,omitempty"`
	Due      time.Time     `json:"due,omitzero"`
	Answer   string        `json:"answer,omitempty"`
	Answered time.Time     `json:"answered,omitzero"`
	State    string        `json:"state"`
	Rest     protocol.Rest `json:",unknown"`
}

var (
	ReviewKind = care.Declare[Review](KindReview, protocol.ClassHealth, protocol.RetainOperational,
		care.Kind{Decider: care.Supervisor})
	AllReviews     = ReviewKind.Index(protocol.Index{Name: "all", Time: "at"})
	ReviewsByState = ReviewKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "at"})
	ReviewsByBy    = ReviewKind.Index(protocol.Index{Name: "by", Fields: []string{"by"}, Time: "at"})
)

// point is one thing that a good note has.
type point struct{ name, asks string }

// points are few, so that a note is judged in two minutes. They are our own, out of what the rules for outpatient records ask for.
var points = []point{
	{"complaint", "主诉写明了哪里不舒服、多久了"},
	{"grounds", "诊断有依据，和病史、检查对得上"},
	{"allergies", "过敏史问清楚了"},
	{"plan", "医嘱本人看得懂、做得到"},
	{"danger", "写明了什么情况要马上来医院"},
}

const (
	workdaysToAnswer = 5
	timeToJudge      = 2 * week
)

// put writes a review, which the place where the note was written follows.
func put(d *care.Deed, note care.ID, v *Review) error {
	draft := protocol.Draft{Ref: ReviewKind.Ref(note), Subject: v.Person}
	if v.Site != protocol.County {
		draft.Scopes = []protocol.Scope{protocol.SiteScope(v.Site)}
	}
	_, err := care.Write(d, ReviewKind, draft, v)
	return err
}

func review(r protocol.Reader, note care.ID) (Review, error) {
	v, _, err := care.Read(r, ReviewKind, note)
	if errors.Is(err, protocol.ErrNotFound) {
		err = protocol.Refuse("not-drawn", "这份病历没有被抽到")
	}
	return v, err
}

// Judgement is the input of record.judge.
type Judgement struct {
	Note    care.ID  `json:"note"`
	Missing []string `json:"missing,omitempty"`
	Words   string   `json:"words,omitempty"`
}

// Check implements care.Checked.
func (in Judgement) Check() error {
	unknown := func(name string) bool { return labelOf(name) == "" }
	switch words := []rune(strings.TrimSpace(in.Words)); {
	case slices.ContainsFunc(in.Missing, unknown):
		return protocol.Refuse("point-unknown", "请在列出的几条里选").OnField("missing")
	case len(words) > mostWords:
		return protocol.Refuse("words-long", "请写在 2000 字以内").OnField("words")
	case len(in.Missing) > 0 && len(words) < 2:
		return protocol.Refuse("words-missing", "请写一句怎么改，医生会读到").OnField("words")
	}
	return nil
}

// labelOf says what a point asks for; nothing for one that there is not.
func labelOf(name string) string {
	for _, p := range points {
		if p.name == name {
			return p.asks
		}
	}
	return ""
}

func judge() care.Action {
	return care.Do(care.Action{
		Name: "record.judge", Title: "病历评审", Roles: []care.Role{care.CountyDoctor}, Purpose: care.ForCare, Lane: protocol.Clinical, Place: care.InCounty,
	}, func(d *care.Deed, in Judgement) error {
		v, err := review(d, in.Note)
		if err != nil {
			return err
		}
		if v.State != Drawn {
			return protocol.Refuse("judged", "已经有人看过这一份，请看下一份").Offer("/record/findings")
		}
		if may, err := mayJudge(d, d.Actor.ID, v.By); err != nil {
			return err
		} else if !may {
			return protocol.Refuse("too-near", "自己和本科室的病历，要由别的科室来看").Offer("/record/findings")
		}
		v.Judge, v.Judged, v.Missing, v.Words, v.State = d.Actor.ID, d.Now(), in.Missing, strings.TrimSpace(in.Words), Good
		if len(v.Missing) > 0 {
			v.State, v.Due = Wanting, care.AfterWorkdays(d.Now(), workdaysToAnswer)
		}
		if err := put(d, in.Note, &v); err != nil {
			return err
		}
		if v.State == Good || v.Site == protocol.County {
			return nil
		}
		t := care.Task{Reason: "note-review", For: care.Doctor, Site: v.Site, About: ReviewKind.Ref(in.Note), Path: "/record/findings", Words: "抽查到的一份病历要补充，请打开“病历抽查”答复"}
		t.Staff, t.Due = v.By, v.Due
		return t.Open(d, answerTask(in.Note), protocol.SiteScope(v.Site))
	})
}

// mayJudge: nobody their own, nor those of the people beside them.
func mayJudge(r protocol.Reader, judge, author care.ID) (bool, error) {
	a, err := care.ReadOrNone(r, care.StaffKind, judge)
	if err != nil {
		return false, err
	}
	b, err := care.ReadOrNone(r, care.StaffKind, author)
	return judge != author && (a.Organisation != b.Organisation || a.Department != b.Department), err
}

// Reply is the input of record.answer.
type Reply struct {
	Note  care.ID `json:"note"`
	Words string  `json:"words"`
}

// Check implements care.Checked.
func (in Reply) Check() error {
	if n := len([]rune(strings.TrimSpace(in.Words))); n < 2 || n > mostWords {
		return protocol.Refuse("answer-missing", "请写明改了什么，或者为什么不用改").OnField("words")
	}
	return nil
}

func answer() care.Action {
	return care.Do(care.Action{
		Name: "record.answer", Title: "答复病历抽查", Roles: care.Clinicians, Purpose: care.ForCare, Lane: protocol.Clinical,
	}, func(d *care.Deed, in Reply) error {
		v, err := review(d, in.Note)
		switch {
		case err != nil:
			return err
		case v.By != d.Actor.ID:
			return protocol.Refuse("not-author", "病历只能由写它的医生答复").Offer("/record/findings")
		case v.State != Wanting:
			return protocol.Refuse("answered", "这一份不用答复").Offer("/record/findings")
		}
		v.Answer, v.Answered, v.State = strings.TrimSpace(in.Words), d.Now(), Answered
		return put(d, in.Note, &v)
	})
}

func answerTask(note care.ID) care.ID { return "note-review-" + note }

func lateTask(note care.ID, state string) care.ID { return "note-" + care.ID(state) + "-" + note }
