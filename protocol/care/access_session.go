package care

import (
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
)

// KindWayIn is the kind of records that say how somebody signs in, as a mark and no more: a new password, factor or account is a
// new mark. A session carries the mark under which it began, and is over once another one stands. No times are compared, since
// those of two sites differ. The identity service writes them, wherever the credential is.
const KindWayIn protocol.Kind = "way-in"

// WayIn is its content. ID: the holder's.
type WayIn struct {
	Holder ID            `json:"holder"`
	Marks  []ID          `json:"marks"` // several when it was changed at two places apart
	At     time.Time     `json:"at"`
	Rest   protocol.Rest `json:",unknown"`
}

// WayInRef names it.
func WayInRef(holder ID) protocol.Ref { return protocol.Ref{Kind: KindWayIn, ID: holder} }

// And is what two places say together.
func (w WayIn) And(o WayIn) WayIn {
	w.Marks = slices.Concat(w.Marks, o.Marks)
	slices.Sort(w.Marks)
	w.Marks = slices.Compact(w.Marks)
	return w
}

// unchanged is the mark of who signs in as on their first day, or as before marks were kept.
const unchanged ID = "-"

// WayInNow is the mark of how somebody signs in. Of several heads it is all their marks, so that who came in under one is out.
func WayInNow(r protocol.Reader, holder ID) (ID, error) {
	rec, err := r.Get(WayInRef(holder))
	if errors.Is(err, protocol.ErrNotFound) {
		return unchanged, nil
	}
	if err != nil {
		return "", err
	}
	var all WayIn
	for _, h := range rec.Heads {
		var w WayIn
		if err := h.Decode(&w); err != nil {
			return "", err
		}
		all = all.And(w)
	}
	if len(all.Marks) == 1 {
		return all.Marks[0], nil
	}
	var marks []string
	for _, m := range all.Marks {
		marks = append(marks, string(m))
	}
	return ID(strings.Join(marks, " ")), nil
}

// SignedOut are the refusals after which a session is worth nothing: its host ends it.
var SignedOut = []protocol.Code{"out-of-office", "signed-out"}

// signedInStill refuses who came in by a password, factor or account that was changed since, or under a name that
// has become contested.
func signedInStill(r protocol.Reader, who protocol.Actor) error {
	if err := needUncontestedSession(r, who); err != nil {
		return err
	}
	if who.Under == "" { // by card, by face, by the village doctor's word; or before marks were kept
		return nil
	}
	mark, err := WayInNow(r, who.ID)
	if err != nil {
		return err
	}
	dead := false
	if who.Role == Resident { // a death that arrives by a link changes no mark
		if dead, err = Deceased(r, who.ID); err != nil {
			return err
		}
	}
	if mark == who.Under && !dead {
		return nil
	}
	return protocol.Refuse("signed-out", "登录密码或登录方式改过了，请重新登录").Offer("/identity/signin")
}

// wayInAfter is the new mark of who changed with a Change how they sign in themself.
func wayInAfter(c *protocol.Change, who ID) ID {
	for n := range c.Writes {
		if c.Writes[n].Ref == WayInRef(who) {
			return c.Rev(n).ID()
		}
	}
	return ""
}

// WeakSession reports whether a resident's session may be somebody else's: it rests on a shared number, or came to a
// phone by a kiosk's QR code.
func WeakSession(who protocol.Actor) bool {
	return who.Assurance < 2 && (who.Terminal == PhoneTerminal || who.Method == BySMS)
}

// NeedStrongSignIn refuses a weak session a change to how the resident signs in, and the closing of the account.
func NeedStrongSignIn(who protocol.Actor) error {
	switch {
	case !WeakSession(who):
		return nil
	case who.Terminal == PhoneTerminal:
		return protocol.Refuse("assurance", "改登录方式、手机号或注销，请带身份证到村卫生站办理")
	}
	return protocol.Refuse("assurance", "这个手机号不止一个人在用。改登录方式和号码，请先换一种方式登录，或请村医帮忙").Offer("/identity/signin")
}

// NeedStrongSignInToRead refuses a weak session the resident's copy and their specially protected records.
func NeedStrongSignInToRead(who protocol.Actor) error {
	if !WeakSession(who) {
		return nil
	}
	const words = "这份资料要先确认是您本人。请用密码或您一个人用的手机号登录，也可以带身份证到村卫生站"
	return protocol.Refuse("assurance", words).Offer("/identity/signin")
}
