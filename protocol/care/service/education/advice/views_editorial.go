package advice

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/education/advice/knowledge"
	"xiangyi/protocol/codec/table"
)

func draftsIn(state string) protocol.Query {
	return DraftsByState.Where(state)
}

func reviewCount(l *care.Look) ([]care.Count, error) {
	if l.Site() != protocol.County || !slices.Contains(reviewers, l.Actor.Role) {
		return nil, nil
	}
	n, err := care.Tally(l, draftsIn(draftReview))
	if n == 0 {
		return nil, err
	}
	return []care.Count{{Label: "待审核的文章", Icon: "book-open", Path: "/advice/library", Count: n}}, err
}

func (w workspace) status(now time.Time) screen.Mark {
	switch p := w.Current; {
	case w.Draft.State == draftReview:
		return screen.Mark{Kind: screen.Warn, Text: "待审核"}
	case w.Draft.Open():
		return screen.Mark{Kind: screen.Calm, Text: "草稿"}
	case !p.visible():
		return screen.Mark{Kind: screen.Bad, Text: "已撤下"}
	case p.Version == 0:
		return screen.Mark{Kind: screen.Info, Text: "内置，未经审核"}
	case now.After(p.At.AddDate(reviewYears, 0, 0)):
		return screen.Mark{Kind: screen.Warn, Text: "到期，需要复审"}
	}
	return screen.Mark{Kind: screen.Good, Text: "已审核发布"}
}

// maxRelated is how many articles a search finds by meaning, beside all that contain its text.
const maxRelated = 25

// libraryView lists drafts first, then articles.
func (s *service) libraryView(l *care.Look, in list.Query) (screen.Table, error) {
	lib, err := s.cache.load(l)
	if err != nil {
		return screen.Table{}, err
	}
	found, filter := map[string]bool{}, clip(strings.TrimSpace(in.Search), maxQuestion)
	if filter != "" {
		for _, q := range lib.index().Offers(knowledge.Query{Text: filter}, maxRelated) {
			found[q.Article.ID] = true
		}
	}
	var rows []list.Values
	add := func(w workspace) {
		a, status, reviewed := w.Latest(), w.status(l.Now()), screen.Cell{}
		if w.Current.Version > 0 {
			reviewed = screen.Cell{Text: w.Current.Day(), Note: w.Current.Name}
		}
		if found[a.ID] || strings.Contains(a.ID+a.Title+a.Category+a.Keywords+status.Text, filter) {
			rows = append(rows, list.Row("", []screen.Cell{
				{Text: a.Title, Href: "/advice/manage/" + a.ID}, {Text: a.Category}, {Mark: &status}, reviewed, {Text: a.Sources},
			}))
		}
	}
	for _, state := range []string{draftReview, draftEditing} {
		drafts, err := care.All(l, DraftKind, draftsIn(state))
		if err != nil {
			return screen.Table{}, err
		}
		for _, f := range drafts {
			add(workspace{Draft: f.Value})
		}
	}
	for _, a := range lib.all {
		add(workspace{Current: *a})
	}
	return list.List[list.Values]{
		Title: "草稿和文章", Empty: "没有找到文章", Path: "/advice/library", Searched: true,
		Columns: list.Positional([]string{"标题", "分类", "状态", "审核日期", "资料来源"}),
		Rows:    list.Of(rows),
	}.Show(l, in)
}

type comparison struct {
	Label, Old, New string
	Changed         bool
}

type managePage struct {
	workspace
	ID                     string
	Status                 screen.Mark
	Fields                 []comparison
	Versions               []Published
	MayReview, MayWithdraw bool
	Returned, Withdrawn    screen.Field
}

func manageView(l *care.Look, in oneArticle) (managePage, error) {
	w, err := readWorkspace(l, in.ID)
	if err != nil || w.Serial() == 0 {
		return managePage{}, cmp.Or(err, noArticle())
	}
	p := managePage{
		workspace: w, ID: in.ID, Status: w.status(l.Now()), MayWithdraw: w.Current.visible(),
		Returned:  screen.Field{Name: "reason", Label: "退回原因", Optional: true},
		Withdrawn: screen.Field{Name: "reason", Label: "撤下原因"},
	}
	p.MayReview = slices.Contains(reviewers, l.Actor.Role) && !w.ownWork(l.Actor.ID) &&
		(w.Draft.State == draftReview || !w.Draft.Open() && w.Current.visible())
	if p.MayReview && w.Draft.Open() {
		p.Withdrawn.Apart = "-withdraw"
	}
	old := w.Current.Article.Columns()
	for i, c := range w.Latest().Columns() {
		changed := w.Current.Article.ID != "" && *old[i].Value != *c.Value
		if changed || *c.Value != "" {
			p.Fields = append(p.Fields, comparison{c.Label, *old[i].Value, *c.Value, changed})
		}
	}
	p.Versions, err = history(l, in.ID)
	return p, err
}

type editorInput struct {
	ID   string `json:"id"`   // empty: a new article
	From string `json:"from"` // an earlier version to start from
}

type editorPage struct {
	ID     string
	Serial int
	Fields []screen.Field
	Traits []knowledge.Trait
}

var editorHints = map[string]string{
	"withheld":  "每行一个人群，如“孕妇：白酒 米酒”。这些人提问时，带这些词的句子不显示，改用给他们的提醒。只写人群，简要回答和做法都不显示",
	"id":        "编号只能用英文字母、数字和短横线",
	"questions": "每行一个问题，如“能喝酒吗 / 喝酒行不行：不能喝。”。只有问得一样，或居民选了它，才用本文回答。不填就只有标题",
	"keywords":  "问题里有其中一个词，本文的问题就排在前面。用空格分开，写上本地说法；“血压+药”表示两个词都要有",
	"groups":    "做法适合谁就写谁，用空格分开：成人 儿童 婴儿 孕产妇。婴儿指不满 3 个月。没写到的人群不会得到本文；不填按成人算",
	"steps":     "每行一条",
	"warnings":  "每行一条",
	"sources":   "每行一条",
	"notes":     "每行以人群名称和冒号开头，如“糖尿病：”",
}

func editorView(l *care.Look, in editorInput) (p editorPage, err error) {
	var w workspace
	var versions []Published
	if in.ID != "" {
		if w, err = readWorkspace(l, in.ID); err == nil {
			versions, err = history(l, in.ID)
		}
	}
	a := w.Latest()
	for _, v := range versions {
		if strconv.Itoa(v.Version) == in.From {
			a = &v.Article
		}
	}
	p = editorPage{ID: a.ID, Serial: w.Serial(), Traits: knowledge.Traits()}
	options := map[string][]screen.Option{"audience": {{Label: "一般成人"}}}
	for _, name := range knowledge.Categories {
		options["category"] = append(options["category"], screen.Option{Value: name, Label: name})
	}
	for _, t := range p.Traits {
		options["audience"] = append(options["audience"], screen.Option{Value: t.Label, Label: t.Label})
	}
	for _, c := range a.Columns() {
		f := screen.Field{Name: c.Name, Label: c.Label, Value: *c.Value, Optional: c.Optional, Hint: editorHints[c.Name]}
		if f.Options = options[c.Name]; f.Options != nil {
			f.Type = "select"
		} else if c.Max > 100 {
			f.Type = "textarea"
		}
		if c.Name != "id" || p.ID == "" {
			p.Fields = append(p.Fields, f)
		}
	}
	return p, err
}

type uploadInput struct {
	Result care.ID `json:"result"`
}

type uploadPage struct{ Result *ImportResult }

func uploadView(l *care.Look, in uploadInput) (p uploadPage, err error) {
	if in.Result == "" {
		return p, nil
	}
	result, _, err := care.Read(l, ImportKind, in.Result)
	if errors.Is(err, protocol.ErrNotFound) {
		return p, nil
	}
	return uploadPage{Result: &result}, err
}

func (s *service) exportView(l *care.Look, _ struct{}) (care.File, error) {
	lib, err := s.cache.load(l)
	if err != nil {
		return care.File{}, err
	}
	labels := map[string]string{}
	for _, p := range lib.all {
		labels[p.Article.ID] = fmt.Sprintf("v%d %s", p.Version, p.Name)
		if label := p.AIGC(); label != "" {
			labels[p.Article.ID] += aiLabel + label
		}
	}
	data, err := knowledge.WriteSheet(lib.visible, labels)
	return care.File{Name: "健康知识库.xlsx", Type: table.Type, Data: data}, err
}
