package vitalsigns

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
)

// Menu is the page that asks what to measure.
type Menu struct {
	Tiles []screen.Tile
	Page  int
}

// Shown is one screenful of choices.
func (m Menu) Shown(most int) screen.Tiles {
	items, pager := screen.Window(m.Tiles, most, m.Page, func(page int) string { return "/exam?page=" + itoa(page) })
	return screen.Tiles{Label: "测什么", Items: items, Pager: pager}
}

type menuInput struct {
	Page int `json:"page,omitzero"`
}

func menu() care.View {
	return care.Show(care.View{Name: "exam.menu", Roles: []care.Role{care.Resident}, Purpose: care.ForCare},
		func(l *care.Look, in menuInput) (Menu, error) {
			m := Menu{Page: in.Page}
			whats, err := offered(l, l.Actor.Terminal)
			for _, w := range whats {
				m.Tiles = append(m.Tiles, screen.Tile{Label: tileLabel(w), Icon: w.Icon(), Href: "/exam/measure/" + string(w)})
			}
			m.Tiles = append(m.Tiles, screen.Tile{Label: "我的测量记录", Icon: "chart-line", Href: "/exam/mine"})
			return m, err
		})
}

func tileLabel(w observation.What) string {
	if w == observation.Pressure {
		return "血压和脉搏"
	}
	return w.Name()
}

// Instructions is the page before a measurement.
type Instructions struct {
	What   observation.What
	Person care.ID
	Name   string
	Steps  []Picture

	NoDevice bool // the menu does not offer it
}

// PageTitle names what is measured.
func (i Instructions) PageTitle() string { return i.Name }

// Picture is one step: a sign and a sentence.
type Picture struct{ Icon, Text string }

var pictures = map[observation.What][]Picture{
	observation.Pressure: {
		{"clock", "先坐着休息 5 分钟，不说话，不跷腿"},
		{"hand-heart", "袖带绑在光着的上臂，和心口一样高"},
		{"check", "点“开始测量”，再按仪器上的开始键"},
	},
	observation.Pulse: {
		{"clock", "先坐着休息 5 分钟"},
		{"hand-heart", "手指伸进夹子，手放平，不要动"},
		{"check", "点“开始测量”，等数字停下来"},
	},
	observation.Temperature: {
		{"clock", "刚喝过热水或出过汗，请等 10 分钟"},
		{"thermometer", "体温计夹在腋下，夹紧，胳膊不动"},
		{"check", "点“开始测量”，听到响声再拿出来"},
	},
	observation.Oxygen: {
		{"hand-heart", "把手搓热，擦掉指甲油"},
		{"droplet", "手指伸进夹子，手放平，不要动"},
		{"check", "点“开始测量”，等数字停下来"},
	},
	observation.Breath: {
		{"clock", "先坐着休息 5 分钟"},
		{"wind", "自然呼吸，不要说话"},
		{"check", "点“开始测量”，坐着等一分钟"},
	},
	observation.Sugar: {
		{"droplet", "洗手擦干，请村医帮忙采血"},
		{"clock", "记住上一顿饭是什么时候吃的"},
		{"check", "点“开始测量”，把试纸插进仪器"},
	},
	observation.Weight: {
		{"weight", "脱鞋，拿出口袋里的东西"},
		{"check", "点“开始测量”，站上去不要动"},
	},
	observation.Height: {
		{"weight", "脱鞋，站直，脚跟靠墙"},
		{"check", "点“开始测量”，眼睛看前面"},
	},
}

type whatInput struct {
	What observation.What `json:"what"`
	Page int              `json:"page,omitzero"`
}

func (in whatInput) Check() error {
	if !in.What.Known() {
		return protocol.Refuse("no-such-measure", "没有这个测量项目").Offer("/exam")
	}
	return nil
}

func instructions() care.View {
	return care.Show(care.View{Name: "exam.instructions", Roles: []care.Role{care.Resident}, Purpose: care.ForCare},
		func(l *care.Look, in whatInput) (Instructions, error) {
			p := Instructions{What: in.What, Person: care.Self(l.Actor), Name: tileLabel(in.What), Steps: pictures[in.What]}
			here, err := offered(l, l.Actor.Terminal)
			p.NoDevice = !slices.Contains(here, in.What)
			return p, err
		})
}

// Wait is the page between 开始测量 and the result. It stands open, and the host
// paints it again when the session's observation arrives.
type Wait struct {
	Session care.ID
	What    observation.What
	Path    string
	Again   string
	Open    bool              // still waiting
	Held    *observation.Flag // of a reading that came, but may be the previous person's
	Offer   *Offer
	Until   time.Time
	Result  *Result
}

func waitPath(session care.ID) string { return "/exam/wait/" + string(session) }

type sessionInput struct {
	Session care.ID `json:"session"`
}

// Waits is the view of the waiting page.
const Waits protocol.ActionName = "exam.waiting"

func waits() care.View {
	return care.Show(care.View{Name: Waits, Roles: []care.Role{care.Resident}, Purpose: care.ForCare, Personal: true},
		func(l *care.Look, in sessionInput) (Wait, error) {
			s, _, err := care.Read(l, SessionKind, in.Session)
			if err != nil {
				return Wait{}, gone(err)
			}
			if err := l.Own(s.Person); err != nil {
				return Wait{}, err
			}
			w := Wait{Session: in.Session, What: s.What, Path: waitPath(in.Session), Again: "/exam/measure/" + string(s.What), Until: s.Until}
			if s.What == "" {
				w.Again = "/exam"
			}
			answer, err := s.answer(l, in.Session)
			if err != nil {
				return w, err
			}
			if answer != "" {
				r, err := resultFor(l, answer)
				w.Result = &r
				return w, err
			}
			l.Saw(s.Person, 0)
			w.Open = s.Ended.IsZero() && !l.Now().After(s.Until)
			err = w.addHeld(l, &s)
			return w, err
		})
}

// addHeld notes the worst flag of the readings that came in the turn and may be late, and offers the latest of them.
func (w *Wait) addHeld(l *care.Look, s *Session) error {
	held, err := heldAt(l, l.Site())
	if err != nil {
		return err
	}
	for i := range held {
		h := &held[i].Value
		if h.coldIn(w.Session) { // only a doctor can tell whether it is the person's temperature
			w.Held = &h.Reading.Flag
		}
		if !h.doubtedIn(w.Session) {
			continue
		}
		if w.Held == nil && h.confirmable(s, l.Now()) {
			w.Offer = &Offer{Confirmation{w.Session, held[i].Ref.ID}, brief(&h.Reading)}
		}
		if w.Held == nil || h.Reading.Flag.Alarming() {
			w.Held = &h.Reading.Flag
		}
	}
	return nil
}
