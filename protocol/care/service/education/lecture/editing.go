package lecture

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/normal"
)

type questionForm struct {
	Text    string `json:"text"`
	Options string `json:"options"` // one a line
	Answer  int    `json:"answer"`
	Why     string `json:"why"`
}

type draftForm struct {
	Lecture   care.ID      `json:"lecture"` // empty: a new one
	Edit      int          `json:"edit"`
	Title     string       `json:"title"`
	Category  string       `json:"category"`
	Author    string       `json:"author"`
	Source    string       `json:"source"`
	Generated bool         `json:"generated"`
	Keywords  string       `json:"keywords"`
	Q1        questionForm `json:"q1"`
	Q2        questionForm `json:"q2"`
	Q3        questionForm `json:"q3"`
}

func atMost(field, text string, limit int) error {
	if utf8.RuneCountInString(strings.ReplaceAll(text, "\r\n", "\n")) > limit {
		return protocol.Refuse("too-long", "这一项最多 %d 个字", limit).OnField(field)
	}
	return nil
}

func required(field, text string, limit int) error {
	if normal.Blank(text) {
		return protocol.Refuse("missing", "请填写这一项").OnField(field)
	}
	return atMost(field, text, limit)
}

func (f *draftForm) content() (Content, error) {
	c := Content{
		Title: strings.TrimSpace(f.Title), Category: f.Category, Generated: f.Generated,
		Author: strings.TrimSpace(f.Author), Source: strings.TrimSpace(f.Source),
		Keywords: strings.FieldsFunc(f.Keywords, func(r rune) bool { return !unicode.In(r, unicode.L, unicode.N) }),
	}
	if err := cmp.Or(required("title", c.Title, 30), required("author", c.Author, 40),
		required("source", c.Source, 200), atMost("keywords", f.Keywords, 200)); err != nil {
		return c, err
	}
	if categoryOf(c.Category).code == "" {
		return c, protocol.Refuse("category", "请选择讲座分类").OnField("category")
	}
	if slices.ContainsFunc(c.Keywords, func(k string) bool { return utf8.RuneCountInString(k) < 2 }) {
		return c, protocol.Refuse("keyword", "每个关键词至少 2 个字，中间不带标点或空格").OnField("keywords")
	}
	for i, form := range []questionForm{f.Q1, f.Q2, f.Q3} {
		if normal.Blank(form.Text+form.Options+form.Why) && form.Answer == 0 {
			continue
		}
		q, err := form.question(fmt.Sprintf("q%d.", i+1))
		if err != nil {
			return c, err
		}
		c.Quiz = append(c.Quiz, q)
	}
	return c, nil
}

func (f questionForm) question(prefix string) (Question, error) {
	q := Question{Text: strings.TrimSpace(f.Text), Answer: f.Answer, Why: strings.TrimSpace(f.Why)}
	for line := range strings.Lines(f.Options) {
		if !normal.Blank(line) {
			q.Options = append(q.Options, strings.TrimSpace(line))
		}
	}
	if len(q.Options) < 2 || len(q.Options) > 4 {
		return q, protocol.Refuse("options", "请写 2 到 4 个选项，每行一个").OnField(prefix + "options")
	}
	if q.Answer < 1 || q.Answer > len(q.Options) {
		return q, protocol.Refuse("answer", "请填写正确选项的序号：1 到 %d", len(q.Options)).OnField(prefix + "answer")
	}
	return q, cmp.Or(required(prefix+"text", q.Text, 60), atMost(prefix+"options", f.Options, 120),
		atMost(prefix+"why", q.Why, 120))
}

func stale() error { return protocol.Refuse("stale", "讲座刚被修改过，请重新打开核对") }

// edited notes a change, after which a draft needs a new review.
func (dr *draft) edited(d *care.Deed) {
	if !slices.Contains(dr.Editors, d.Actor.ID) {
		dr.Editors = append(dr.Editors, d.Actor.ID)
	}
	dr.Content.Generated = dr.Content.Generated || dr.Content.Video.AIGC
	dr.State, dr.Edit, dr.At = editing, dr.Edit+1, d.Now()
}

func saveEdit(d *care.Deed, id care.ID, dr *draft) error {
	dr.edited(d)
	return care.Put(d, draftKind, id, dr)
}

func needRoom(r protocol.Reader, q protocol.Query, limit int) error {
	n, err := care.Tally(r, q)
	if err == nil && n >= limit {
		return protocol.Refuse("library-full", "讲座已达 %d 个的上限，请下架或改写旧讲座", limit)
	}
	return err
}

func save() care.Action {
	return care.Do(action("lecture.save", "编辑讲座", care.InCounty, editors), func(d *care.Deed, in draftForm) error {
		content, err := in.content()
		if err != nil {
			return err
		}
		var dr draft
		if in.Lecture == "" {
			in.Lecture, err = d.NewID(), needRoom(d, allDrafts.NewestFirst(), maxDrafts)
		} else {
			dr, err = find(d, draftKind, in.Lecture)
		}
		if err != nil {
			return err
		}
		if dr.Edit != in.Edit {
			return stale()
		}
		content.Video = dr.Content.Video
		dr.Content = content
		return saveEdit(d, in.Lecture, &dr)
	})
}

// Upload is the input of Attach, which the portal builds from uploaded files. An empty part keeps the draft's.
type Upload struct {
	Lecture  care.ID `json:"lecture"`
	Video    Video   `json:"video,omitzero"`
	Captions string  `json:"captions,omitempty"` // WebVTT
	Poster   Poster  `json:"poster,omitzero"`    // replaces the one taken from the video
}

// Check implements care.Checked.
func (in Upload) Check() error {
	if in.Video.Size == 0 && in.Captions == "" && in.Poster.Size == 0 {
		return protocol.Refuse("no-file", "请选择视频或字幕文件").OnField("video")
	}
	if len(in.Captions) > maxCaptionsSize {
		return protocol.Refuse("file-too-large", "字幕超过 96 KB，请把讲座分成几集").OnField("captions")
	}
	return nil
}

func attach() care.Action {
	return care.Do(action(Attach, "上传视频和字幕", care.InCounty, editors), func(d *care.Deed, in Upload) error {
		dr, err := find(d, draftKind, in.Lecture)
		if err != nil {
			return err
		}
		if in.Video.Size > 0 {
			in.Video.Poster = cmp.Or(in.Video.Poster, dr.Content.Video.Poster)
			dr.Content.Video = in.Video
		}
		dr.Content.Video.Poster = cmp.Or(in.Poster, dr.Content.Video.Poster)
		if in.Captions != "" {
			if err := dr.setCaptions(d, in.Captions); err != nil {
				return err
			}
		}
		return saveEdit(d, in.Lecture, &dr)
	})
}
