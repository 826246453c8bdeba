package signature

import (
	"cmp"
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screen/workqueue"
)

// RecordPage is what a record says, who signed it, and the form to sign it.
type RecordPage struct {
	Record   protocol.Ref
	Revision string
	Content  screen.Summary
	Rows     []Row
	Senses   []Sense // in which the looker can sign it now
	Lock     string  // of the looker's key
	None     *screen.Notice
	Password screen.Field
	Back     string // the record's own page
	Next     string // where signing leads; empty: back here

	Further    Further
	Blocked    *protocol.Refusal // what None says, with its arguments
	Completion *care.Completion  // supplies what Blocked names; may be nil
}

// Frame leads back to the record.
func (p RecordPage) Frame(c *screen.Chrome) { c.Back = p.Back }

// Notice is None in the page's language.
func (p RecordPage) Notice(page screen.Page) screen.Notice {
	notice := *p.None
	if p.Blocked != nil {
		notice.Title = page.T(p.Blocked.Words, p.Blocked.Args...)
	}
	return notice
}

// Sense is one form to sign.
type Sense struct{ As, Title string }

// Row is one signature.
type Row struct {
	ID      care.ID
	Name    string
	As      string // zh-CN
	Verdict Verdict
	Old     bool // of an earlier version of the record
	At      string
	Counted string // the county's time
}

var passwordField = screen.Field{Name: "password.text", Label: "签名密码", Type: "password", Autocomplete: "off", MaxLength: mostPassword}

type recordInput struct {
	Kind protocol.Kind `json:"kind"`
	ID   care.ID       `json:"id"`

	FromQueue bool `json:"from-queue,omitzero"` // signing opens the queue's next item
}

func (t desk) record() care.View {
	return care.Show(care.View{Name: "signature.record", Reads: 5, Roles: care.Signers, Purpose: care.ForCare, Personal: true}, func(l *care.Look, in recordInput) (RecordPage, error) {
		ref := protocol.Ref{Kind: in.Kind, ID: in.ID}
		page := RecordPage{Record: ref, Password: passwordField}
		if len(t[in.Kind]) == 0 {
			return page, protocol.Refuse("not-signed", "这类记录不需要签名")
		}
		head, err := readable(l, l.Actor.ID, ref, l.NeedConsent)
		if err != nil {
			return page, err
		}
		if err := care.NeedOpening(l, l.Actor, &head); err != nil { // a masked text would not match its signature
			return page, err
		}
		l.Saw(head.Subject, 1)
		if own := t[in.Kind][0].Page; own != "" {
			page.Back = own + string(in.ID)
			page.Next = page.Back
		}
		if next := t[in.Kind][0].Next; next != nil {
			path, err := next(l.Actor, &head)
			if err != nil {
				return page, err
			}
			page.Next = cmp.Or(path, page.Next)
		}
		if q, ok := queueOf(l.Roster(), in.Kind); ok && in.FromQueue {
			page.Next = workqueue.DonePath(q.Path)
		}
		page.Revision = head.String()
		lines, err := t[in.Kind][0].Lines(head.Value)
		if err != nil {
			return page, err
		}
		page.Content.Title = "签名的内容"
		for _, line := range lines {
			page.Content.Rows = append(page.Content.Rows, screen.SummaryRow{Key: line.Label, Value: line.Display(l), Recorded: true})
		}
		if page.Rows, err = t.rows(l, head); err != nil {
			return page, err
		}
		return page, page.offer(l, t[in.Kind], head)
	})
}

// rows judges each signature of the record against the version that it is of.
func (t desk) rows(l *care.Look, head protocol.Head) ([]Row, error) {
	found, err := signatures(l, head.Ref)
	if err != nil || len(found) == 0 {
		return nil, err
	}
	by, err := ReadIssuer(l)
	if err != nil {
		return nil, err
	}
	history, err := l.History(head.Ref)
	if err != nil {
		return nil, err
	}
	var out []Row
	for i := range found {
		s := &found[i].Value
		v, err := judgeSignature(l, s, contentOf(history, s.Revision), &by)
		if err != nil {
			return nil, err
		}
		// Releasing a protected note writes a revision with the content that was signed.
		old := !slices.Equal(contentOf(history, s.Revision), head.Value)
		row := Row{ID: found[i].Ref.ID, Name: s.Name, As: s.As, Verdict: v, Old: old, At: screen.Stamp(s.At)}
		if sense, err := t.sense(head.Ref.Kind, s.As); err == nil {
			row.As = sense.Title
		}
		if s.Time != nil {
			row.Counted = screen.Stamp(s.Time.At)
		}
		out = append(out, row)
	}
	return out, nil
}

func contentOf(history []protocol.Head, revision string) protocol.Value {
	for i := range history {
		if history[i].String() == revision {
			return history[i].Value
		}
	}
	return protocol.Value("{}") // judged as altered
}

// offer fills in what the viewer can sign, or else the first reason why they cannot.
func (p *RecordPage) offer(l *care.Look, senses []care.Signing, head protocol.Head) error {
	for i := range senses {
		if err := p.offerSense(l, senses[i:], head); err != nil {
			return err
		}
	}
	if len(p.Senses) == 0 {
		return nil
	}
	p.None, p.Blocked, p.Completion = nil, nil, nil
	_, key, err := current(l, l.Actor.ID)
	var refusal *protocol.Refusal
	if errors.As(err, &refusal) {
		p.None = &screen.Notice{Kind: screen.Info, Title: refusal.Words, Action: &screen.Button{Label: "申请签名证书", Href: refusal.Next}}
		p.Senses = nil
		return nil
	}
	p.Lock = key.Lock
	return err
}

// offerSense offers senses[0], together with the later ones that it makes necessary.
func (p *RecordPage) offerSense(l *care.Look, senses []care.Signing, head protocol.Head) error {
	s := &senses[0]
	if !slices.Contains(s.Roles, l.Actor.Role) {
		return nil
	}
	done, err := signedBy(l, head, s.As, l.Actor.ID)
	if err != nil {
		return err
	}
	if done {
		return nil
	}
	err = s.Allows(l, l.Actor, &head)
	if no, refused := protocol.AsRefusal(err); refused {
		return p.block(l, s, head, no)
	}
	if err != nil {
		return err
	}
	if err := p.Further.add(l, senses, head); err != nil {
		return err
	}
	if s.Needed == nil || len(p.Further.Reasons) > 0 {
		p.Senses = append(p.Senses, Sense{s.As, s.Title})
	}
	return nil
}

// block keeps the first refusal: a later sense is refused because the earlier signature is missing.
func (p *RecordPage) block(l *care.Look, s *care.Signing, head protocol.Head, no *protocol.Refusal) (err error) {
	if p.Blocked != nil {
		return nil
	}
	p.Blocked, p.None = no, &screen.Notice{Kind: screen.Info, Title: no.Words}
	if no.Next != "" {
		p.None.Action = &screen.Button{Label: "去处理", Href: no.Next}
	}
	p.Completion, err = completionOf(l, s, head, no)
	return err
}
