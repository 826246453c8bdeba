package platform_test

import (
	"testing"

	"xiangyi/cloud/connect/internal/splittest"
)

// The tests of parallel uploads are slow, and their patients have no document to split off.
func TestMain(m *testing.M) {
	splittest.Main(m, "TestPatientsAreUploadedAtOnce", "TestAnOutageInTheMiddle", "TestAPatientWhoseRequestsHang")
}
