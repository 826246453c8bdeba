package lecture

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/captions"
)

type pageInput struct {
	Page int `json:"page"`
}

type paged[T any] struct {
	Items []T
	Pager screen.Pager
}

func window[T any](all []T, size, page int, path string) (out paged[T]) {
	out.Items, out.Pager = screen.Window(all, size, page, func(n int) string { return fmt.Sprintf("%s?page=%d", path, n) })
	return out
}

// homePage lists the categories. The TV also shows the lectures themselves, the newest first.
type homePage struct {
	screen.Tiles
	Lectures paged[card]
	Station  care.Organisation
}

type homeInput struct {
	Page    int     `json:"page"`
	Station care.ID `json:"station"` // the organisation that a television's start address names
}

type card struct {
	Title, Length, Href string
	Poster              string // an address; without one the category's icon stands in
	Icon                string
}

const cardsPerPage = 4

func homeView() care.View {
	return care.Show(publicView("lecture.home"), func(l *care.Look, in homeInput) (out homePage, err error) {
		for _, c := range categories {
			out.Items = append(out.Items, screen.Tile{Label: c.label, Icon: c.icon, Href: "/lecture/category/" + c.code})
		}
		if l.Actor.Terminal != care.ID(TV) {
			return out, nil
		}
		if in.Station != "" {
			if out.Station, err = care.ReadOrNone(l, care.OrganisationKind, in.Station); err != nil {
				return out, err
			}
		}
		all, err := care.All(l, lectureKind, publishedQuery())
		cards := make([]card, len(all))
		for i := range all {
			c, id := &all[i].Value.Content, all[i].Ref.ID
			cards[i] = card{Title: c.Title, Length: c.Video.Length(), Href: pathOf("watch", id), Icon: categoryOf(c.Category).icon}
			if c.Video.Poster.Ref != "" {
				cards[i].Poster = pathOf("media", id) + "/poster.jpg"
			}
		}
		out.Lectures = window(cards, cardsPerPage, in.Page, "/lecture")
		return out, err
	})
}

type categoryInput struct {
	Category string `json:"category"`
	Page     int    `json:"page"`
}

type categoryPage struct{ screen.Pick }

func (p categoryPage) Frame(c *screen.Chrome) { c.Title = p.Label }

// Length is the running time: 3:05.
func (v Video) Length() string { return fmt.Sprintf("%d:%02d", v.Seconds/60, v.Seconds%60) }

func categoryView() care.View {
	return care.Show(publicView("lecture.category"), func(l *care.Look, in categoryInput) (categoryPage, error) {
		cat := categoryOf(in.Category)
		if cat.code == "" {
			return categoryPage{}, notFound()
		}
		out := screen.Pick{Label: cat.label, Path: "/lecture/category/" + cat.code, Page: in.Page,
			None: screen.Empty{Icon: "tv", Title: "这一类还没有讲座"}}
		all, err := care.All(l, lectureKind, publishedQuery())
		for i := range all {
			if c := &all[i].Value.Content; c.Category == cat.code {
				out.All = append(out.All,
					screen.Tile{Label: c.Title, Note: c.Video.Length(), Icon: "video", Href: pathOf("watch", all[i].Ref.ID)})
			}
		}
		return categoryPage{out}, err
	})
}

// lecturePage is the part that all pages about one lecture share.
type lecturePage struct {
	ID care.ID
	Lecture
}

func (p lecturePage) Frame(c *screen.Chrome) { c.Back = pathOf("watch", p.ID) }

// Fields are the hidden fields of a response.
func (p lecturePage) Fields() []screen.Hidden {
	return hidden("lecture", string(p.ID), "version", strconv.Itoa(p.Version), "seed", "")
}

func hidden(pairs ...string) (out []screen.Hidden) {
	for i := 0; i+1 < len(pairs); i += 2 {
		out = append(out, screen.Hidden{Name: pairs[i], Value: pairs[i+1]})
	}
	return out
}

type lectureInput struct {
	Lecture care.ID `json:"lecture"`
	Page    int     `json:"page"`
	Chose   int     `json:"chose"`
	Reply   care.ID `json:"reply"`
}

// showLecture makes a view of one published lecture.
func showLecture[Out any](v care.View, show func(*care.Look, lectureInput, lecturePage) (Out, error)) care.View {
	return care.Show(v, func(l *care.Look, in lectureInput) (out Out, err error) {
		lec, err := findPublished(l, in.Lecture)
		if err != nil {
			return out, err
		}
		return show(l, in, lecturePage{in.Lecture, lec})
	})
}

type watchPage struct {
	lecturePage
	Media string
	Next  []card
}

func (p watchPage) Frame(c *screen.Chrome) {
	c.Title, c.Back = p.Content.Title, "/lecture/category/"+p.Content.Category
}

func watchView() care.View {
	return showLecture(publicView("lecture.watch"), func(l *care.Look, _ lectureInput, p lecturePage) (watchPage, error) {
		next, err := p.next(l)
		return watchPage{p, pathOf("media", p.ID), next}, err
	})
}

const nextLectures = 2

// next suggests lectures without knowing the viewer: those that follow in the category, and then the next category's.
// Following the first suggestion leads through all of them.
func (p lecturePage) next(l *care.Look) (out []card, err error) {
	all, err := care.All(l, lectureKind, publishedQuery())
	sorting.SortStableFunc(all, func(a, b care.Found[Lecture]) int {
		return cmp.Compare(a.Value.Content.Category, b.Value.Content.Category)
	})
	at := slices.IndexFunc(all, func(f care.Found[Lecture]) bool { return f.Ref.ID == p.ID })
	for i := range min(nextLectures, len(all)-1) {
		f := &all[(at+1+i)%len(all)]
		out = append(out, card{Title: f.Value.Content.Title, Href: pathOf("watch", f.Ref.ID)})
	}
	return out, err
}

type transcriptPage struct {
	lecturePage
	Cues paged[captions.Cue]
}

func transcriptView() care.View {
	v := publicView("lecture.transcript")
	return showLecture(v, func(l *care.Look, in lectureInput, p lecturePage) (transcriptPage, error) {
		text, err := publishedCaptions(l, p.ID)
		if err != nil {
			return transcriptPage{}, err
		}
		cues, err := captions.Parse([]byte(text))
		return transcriptPage{p, window(cues, 6, in.Page, pathOf("transcript", p.ID))}, err
	})
}

type quizPage struct {
	lecturePage
	Number          int
	Question        Question
	Choices         screen.Tiles
	Answered, Right bool
	Correct         string
	Next            screen.Button
}

func quizView() care.View {
	return showLecture(publicView("lecture.quiz"), func(_ *care.Look, in lectureInput, p lecturePage) (quizPage, error) {
		n, path := max(in.Page, 1), pathOf("quiz", p.ID)
		if n > len(p.Content.Quiz) {
			return quizPage{}, notFound()
		}
		q := p.Content.Quiz[n-1]
		out := quizPage{
			lecturePage: p, Number: n, Question: q, Correct: q.Options[q.Answer-1],
			Answered: in.Chose > 0, Right: in.Chose == q.Answer,
			Next: screen.Button{Label: "给讲座打分", Href: pathOf("rating", p.ID), Look: screen.Primary},
		}
		if n < len(p.Content.Quiz) {
			out.Next.Label, out.Next.Href = "下一题", fmt.Sprintf("%s?page=%d", path, n+1)
		}
		for i, option := range q.Options {
			fields := hidden("question", strconv.Itoa(n), "choice", strconv.Itoa(i+1),
				"next", fmt.Sprintf("%s?page=%d&chose=%d", path, n, i+1))
			out.Choices.Items = append(out.Choices.Items,
				screen.Tile{Label: option, Action: "/do/lecture.answer", Fields: append(fields, p.Fields()...)})
		}
		return out, nil
	})
}

type ratingPage struct {
	lecturePage
	Choices []screen.Button // none after rating
}

func rateView() care.View {
	return showLecture(publicView("lecture.rating"), func(_ *care.Look, in lectureInput, p lecturePage) (ratingPage, error) {
		out := ratingPage{lecturePage: p}
		if in.Chose > 0 {
			return out, nil
		}
		// The ends of the stored scale, whose mean is under 3 when most viewers found no use in the lecture.
		for _, o := range []screen.Option{{Value: "5", Label: "5 分 很有用"}, {Value: "1", Label: "1 分 没有用"}} {
			fields := hidden("choice", o.Value, "next", pathOf("rating", p.ID)+"?chose="+o.Value)
			out.Choices = append(out.Choices,
				screen.Button{Label: o.Label, Action: "/do/lecture.rate", Fields: append(fields, p.Fields()...)})
		}
		return out, nil
	})
}
