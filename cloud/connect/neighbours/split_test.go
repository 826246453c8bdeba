package neighbours

import (
	"testing"

	"xiangyi/cloud/connect/internal/splittest"
)

func TestMain(m *testing.M) { splittest.Main(m) }
