package beurer

import "testing"

func TestExtremeRecordIsReadAndAShiftedOneIsNot(t *testing.T) {
	for name, c := range map[string]struct {
		record []byte
		read   bool
	}{
		"280/225":          {[]byte{255, 200, 90, 1, 9, 8, 30, 27}, true},
		"38/25":            {[]byte{13, 0, 130, 1, 9, 8, 30, 27}, true},
		"pulse 18":         {[]byte{50, 20, 18, 1, 9, 8, 30, 27}, true},
		"no pulse found":   {[]byte{180, 90, 0, 1, 9, 8, 30, 27}, true},
		"shifted one byte": {[]byte{70, 60, 1, 9, 8, 20, 27, 95}, false},
		"empty memory":     {make([]byte, 8), false},
	} {
		if _, fault := read(c.record); (fault == "") != c.read {
			t.Errorf("%s: the fault is %q", name, fault)
		}
	}
}
