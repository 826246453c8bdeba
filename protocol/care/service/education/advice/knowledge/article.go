// Package knowledge holds health education articles: their format, the starter set, spreadsheet exchange and search.
// It reads no records.
package knowledge

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/codec/normal"
)

// FirstAid is the only category that is offered in an emergency.
const FirstAid = "急救和意外"

// Lifestyle is the category of general articles, which a follow-up question does not switch to.
const Lifestyle = "饮食和生活"

// Categories are the subjects under which articles are listed.
var Categories = []string{"常见不舒服", "慢性病管理", Medicines, FirstAid, "传染病防治", "妇女和儿童", "老年和心理", Lifestyle}

// Article is the content of one version. Its lists have one item a line, as in the editor and in a spreadsheet's cell.
type Article struct {
	ID             string `json:"id"`
	Title          string `json:"title"`
	Category       string `json:"category"`
	Audience       string `json:"audience,omitempty"` // label of the trait whose bearers search prefers it for
	Groups         string `json:"groups,omitempty"`   // labels, separated by spaces: see WrittenFor
	Keywords       string `json:"keywords"`           // separated by spaces; a+b needs both
	Summary        string `json:"summary"`
	Questions      string `json:"questions,omitempty"` // "问法 / 问法：回答": see Listed
	Steps          string `json:"steps"`
	Warnings       string `json:"warnings"`           // when to see a doctor
	Notes          string `json:"notes,omitempty"`    // "糖尿病：…", by trait label
	Withheld       string `json:"withheld,omitempty"` // "孕妇：白酒", by trait label: see For
	Sources        string `json:"sources"`
	EnglishTitle   string `json:"english_title,omitempty"`
	EnglishSummary string `json:"english_summary,omitempty"`
}

// Column describes a field for the editor, the comparison of versions and spreadsheets.
type Column struct {
	Name, Label string
	Value       *string
	Max         int // characters
	Optional    bool
}

// Columns lists the article's fields.
func (a *Article) Columns() []Column {
	return []Column{
		{"id", "文章编号", &a.ID, 40, false},
		{"title", "标题", &a.Title, 40, false},
		{"category", "分类", &a.Category, 20, false},
		{"audience", "适用人群", &a.Audience, 20, true},
		{"keywords", "关键词", &a.Keywords, 400, false},
		{"summary", "简要回答", &a.Summary, 300, false},
		{"steps", "可以这样做", &a.Steps, 2000, false},
		{"warnings", "什么时候要看医生", &a.Warnings, 800, false},
		{"notes", "分人群提醒", &a.Notes, 1200, true},
		{"sources", "资料来源", &a.Sources, 600, false},
		{"english_title", "英文标题", &a.EnglishTitle, 100, true},
		{"english_summary", "英文摘要", &a.EnglishSummary, 800, true},
		{"groups", "写给谁", &a.Groups, 20, true},
		{"withheld", "分人群不显示的话", &a.Withheld, 600, true},
		{"questions", "问题和回答", &a.Questions, 6000, true},
	}
}

// Lines splits a list into its items.
func Lines(text string) (out []string) {
	for line := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == '\n' || r == '\r' }) {
		if line = strings.TrimSpace(line); line != "" {
			out = append(out, line)
		}
	}
	return out
}

// Note is advice for people with one trait.
type Note struct{ Label, Text string }

// TraitNotes parses Notes.
func (a *Article) TraitNotes() []Note { return parseNotes(a.Notes) }

func parseNotes(text string) (out []Note) {
	for _, line := range Lines(text) {
		n := Note{Label: line}
		if i := strings.IndexAny(line, ":："); i >= 0 {
			n = Note{strings.TrimSpace(line[:i]), strings.TrimLeft(line[i:], ":： ")}
		}
		out = append(out, n)
	}
	return out
}

var (
	idPattern         = regexp.MustCompile(`^[a-z0-9][a-z0-9-]{0,39}$`)
	keywordSeparators = strings.NewReplacer(",", " ", "、", " ", ";", " ", " + ", "+")
)

// ValidID reports whether id can name an article.
func ValidID(id string) bool { return idPattern.MatchString(id) }

// Normalize brings typed content to its stored form, or refuses it with the field at fault.
func (a *Article) Normalize() *protocol.Refusal {
	a.ID = strings.ToLower(normal.Text(a.ID))
	a.Keywords = normal.Text(keywordSeparators.Replace(normal.Text(a.Keywords)))
	a.Groups = normal.Text(keywordSeparators.Replace(normal.Text(a.Groups)))
	bad := func(field, words string, args ...any) *protocol.Refusal {
		return protocol.Refuse("bad-article", words, args...).OnField(field)
	}
	for _, c := range a.Columns() {
		*c.Value = strings.Join(Lines(*c.Value), "\n")
		switch {
		case normal.Blank(*c.Value) && c.Optional:
			*c.Value = ""
		case normal.Blank(*c.Value):
			return bad(c.Name, "这一项必须填写")
		case utf8.RuneCountInString(*c.Value) > c.Max:
			return bad(c.Name, "这一项最多 %d 个字", c.Max)
		}
	}
	switch {
	case !ValidID(a.ID):
		return bad("id", "编号只能用英文字母、数字和短横线")
	case !slices.Contains(Categories, a.Category):
		return bad("category", "没有这个分类")
	case a.Audience != "" && TraitOf(a.Audience).Label != a.Audience:
		return bad("audience", "没有这个人群")
	case slices.ContainsFunc(strings.Fields(a.Groups), unknownGroup):
		return bad("groups", "只能写成人、儿童、婴儿、孕产妇，用空格分开")
	}
	for _, n := range a.TraitNotes() {
		if n.Text == "" || n.Label == "" || TraitOf(n.Label).Label != n.Label {
			return bad("notes", "每行以人群名称和冒号开头，如“糖尿病：”")
		}
	}
	for _, q := range parseNotes(a.Questions) {
		blank := func(wording string) bool { return plain(wording) == "" }
		if q.Text == "" || slices.ContainsFunc(strings.Split(q.Label, "/"), blank) {
			return bad("questions", "每行先写问题，再写冒号和回答")
		}
	}
	for _, rule := range parseNotes(a.Withheld) {
		if a.note(rule.Label) == "" {
			return bad("withheld", "请先在分人群提醒里写上“%s”该怎么做", rule.Label)
		}
		for _, word := range strings.Fields(rule.Text) {
			if !strings.Contains(a.Summary+a.Steps, word) {
				return bad("withheld", "简要回答和做法里没有“%s”", word)
			}
		}
	}
	return nil
}

// TitleIn is the English title if asked for and present, else the Chinese one.
func (a *Article) TitleIn(english bool) string {
	if english {
		return cmp.Or(a.EnglishTitle, a.Title)
	}
	return a.Title
}

// pictures names the drawing of each category, in the order of Categories.
var pictures = []string{"unwell", "monitor", "medicine", "first-aid", "mask", "family", "family", "meal"}

// Picture names the drawing beside the article's title (ui/picture).
func (a *Article) Picture() string { return pictures[max(slices.Index(Categories, a.Category), 0)] }

// Medicines is the category of articles on taking medicines safely.
const Medicines = "安全用药"
