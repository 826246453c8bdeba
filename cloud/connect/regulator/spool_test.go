package regulator

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"math"
	"reflect"
	"slices"
	"strconv"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/subscribers"
)

type fixedRows [][]string

func (r fixedRows) ShowPages(_ context.Context, _ care.Request, next func(any) ([]byte, error)) error {
	_, err := next(subscribers.Answer{Rows: r})
	return err
}

func TestSpoolIsEncryptedAndAuthenticated(t *testing.T) {
	const diagnosis = "I10.x00"
	var rows fixedRows
	for i := range 10_000 { // several chunks
		rows = append(rows, []string{strconv.Itoa(i), diagnosis})
	}
	s, err := fetch(t.Context(), rows, t.TempDir(), "regulator", subscribers.Wanted{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.file.Close()
	stored, err := io.ReadAll(io.NewSectionReader(s.file.file, 0, math.MaxInt64))
	if err != nil {
		t.Fatal(err)
	}
	if bytes.Contains(stored, []byte(diagnosis)) {
		t.Error("the file holds a diagnosis in plain text")
	}

	head := map[string]int{"count": s.count}
	body, _ := s.body(head)
	var sent struct{ Rows fixedRows }
	if err := json.NewDecoder(body).Decode(&sent); err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(sent.Rows, rows) {
		t.Error("the body has other rows than were fetched")
	}

	middle := len(stored) / 2
	if _, err := s.file.file.WriteAt([]byte{stored[middle] ^ 1}, int64(middle)); err != nil {
		t.Fatal(err)
	}
	body, _ = s.body(head)
	if _, err := io.Copy(io.Discard, body); err == nil {
		t.Error("a damaged spool is sent")
	}
}

// days is a Door that answers with one page a day.
type days []subscribers.Answer

func (d days) ShowPages(_ context.Context, _ care.Request, next func(any) ([]byte, error)) error {
	for i, day := range d {
		if i < len(d)-1 {
			day.Next = time.Unix(int64(i+1)*24*3600, 0)
		}
		if _, err := next(day); err != nil {
			return err
		}
	}
	return nil
}

func TestARecordThatMovesToALaterDayAppearsOnce(t *testing.T) {
	first, last := fixedRows{{"a", "等审核"}}, fixedRows{{"a", "已审核"}, {"b", "已审核"}}
	once, all := fixedRows{first[0], last[1]}, slices.Concat(first, last)
	for key, want := range map[string]fixedRows{"prescription_id": once, "record_id": once, "case_id": all} {
		keys := []string{key, "status"}
		door := days{{Keys: keys, Rows: first}, {Keys: keys}, {Keys: keys, Rows: last}}
		s, err := fetch(t.Context(), door, t.TempDir(), "regulator", subscribers.Wanted{})
		if err != nil {
			t.Fatal(err)
		}
		defer s.file.Close()
		body, _ := s.body(map[string]int{"count": s.count})
		var sent struct{ Rows fixedRows }
		if err := json.NewDecoder(body).Decode(&sent); err != nil {
			t.Fatal(err)
		}
		if !reflect.DeepEqual(sent.Rows, want) || s.count != len(want) {
			t.Errorf("%s: %d rows %v, want %v", key, s.count, sent.Rows, want)
		}
	}
}
