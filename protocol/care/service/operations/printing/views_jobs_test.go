package printing

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/list"
)

func TestFinishedJobsAreMergedNewestFirstAcrossPages(t *testing.T) {
	w, s := station(t)
	states := []State{Printed, Cancelled, Cancelled, Printed, Printed, Cancelled, Printed}
	for n, state := range states {
		w.Advance(time.Minute)
		s.Seed(protocol.Ref{Kind: KindJob, ID: care.ID(fmt.Sprint("j", n))}, "", &Job{Site: "v01", State: state, Asked: w.Now(), Tries: n})
	}
	var order string
	for page := 1; page <= 3; page++ {
		for _, row := range caretest.Show[Jobs](s, doctor, "printing.jobs", list.Query{List: "done", Page: page, Size: 3}).Done.Rows {
			order += row.Cells[5].Text
		}
	}
	if order != "6543210" {
		t.Errorf("the jobs come in the order %s", order)
	}
}
