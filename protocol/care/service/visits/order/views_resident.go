package order

import (
	"slices"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// Keys of an order's facts.
const (
	factTest  = "检查项目"
	factTime  = "预约时间"
	factPrice = "金额（元）"
)

// OpenQuestion is a suitability question with the buttons for every reply but no.
type OpenQuestion struct {
	Text    string
	Replies []screen.Button
}

// askTogether lists the unanswered questions, with one button that denies them all.
func (p *Sheet) askTogether(a *Application, id string) {
	reply := func(label, question, code string) screen.Button {
		return post(label, "answer", sheetPath+id, "id", id, "question", question, "reply", code)
	}
	none := reply("都没有", a.Answers[a.unanswered()].Question, "no")
	none.Look = screen.Primary
	for _, q := range a.Answers {
		if q.Reply == "" {
			buttons := []screen.Button{reply("有||reply", q.Question, "yes"), reply("不清楚", q.Question, "unknown")}
			p.Open = append(p.Open, OpenQuestion{care.WordOf(questions, q.Question), buttons})
			none.Fields = append(none.Fields, screen.Hidden{Name: "denied", Value: q.Question})
		}
	}
	p.Buttons = []screen.Button{none}
}

// FactsOn words the time and price as a resident says them, and adds 改 before submission.
func (p Sheet) FactsOn(on screen.Page) screen.Summary {
	if p.staff {
		return p.Facts
	}
	rows := slices.Clone(p.Facts.Rows)
	for i := range rows {
		switch row := &rows[i]; {
		case i == 0:
			row.Href = p.change[row.Key]
		case row.Key == factTime:
			row.Value, row.Href = on.When(p.start), p.change[factTime]
		case row.Key == factPrice:
			fen, _ := care.ParseYuan(row.Value)
			row.Key, row.Value = "费用", priceOn(on, fen)
		}
	}
	return screen.Summary{Rows: rows}
}

func priceOn(on screen.Page, fen care.Fen) string {
	if fen == 0 {
		return on.T("免费")
	}
	return on.T("%s 元", fen.Yuan())
}

// TilesOn is the tiles of this page, each offering with its price in the page's language.
func (b Browse) TilesOn(on screen.Page) screen.Tiles {
	b.Tiles = slices.Clone(b.Tiles)
	for i, fen := range b.prices {
		if tile := &b.Tiles[i]; !tile.Main && tile.Closed == "" {
			tile.Note = priceOn(on, fen) + " " + tile.Note
		}
	}
	return b.Shown(on.Mode.Choices())
}
