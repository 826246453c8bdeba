package lecture

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// retractAfterClosure retracts the public posts of a resident who closed their account, published or not.
func retractAfterClosure() care.Reaction {
	return care.Reaction{Name: "lecture-closure", Place: care.InCounty, Unread: true,
		On: []protocol.ActionName{"privacy.leave"},
		Do: func(r protocol.Reader, c protocol.Change) (out []care.Request, err error) {
			names, err := care.Names(r, c.Subject)
			if err != nil {
				return nil, err
			}
			for _, name := range names {
				posts, err := care.All(r, postKind, postsByPerson.For(name))
				if err != nil {
					return nil, err
				}
				for _, p := range posts {
					if !p.Value.Public {
						continue
					}
					retraction, err := request("lecture.retract", namedPost{p.Ref.ID})
					if err != nil {
						return nil, err
					}
					out = append(out, retraction...)
				}
			}
			return out, nil
		}}
}
