package identity

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// codeWish asks for the telephone to which a code shall go.
func codeWish() care.View {
	return care.Show(care.View{
		Name: "identity.code-wish", Roles: care.Roles(care.Visitor, care.Resident), Purpose: care.ForIdentity, Place: care.AtStation,
	}, func(l *care.Look, in Return) (Entry, error) {
		return Entry{Action: CodePath, Hidden: hiddenBack(in.Back), Submit: "发送验证码", Fields: []screen.Field{
			{Name: "phone", Label: "手机号", Hint: "在卫生站登记过的号码", Type: "tel", Numpad: true, Width: 12, MaxLength: 13},
		}}, nil
	})
}

// codeEntry asks for the code. It says the same whether one was sent or the number is nobody's.
func codeEntry() care.View {
	return care.Show(care.View{
		Name: "identity.code-entry", Roles: care.Roles(care.Visitor, care.Resident), Purpose: care.ForIdentity, Place: care.AtStation,
	}, func(l *care.Look, in Return) (Entry, error) {
		return Entry{Action: EnterPath, Hidden: hiddenBack(in.Back),
			Note: &screen.Notice{Kind: screen.Calm, Title: "请看手机短信",
				Text: "这个号码在本站登记过的话，一两分钟内会收到 6 位验证码，5 分钟内有效。没有收到，可以换一种方式登录，或请村医帮忙。"},
			Fields: []screen.Field{{Name: CodeField, Label: "6 位验证码", Type: "tel", Numpad: true, Width: 8, MaxLength: 8, Autocomplete: "one-time-code"}},
			Other:  &screen.Button{Label: "换一种方式登录", Href: in.to("/identity/signin"), Icon: "undo-2"},
		}, nil
	})
}

// CodeField is the field of a code at EnterPath. Its name keeps a host from showing again what was typed.
const CodeField = "secret"

// Choice asks which of those with one telephone stands there.
type Choice struct {
	Note  screen.Notice
	Tiles screen.Tiles
}

// Choose makes the page for who typed the right code.
func Choose(kin []Kin, code, back string) Choice {
	out := Choice{screen.Notice{Kind: screen.Info, Text: "这个手机号有几个人在用。请选您自己，名字下面是出生年份。"}, screen.Tiles{Label: "您是哪一位"}}
	for _, k := range kin {
		out.Tiles.Items = append(out.Tiles.Items, screen.Tile{Label: k.Name, Note: k.Born, Icon: "user-round", Action: EnterPath,
			Fields: append([]screen.Hidden{{Name: CodeField, Value: code}, {Name: "person", Value: string(k.ID)}}, hiddenBack(back)...)})
	}
	return out
}
