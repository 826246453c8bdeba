package export

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/dictionary"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// ErrUnknownKind is a record that this program cannot classify, and so can neither export nor leave out.
var ErrUnknownKind = errors.New("this program does not know the kind: export with the county's own release, or a later one")

func recordsFile(kind protocol.Kind) string { return "records/" + string(kind) + ".jsonl" }

// kindRules is what an export needs to know of a kind.
type kindRules struct {
	secrets bool                                 // its values go through care.Masked
	voided  func(*protocol.Record) (bool, error) // nil unless it has its own mark for entered in error
	records int64                                // exported so far
}

func rulesOf(kinds []dictionary.Kind, services []care.Service) map[protocol.Kind]*kindRules {
	rules := map[protocol.Kind]*kindRules{}
	for _, k := range kinds {
		secrets := slices.ContainsFunc(k.Fields, func(f dictionary.Field) bool { return f.Secret })
		rules[k.Kind] = &kindRules{secrets: secrets || k.Kind == care.KindNotice} // an old notice's text has its code
	}
	for _, k := range care.Retractables(services) {
		rules[k.Kind].voided = k.Voided
	}
	return rules
}

// revisionLine is a line of a records file, without its value.
type revisionLine struct {
	Kind       protocol.Kind       `json:"kind"`
	ID         care.ID             `json:"id"`
	Revision   string              `json:"revision"`
	Parents    []string            `json:"parents,omitempty"`
	Current    bool                `json:"current"`
	Conflict   bool                `json:"conflict,omitzero"`
	Unaccepted bool                `json:"unaccepted,omitzero"`
	Subject    care.ID             `json:"subject,omitempty"`
	Author     care.ID             `json:"author"`
	Role       protocol.Role       `json:"role"`
	Site       protocol.Site       `json:"site"`
	At         time.Time           `json:"at"`
	Action     protocol.ActionName `json:"action"`
	Position   protocol.Cursor     `json:"position"`
	marks
	Masked bool `json:"masked,omitzero"`
}

func (e *exporter) writeChange(at protocol.Cursor, c *protocol.Change) error {
	if err := e.writeAuditEntry(at, c); err != nil {
		return err
	}
	for n, w := range c.Writes {
		if w.Value == nil { // destroyed
			continue
		}
		revision := protocol.Head{Rev: c.Rev(n), Write: w, HLC: c.HLC}
		if err := e.writeRevision(at, c, &revision); err != nil {
			return fmt.Errorf("export %s: %w", w.Ref, err)
		}
	}
	return nil
}

func (e *exporter) writeRevision(at protocol.Cursor, c *protocol.Change, h *protocol.Head) error {
	rules := e.kinds[h.Ref.Kind]
	if rules == nil {
		return ErrUnknownKind
	}
	part, isHead, err := e.Ledger.Standing(h.Rev, h.Ref)
	if err != nil {
		return err
	}
	if !part {
		return nil
	}
	stored, err := e.Snapshot.Get(h.Ref)
	if errors.Is(err, protocol.ErrNotFound) { // its destruction has begun with the newest revisions
		return nil
	}
	if err != nil {
		return err
	}
	line := revisionLine{
		Kind:     h.Ref.Kind,
		ID:       h.Ref.ID,
		Revision: h.Rev.String(),
		Subject:  h.Subject,
		Author:   c.Actor.ID,
		Role:     c.Actor.Role,
		Site:     c.Site,
		At:       c.HLC.Time().In(care.Zone),
		Action:   c.Action,
		Position: at,
	}
	for _, parent := range h.Parents {
		line.Parents = append(line.Parents, parent.String())
	}
	inForce, err := e.headsInForce(&stored)
	if err != nil {
		return err
	}
	line.Current = slices.ContainsFunc(inForce, func(head protocol.Head) bool { return head.Rev == h.Rev })
	line.Conflict = line.Current && len(inForce) > 1
	line.Unaccepted = isHead && !line.Current && !moved(*h)
	missing := Missing{Record: h.Ref.String()}
	if line.marks, err = e.marksOf(h, &stored); err != nil {
		line.Protected = true // since it is not known
	}
	if err := e.skipUnreadable(missing, err); err != nil {
		return err
	}
	if err := e.writeValue(&line, h.Value); err != nil {
		return err
	}
	if err := e.skipUnreadable(missing, e.writeAttachments(h, line.marks)); err != nil {
		return err
	}
	onceForRecord := h.Rev == stored.Head().Rev
	if !onceForRecord {
		return nil
	}
	rules.records++
	if len(inForce) == 0 {
		return nil
	}
	return e.skipUnreadable(missing, e.writeDerived(&inForce[0], line.marks))
}

// skipUnreadable lists a record whose content cannot be interpreted, so that one such record does not keep a county
// from all its data. The record's own lines are still written. A failure of either disk stays an error.
func (e *exporter) skipUnreadable(m Missing, err error) error {
	_, ofFile := errors.AsType[*fs.PathError](err)
	is := func(target error) bool { return errors.Is(err, target) }
	if err == nil || ofFile || slices.ContainsFunc(fatalErrors, is) {
		return err
	}
	m.Reason, m.Detail = unreadable, strings.ToValidUTF8(err.Error(), "?")
	return e.writeMissing(m)
}

var fatalErrors = []error{store.ErrDisk, seal.ErrOpen, protocol.ErrNoIndex, ErrUnknownKind, context.Canceled}

func moved(h protocol.Head) bool { return string(h.Value) == store.Moved }

// headsInForce are the heads that the product goes by, newest first. They leave out what another station wrote about a
// person's identity and nobody accepted, and a branch that moved to another ID.
func (e *exporter) headsInForce(stored *protocol.Record) ([]protocol.Head, error) {
	record := *stored
	if care.IsIdentityRecord(stored.Ref.Kind) {
		var err error
		record, err = care.Established(e.Snapshot).Get(stored.Ref)
		if errors.Is(err, protocol.ErrNotFound) {
			return nil, nil
		}
		if err != nil {
			return nil, err
		}
	}
	return slices.DeleteFunc(slices.Clone(record.Heads), moved), nil
}

// writeValue appends the value's bytes itself, so that no encoder can change them.
func (e *exporter) writeValue(line *revisionLine, value protocol.Value) error {
	if e.kinds[line.Kind].secrets {
		masked, err := care.Masked(line.Kind, value, care.Clearance(care.Resident))
		if err != nil {
			return err
		}
		value, line.Masked = masked, !bytes.Equal(masked, value)
	}
	envelope, err := json.Marshal(line)
	if err != nil {
		return err
	}
	e.manifest.Counts.Revisions++
	return e.appendLine(recordsFile(line.Kind), fmt.Appendf(envelope[:len(envelope)-1], `,"value":%s}`, []byte(value)))
}

// writeDerived writes what comes of a record as it is now.
func (e *exporter) writeDerived(head *protocol.Head, m marks) error {
	if err := e.writeMedia(head, m); err != nil {
		return err
	}
	if err := e.writeSignature(head); err != nil {
		return err
	}
	return e.fhir.write(head)
}
