package identity

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// traitWords are what the screens say of a way to be known.
type traitWords struct {
	tile, note, icon string
	steps            []string
	waiting          string
}

var traitSays = map[protocol.Method]traitWords{
	care.ByFinger: {"按指纹", "录入过指纹的可以用", "fingerprint",
		[]string{"把录入过的手指平放在指纹窗上", "按住不动，等屏幕自己翻页"}, "正在等您的手指"},
	care.ByFace: {"刷脸", "录入过人脸的可以用", "scan-face",
		[]string{"站在屏幕前，脸对着摄像头", "只有这一页打开时摄像头才工作"}, "正在看是不是您"},
}

// TraitPath is the page on which a terminal's instrument looks for somebody.
func TraitPath(m protocol.Method) string { return "/identity/signin/by/" + string(m) }

// traitTiles are the further ways of a terminal, behind the card and the
// telephone: neither is ever the only one.
func traitTiles(l *care.Look, in Return) ([]screen.Tile, error) {
	senses, err := sensesAt(l, l.Actor.Terminal)
	var out []screen.Tile
	for _, m := range senses {
		w := traitSays[m]
		out = append(out, screen.Tile{Label: w.tile, Note: w.note, Icon: w.icon, Href: in.to(TraitPath(m))})
	}
	return out, err
}

type traitInput struct {
	Method protocol.Method `json:"method"`
	Back   string          `json:"back,omitzero"`
}

// traitEntry is the page that stands open while the instrument looks. The host
// signs in and leads on by itself.
func traitEntry() care.View {
	return care.Show(care.View{
		Name: "identity.trait-entry", Reads: 5, Roles: care.Roles(care.Visitor, care.Resident), Purpose: care.ForIdentity, Place: care.AtStation,
	}, func(l *care.Look, in traitInput) (Reading, error) {
		senses, err := sensesAt(l, l.Actor.Terminal)
		if err != nil {
			return Reading{}, err
		}
		if !slices.Contains(senses, in.Method) {
			return Reading{}, protocol.Refuse("no-instrument", "这台机器没有这种仪器，请用身份证或密码登录").Offer("/identity/signin")
		}
		w, back := traitSays[in.Method], Return{in.Back}
		out := Reading{
			Steps:  screen.Next{Title: w.tile},
			Reader: screen.Notice{Kind: screen.Calm, Text: w.waiting},
			Ready:  screen.Button{Label: "好了，继续", Href: back.to(ArrivedPath), Icon: "arrow-right", Look: screen.Primary},
			Other:  screen.Button{Label: "换一种方式登录", Href: back.to("/identity/signin"), Icon: "undo-2"},
		}
		for _, s := range w.steps {
			out.Steps.Steps = append(out.Steps.Steps, screen.Step{Text: s})
		}
		return out, nil
	})
}

// MyTraits is how a resident's finger and face stand at this terminal.
type MyTraits struct {
	Rows []TraitRow
	None screen.Empty
}

// TraitRow is one way to be known.
type TraitRow struct {
	Label  string
	Notice screen.Notice
	Button *screen.Button
}

func myTraits() care.View {
	return care.Show(care.View{
		Name: "identity.my-traits", Reads: 5, Roles: []care.Role{care.Resident}, Purpose: care.ForIdentity, Personal: true, Place: care.AtStation,
	}, func(l *care.Look, _ struct{}) (MyTraits, error) {
		me := l.Actor.ID
		l.Saw(me, 1)
		out := MyTraits{None: screen.Empty{Icon: "fingerprint", Title: "这台机器没有指纹仪和摄像头", Text: "请用身份证或密码登录。"}}
		senses, err := sensesAt(l, l.Actor.Terminal)
		if err != nil {
			return out, err
		}
		for _, m := range senses {
			t, _, err := care.Read(l, TraitKind, traitID(me, l.Actor.Terminal, m))
			if err := ignoreMissing(err); err != nil {
				return out, err
			}
			given, err := care.Consented(l, me, traitConsents[m])
			if err != nil {
				return out, err
			}
			out.Rows = append(out.Rows, traitRow(me, m, &t, given))
		}
		return out, nil
	})
}

func traitRow(me care.ID, m protocol.Method, t *Trait, given bool) TraitRow {
	about := []screen.Hidden{{Name: "person", Value: string(me)}, {Name: "method", Value: string(m)}, {Name: "next", Value: "/identity/me/traits"}}
	row := TraitRow{Label: purposeWord(traitConsents[m]), Notice: screen.Notice{Kind: screen.Calm, Text: "还没有录入"}}
	enrol := &screen.Button{Label: "开始录入", Icon: traitSays[m].icon, Look: screen.Primary, Action: "/do/identity.enrol-trait", Fields: about}
	if !given {
		enrol = &screen.Button{Label: "看告知书", Icon: "arrow-right", Href: consentPath(m)}
	}
	switch t.State {
	case TraitWanted:
		row.Notice = screen.Notice{Kind: screen.Calm, Text: wantedWord(m)}
	case TraitKnown:
		row.Notice = screen.Notice{Kind: screen.Good, Text: "录好了，下次可以这样登录"}
		row.Button = &screen.Button{Label: "删除", Icon: "trash-2", Look: screen.Danger, Action: "/do/identity.drop-trait", Fields: about}
	case TraitLeaving:
		row.Notice = screen.Notice{Kind: screen.Calm, Text: "正在从仪器里删除。已经不能用它登录"}
	case TraitFailed:
		row.Notice, row.Button = screen.Notice{Kind: screen.Warn, Text: whyFailed(t.Why)}, enrol
	default:
		row.Button = enrol
	}
	return row
}

func wantedWord(m protocol.Method) string {
	if m == care.ByFace {
		return "请站在屏幕前，脸对着摄像头，不要动"
	}
	return "请把手指放在指纹窗上，停一下抬起，再放一次"
}

func whyFailed(why protocol.Code) string {
	switch why {
	case "known":
		return "仪器里已经有了，属于另一个人。请告诉村医"
	case "full":
		return "这台仪器已经录满了，请用身份证或密码登录，或告诉村医"
	case "nobody":
		return "等了一会儿没有看到。请再试一次"
	case "unclear":
		return "没有看清楚。请擦干净手指，或站到亮一点的地方，再试一次"
	}
	return "仪器没有反应。请告诉村医"
}
