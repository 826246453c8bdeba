package triage

import (
	"fmt"
	"net/url"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
	rules "xiangyi/protocol/triage"
)

// OtherWays are the first page's alternatives to writing.
func (EntryPage) OtherWays() screen.Tiles {
	return screen.Tiles{Items: []screen.Tile{
		{Label: "在身体图上点", Icon: "accessibility", Href: "/triage/body"},
		{Label: "录音留给医生", Icon: "mic", Href: "/triage/voice"},
		{Label: "疾病自查", Icon: "clipboard-check", Href: "/triage/checks"},
		{Label: "记录和就医流程", Icon: "history", Href: "/triage/mine"},
	}}
}

type entryInput struct {
	Add    care.ID `json:"add,omitempty"` // the assessment to add to
	Region string  `json:"region,omitempty"`
	Page   int     `json:"page,omitzero"`

	// A visitor's screening.AnonymousComplaint.
	Q       string `json:"q,omitempty"`
	Symptom string `json:"symptom,omitempty"`
	Answers string `json:"answers,omitempty"`
}

// EntryPage offers a text field, the body map, or a list of symptoms or self-checks.
type EntryPage struct {
	Add             care.ID
	Text            screen.Field
	OnBody, Besides []*rules.Region
	Visitor         bool
	Assessment      *AssessmentPage // a visitor's, which takes the place of the rest

	path, field string
	page        int
	options     []option
}

// Frame gives a visitor's question or result its title.
func (p EntryPage) Frame(c *screen.Chrome) {
	if p.Assessment != nil {
		c.Title = "导诊建议"
		p.Assessment.Frame(c)
	}
}

type option struct {
	id   string
	name rules.Text
}

// regionsOnBody is how many of the first regions triage.css places on the figure.
const regionsOnBody = 8

func entryPage(l *care.Look, in entryInput) (EntryPage, error) {
	if in.Q+in.Symptom != "" {
		p, err := visitorAssessment(l, screening.AnonymousComplaint{Text: in.Q, Symptom: in.Symptom, Answers: in.Answers})
		return EntryPage{Assessment: p}, err
	}
	regions := rules.Default().Regions
	out := EntryPage{Add: in.Add, OnBody: regions[:regionsOnBody], Besides: regions[regionsOnBody:], page: in.Page}
	out.Text = screen.Field{Name: "text", Type: "textarea", Label: "怎么不舒服？多久了？", Hint: "用平常的话就行，最多 500 字"}
	if out.Visitor = l.Actor.Role == care.Visitor; out.Visitor {
		out.Text.Name = "q"
	}
	if in.Region != "" {
		region := rules.Default().Region(in.Region)
		if region == nil {
			return out, unknownChoice()
		}
		out.path, out.field = "/triage/body/"+region.ID, "symptom"
		for _, pictured := range []bool{true, false} {
			for _, s := range region.Symptoms {
				if (screen.Pictogram(s.ID) != "") == pictured {
					out.options = append(out.options, option{s.ID, s.Name})
				}
			}
		}
	}
	return out, care.NeedItem(l, Item)
}

type pageInput struct {
	Page int `json:"page,omitzero"`
}

func checksPage(l *care.Look, in pageInput) (EntryPage, error) {
	out := EntryPage{path: "/triage/checks", field: "check", page: in.Page}
	for _, c := range rules.Default().SelfChecks {
		out.options = append(out.options, option{c.ID, c.Name})
	}
	return out, care.NeedItem(l, Item)
}

// Options is one screenful of the list.
func (p EntryPage) Options(size int, english bool) screen.Tiles {
	shown, pager := screen.Window(p.options, size, p.page, func(n int) string {
		return fmt.Sprintf("%s?add=%s&page=%d", p.path, url.QueryEscape(string(p.Add)), n)
	})
	out := screen.Tiles{Pager: pager}
	for _, o := range shown {
		tile := screen.Tile{
			Label:  o.name.In(english),
			Action: "/do/triage.describe",
			Fields: hidden("id", string(p.Add), p.field, o.id, "next", casePath+"{about}"),
		}
		if p.field == "symptom" {
			tile.Picture = o.id
		}
		if p.Visitor {
			tile.Action, tile.Fields = screen.SeekPath, hidden("_health", "1", p.field, o.id)
		}
		out.Items = append(out.Items, tile)
	}
	return out
}

// hidden makes form fields of names and values.
func hidden(pairs ...string) (out []screen.Hidden) {
	for i := 0; i < len(pairs); i += 2 {
		out = append(out, screen.Hidden{Name: pairs[i], Value: pairs[i+1]})
	}
	return out
}
