package fleet

import (
	"fmt"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/visits/staffhome"
)

func TestOperatorsHomeCountsEveryMachineAndNamesTheWorst(t *testing.T) {
	source := func(r protocol.Reader) ([]Machine, error) {
		all := []Machine{{Name: "well", Contact: report100(r.Now(), 50)}, {Name: "full", Contact: report100(r.Now(), 3)}}
		for i := range summaryRows {
			all = append(all, Machine{Name: fmt.Sprint("unreported", i), Contact: Contact{At: r.Now()}})
		}
		return all, nil
	}
	// As on a node, the home page's service was made before the fleet service got its source.
	w := caretest.New(t, identity.Service(), OnNode(source, NoAlarmGaps), staffhome.Service([]care.Service{Service()}))
	home := caretest.Show[*staffhome.Page](w.County(), caretest.Staff("o01", care.Operator), "today.waiting", nil)
	s, got := home.Summaries[0], ""
	for _, item := range s.Items {
		got += fmt.Sprintf("%s %s %t; ", item.Label, item.Value, item.Alert)
	}
	if want := "故障 1 true; 需要留意 0 false; 情况不明 5 true; 运行正常 1 false; "; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if rows := s.Table.Rows; len(rows) != summaryRows || !s.Table.Capped || rows[0].Cells[0].Text != "full" {
		t.Errorf("the table is %+v", s.Table)
	}
}

func TestOperatorsHomeShowsAnUnapprovedSMSProvider(t *testing.T) {
	var gaps AlarmGaps
	noMachines := func(protocol.Reader) ([]Machine, error) { return nil, nil }
	service := OnNode(noMachines, func(protocol.Reader) (AlarmGaps, error) { return gaps, nil })
	w := caretest.New(t, identity.Service(), service, staffhome.Service([]care.Service{Service()}))
	for _, gaps.NotApproved = range []bool{true, false} {
		items := caretest.Show[*staffhome.Page](w.County(), operator, "today.waiting", nil).Summaries[0].Items
		last := items[len(items)-1]
		if shown := last.Label == "未批准的短信平台" && last.Alert; shown != gaps.NotApproved {
			t.Errorf("with %+v, the figures are %+v", gaps, items)
		}
	}
}
