package regulator

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"hash"
	"hash/maphash"
	"io"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/subscribers"
	"xiangyi/protocol/seal"
)

// spool holds the rows of a class in a file, so that memory holds only a hash of each, and the count, the length and
// the audit entry are there before the first byte leaves.
type spool struct {
	subscribers.Answer // the last day's, with the rows that are not written yet
	in                 subscribers.Wanted
	file               *spoolFile
	size               int64
	count              int
	digest             hash.Hash // of the rows

	seed maphash.Seed
	seen map[uint64]struct{} // see repeats
}

// recordKeys are the first columns of the classes that have one row for each record.
var recordKeys = []string{"prescription_id", "record_id"}

// repeats reports whether an earlier day had the row's record. Each day is a read of its own, and a review or a
// correction between two reads moves a record to a later day. The row from before that change stays.
func (s *spool) repeats(row []string) bool {
	if len(s.Keys) == 0 || !slices.Contains(recordKeys, s.Keys[0]) {
		return false
	}
	id := maphash.String(s.seed, row[0])
	_, seen := s.seen[id]
	s.seen[id] = struct{}{}
	return seen
}

// fetch reads a period day by day. The caller closes the spool's file.
func fetch(ctx context.Context, door Door, dir string, who care.ID, in subscribers.Wanted) (*spool, error) {
	file, err := newSpoolFile(dir)
	if err != nil {
		return nil, fmt.Errorf("spool %s: %w", in.Class, err)
	}
	s := &spool{file: file, in: in, digest: seal.NewDigest(), seed: maphash.MakeSeed(), seen: map[uint64]struct{}{}}
	s.in.Daily = true
	input, _ := protocol.Encode(s.in) // strings
	request := care.Request{Actor: care.Machine(who), Name: subscribers.Data, Input: input}
	if err = door.ShowPages(ctx, request, s.add); err != nil {
		_ = file.Close()
	}
	return s, err
}

// add takes one day's answer, and returns the request for the next. An aggregate stays in memory until the last.
func (s *spool) add(page any) ([]byte, error) {
	earlier := s.Rows
	s.Answer = page.(subscribers.Answer)
	rows, last := care.Account{Summed: s.Summed, Rows: append(earlier, s.Rows...)}, s.Next.IsZero()
	rows.Sum(last)
	if s.Rows = rows.Rows; last || s.Summed == nil {
		var text []byte
		for _, row := range s.Rows {
			if s.repeats(row) {
				continue
			}
			if s.count++; s.count > 1 {
				text = append(text, ',')
			}
			cells, _ := json.Marshal(row) // strings
			text = append(text, cells...)
		}
		s.Rows, s.size = nil, s.size+int64(len(text))
		if _, err := io.MultiWriter(s.file, s.digest).Write(text); err != nil || last {
			return nil, err
		}
	}
	s.in.Resume = s.Next
	return protocol.Encode(s.in)
}

// body is a JSON object with the member "rows" added, and its length.
func (s *spool) body(object any) (io.Reader, int64) {
	head, _ := json.Marshal(object) // strings and numbers
	head = append(head[:len(head)-1], `,"rows":[`...)
	rows, tail := &spoolReader{from: s.file}, bytes.NewReader([]byte("]}"))
	return io.MultiReader(bytes.NewReader(head), rows, tail), int64(len(head)) + s.size + tail.Size()
}

// sum is the digest of the rows.
func (s *spool) sum() string { return fmt.Sprintf("%x", s.digest.Sum(nil)) }
