package care_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestReadsDecideWhichChangesTouchAPage(t *testing.T) {
	const order = "v01.1.1.1-0"
	type bill struct {
		Order care.ID `json:"order"`
		State string  `json:"state"`
	}
	billKind := care.Kind{KindSpec: protocol.KindSpec{
		Kind: "tab", Class: protocol.ClassPersonal, Retention: protocol.RetainClinical,
		Indexes: []protocol.Index{{Name: "order", Fields: []string{"order"}}, {Name: "state", Fields: []string{"state"}}},
	}}
	view := func(name protocol.ActionName) care.View {
		return care.View{Name: name, Roles: care.Roles(care.Doctor, care.Resident), Purpose: care.ForCare, Personal: true}
	}
	scan := func(l *care.Look, index, match string) (int, error) {
		return care.Tally(l, protocol.Query{Kind: "tab", Index: index, Match: []string{match}})
	}
	bills := care.Service{Name: "bills", Kinds: []care.Kind{billKind}, Views: []care.View{
		care.Show(view("bills.order"), func(l *care.Look, _ struct{}) (int, error) {
			if _, err := l.Get(protocol.Ref{Kind: "note", ID: order}); err != nil {
				return 0, err
			}
			if _, err := l.Get(protocol.Ref{Kind: "note", ID: "absent"}); !errors.Is(err, protocol.ErrNotFound) {
				return 0, fmt.Errorf("absent note: %v", err)
			}
			return scan(l, "order", order)
		}),
		care.Show(view("bills.queue"), func(l *care.Look, _ struct{}) (int, error) { return scan(l, "state", "open") }),
	}}
	w := caretest.New(t, notes(), bills)
	v := w.Station("v01")
	v.Seed(protocol.Ref{Kind: "note", ID: order}, "anna", &note{Person: "anna"})
	v.Seed(protocol.Ref{Kind: "tab", ID: "ahead"}, "ben", &bill{State: "open"})

	for name, c := range map[string]struct {
		who     protocol.Actor
		view    protocol.ActionName
		kind    protocol.Kind
		id      care.ID
		subject care.ID
		want    bool
	}{
		"the record that was read":          {doctor, "bills.order", "note", order, "anna", true},
		"a record that was absent":          {doctor, "bills.order", "note", "absent", "anna", true},
		"an unread record of a read kind":   {doctor, "bills.order", "note", "other", "anna", false},
		"the patient's new bill":            {doctor, "bills.order", "tab", "new", "anna", true},
		"another patient's bill":            {doctor, "bills.order", "tab", "new", "ben", false},
		"a listed kind, for the patient":    {doctor, "bills.order", "listed", "new", "anna", true},
		"a listed kind, for somebody else":  {doctor, "bills.order", "listed", "new", "ben", false},
		"a second patient joins a queue":    {doctor, "bills.queue", "tab", "new", "carl", true},
		"somebody ahead of a resident":      {anna, "bills.queue", "tab", "ahead", "ben", true},
		"somebody new on a resident's page": {anna, "bills.queue", "tab", "new", "carl", false},
	} {
		var reads care.Reads
		if _, err := v.Engine.Show(care.WithReads(t.Context(), &reads), care.Request{Actor: c.who, Name: c.view}); err != nil {
			t.Fatal(err)
		}
		change := protocol.Change{Writes: []protocol.Write{{Ref: protocol.Ref{Kind: c.kind, ID: c.id}, Subject: c.subject}}}
		if got := reads.Touched(&change, []protocol.Kind{"listed"}); got != c.want {
			t.Errorf("%s: touched is %v", name, got)
		}
	}
}

func TestScansAreTouchedByIndexValue(t *testing.T) {
	type ticket struct {
		Room string    `json:"room"`
		Name string    `json:"name"`
		At   time.Time `json:"at"`
	}
	kind := care.Kind{KindSpec: protocol.KindSpec{
		Kind: "ticket", Class: protocol.ClassInternal, Retention: protocol.RetainOperational,
		Indexes: []protocol.Index{
			{Name: "room", Fields: []string{"room"}, Time: "at"},
			{Name: "name", Fields: []string{"name"}, Prefix: true},
		},
	}}
	view := func(name protocol.ActionName, query func(*care.Look) protocol.Query) care.View {
		return care.Show(care.View{Name: name, Roles: care.Roles(care.Doctor), Purpose: care.ForOperations},
			func(l *care.Look, _ struct{}) (int, error) { return care.Tally(l, query(l)) })
	}
	const longName = "a name of more than twelve runes"
	w := caretest.New(t, care.Service{Name: "tickets", Kinds: []care.Kind{kind}, Views: []care.View{
		view("tickets.room", func(l *care.Look) protocol.Query {
			return protocol.Query{Kind: "ticket", Index: "room", Match: []string{"1"}, From: care.Midnight(l), To: l.Now().Add(time.Second)}
		}),
		view("tickets.name", func(*care.Look) protocol.Query {
			return protocol.Query{Kind: "ticket", Index: "name", Match: []string{longName}}
		}),
	}})
	v, now := w.Station("v01"), w.Now()
	v.Seed(protocol.Ref{Kind: "ticket", ID: "found"}, "", &ticket{Room: "1", At: now})

	for name, c := range map[string]struct {
		view  protocol.ActionName
		id    care.ID
		value *ticket
		want  bool
	}{
		"joins the result":             {"tickets.room", "new", &ticket{Room: "1", At: now}, true},
		"joins after the query's end":  {"tickets.room", "new", &ticket{Room: "1", At: now.Add(time.Hour)}, true},
		"leaves the result":            {"tickets.room", "found", &ticket{Room: "2", At: now}, true},
		"has another value":            {"tickets.room", "new", &ticket{Room: "2", At: now}, false},
		"lies before the query":        {"tickets.room", "new", &ticket{Room: "1", At: now.AddDate(0, 0, -2)}, false},
		"has a value that is not open": {"tickets.room", "new", nil, true},
		"matches a long prefix":        {"tickets.name", "new", &ticket{Name: longName}, true},
	} {
		var reads care.Reads
		if _, err := v.Engine.Show(care.WithReads(t.Context(), &reads), care.Request{Actor: doctor, Name: c.view}); err != nil {
			t.Fatal(err)
		}
		change := protocol.Change{Writes: []protocol.Write{{Ref: protocol.Ref{Kind: "ticket", ID: c.id}}}}
		if c.value != nil {
			var err error
			if change.Writes[0].Value, err = protocol.Encode(c.value); err != nil {
				t.Fatal(err)
			}
		}
		if got := reads.Touched(&change, []protocol.Kind{"ticket"}); got != c.want {
			t.Errorf("a record that %s: touched is %v", name, got)
		}
		if end := now.Add(reads.ValidFor() + time.Minute).In(care.Zone); end.Hour() != 0 {
			t.Errorf("the reads are valid until %v, not midnight", end)
		}
	}
}
