package caretest

import (
	"context"
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// ApplySignature runs the check and the effect of a record's first Signing, without the cost of keys and passwords.
func (s *Site) ApplySignature(roster []care.Service, who protocol.Actor, ref protocol.Ref) error {
	for _, k := range care.AllKinds(roster) {
		if k.Kind != ref.Kind {
			continue
		}
		order := protocol.Order{Actor: who, Action: "test.sign", Purpose: care.ForCare}
		_, err := s.Model.Do(context.Background(), order, func(tx protocol.Tx) error {
			rec, err := tx.Get(ref)
			if err == nil {
				err = k.Signs[0].Allows(tx, who, rec.Head())
			}
			if err != nil {
				return err
			}
			return k.Signs[0].Then(care.NewDeed(tx, who), rec.Head())
		})
		return err
	}
	return fmt.Errorf("no kind %s", ref.Kind)
}

// SignNote records its author's signature under a note as it is now, without the cost of keys and passwords. The
// signature does not verify.
func (s *Site) SignNote(id care.ID) {
	order := protocol.Order{Actor: care.Machine("test"), Action: "test.sign", Purpose: care.ForCare, Lane: protocol.Clinical}
	_, err := s.Model.Do(context.Background(), order, func(tx protocol.Tx) error {
		note, rec, err := care.Read(tx, chart.VisitNoteKind, id)
		if err != nil {
			return err
		}
		author, err := care.ReadOrNone(tx, care.StaffKind, note.By)
		if err != nil {
			return err
		}
		head := rec.Head()
		draft := protocol.Draft{Ref: protocol.Ref{Kind: "signature", ID: tx.NewID()}, Subject: head.Subject, Class: head.Class}
		_, err = care.Write(tx, care.As[map[string]any](draft.Ref.Kind), draft, &map[string]any{
			"record": rec.Ref.String(), "revision": head.String(), "as": "author", "signer": note.By, "name": author.Name, "at": tx.Now(),
		})
		return err
	})
	if err != nil {
		s.world.t.Fatalf("sign note %s: %v", id, err)
	}
}

// DisclosureKinds stands in for the privacy and signature services, whose records the disclosure rule reads.
func DisclosureKinds() care.Service {
	kind := func(k protocol.Kind, by string) care.Kind {
		return care.Kind{KindSpec: protocol.KindSpec{
			Kind: k, Class: protocol.ClassPersonal, Retention: protocol.RetainClinical,
			Indexes: []protocol.Index{{Name: by, Fields: []string{by}}},
		}}
	}
	return care.Service{Name: "disclosure", Kinds: []care.Kind{kind("data-request", "person"), kind("signature", "record")}}
}
