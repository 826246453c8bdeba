package speech

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestKnownPhrasesAreListedNewestFirst(t *testing.T) {
	w := caretest.New(t, caretest.People(), Service())
	station, doctor := w.Station("v01"), caretest.Staff("d1", care.Doctor)
	for n, words := range []string{"我想睇医生", "量血压", "攞药"} {
		w.Advance(time.Minute)
		phrase := Phrase{Command: Commands[0].Name, Words: words, State: Known, By: doctor.ID, At: w.Now()}
		station.Seed(protocol.Ref{Kind: KindPhrase, ID: care.ID(fmt.Sprint("p", n))}, "", &phrase)
	}
	station.Do(doctor, "speech.forget", Which{ID: "p2"})
	rows := caretest.Show[Taught](station, doctor, "speech.taught", nil).Table.Rows
	if len(rows) != 2 || rows[0].Cells[0].Text != "量血压" {
		t.Errorf("the phrases are %+v", rows)
	}
}
