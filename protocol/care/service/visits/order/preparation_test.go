package order

import (
	"testing"

	"xiangyi/protocol/care/records/servicerequest"
)

func TestFastingHoldsForTheWholeForm(t *testing.T) {
	const fasting, fed = "空腹 8 小时。", "不用空腹。按压 5 分钟。"
	for _, row := range []struct{ first, second, want string }{
		{fed, fed, fed},
		{fed, fasting, "按压 5 分钟。\n" + fasting},
		{"无需空腹。", fasting, "无需空腹。\n" + fasting + "\n只要有一项要空腹，就要空腹来。"},
	} {
		if got := preparation([]servicerequest.Test{{Preparation: row.first}, {Preparation: row.second}}); got != row.want {
			t.Errorf("%q and %q give %q", row.first, row.second, got)
		}
	}
}
