package visit_test

import (
	"testing"

	"xiangyi/protocol/care"
)

func TestOldNotifiableDiagnosesWaitForTheUpgradeToFinish(t *testing.T) {
	c := newClinic(t)
	c.station.Register("p2", care.Person{Name: "陈测一", Sex: "1", Birth: "1980-01-01"})
	c.BeforeUpgrade(func() {
		old := noteOf("流行性感冒", "J11.1")
		old["person"] = "p2"
		c.station.Do(doctor, "record.write", old)
		c.Advance(3 * day)
		c.diagnose("p2", "霍乱", "A00.9")
	})
	c.wantReportTasks(c.County(), care.CountyDoctor, " 2 小时")
	if items := c.UpgradePreview("notifiable.unreported"); len(items) != 1 {
		t.Errorf("the preview lists %v, want the old note", items)
	}
	c.FinishUpgrade()
	c.wantReportTasks(c.County(), care.CountyDoctor, " 2 小时", "24 小时")
}
