package care_test

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestRepaintIsAuditedOnlyIfItShowsSomethingNew(t *testing.T) {
	slip := care.Kind{KindSpec: protocol.KindSpec{Kind: "slip", Class: protocol.ClassPersonal, Retention: protocol.RetainClinical}}
	var shown []protocol.Ref
	var listed []care.ID
	var unnamed int
	var purpose protocol.Purpose
	view := care.View{Name: "slips.board", Roles: care.Roles(care.Doctor), Purpose: care.ForCare, Personal: true}
	board := care.Show(view, func(l *care.Look, _ struct{}) (int, error) {
		for _, ref := range shown {
			if _, err := l.Get(ref); err != nil {
				return 0, err
			}
		}
		l.Saw("", unnamed)
		l.Listed(listed...)
		l.LogPurpose(purpose)
		return len(shown), nil
	})
	w := caretest.New(t, notes(), care.Service{Name: "slips", Kinds: []care.Kind{slip}, Views: []care.View{board}})
	v := w.Station("v01")
	show := func(kind protocol.Kind, id, person care.ID) func() {
		return func() {
			shown = append(shown, protocol.Ref{Kind: kind, ID: id})
			v.Seed(shown[len(shown)-1], person, &note{Person: person})
		}
	}
	var reads *care.Reads
	who := doctor
	for _, step := range []struct {
		name    string
		change  func()
		audited bool
	}{
		{"the page", show("note", "n1", "anna"), true},
		{"no change", func() {}, false},
		{"a second note", show("note", "n2", "anna"), false},
		{"another kind", show("slip", "s1", "anna"), true},
		{"a person whom the view only reads", show("note", "n3", "ben"), true},
		{"and then shows", func() { listed = []care.ID{"ben"} }, true},
		{"a row that names nobody", func() { unnamed = 1 }, true},
		{"or another such row", func() {}, true},
		{"without it", func() { unnamed = 0 }, false},
		{"a person whom it only names", func() { listed = []care.ID{"carl"} }, true},
		{"that person leaves", func() { listed = nil }, false},
		{"and returns", func() { listed = []care.ID{"carl"} }, false},
		{"another purpose", func() { purpose = care.ForPrint }, true},
		{"another sign-in", func() { who.Terminal = "other-desk" }, true},
		{"another day", func() { w.Advance(24 * time.Hour) }, true},
		{"no change that day", func() {}, false},
		{"the page is opened again", func() { reads = nil }, true},
	} {
		step.change()
		reads = reads.Repaint()
		before := v.Last()
		if _, err := v.Engine.Show(care.WithReads(t.Context(), reads), care.Request{Actor: who, Name: view.Name}); err != nil {
			t.Fatalf("%s: %v", step.name, err)
		}
		if audited := v.Last() != before; audited != step.audited {
			t.Errorf("%s: audited %t, want %t", step.name, audited, step.audited)
		}
	}
}
