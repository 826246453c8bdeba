package nodes

import (
	"errors"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// KindToken is the kind of the tokens with which machines join as nodes. A record holds no secret.
const KindToken protocol.Kind = "node-token"

// The actions on tokens, which only hosts run.
const (
	IssueToken  protocol.ActionName = "nodes.issue-token"
	RevokeToken protocol.ActionName = "nodes.revoke-token"
	Admit       protocol.ActionName = "nodes.admit"
)

// TokenValidity also bounds how long an interrupted join can be resumed.
const TokenValidity = time.Hour

// Token admits one machine.
type Token struct {
	ID      care.ID   `json:"id"`
	Expires time.Time `json:"expires"`
	Revoked time.Time `json:"revoked,omitzero"`

	Used     time.Time `json:"used,omitzero"`
	Machine  string    `json:"machine,omitempty"` // digest of the public key to which the credentials were encrypted
	Node     care.ID   `json:"node,omitempty"`
	Raft     string    `json:"raft,omitempty"`
	Returned bool      `json:"returned,omitzero"` // the machine took the place of a member that did not answer

	Rest protocol.Rest `json:",unknown"`
}

var (
	TokenKind = care.Declare[Token](KindToken, protocol.ClassInternal, protocol.RetainAudit,
		care.Kind{Decider: care.Operator})
	AllTokens = TokenKind.Index(protocol.Index{Name: "all"})
)

// WhichToken is the input of nodes.issue-token and nodes.revoke-token.
type WhichToken struct {
	ID care.ID `json:"id"`
}

// Admission is the input of nodes.admit. The host has checked that the machine knows the token's key.
type Admission struct {
	Token   care.ID `json:"token"`
	Machine string  `json:"machine"`
	Node    care.ID `json:"node"`
	Raft    string  `json:"raft"`
}

// Tokens lists all that were issued.
func Tokens(r protocol.Reader) ([]Token, error) {
	found, err := care.All(r, TokenKind, AllTokens)
	var out []Token
	for i := range found {
		out = append(out, found[i].Value)
	}
	return out, err
}

func readToken(d *care.Deed, id care.ID) (Token, error) {
	t, _, err := care.Read(d, TokenKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return t, protocol.Refuse("no-token", "本县没有这个令牌")
	}
	return t, err
}

func (t *Token) write(d *care.Deed) error {
	return care.Put(d, TokenKind, t.ID, t)
}

func hostAction(name protocol.ActionName, title string) care.Action {
	a := step(name, title)
	a.Roles = []care.Role{care.System}
	return a
}

func issueToken() care.Action {
	return care.Do(hostAction(IssueToken, "生成节点令牌"), func(d *care.Deed, in WhichToken) error {
		taken, err := care.Exists(d, TokenKind.Ref(in.ID))
		if err != nil {
			return err
		}
		if taken {
			return protocol.Refuse("same-token", "已经有这个编号的令牌")
		}
		return (&Token{ID: in.ID, Expires: d.Now().Add(TokenValidity)}).write(d)
	})
}

func revokeToken() care.Action {
	return care.Do(hostAction(RevokeToken, "撤销节点令牌"), func(d *care.Deed, in WhichToken) error {
		t, err := readToken(d, in.ID)
		if err != nil {
			return err
		}
		if !t.Revoked.IsZero() {
			return nil
		}
		t.Revoked = d.Now()
		return t.write(d)
	})
}

// admit spends a token and adds its node in one Change, so that two machines cannot both use it.
func admit() care.Action {
	return care.Do(hostAction(Admit, "凭令牌加入节点"), func(d *care.Deed, in Admission) error {
		t, err := readToken(d, in.Token)
		if err != nil {
			return err
		}
		if err := t.allows(in, d.Now()); err != nil {
			return err
		}
		all, err := every(d)
		if err != nil {
			return err
		}
		member := all.named(in.Node)
		known := member != nil && member.Raft == in.Raft
		if known && member.Counts() && !member.Silent {
			return protocol.Refuse("still-answers", "这个节点还在应答")
		}
		returns := known && member.Wish != Out && (member.State == Joins || member.State == Votes)
		if !t.Used.IsZero() {
			if !returns { // it was removed meanwhile
				return errTokenUsed()
			}
			return t.write(d) // the journal shows each time that the credentials went out
		}
		if !returns {
			if err := addNode(d, Newcomer{Node: in.Node, Raft: in.Raft}); err != nil {
				return err
			}
		}
		t.Used, t.Machine, t.Node, t.Raft, t.Returned = d.Now(), in.Machine, in.Node, in.Raft, returns
		return t.write(d)
	})
}

// allows lets the machine that used the token ask again, since the answer may have been lost.
func (t *Token) allows(in Admission, now time.Time) error {
	resumes := t.Machine == in.Machine && t.Node == in.Node && t.Raft == in.Raft
	switch {
	case !t.Revoked.IsZero():
		return protocol.Refuse("token-revoked", "令牌已撤销，请用 xyctl token 重新生成")
	case !t.Used.IsZero() && !resumes:
		return errTokenUsed()
	case now.After(t.Expires):
		return protocol.Refuse("token-expired", "令牌已过期，请用 xyctl token 重新生成")
	}
	return nil
}

func errTokenUsed() error {
	return protocol.Refuse("token-used", "令牌已经用过。每台机器需要自己的令牌，请用 xyctl token 生成")
}
