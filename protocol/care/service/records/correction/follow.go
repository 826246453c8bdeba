package correction

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

func request(name protocol.ActionName, ref protocol.Ref) (care.Request, error) {
	raw, err := protocol.Encode(Target{ref.Kind, ref.ID})
	return care.Request{Actor: care.Machine("correction"), Name: name, Input: raw}, err
}

// react follows each retraction, and what a site wrote on a withdrawn record before it heard of the withdrawal.
func (s *service) react(r protocol.Reader, c protocol.Change) (out []care.Request, err error) {
	var seen []protocol.Ref
	for i := range c.Writes {
		about, err := s.affected(r, c.Writes[i].Ref)
		if err != nil {
			return nil, err
		}
		if about.ID == "" || slices.Contains(seen, about) {
			continue
		}
		q, err := request(Follow, about)
		if err != nil {
			return nil, err
		}
		seen, out = append(seen, about), append(out, q)
	}
	return out, nil
}

// affected names the withdrawn record that a write concerns, if any.
func (s *service) affected(r protocol.Reader, written protocol.Ref) (protocol.Ref, error) {
	if written.Kind == care.KindRetraction {
		t, err := care.ReadOrNone(r, care.RetractionKind, written.ID)
		if err != nil || t.Part {
			return protocol.Ref{}, err
		}
		return t.About, nil
	}
	if written.Kind == chart.KindVisitNote {
		t, err := care.ReadOrNone(r, care.RetractionKind, care.RetractionRef(written).ID)
		if err != nil {
			return protocol.Ref{}, err
		}
		if t.Refiled { // a correction may have crossed the move
			return written, nil
		}
	}
	k := s.kind(written.Kind)
	if k == nil || k.DependsOn == "" {
		return protocol.Ref{}, nil
	}
	rec, err := r.Get(written)
	if errors.Is(err, protocol.ErrNotFound) {
		return protocol.Ref{}, nil
	}
	if err != nil {
		return protocol.Ref{}, err
	}
	source := sourceOf(k, &rec)
	if !source.ID.Valid() {
		return protocol.Ref{}, nil
	}
	if gone, err := care.Retracted(r, source); !gone {
		return protocol.Ref{}, err
	}
	if gone, err := withdrawn(r, k, &rec); gone || err != nil {
		return protocol.Ref{}, err
	}
	return source, nil
}

// follow completes a withdrawal with the county's records, which a station may lack.
func (s *service) follow(d *care.Deed, in Target) error {
	t, err := care.ReadOrNone(d, care.RetractionKind, care.RetractionRef(in.ref()).ID)
	if err != nil || t.Person == "" {
		return err
	}
	if err := s.cascade(d, &t, s.reviewAndRetract); err != nil {
		return err
	}
	for _, after := range s.after {
		if err := after(d, &t); err != nil {
			return err
		}
	}
	return askAboutCrossed(d, &t)
}
