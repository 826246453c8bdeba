package signature

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// Further is what a form signs besides its records' own signatures, such as a prescription's excess. The button that
// names them carries them, so a client that posts only the form's fields still signs them in a second request.
type Further struct {
	Title   string // zh-CN; empty: the button adds nothing
	Also    string // the button's value
	Reasons []care.SigningReason
}

// Say words a reason in the page's language.
func (Further) Say(page screen.Page, s care.Sentence) string { return page.T(s.Words, s.Args...) }

// add lists the reasons of each needed sense. The form signs senses[0] itself, and its button the others.
func (f *Further) add(l *care.Look, senses []care.Signing, head protocol.Head) error {
	for i, s := range senses {
		if s.Needed == nil || !slices.Contains(s.Roles, l.Actor.Role) {
			continue
		}
		reasons, err := s.Needed(l, &head)
		if err != nil {
			return err
		}
		f.Reasons = append(f.Reasons, reasons...)
		if i > 0 && len(reasons) > 0 {
			f.Title = s.Title
			f.Also = strings.TrimPrefix(f.Also+";"+strings.Join(signatureValues(head, s.As), " "), ";")
		}
	}
	return nil
}
