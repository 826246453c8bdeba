package stations

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestDiagnosticsAreAskedUploadedDownloadedAndExpire(t *testing.T) {
	w, c := desk(t)
	station, at, ref := w.Station("v01"), AtSite{Site: "v01"}, strings.Repeat("c3", 32)
	shows := func(want string, buttons int) {
		t.Helper()
		got := caretest.Show[OnePage](c, operator, "stations.one", OneForm{Site: "v01"}).Diagnostics
		if state := got.Request.Rows[0].Mark.Text; !strings.HasPrefix(state, want) || len(got.Buttons) != buttons {
			t.Errorf("%s with %d buttons, want %s with %d", state, len(got.Buttons), want, buttons)
		}
	}
	answer := func(step DiagnosticsStep) care.ID {
		w.Settle()
		station.Look(func(r protocol.Reader) (err error) {
			step.ID, _, err = CurrentDiagnostics(r, "v01")
			return err
		})
		station.Do(machine, AnswerDiagnostics, step)
		w.Settle()
		return step.ID
	}
	c.Refused("role", supervisor, actAskDiagnostics, at)
	station.Cut()
	c.Do(operator, actAskDiagnostics, at)
	shows("已请求", 0)
	w.Advance(2 * time.Minute)
	shows("卫生站尚未回答", 0)
	c.Refused("diagnostics-under-way", operator, actAskDiagnostics, at)
	station.Restore()
	answer(DiagnosticsStep{State: TooLarge})
	shows("获取失败", 1)

	c.Do(operator, actAskDiagnostics, at)
	id := answer(DiagnosticsStep{State: Packed, Ref: ref, Size: 9})
	shows("已生成", 0)
	c.ShowRefused("no-diagnostics", operator, "stations.diagnostics", at)
	c.Do(machine, HoldDiagnostics, DiagnosticsStep{ID: id})
	shows("可以下载", 2)
	c.ShowRefused("role", supervisor, "stations.diagnostics", at)
	before := c.Last()
	if blob := caretest.Show[care.Blob](c, operator, "stations.diagnostics", at); blob.Ref != ref || c.Last() != before+1 {
		t.Errorf("downloaded %+v with %d audit entries", blob, c.Last()-before)
	}
	w.Advance(diagnosticsValidity)
	c.ShowRefused("no-diagnostics", operator, "stations.diagnostics", at)
}
