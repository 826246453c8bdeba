package identity

import (
	"context"
	"encoding/binary"
	"fmt"
	"io"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/mask"
)

// AskCode has a code sent to a telephone, with which somebody comes in at a terminal. It answers the same for a number that
// nobody has. The caller knows that there is a line.
func AskCode(ctx context.Context, door Door, terminal care.ID, phone string, rand io.Reader) error {
	code, err := drawCode(rand)
	if err == nil {
		_, err = run(ctx, door, host("door", terminal), "identity.ask-code", CodeWish{phone, code})
	}
	return err
}

func drawCode(rand io.Reader) (string, error) {
	var drawn [8]byte
	if _, err := io.ReadFull(rand, drawn[:]); err != nil {
		return "", fmt.Errorf("draw a code: %w", err)
	}
	return fmt.Sprintf("%06d", binary.BigEndian.Uint64(drawn[:])%1_000_000), nil
}

// NoLine is what to say to who wants a code while there is no line.
func NoLine() *protocol.Refusal {
	return protocol.Refuse("no-line", "现在没有线路，验证码发不出去。请换一种方式登录，或请村医帮忙").Offer("/identity/signin")
}

// ByCode signs in who typed the code that came to their telephone. Where several have that telephone it gives no session
// but them, and wants to be called again with one. A telephone of one's own is worth more than a family's.
func ByCode(ctx context.Context, door Door, terminal care.ID, code string, who care.ID) (Session, []Kin, error) {
	wrong := protocol.Refuse("code-wrong", "验证码不对，请看最新的一条短信，再输入一次").OnField(CodeField)
	code = compact(code)
	if code == "" {
		return Session{}, nil, wrong // a slip of the finger is no try
	}
	answer, err := run(ctx, door, host("door", terminal), "identity.try-code", CodeTry{code, who})
	switch {
	case err != nil:
		return Session{}, nil, err
	case answer.About.Kind == care.KindPhoneCode:
		return Session{}, nil, wrong
	case answer.About.Kind != care.KindSignIn:
		kin, err := look[[]Kin](ctx, door, host("door", terminal), "identity.code-people", AtTerminal{terminal})
		return Session{}, kin, err
	}
	actor := protocol.Actor{ID: answer.About.ID, Role: care.Resident, Method: care.BySMS, Assurance: 2, Terminal: terminal}
	if who != "" {
		actor.Assurance = 1
	}
	actor.Under, err = look[care.ID](ctx, door, host("door", terminal), "identity.way-in", Holder{ID: actor.ID})
	if err != nil {
		return Session{}, nil, err
	}
	s, err := open(ctx, door, actor)
	return s, nil, err
}

// wayIn gives the mark under which a session begins, so that a new number ends it.
func wayIn() care.View {
	return care.Show(care.View{Name: "identity.way-in", Roles: []care.Role{care.System}, Purpose: care.ForIdentity},
		func(l *care.Look, in Holder) (care.ID, error) { return care.WayInNow(l, in.ID) })
}

// Kin is one of those who have a telephone.
type Kin struct {
	ID   care.ID
	Name string // masked
	Born string // the year, since 李明 and 李华 are both 李*
}

// codePeople says who has the telephone for whose code a screen waits. The host asks only for who typed the code.
func codePeople() care.View {
	return care.Show(care.View{
		Name: "identity.code-people", Roles: []care.Role{care.System}, Purpose: care.ForIdentity, Place: care.AtStation, Personal: true,
	}, func(l *care.Look, in AtTerminal) ([]Kin, error) {
		_, c, err := codeAt(l, in.Terminal)
		if err != nil {
			return nil, err
		}
		var out []Kin
		for _, id := range c.People {
			p, _, err := resident(l, id)
			if err != nil {
				return nil, err
			}
			l.Saw(id, 1)
			out = append(out, Kin{id, mask.Call(p.Name), p.Birth[:min(4, len(p.Birth))]})
		}
		return out, nil
	})
}
