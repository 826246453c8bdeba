package credentials

import (
	"os"
	"testing"

	"xiangyi/protocol/care/caretest"
)

func TestTheScreenIsSound(t *testing.T) { caretest.SoundScreens(t, screens, os.DirFS(".")) }
