package lecture

import (
	"bytes"
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/normal"
)

// residentPost is what a resident wrote. Only they and the moderators read it.
type residentPost struct {
	Person  care.ID       `json:"person"`
	Lecture care.ID       `json:"lecture"`
	ReplyTo care.ID       `json:"replyTo,omitempty"`
	Text    string        `json:"text"`
	Public  bool          `json:"public,omitzero"` // the writer allows publication
	State   string        `json:"state"`           // pending, published, private or withdrawn
	Answer  string        `json:"answer,omitempty"`
	At      time.Time     `json:"at"`
	Rest    protocol.Rest `json:",unknown"`
}

var (
	postKind = care.Declare[residentPost](kindPost, protocol.ClassPersonal, protocol.RetainOperational,
		care.Kind{Subject: "person", Edits: care.EditedWhole, Merge: mergePosts, Decider: care.Supervisor})
	postsByState  = postKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "at"})
	postsByPerson = postKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

// comment is the moderated public copy of a post, under the same ID.
type comment struct {
	Lecture    care.ID       `json:"lecture"`
	ReplyTo    care.ID       `json:"replyTo,omitempty"`
	Author     string        `json:"author"` // masked
	Text       string        `json:"text"`
	Answer     string        `json:"answer,omitempty"`
	AnsweredBy string        `json:"answeredBy,omitempty"`
	State      string        `json:"state"`
	At         time.Time     `json:"at"`
	Rest       protocol.Rest `json:",unknown"`
}

var (
	commentKind = care.Declare[comment](kindComment, protocol.ClassPublic, protocol.RetainOperational,
		care.Kind{Edits: care.EditedWhole, Decider: care.Supervisor})
	commentsByLecture = commentKind.Index(protocol.Index{Name: "lecture", Fields: []string{"lecture", "state"}, Time: "at"})
)

const (
	maxPostLength  = 200
	maxPostsPerDay = 10
)

type postForm struct {
	Lecture care.ID `json:"lecture"`
	ReplyTo care.ID `json:"reply"`
	Text    string  `json:"text"`
	Public  bool    `json:"public"`
}

func (in *postForm) check(d *care.Deed, person care.ID) error {
	_, err := findPublished(d, in.Lecture)
	if err := cmp.Or(err, required("text", in.Text, maxPostLength)); err != nil {
		return err
	}
	if in.ReplyTo != "" {
		if c, err := find(d, commentKind, in.ReplyTo); err != nil || c.Lecture != in.Lecture {
			return cmp.Or(err, notFound())
		}
	}
	today := postsByPerson.For(person).NewestFirst()
	today.From = d.Now().Add(-24 * time.Hour)
	n, err := care.Tally(d, today)
	if err == nil && n >= maxPostsPerDay {
		return protocol.Refuse("too-many", "一天最多留言 %d 条。身体不舒服请找村医，急症请拨打 120", maxPostsPerDay)
	}
	return err
}

func post() care.Action {
	a := action("lecture.post", "提问或留言", care.Everywhere, residents)
	a.Asks = care.AsksHealth
	return care.Do(a, func(d *care.Deed, in postForm) error {
		me := care.Self(d.Actor)
		if err := in.check(d, me); err != nil {
			return err
		}
		id := d.NewID()
		err := care.Put(d, postKind, id, &residentPost{
			Person: me, Lecture: in.Lecture, ReplyTo: in.ReplyTo, Text: strings.TrimSpace(in.Text), Public: in.Public,
			State: pending, At: d.Now(),
		})
		flag := screening.RedFlag(in.Text)
		if err != nil || flag == "" {
			return err
		}
		return alert(d, id, me, flag)
	})
}

func alertTask(post care.ID) care.ID { return "lecture-alert-" + post }

// alert asks a clinician to contact the writer. Moderating the post also closes the task, unless it has joined another.
func alert(d *care.Deed, post, person care.ID, flag string) error {
	t := care.Task{
		Reason: care.AlarmReason, Person: person, About: postKind.Ref(post),
		Words: "有居民在讲堂留言里写的话像是急症，请马上联系本人", Path: care.AlarmPath(person),
	}
	return t.RaiseAlarm(d, alertTask(post), flag, "")
}

type namedPost struct {
	Post care.ID `json:"post"`
}

func retract() care.Action {
	a := action("lecture.retract", "撤回留言", care.Everywhere, care.Roles(residents, system))
	return care.Do(a, func(d *care.Deed, in namedPost) error {
		p, err := find(d, postKind, in.Post)
		if err == nil {
			err = d.Own(p.Person)
		}
		if err != nil {
			return err
		}
		task, err := care.ReadOrNone(d, care.TaskKind, alertTask(in.Post))
		if err != nil {
			return err
		}
		if p.Public = false; task.State != "open" { // a possible emergency stays in the moderators' queue
			p.State = withdrawn
		}
		return putIn(d, postKind, in.Post, &p)
	})
}

// mergePosts joins a retraction with a concurrent moderation: the post ends withdrawn and keeps its answer.
func mergePosts(a, b protocol.Value) (protocol.Value, bool) {
	if bytes.Equal(a, b) {
		return a, true
	}
	var p, q residentPost
	if protocol.Decode(a, &p) != nil || protocol.Decode(b, &q) != nil || p.Public && q.Public ||
		p.Text != q.Text || p.Answer != q.Answer && p.Answer != "" && q.Answer != "" {
		return nil, false
	}
	p.State, p.Public, p.Answer = withdrawn, false, cmp.Or(p.Answer, q.Answer)
	merged, err := protocol.Encode(&p)
	return merged, err == nil
}

func hideRetracted() care.Reaction {
	return care.Reaction{Name: "lecture-retract", Place: care.InCounty, Unread: true,
		On: []protocol.ActionName{"lecture.retract"},
		Do: func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
			if there, err := care.Exists(r, commentKind.Ref(c.About().ID)); !there {
				return nil, err
			}
			return request("lecture.hide-comment", namedPost{c.About().ID})
		}}
}

func hideComment() care.Action {
	a := action("lecture.hide-comment", "撤下留言", care.InCounty, care.Roles(editors, system))
	return care.Do(a, func(d *care.Deed, in namedPost) error {
		c, err := find(d, commentKind, in.Post)
		if err != nil {
			return err
		}
		return care.Put(d, commentKind, in.Post, &comment{Lecture: c.Lecture, State: withdrawn, At: c.At})
	})
}

type moderationForm struct {
	Post    care.ID `json:"post"`
	Publish bool    `json:"publish"`
	Text    string  `json:"text"` // the public wording
	Answer  string  `json:"answer"`
}

func moderate() care.Action {
	a := action("lecture.moderate", "留言审核", care.InCounty, editors)
	return care.Do(a, func(d *care.Deed, in moderationForm) error {
		p, err := find(d, postKind, in.Post)
		if err := cmp.Or(err, atMost("answer", in.Answer, maxPostLength)); err != nil {
			return err
		}
		if p.State != pending {
			return protocol.Refuse("wrong-state", "这条留言已被处理或撤回")
		}
		if screening.RedFlag(p.Text) != "" && normal.Blank(in.Answer) {
			return protocol.Refuse("answer-missing", "疑似急症：请先联系本人，并在答复里写明处理意见").OnField("answer")
		}
		p.State, p.Answer = private, strings.TrimSpace(in.Answer)
		if in.Publish {
			p.State = published
		}
		if err := putIn(d, postKind, in.Post, &p); err != nil {
			return err
		}
		err = care.DecideTask(d, alertTask(in.Post), cmp.Or(p.Answer, "answered"))
		if err == nil && in.Publish {
			err = publishComment(d, in, &p)
		}
		if err != nil || p.Answer == "" {
			return err
		}
		return care.Notify(d, care.Notice{Person: p.Person, About: postKind.Ref(in.Post), Reason: "answered",
			Text: "您在健康讲堂的留言有答复了。", Path: "/lecture/mine"})
	})
}

// contactDetails matches phone, ID and card numbers, e-mail addresses and links.
var contactDetails = regexp.MustCompile(`\d{7}|(\d[ -]?){10}|\w@\w|https?:|www\.`)

func publishComment(d *care.Deed, in moderationForm, p *residentPost) error {
	if !p.Public {
		return protocol.Refuse("not-public", "本人不同意公开这条留言")
	}
	writer, _, err := care.Read(d, care.ResidentKind, p.Person)
	if err := cmp.Or(err, required("text", in.Text, maxPostLength)); err != nil {
		return err
	}
	fold := func(text string) string { return strings.Join(strings.Fields(clinical.FoldText(text)), "") }
	named := func(text string) bool {
		return strings.Contains(fold(text), fold(writer.Name))
	}
	if named(in.Text) || contactDetails.MatchString(clinical.FoldText(in.Text)) ||
		len(clinical.ProtectedTerms(in.Text, false)) > 0 {
		return protocol.Refuse("identifying", "公开的内容不能有姓名、号码、网址或受特别保护的病情，请删改").OnField("text")
	}
	if named(in.Answer) {
		return protocol.Refuse("identifying", "公开的答复里不能有留言人的姓名").OnField("answer")
	}
	by, err := staffName(d)
	if err != nil {
		return err
	}
	return putIn(d, commentKind, in.Post, &comment{
		Lecture: p.Lecture, ReplyTo: p.ReplyTo, Author: fmt.Sprintf("%.1s**", writer.Name),
		Text: strings.TrimSpace(in.Text), Answer: p.Answer, AnsweredBy: by, State: published, At: d.Now(),
	}, everyStation...)
}
