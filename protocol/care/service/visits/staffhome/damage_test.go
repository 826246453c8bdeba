package staffhome

import (
	"context"
	"errors"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

var errLost = errors.New("rows are lost")

// damagedStore isolates errLost as a station's store does lost rows.
type damagedStore struct{ protocol.Store }

type damagedReader struct{ protocol.Reader }

func (s damagedStore) View(ctx context.Context, look func(protocol.Reader) error) error {
	return s.Store.View(ctx, func(r protocol.Reader) error { return look(damagedReader{r}) })
}

func (damagedReader) Isolate(reads func() error) (bool, error) {
	err := reads()
	if errors.Is(err, errLost) {
		return true, nil
	}
	return false, err
}

func TestHomeListsWhatDamageLeftAndSaysSo(t *testing.T) {
	lost := care.Service{Name: "lost", Waits: func(*care.Look) ([]care.Count, error) { return nil, errLost }}
	station := caretest.New(t, works()).Station("v02")
	station.Do(care.Machine("setup"), "works.open", opened{"a", care.Task{For: care.Doctor, Words: "urgent", Now: true}})
	roster := []care.Service{works(), Service([]care.Service{lost, works()})}
	engine, err := care.NewEngine(damagedStore{station.Model}, care.AtStation, nil, roster)
	if err != nil {
		t.Fatal(err)
	}
	body, err := engine.Show(t.Context(), care.Request{Actor: doctor, Name: "today.waiting", Input: []byte("{}")})
	if err != nil {
		t.Fatal(err)
	}
	if p := body.(*Page); !p.Incomplete || len(p.Counts.Items) != 1 || len(p.Tasks.Rows) != 1 {
		t.Errorf("home page: %+v", p)
	}
}
