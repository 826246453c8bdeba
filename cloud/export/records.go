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

	"xiangyi/cloud/export/internal/ordered"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/dictionary"
	"xiangyi/protocol/care/service/visits/consult"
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

func (w *worker) prepareRevision(of *entry, r *revision) error {
	h, c, e := &r.Head, &of.change, w.exporter
	stored, err := w.stored.Get(h.Ref)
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
		Position: of.at,
	}
	for _, parent := range h.Parents {
		line.Parents = append(line.Parents, parent.String())
	}
	inForce, err := w.headsInForce(&stored)
	if err != nil {
		return err
	}
	line.Current = slices.ContainsFunc(inForce, func(head protocol.Head) bool { return head.Rev == h.Rev })
	line.Conflict = line.Current && len(inForce) > 1
	line.Unaccepted = r.isHead && !line.Current && !moved(*h)
	var unmarked error
	if line.marks, unmarked = w.marksOf(h, &stored); unmarked != nil {
		line.Protected = true // since it is not known
	}
	encoded, err := w.encodeRevision(&line, h.Value)
	if err != nil {
		return err
	}
	w.then(func() error { return e.writeRevision(h, encoded, line.marks, unmarked) })
	if onceForRecord := h.Rev == stored.Head().Rev; onceForRecord {
		w.prepareRecord(h.Ref, inForce, line.marks)
	}
	return nil
}

func (e *exporter) writeRevision(h *protocol.Head, line []byte, m marks, unmarked error) error {
	if err := e.skipRecord(h.Ref, unmarked); err != nil {
		return err
	}
	e.manifest.Counts.Revisions++
	if err := e.appendLine(recordsFile(h.Ref.Kind), line); err != nil {
		return err
	}
	return e.skipRecord(h.Ref, e.writeAttachments(h, m))
}

func (e *exporter) skipRecord(ref protocol.Ref, err error) error {
	if err == nil {
		return nil
	}
	if err := e.skipUnreadable(Missing{Record: ref.String()}, err); err != nil {
		return fmt.Errorf("export %s: %w", ref, err)
	}
	return nil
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

var fatalErrors = []error{store.ErrDisk, seal.ErrOpen, protocol.ErrNoIndex, ErrUnknownKind, context.Canceled, ordered.ErrPanic}

func moved(h protocol.Head) bool { return string(h.Value) == store.Moved }

// headsInForce are the heads that the product goes by, newest first. They leave out what another station wrote about a
// person's identity and nobody accepted, and a branch that moved to another ID.
func (r *reader) headsInForce(stored *protocol.Record) ([]protocol.Head, error) {
	record := *stored
	if care.IsIdentityRecord(stored.Ref.Kind) {
		var err error
		record, err = care.Established(r.stored).Get(stored.Ref)
		if errors.Is(err, protocol.ErrNotFound) {
			return nil, nil
		}
		if err != nil {
			return nil, err
		}
	}
	return slices.DeleteFunc(slices.Clone(record.Heads), moved), nil
}

// encodeRevision appends the value's bytes itself, so that no encoder can change them.
func (r *reader) encodeRevision(line *revisionLine, value protocol.Value) ([]byte, error) {
	if r.kinds[line.Kind].secrets {
		masked, err := care.Masked(line.Kind, value, care.Clearance(care.Resident))
		if err != nil {
			return nil, err
		}
		value, line.Masked = masked, !bytes.Equal(masked, value)
	}
	envelope, err := json.Marshal(line)
	if err != nil {
		return nil, err
	}
	return fmt.Appendf(envelope[:len(envelope)-1], `,"value":%s}`, []byte(value)), nil
}

type encodedResource struct {
	resourceType string
	line         []byte
}

// prepareRecord prepares what comes of a record as it is now.
func (w *worker) prepareRecord(ref protocol.Ref, inForce []protocol.Head, m marks) {
	var resources []encodedResource
	var unrendered error
	if len(inForce) > 0 && ref.Kind != consult.KindCallSegment { // writeRecordings renders one for each stream
		unrendered = w.render(&inForce[0], func(resourceType string, line []byte) error {
			resources = append(resources, encodedResource{resourceType, line})
			return nil
		})
	}
	w.then(func() error {
		e := w.exporter
		e.kinds[ref.Kind].records++
		if len(inForce) == 0 {
			return nil
		}
		if err := e.writeDerived(&inForce[0], m, resources); err != nil {
			return e.skipRecord(ref, err)
		}
		return e.skipRecord(ref, unrendered)
	})
}

func (e *exporter) writeDerived(head *protocol.Head, m marks, resources []encodedResource) error {
	if err := e.writeMedia(head, m); err != nil {
		return err
	}
	if err := e.writeSignature(head); err != nil {
		return err
	}
	for _, r := range resources {
		if err := e.writeResource(r.resourceType, r.line); err != nil {
			return err
		}
	}
	return nil
}
