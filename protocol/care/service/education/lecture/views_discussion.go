package lecture

import (
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
)

type shownComment struct {
	ID care.ID
	comment
	Quote string // the comment that it replies to
}

func quote(r protocol.Reader, id care.ID) (string, error) {
	if !id.Valid() {
		return "", nil
	}
	c, err := care.ReadOrNone(r, commentKind, id)
	return c.Text, err
}

func comments(r protocol.Reader, lecture care.ID, size, page int, path string) (out paged[shownComment], err error) {
	all, err := care.All(r, commentKind, commentsByLecture.Where(string(lecture), published).NewestFirst())
	found := window(all, size, page, path)
	out.Pager = found.Pager
	for _, c := range found.Items {
		parent, err := quote(r, c.Value.ReplyTo)
		if err != nil {
			return out, err
		}
		out.Items = append(out.Items, shownComment{c.Ref.ID, c.Value, parent})
	}
	return out, err
}

type discussionPage struct {
	lecturePage
	Comments paged[shownComment]
}

func discussionView() care.View {
	v := publicView("lecture.discussion")
	return showLecture(v, func(l *care.Look, in lectureInput, p lecturePage) (discussionPage, error) {
		list, err := comments(l, p.ID, 2, in.Page, pathOf("discussion", p.ID))
		return discussionPage{p, list}, err
	})
}

type writePage struct {
	lecturePage
	ReplyTo care.ID
	Quote   string
	Text    screen.Field
	Public  screen.Choices
}

func writeView() care.View {
	v := care.View{Name: "lecture.write", Roles: residents, Purpose: care.ForOperations}
	return showLecture(v, func(l *care.Look, in lectureInput, p lecturePage) (writePage, error) {
		parent, err := quote(l, in.Reply)
		return writePage{
			lecturePage: p, ReplyTo: in.Reply, Quote: parent,
			Text: screen.Field{Name: "text", Label: "您的问题、体会或意见", Type: "textarea", Hint: "最多 200 个字"},
			Public: screen.Choices{Name: "public", Legend: "给谁看？", Options: []screen.Option{
				{Value: "false", Label: "只给工作人员看", Checked: in.Reply == ""},
				{Value: "true", Label: "审核后给大家看", Checked: in.Reply != ""},
			}},
		}, err
	})
}

type shownPost struct {
	ID care.ID
	residentPost
	Title, Quote, RedFlag string
}

func showPost(r protocol.Reader, f care.Found[residentPost]) (shownPost, error) {
	lec, err1 := care.ReadOrNone(r, lectureKind, f.Value.Lecture)
	parent, err2 := quote(r, f.Value.ReplyTo)
	public, err3 := quote(r, f.Ref.ID)
	if f.Value.State == published && public == "" { // a moderator took it down
		f.Value.State = private
	}
	return shownPost{f.Ref.ID, f.Value, lec.Content.Title, parent, screening.RedFlag(f.Value.Text)}, cmp.Or(err1, err2, err3)
}

func (p shownPost) Mark() screen.Mark {
	return map[string]screen.Mark{
		pending:   {Kind: screen.Calm, Text: "等工作人员查看"},
		published: {Kind: screen.Good, Text: "已公开"},
		private:   {Kind: screen.Info, Text: "已查看，未公开"},
		withdrawn: {Kind: screen.Info, Text: "已撤回"},
	}[p.State]
}

func (p shownPost) Fields() (out []screen.Field) {
	if p.Public {
		out = append(out, screen.Field{Name: "text", Apart: string(p.ID), Label: "公开的文字", Type: "textarea",
			Value: p.Text, Hint: "删去姓名、住址和个人病情"})
	}
	return append(out, screen.Field{Name: "answer", Apart: string(p.ID), Label: "答复", Type: "textarea", Optional: true})
}

type postsPage struct {
	paged[shownPost]
	RedFlag string
}

func showPosts(r protocol.Reader, found paged[care.Found[residentPost]]) (out postsPage, err error) {
	out.Pager = found.Pager
	for _, f := range found.Items {
		p, err := showPost(r, f)
		if err != nil {
			return out, err
		}
		if out.Items = append(out.Items, p); r.Now().Sub(p.At) < 24*time.Hour {
			out.RedFlag = cmp.Or(out.RedFlag, p.RedFlag)
		}
	}
	return out, nil
}

func myPostsView() care.View {
	v := care.View{Name: "lecture.mine", Roles: residents, Purpose: care.ForOperations, Personal: true}
	return care.Show(v, func(l *care.Look, in pageInput) (postsPage, error) {
		me := care.Self(l.Actor)
		all, err := care.All(l, postKind, postsByPerson.For(me).NewestFirst())
		if err != nil {
			return postsPage{}, err
		}
		l.Saw(me, len(all))
		return showPosts(l, window(all, 2, in.Page, "/lecture/mine"))
	})
}

func moderationView() care.View {
	v := staffView("lecture.moderation")
	v.Personal = true
	return care.Show(v, func(l *care.Look, in pageInput) (postsPage, error) {
		oldest := postsByState.Where(pending)
		all, err := care.All(l, postKind, oldest)
		if err != nil {
			return postsPage{}, err
		}
		out, err := showPosts(l, window(all, 10, in.Page, "/lecture/moderation"))
		for _, p := range out.Items {
			l.Listed(p.Person)
		}
		return out, err
	})
}
