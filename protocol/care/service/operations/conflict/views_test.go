package conflict

import (
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	_ "xiangyi/protocol/care/service/people/identity" // declares a resident's fields
)

func TestIDNumbersAreComparedWholeAndShownMasked(t *testing.T) {
	rec := protocol.Record{Ref: care.ResidentKind.Ref("p"), Heads: make([]protocol.Head, 2)}
	for i, number := range []string{"990101195203091225", "990101195303091225"} {
		rec.Heads[i].Value = protocol.Value(`{"document":{"number":"` + number + `"}}`)
	}
	lines, err := compare(nil, &rec, care.Clearance(care.Doctor))
	if err != nil {
		t.Fatal(err)
	}
	if !lines[0].Differ || !slices.Equal(lines[0].Texts, []string{"9901**********1225", "9901**********1225"}) {
		t.Errorf("the page shows %+v", lines)
	}
}

func TestOnlyAFieldWithoutANameShowsItsStoredOne(t *testing.T) {
	rec := protocol.Record{Ref: care.OrganisationKind.Ref("o"), Heads: make([]protocol.Head, 1)}
	rec.Heads[0].Value = protocol.Value(`{"hours":"8:00","later":"x"}`)
	lines, err := compare(nil, &rec, care.Clearance(care.Operator))
	if err != nil {
		t.Fatal(err)
	}
	if lines[0].Label != "开放时间"+asData || lines[0].Unnamed() || !lines[1].Unnamed() {
		t.Errorf("the page shows %+v", lines)
	}
}

// someRecords reads the values that it holds.
type someRecords struct {
	protocol.Reader
	values map[protocol.Ref]string
}

func (s someRecords) Heads(ref protocol.Ref) ([]protocol.Rev, error) {
	rec, err := s.Get(ref)
	return rec.Revs(), err
}

func (s someRecords) Get(ref protocol.Ref) (protocol.Record, error) {
	if s.values[ref] == "" {
		return protocol.Record{}, protocol.ErrNotFound
	}
	rec := protocol.Record{Ref: ref, Heads: make([]protocol.Head, 1)}
	rec.Heads[0].Value = protocol.Value(s.values[ref])
	return rec, nil
}

func TestAReferenceShowsItsRecordsTitle(t *testing.T) {
	minted := func(n protocol.Seq) care.ID {
		return protocol.Rev{Position: protocol.Position{Site: "v01", Incarnation: 1, Lane: protocol.Clinical, Seq: n}}.ID()
	}
	person, task, gone := minted(1), minted(2), minted(3)
	r := someRecords{values: map[protocol.Ref]string{
		care.ResidentKind.Ref(person): `{"name":"张大明"}`,
		care.TaskKind.Ref(task):       `{"opened":"2030-01-07T00:30:00Z"}`,
		care.TaskKind.Ref("front"):    `{"opened":"2030-01-08T00:30:00Z"}`,
	}}
	for _, c := range []struct {
		role             care.Role
		path, text, want string
	}{
		{care.Doctor, "relative", string(person), "张大明"},
		{care.Operator, "relative", string(person), string(person)},
		{care.Doctor, "replaces[]", string(task), "2030-01-07 08:30"},
		{care.Doctor, "replaces[]", string(gone), string(gone)},
		{care.Doctor, "task", "front", "2030-01-08 08:30"},
		{care.Doctor, "note", "front", "front"},
	} {
		if got := display(r, care.Said{Path: c.path, Text: c.text}, care.Clearance(c.role)); got != c.want {
			t.Errorf("a %s reads %s %s as %q, want %q", c.role, c.path, c.text, got, c.want)
		}
	}
}
