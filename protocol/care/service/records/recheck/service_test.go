package recheck

import (
	"os"
	"testing"

	"xiangyi/protocol/care/caretest"
)

// The tests of behaviour need notes and reports, and are in package visit.
func TestScreens(t *testing.T) { caretest.SoundScreens(t, screens, os.DirFS(".")) }
