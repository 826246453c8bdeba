package compliance

import (
	"os"
	"testing"

	"xiangyi/protocol/care/caretest"
)

func TestEveryWordHasEnglish(t *testing.T) {
	// Spreadsheets are in Chinese.
	caretest.SoundScreens(t, screens, os.DirFS("."), "matrix.go", "paper.go", "还有更多，请缩短时间段再导出")
}
