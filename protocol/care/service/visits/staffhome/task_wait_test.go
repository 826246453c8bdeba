package staffhome

import (
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

func TestARowThatAwaitsThePatientShowsNoWaitingTime(t *testing.T) {
	now := time.Date(2030, 1, 7, 9, 0, 0, 0, care.Zone)
	var p Page
	p.Counts.Label, p.Tasks.Columns = queueLabel, []screen.Column{{Label: "创建时间"}}
	for _, reason := range []string{"review", care.AwaitsPatient} {
		p.Tasks.Rows = append(p.Tasks.Rows, screen.Row{Cells: make([]screen.Cell, 1)})
		p.waits = append(p.waits, waitOf(&care.Task{Reason: reason, Opened: now.Add(-48 * time.Hour)}, now))
	}
	rows := p.TaskTable(screen.Page{}).Rows
	if got := rows[0].Cells[0].Text + ", " + rows[1].Cells[0].Text; got != "2 天, 等患者||wait" {
		t.Errorf("the waits are %s", got)
	}
}
