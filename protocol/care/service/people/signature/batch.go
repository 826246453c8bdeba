package signature

import (
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// maxBatch is how many signatures one entry of the password makes: a note, the decision after a teleconsultation, a
// referral, and two prescriptions, each with an excess.
const maxBatch = 7

type signInput struct {
	Signed
	Also []string `json:"also,omitempty"` // further signatures, each "kind id revision sense"; ";" separates several

	Queue bool `json:"queue,omitzero"` // sent by a queue's form, which one key submits

	// List is the path of the list on which the record was ticked, and whose rule it must still meet.
	List string `json:"list,omitempty"`
}

func notTogether() error {
	return protocol.Refuse("batch", "这些记录不能一起签名，请逐份签名")
}

// records lists the requested signatures, in the order in which they are made.
func (in *signInput) records() ([]Signed, error) {
	out := []Signed{in.Signed}
	for _, list := range in.Also {
		for text := range strings.SplitSeq(list, ";") {
			f := strings.Fields(text)
			if len(f) != 4 || len(out) == maxBatch {
				return nil, notTogether()
			}
			next := Signed{Kind: protocol.Kind(f[0]), ID: care.ID(f[1]), Revision: f[2], As: f[3]}
			repeats := func(s Signed) bool { return s.Kind == next.Kind && s.ID == next.ID && s.As == next.As }
			if slices.ContainsFunc(out, repeats) {
				return nil, notTogether()
			}
			out = append(out, next)
		}
	}
	return out, nil
}

// needOnePatient refuses records of one kind that belong to different patients, so that nobody signs a queue in bulk.
func needOnePatient(r protocol.Reader, records []Signed) error {
	if len(records) == 1 {
		return nil
	}
	subjects := map[protocol.Kind]care.ID{}
	for _, s := range records {
		rec, err := r.Get(protocol.Ref{Kind: s.Kind, ID: s.ID})
		if errors.Is(err, protocol.ErrNotFound) {
			continue // signing refuses it
		}
		if err != nil {
			return err
		}
		subject := rec.Head().Subject
		if first, seen := subjects[s.Kind]; seen && first != subject {
			return notTogether()
		}
		subjects[s.Kind] = subject
	}
	return nil
}

// Batch is a form, on another service's page, that signs several records of a patient together.
type Batch struct {
	Contents []screen.Summary // of what the form signs, each titled with its sense
	Hidden   []screen.Hidden
	Password screen.Field
	Blocked  *protocol.Refusal // why a record cannot be signed
	Rejected bool              // for its content, which the signer can change

	Further    Further
	Completion *care.Completion // supplies what Blocked names; may be nil
}

// Titles name the senses that the form signs, each once.
func (b *Batch) Titles() (out []string) {
	for _, c := range b.Contents {
		if !slices.Contains(out, c.Title) {
			out = append(out, c.Title)
		}
	}
	return out
}

// BatchOf offers the viewer's next signature under each record. The view must read level 5, for the signer's key.
func BatchOf(l *care.Look, refs ...protocol.Ref) (*Batch, error) {
	t, b := deskOf(l.Roster()), &Batch{Password: passwordField}
	var err error
	for i := 0; i < len(refs) && err == nil; i++ {
		err = b.add(l, t[refs[i].Kind], refs[i])
	}
	if err == nil && len(b.Contents) > 0 {
		var key Key
		_, key, err = current(l, l.Actor.ID)
		b.Hidden = append(b.Hidden, screen.Hidden{Name: "password.lock", Value: key.Lock})
	}
	if no, refused := protocol.AsRefusal(err); refused {
		return &Batch{Blocked: no, Rejected: b.Rejected, Completion: b.Completion}, nil
	}
	return b, err
}

func (b *Batch) add(l *care.Look, senses []care.Signing, ref protocol.Ref) error {
	head, err := readable(l, l.Actor.ID, ref, l.NeedConsent)
	if err != nil {
		return err
	}
	signed := false
	for i, s := range senses {
		done, err := signedBy(l, head, s.As, l.Actor.ID)
		if err != nil {
			return err
		}
		signed = signed || done
		if done || !slices.Contains(s.Roles, l.Actor.Role) {
			continue
		}
		err = s.Allows(l, l.Actor, &head)
		if no, refused := protocol.AsRefusal(err); refused {
			return b.reject(l, &s, head, no, signed)
		}
		if err != nil {
			return err
		}
		if err := b.addSignature(l, &s, head); err != nil {
			return err
		}
		return b.Further.add(l, senses[i:], head)
	}
	return nil
}

// reject returns the refusal that blocks the batch. A record that the viewer signed has been returned to them since.
func (b *Batch) reject(l *care.Look, s *care.Signing, head protocol.Head, no *protocol.Refusal, signed bool) (err error) {
	b.Rejected = true
	if signed {
		return protocol.Refuse("signed-already", "您已经签过这一版")
	}
	if b.Completion, err = completionOf(l, s, head, no); err != nil {
		return err
	}
	return no
}

func (b *Batch) addSignature(l *care.Look, s *care.Signing, head protocol.Head) error {
	lines, err := s.Lines(head.Value)
	if err != nil {
		return err
	}
	content := screen.Summary{Title: s.Title}
	for _, line := range lines {
		content.Rows = append(content.Rows, screen.SummaryRow{Key: line.Label, Value: line.Display(l), Recorded: true})
	}
	b.Contents = append(b.Contents, content)
	values := signatureValues(head, s.As)
	if len(b.Contents) > 1 {
		b.Hidden = append(b.Hidden, screen.Hidden{Name: "also", Value: strings.Join(values, " ")})
		return nil
	}
	for i, name := range []string{"kind", "id", "revision", "as"} {
		b.Hidden = append(b.Hidden, screen.Hidden{Name: name, Value: values[i]})
	}
	return nil
}

func signatureValues(head protocol.Head, as string) []string {
	return []string{string(head.Ref.Kind), string(head.Ref.ID), head.String(), as}
}

func completionOf(r protocol.Reader, s *care.Signing, head protocol.Head, no *protocol.Refusal) (*care.Completion, error) {
	if s.Complete == nil {
		return nil, nil
	}
	return s.Complete(r, &head, no)
}
