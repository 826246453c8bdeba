package cluster

import (
	"log/slog"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/catalogue"
)

func TestSeedRunsOnlyRequestsWithUnusedKeys(t *testing.T) {
	c := newAgingCounty(t)
	place := func(id care.ID) care.Request {
		return catalogue.Place(catalogue.OrganisationInput{ID: id, Name: "示例医院" + string(id), Type: catalogue.TypeCounty})
	}
	done, fresh := place("c1"), place("c2")
	_, err := c.engine.Do(t.Context(), done)
	c.must(err)
	done.Name = "test.unknown" // which the engine would refuse

	var log strings.Builder
	n := bareNode(c)
	n.local, n.Log, n.Seed = c.engine, slog.New(slog.NewTextHandler(&log, nil)), []care.Request{done, fresh}
	n.seed(t.Context())
	if strings.Contains(log.String(), "refused") {
		t.Errorf("a seed was refused: %s", &log)
	}
	answer, err := c.engine.Do(t.Context(), fresh)
	if err != nil || !answer.Repeat {
		t.Errorf("the new seed did not run: %+v, %v", answer, err)
	}
}
