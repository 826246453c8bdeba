package speech

import (
	"context"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

// Service is the taught phrases.
func Service() care.Service {
	return care.Service{
		Name: "speech", Title: "语音指令", Screens: screens,
		Kinds:   []care.Kind{PhraseKind.Kind()},
		Actions: []care.Action{teach(), forget()},
		Views:   []care.View{taught(), heard()},
		Pages: []care.Page{{Path: Path, Channels: "desk", View: "speech.taught", Template: "speech/taught", Title: "方言指令训练", Live: []protocol.Kind{KindPhrase},
			Entry: &care.Entry{Icon: "mic", Label: "语音指令", Order: 70}}},
	}
}

// Path is the page on which a desk records.
const Path = "/speech"

// Taught is the page: what to record, and what is known.
type Taught struct {
	Command screen.Field
	Words   screen.Field
	Table   screen.Table
}

func taught() care.View {
	return care.Show(care.View{Name: "speech.taught", Roles: care.Roles(care.Doctor), Purpose: care.ForOperations, Place: care.AtStation},
		func(l *care.Look, in list.Query) (Taught, error) {
			known, err := phrases(l)
			if err != nil {
				return Taught{}, err
			}
			out := Taught{
				Command: screen.Field{Name: "command", Label: "对应功能", Type: "select"},
				Words:   screen.Field{Name: "words", Label: "指令文本", Hint: "例如：我想睇医生", MaxLength: 20, Width: 20},
			}
			for _, c := range Commands {
				out.Command.Options = append(out.Command.Options, screen.Option{Value: c.Name, Label: c.Label})
			}
			out.Table, err = phraseList(known).Show(l, in)
			return out, err
		})
}

func phraseList(known []care.Found[Phrase]) list.List[care.Found[Phrase]] {
	type row = care.Found[Phrase]
	remove := func(p *row) any {
		id := []screen.Hidden{{Name: "id", Value: string(p.Ref.ID)}}
		return screen.Cell{Buttons: []screen.Button{{Label: "删除", Icon: "trash-2", Action: "/do/speech.forget", Fields: id}}}
	}
	return list.List[row]{
		Title: "已录入指令",
		Empty: "暂无已教的说法",
		Hint:  "屏幕本来就听得懂普通话和粤语的常用说法。口音重或讲客家话、潮汕话，请在这里各录两三遍。",
		Path:  Path,
		Rows:  list.Of(known),
		Columns: []list.Column[row]{
			{Label: "指令文本", Value: func(p *row) any { return p.Value.Words }},
			{Label: "对应功能", Value: func(p *row) any { return list.Word(labelOf(p.Value.Command)) }},
			{Label: "时间", Value: func(p *row) any { return p.Value.At }},
			{Label: "处理", PageOnly: true, Value: remove},
		},
	}
}

func heard() care.View {
	return care.Show(care.View{Name: "speech.heard", Roles: []care.Role{care.System}, Purpose: care.ForOperations, Place: care.AtStation},
		func(l *care.Look, _ struct{}) ([]Phrase, error) {
			known, err := phrases(l)
			out := make([]Phrase, 0, len(known))
			for i := range known {
				out = append(out, known[i].Value)
			}
			return out, err
		})
}

// Heard lists the phrases that a station's screen listens for.
func Heard(ctx context.Context, engine *care.Engine) ([]Phrase, error) {
	seen, err := engine.Show(ctx, care.Request{Actor: care.Machine("kiosk"), Name: "speech.heard", Input: []byte("{}")})
	if err != nil {
		return nil, err
	}
	return seen.([]Phrase), nil
}
