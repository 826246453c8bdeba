package e2e

import "testing"

// noPermissionAlarms checks that the node and station programs agree with the baseline of a fresh county.
func noPermissionAlarms(t *testing.T, w *world) {
	officer := w.enter(t, "security")
	eventually(t, "only the baseline is listed", func() bool {
		page := at(t, officer, "/privacy/tables")
		return page.Says("系统初始化") && !page.Says("没有批准过")
	})
}
