package report

import (
	"os"
	"testing"

	"xiangyi/protocol/care/caretest"
)

func TestEveryWordHasEnglish(t *testing.T) {
	// A report on paper or in CDA is in Chinese: it goes to other doctors. band.go reads what
	// laboratories write.
	caretest.SoundScreens(t, screens, os.DirFS("../../../records/diagnosticreport"))
	caretest.SoundScreens(t, screens, os.DirFS("."), "document.go", "shared.go", "band.go")
}
