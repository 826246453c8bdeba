package care

import (
	"encoding/binary"
	"errors"
	"fmt"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/codec/normal"
	"xiangyi/protocol/seal"
)

// VisitNumberDigits is the length of a 病历号 without its dashes.
const VisitNumberDigits = 12

const visitNumberDay = "060102"

// PaperNumber derives eight digits from a record's ID, to be read over the telephone: 1234-5678. Two records can share
// them. They are on paper and stored nowhere, so the derivation must never change.
func PaperNumber(id ID) string {
	sum := seal.Sum([]byte("xiangyi/short-number/1\x00"), []byte(id))
	n := binary.BigEndian.Uint64(sum[:8])
	return fmt.Sprintf("%04d-%04d", n/1e4%1e4, n%1e4)
}

// VisitNumber is a 病历号: 300107-123-456. It begins with the day, so that a search reads only that day's index rows.
func VisitNumber(note ID, at time.Time) string {
	digits := NumberDigits(PaperNumber(note))
	return at.In(Zone).Format(visitNumberDay) + "-" + digits[:3] + "-" + digits[3:6]
}

// NumberDigits is a typed number without its spaces and dashes. It is empty if the text has anything else.
func NumberDigits(typed string) string {
	digits := strings.NewReplacer("-", "", "—", "", " ", "").Replace(normal.Text(typed))
	if strings.Trim(digits, "0123456789") != "" {
		return ""
	}
	return digits
}

// VisitsNumbered finds every note with a typed 病历号 that the viewer may read.
func VisitsNumbered(l *Look, typed string) (notes []ID, _ error) {
	digits := NumberDigits(typed)
	if len(digits) != VisitNumberDigits {
		return nil, nil
	}
	day, noDate := time.ParseInLocation(visitNumberDay, digits[:len(visitNumberDay)], Zone)
	if noDate != nil {
		return nil, nil
	}
	q := AllOf(registry.numbered).Since(day).Before(day.AddDate(0, 0, 1)).Unopened()
	for rec, err := range Every(unchecked(l), q) {
		if errors.Is(err, protocol.ErrNoIndex) { // a roster without notes
			break
		}
		if err != nil {
			return nil, fmt.Errorf("list the day's visits: %w", err)
		}
		if NumberDigits(VisitNumber(rec.Ref.ID, day)) != digits {
			continue
		}
		withdrawn, err := Retracted(unchecked(l), rec.Ref)
		if err != nil {
			return nil, err
		}
		if withdrawn {
			continue
		}
		if err := l.mayRead(rec.Ref); err == nil {
			notes = append(notes, rec.Ref.ID)
		} else if !IsRefusal(err) {
			return nil, err
		}
	}
	return notes, nil
}

// patientsNumbered finds the patients of VisitsNumbered. Only a view has a viewer to check.
func patientsNumbered(r protocol.Reader, typed string) (out []Found[Person], _ error) {
	l, isView := r.(*Look)
	if !isView {
		return nil, nil
	}
	notes, err := VisitsNumbered(l, typed)
	if err != nil {
		return nil, err
	}
	for _, id := range notes {
		note, err := unchecked(l).Get(protocol.Ref{Kind: registry.numbered, ID: id})
		if err != nil {
			return nil, err
		}
		person, err := Main(l, note.Head().Subject)
		if err != nil {
			return nil, err
		}
		p, rec, err := Read(l, ResidentKind, person)
		if err != nil {
			return nil, err
		}
		out = append(out, Found[Person]{Record: rec, Value: p})
	}
	return out, nil
}

// VisitTime is when a visit took place, or zero if its note is not here. It needs no access to the note, since a
// pharmacist or cashier prints the visit's number.
func VisitTime(r protocol.Reader, note ID) (time.Time, error) {
	n, err := ReadOrNone(unchecked(r), As[Recorded](registry.numbered), note)
	return n.At, err
}
