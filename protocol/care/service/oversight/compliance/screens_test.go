package compliance_test

import (
	"os"
	"testing"

	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/oversight/compliance"
)

func TestEveryWordHasEnglish(t *testing.T) {
	screens := compliance.Service(nil).Screens
	// Spreadsheets are in Chinese.
	caretest.SoundScreens(t, screens, os.DirFS("."), "matrix.go", "paper.go", "还有更多，请缩短时间段再导出")
}
