package screen

import (
	"fmt"
	"html/template"
	"strings"
	"time"

	"xiangyi/protocol/codec/picture"
)

// functions are what every template may call besides the methods of its dot.
//
//	t "预约挂号"            the words in the page's language
//	recorded .Complaint    what somebody wrote, as it stands
//	icon "calendar-plus"   an icon of the theme's set; decoration, unseen by readers
//	pictogram "cough"      a drawing of a sign or symptom; decoration too
//	sentences .Advice      a text as a list of steps
//	submit "提交"          a primary Button for the form around it
//	link "返回" "/visits"   a secondary Button that leads there
//	mark "good" "已完成"    a Mark
//	column .Columns 2      what a cell of a table has of its column
//	bare .Columns 2 .      the whole cell, if it is a text alone
//	row .Columns .         the dot of ui/row
//	memoize                first in a template: it is rendered once for each value of its dot; see memoize.go
//	clock, day, stamp      times, as the methods of Page
//	photoLimits            attributes with the size and quality at which photos are stored
func (s *compiled) functions(b binding) template.FuncMap {
	c := Chrome{Lang: b.lang}
	say := func(zh string) string { return s.words.Text(b.lang, zh) }
	translate := func(zh string, args ...any) string { return s.words.Text(b.lang, zh, args...) }
	return template.FuncMap{
		"recorded":  func(text string) template.HTML { return recorded(text, say) },
		"t":         translate,
		"tArgs":     func(text string, args []any) string { return translate(text, args...) },
		"icon":      iconFrom(b.icons),
		"pictogram": Pictogram,
		"sentences": sentences,
		"submit":    func(label string) Button { return Button{Label: label, Look: Primary} },
		"link":      func(label, href string) Button { return Button{Label: label, Href: href} },
		"mark":      func(k Kind, text string) Mark { return Mark{Kind: k, Text: text} },
		"column":    func(all []Column, i int) template.HTMLAttr { return attributes(all, i, say) },
		"bare":      func(all []Column, i int, c Cell) template.HTML { return bare(all, i, c, say) },
		"row":       func(all []Column, r Row) tableRow { return tableRow{r, all} },
		"clock":     c.Clock,
		"day":       c.Day,
		"date":      c.Date,
		"when":      c.When,
		"time":      c.Time,
		"stamp":     c.Stamp,
		"span":      func(d time.Duration) string { return span(translate, d) },
		"describe":  func(t Trend) string { return t.Describe(translate) },
		"monthday":  monthDay,
		"add":       func(a, b int) int { return a + b },

		"photoLimits": photoLimits,
		memoizeMark:   func() string { return "" },
	}
}

// recorded states the language of a text that could be taken for an untranslated label.
func recorded(text string, say func(string) string) template.HTML {
	if isMask(text) {
		return template.HTML(template.HTMLEscapeString(say(text)))
	}
	escaped := template.HTML(template.HTMLEscapeString(text))
	if say(text) == text || strings.Contains(text, "||") {
		return escaped
	}
	return `<span lang="zh-CN">` + escaped + `</span>`
}

// isMask reports whether the engine has put its own words in place of a recorded text: care.Withheld or care.NotListed.
func isMask(text string) bool { return text == "（内容受特别保护）" || text == "详见病历" }

func photoLimits() template.HTMLAttr {
	const attributes = `data-side="%d" data-min-short-side="%d" data-quality="%d"`
	return template.HTMLAttr(fmt.Sprintf(attributes, picture.Side, picture.MinShortSide, picture.Quality))
}

// monthDay is the short day below a chart, the same in every language: 11/3.
func monthDay(t time.Time) string { return t.In(China).Format("1/2") }

// iconFrom draws from one sprite. The name is escaped because it may come from
// a service's catalogue, which staff edit.
func iconFrom(sprite string) func(string) template.HTML {
	base := template.HTMLEscapeString(AssetPrefix + AssetName(sprite))
	return func(name string) template.HTML {
		if name == "" {
			return ""
		}
		href := `href="` + base + `#` + template.HTMLEscapeString(name) + `"`
		// Televisions below WebView 50 know only xlink:href.
		return template.HTML(`<svg class="icon" aria-hidden="true" focusable="false" width="24" height="24"><use ` +
			href + ` xlink:` + href + `></use></svg>`)
	}
}
