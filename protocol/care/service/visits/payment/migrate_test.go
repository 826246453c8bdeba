package payment

import (
	"testing"

	"xiangyi/protocol"
)

func TestACheckpointRewindsToItsTallies(t *testing.T) {
	for stored, want := range map[string]protocol.Cursor{
		`{"cursor":90,"through":"2030-01-07T00:00:00Z"}`:              0,
		`{"cursor":90,"tallied":40,"through":"2030-01-07T00:00:00Z"}`: 40,
		`{"cursor":90,"tallied":90,"through":"2030-01-07T00:00:00Z"}`: 90,
	} {
		var at monthCheckpoint
		if err := protocol.Decode(protocol.Value(stored), &at); err != nil {
			t.Fatal(err)
		}
		rewound := want < 90
		if at.Cursor != want || at.Behind != rewound || at.Through.IsZero() != rewound {
			t.Errorf("%s reads as %+v", stored, at)
		}
	}
}
