package onboarding

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/list"
)

func TestBatchesArePagedNewestFirst(t *testing.T) {
	ports := Ports{Departments: func(protocol.Reader) ([]Department, error) { return nil, nil }}
	ports.SigningKeysByState = protocol.Query{Kind: "signing-key", Index: "state"}
	people := caretest.People(ports.SigningKeysByState.Kind)
	people.Kinds[len(people.Kinds)-1].Indexes = []protocol.Index{{Name: "state", Fields: []string{"state"}}}
	w := caretest.New(t, people, Service(ports))
	c, operator := w.County(), caretest.Staff("x1", care.Operator)
	for _, id := range []string{"b1", "b2"} {
		w.Advance(time.Minute)
		c.Do(operator, Stage, Staging{id, 0, []Row{{Line: 2, Cells: map[string]string{"role": string(care.Doctor)}}}})
		c.Do(operator, Open, Opening{id, 1})
	}
	supervisor := caretest.Staff("q01", care.Supervisor)
	all := caretest.Show[ListPage](c, supervisor, "onboarding.list", nil).Batches.Rows
	second := caretest.Show[ListPage](c, supervisor, "onboarding.list", list.Query{Size: 1, Page: 2}).Batches.Rows
	if len(all) != 2 || len(second) != 1 || second[0].Cells[0].Href != Path+"/b1" {
		t.Errorf("of %v the second page has %v", all, second)
	}
}
