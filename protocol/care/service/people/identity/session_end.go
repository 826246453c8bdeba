package identity

import (
	"context"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
	"xiangyi/protocol/seal"
)

// endSessions ends a resident's sessions on every node, with their WeChat links and unused hand-overs. Linked records
// are included, since a session may have begun under any of them.
func endSessions(d *care.Deed, person care.ID) error {
	names, err := care.Names(d, person)
	if err != nil {
		return err
	}
	return endSessionsOf(d, names...)
}

func endSessionsOf(d *care.Deed, records ...care.ID) error {
	for _, id := range records {
		mark := care.WayIn{Holder: id, Marks: []care.ID{d.NewID()}, At: d.Now()}
		if _, err := care.Write(d, wayInKind, protocol.Draft{Ref: care.WayInRef(id), Subject: id}, &mark); err != nil {
			return err
		}
	}
	return nil
}

// KindEndedSession is the kind of records of sessions that were signed out in the county, where any node accepts a
// copy of the cookie. ID: a digest of the session's ID.
const KindEndedSession protocol.Kind = "ended-session"

// EndedSession names nobody.
type EndedSession struct {
	At   time.Time     `json:"at"`
	Rest protocol.Rest `json:",unknown"`
}

var EndedSessionKind = care.Declare[EndedSession](KindEndedSession, protocol.ClassInternal, protocol.RetainOperational,
	care.Kind{Merge: merge.Latest("at")})

type sessionInput struct {
	Session string `json:"session"`
}

func (in sessionInput) ref() protocol.Ref {
	return EndedSessionKind.Ref(care.ID(seal.Sum([]byte(in.Session)).String()[:32]))
}

func endSession() care.Action {
	a := phoneAction("identity.end-session", "退出登录")
	a.Always = true
	return care.Do(a, func(d *care.Deed, in sessionInput) error {
		if there, err := care.Exists(d, in.ref()); there || err != nil {
			return err
		}
		return care.Put(d, EndedSessionKind, in.ref().ID, &EndedSession{At: d.Now()})
	})
}

func sessionEnded() care.View {
	return care.Show(care.View{
		Name: "identity.session-ended", Roles: []care.Role{care.System}, Purpose: care.ForIdentity, Place: care.InCounty,
	}, func(l *care.Look, in sessionInput) (bool, error) { return care.Exists(l, in.ref()) })
}

// SignOuts shares sign-outs among the county's nodes.
type SignOuts struct{ Door Door }

// End records that a session was signed out.
func (s SignOuts) End(ctx context.Context, session string) error {
	_, err := run(ctx, s.Door, host("door", ""), "identity.end-session", sessionInput{session})
	return err
}

// Ended reports whether a session was signed out on any node. It reads this node's replica.
func (s SignOuts) Ended(ctx context.Context, session string) (bool, error) {
	return look[bool](ctx, s.Door, host("door", ""), "identity.session-ended", sessionInput{session})
}
