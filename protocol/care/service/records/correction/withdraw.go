package correction

import (
	"errors"
	"slices"
	"strings"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/visitmove"
)

// Target names a record.
type Target struct {
	Kind protocol.Kind `json:"kind"`
	ID   care.ID       `json:"id"`
}

func (t Target) ref() protocol.Ref { return protocol.Ref{Kind: t.Kind, ID: t.ID} }

// Input is the input of Withdraw. It needs a Reason or a Detail, unless the record is refiled.
type Input struct {
	Target
	Reason  string  `json:"reason,omitempty"` // wrong-patient, duplicate or not-done
	Detail  string  `json:"detail,omitempty"`
	Refile  bool    `json:"refile,omitzero"` // To is required
	To      care.ID `json:"to,omitempty"`    // the right patient
	Answers Answers `json:"answers,omitzero"`
	Selection
}

// Answers holds "OPTION:ABOUT" for each care.Question that was answered. A form has no lists of radio groups, so
// their number is fixed; further questions stay open.
type Answers struct {
	A0  string `json:"0,omitempty"`
	A1  string `json:"1,omitempty"`
	A2  string `json:"2,omitempty"`
	A3  string `json:"3,omitempty"`
	A4  string `json:"4,omitempty"`
	A5  string `json:"5,omitempty"`
	A6  string `json:"6,omitempty"`
	A7  string `json:"7,omitempty"`
	A8  string `json:"8,omitempty"`
	A9  string `json:"9,omitempty"`
	A10 string `json:"10,omitempty"`
	A11 string `json:"11,omitempty"`
}

func (a Answers) list() []string {
	return []string{a.A0, a.A1, a.A2, a.A3, a.A4, a.A5, a.A6, a.A7, a.A8, a.A9, a.A10, a.A11}
}

const maxDetail = 200 // characters

const wrongPatient = "wrong-patient"

var reasons = []care.Coded{
	{Code: wrongPatient, Label: visitmove.Reason},
	{Code: "duplicate", Label: "重复录入"},
	{Code: "not-done", Label: "实际没有发生"},
}

// Check implements care.Checked.
func (in Input) Check() error {
	switch {
	case in.Refile && in.To == "", in.To != "" && !in.To.Valid():
		return protocol.Refuse("no-person", "请选择正确的居民").OnField("to")
	case utf8.RuneCountInString(in.Detail) > maxDetail:
		return protocol.Refuse("long-reason", "请写在 200 字以内").OnField("detail")
	case in.reason() == "", in.Reason != "" && care.CodedLabel(reasons, in.Reason) == "":
		return protocol.Refuse("no-reason", "请选择或写明作废的原因").OnField("detail")
	}
	return nil
}

func (in Input) reason() string {
	label, detail := care.CodedLabel(reasons, in.Reason), strings.TrimSpace(in.Detail)
	if label == "" && in.To != "" {
		label = reasons[0].Label
	}
	if label != "" && detail != "" {
		return label + "：" + detail
	}
	return label + detail
}

func notFound() error { return protocol.Refuse("not-found", "没有找到可以作废的记录") }

func (s *service) withdraw(d *care.Deed, in Input) error {
	k := s.kind(in.Kind)
	if k == nil || !in.ID.Valid() {
		return notFound()
	}
	rec, err := d.Get(in.ref())
	if errors.Is(err, protocol.ErrNotFound) || err == nil && rec.Head().Subject == "" {
		return notFound()
	}
	if err != nil {
		return err
	}
	if gone, err := withdrawn(d, k, &rec); err != nil {
		return err
	} else if gone {
		return protocol.Refuse("entered-in-error", "这条记录录入有误，已经作废").Offer(care.RetractionPath(rec.Ref))
	}
	if err := mayWithdraw(d, d.Actor, k, &rec); err != nil {
		return err
	}
	if err := mayRefile(d, k, &rec, in.To); err != nil {
		return err
	}
	if err := care.NeedRegisteredName(d, in.To); err != nil {
		return err
	}
	w := care.Retracting{Retraction: care.Retraction{Reason: in.reason()}, Record: &rec, To: in.To}
	if d.Actor.Role != care.Supervisor { // the questions are clinical
		if err := care.NeedOpening(d, d.Actor, care.StrictestHead(&rec)); err != nil {
			return err
		}
		w.Answers = map[string]string{}
		for _, a := range in.Answers.list() {
			if option, about, ok := strings.Cut(a, ":"); ok {
				w.Answers[about] = option
			}
		}
	}
	if in.Kind == chart.KindVisitNote {
		err = s.withdrawVisit(d, &w, in)
	} else {
		err = s.reviewAndRetract(d, &w)
	}
	if no, refused := protocol.AsRefusal(err); refused && no.Code == urgentOpen && in.To != "" {
		return protocol.Refuse(urgentOpen, "这条记录还有紧急待办没有处理，请先处理再转移").Offer(no.Next)
	}
	return err
}

const urgentOpen = "urgent-open"

// reviewAndRetract first saves the facts that would be lost with a record and its dependants.
func (s *service) reviewAndRetract(d *care.Deed, w *care.Retracting) (err error) {
	if w.Dependants, err = s.allDependants(d, w.Record); err != nil {
		return err
	}
	for _, review := range s.reviews {
		if err := review.Save(d, s.others, w); err != nil {
			return err
		}
	}
	return s.retract(d, w)
}

func (s *service) retract(d *care.Deed, w *care.Retracting) error {
	k := s.kind(w.Record.Ref.Kind)
	if err := k.Retract(d, w); err != nil {
		return err
	}
	if k.Mode == care.RetractSelfMarked {
		return nil
	}
	return s.cascade(d, &w.Retraction, s.retract)
}

// allDependants also lists the dependants of dependants.
func (s *service) allDependants(r protocol.Reader, rec *protocol.Record) ([]protocol.Record, error) {
	all := []protocol.Record{*rec}
	for i := 0; i < len(all); i++ {
		more, err := s.dependants(r, rec.Head().Subject, all[i].Ref)
		if err != nil {
			return nil, err
		}
		all = append(all, more...)
	}
	return all[1:], nil
}

func withdrawn(r protocol.Reader, k *care.Retractable, rec *protocol.Record) (bool, error) {
	if k.Voided != nil {
		return k.Voided(rec)
	}
	return care.Retracted(r, rec.Ref)
}

// authorsOf is empty for what a device or a hospital sent.
func authorsOf(rec *protocol.Record) (out []care.ID) {
	for _, field := range []string{"by", "doctor"} {
		if id, err := rec.Head().Value.Text(field); err == nil && id != "" {
			out = append(out, care.ID(id))
		}
	}
	return out
}

// mayWithdraw admits the author and a supervisor. What no member of staff wrote is any treating clinician's to withdraw.
func mayWithdraw(r protocol.Reader, who care.Actor, k *care.Retractable, rec *protocol.Record) error {
	authors := authorsOf(rec)
	if who.Role == care.Supervisor || k.AnyClinician || slices.Contains(authors, who.ID) {
		return nil
	}
	for _, author := range authors {
		if _, err := r.Heads(care.ResidentKind.Ref(author)); errors.Is(err, protocol.ErrNotFound) {
			return protocol.Refuse("not-author", "只有记录人本人或业务主管可以作废这条记录")
		} else if err != nil {
			return err
		}
	}
	return nil
}

func mayRefile(d protocol.Reader, k *care.Retractable, rec *protocol.Record, to care.ID) error {
	if to == "" {
		return nil
	}
	if k.RefilePath == "" {
		return protocol.Refuse("not-movable", "这种记录不能转给别人。请作废后为正确的居民重新开具")
	}
	if there, err := care.Exists(d, care.ResidentKind.Ref(to)); err != nil {
		return err
	} else if !there {
		return protocol.Refuse("no-such-person", "没有找到这位居民，请先登记").OnField("to").Offer("/identity/register")
	}
	from, err := care.Main(d, rec.Head().Subject)
	if err != nil {
		return err
	}
	if to, err = care.Main(d, to); err == nil && to == from {
		return protocol.Refuse("same-person", "这条记录本来就是这位居民的").OnField("to")
	}
	return err
}

// dependants lists the records that are withdrawn with another, and are not yet.
func (s *service) dependants(r protocol.Reader, person care.ID, source protocol.Ref) (out []protocol.Record, err error) {
	if !slices.ContainsFunc(s.kinds, func(k care.Retractable) bool { return k.DependsOn == source.Kind }) {
		return nil, nil
	}
	all, err := s.recordsOf(r, person)
	if err != nil {
		return nil, err
	}
	for _, h := range all {
		k := s.kind(h.Ref.Kind)
		if k.DependsOn != source.Kind {
			continue
		}
		if gone, err := care.Retracted(r, h.Ref); err != nil {
			return nil, err
		} else if gone {
			continue
		}
		rec, err := care.Unmasked(r).Get(h.Ref)
		if errors.Is(err, protocol.ErrNotFound) {
			continue // destroyed
		}
		if err != nil {
			return nil, err
		}
		if sourceOf(k, &rec) == source {
			out = append(out, rec)
		}
	}
	return out, nil
}

// recordsOf gives the first revision, without its value, of each record of a person that could be withdrawn.
func (s *service) recordsOf(r protocol.Reader, person care.ID) ([]protocol.Head, error) {
	all, err := r.AllAbout(person)
	all = slices.CompactFunc(all, func(a, b protocol.Head) bool { return a.Ref == b.Ref })
	return slices.DeleteFunc(all, func(h protocol.Head) bool { return s.kind(h.Ref.Kind) == nil }), err
}

// sourceOf is zero for a record that depends on none.
func sourceOf(k *care.Retractable, rec *protocol.Record) protocol.Ref {
	if k.DependsBy == "" {
		return protocol.Ref{Kind: k.DependsOn, ID: rec.Ref.ID}
	}
	id, err := rec.Head().Value.Text(k.DependsBy)
	if err != nil || id == "" {
		return protocol.Ref{}
	}
	return protocol.Ref{Kind: k.DependsOn, ID: care.ID(id)}
}

func (s *service) cascade(d *care.Deed, t *care.Retraction, retract func(*care.Deed, *care.Retracting) error) error {
	if err := s.withdrawDenials(d, t); err != nil {
		return err
	}
	all, err := s.dependants(d, t.Person, t.About)
	if err != nil {
		return err
	}
	for i := range all {
		w := care.Retracting{Retraction: care.Retraction{Reason: t.Reason, Cause: t.About}, Record: &all[i]}
		if err := retract(d, &w); err != nil {
			return err
		}
	}
	return nil
}
