package rx

import "reflect"

// mergeIssues settles what two sites wrote when they moved one visit. Each wrote the right patient's prescription under
// a revision of its own, with the same lines, so neither revision is the one that was dispensed.
func mergeIssues(x, y *OfflineIssue) (*OfflineIssue, bool) {
	if x.Moved && x.Revision != y.Revision {
		x.Revision, y.Revision = "", ""
	}
	if y.Back.Before(x.Back) {
		x, y = y, x
	}
	if !x.Back.IsZero() {
		y.Back = x.Back
	}
	return x, reflect.DeepEqual(x, y)
}
