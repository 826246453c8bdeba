package setup

import (
	"os"
	"testing"

	"xiangyi/protocol/care/caretest"
)

// The steps need every service, so serviceregistry/setup_test.go tests how they are ticked.
func TestScreensAndTranslations(t *testing.T) {
	caretest.SoundScreens(t, screens, os.DirFS("."))
}
