package vitalsigns

import (
	"os"
	"testing"

	"xiangyi/protocol/care/caretest"
)

func TestEveryWordHasEnglish(t *testing.T) {
	caretest.SoundScreens(t, screens, os.DirFS("../../../records/observation"))
	caretest.SoundScreens(t, screens, os.DirFS("."))
}
