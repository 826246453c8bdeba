package visiting_test

import "testing"

func TestChecksSayThatRecordsMayBeMissing(t *testing.T) {
	w := newVillages(t)
	_, sheet := w.prescribe(w.home, ownDoctor, "阿莫西林胶囊")
	w.shows(w.home, ownDoctor, "prescription.sheet", sheet, "!可能缺失", `!"RecordsMissing":true`)
	w.home.SetRecordsMissing(true)
	w.shows(w.home, ownDoctor, "prescription.sheet", sheet, "用药审核不完整", `"RecordsMissing":true`, "对这种药或同类药过敏")
}
