package staffhome

import (
	"testing"

	"xiangyi/protocol/care"
)

func TestOnlyASidesTypedPhrasesAreRecorded(t *testing.T) {
	got := phrasesOf(care.CrossingSide{What: "每天一次 · 无", Typed: "无"})
	if len(got) != 2 || got[0].Recorded || !got[1].Recorded {
		t.Errorf("the phrases are %+v", got)
	}
}
