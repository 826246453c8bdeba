package report

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/diagnosticreport"
)

// storeUnassessed writes a report with none of the fields that an assessment adds.
func (s *scene) storeUnassessed(in diagnosticreport.Incoming) care.ID {
	s.t.Helper()
	id := ReportID(in.Source, in.Number)
	order := protocol.Order{Actor: connector, Action: Receive, Purpose: care.ForCare, Lane: protocol.Clinical}
	_, err := s.County().Model.Do(s.t.Context(), order, func(tx protocol.Tx) error {
		return care.Put(tx, diagnosticreport.ReportKind, id, &diagnosticreport.Report{Person: grandma, Content: in.Content})
	})
	if err != nil {
		s.t.Fatal(err)
	}
	s.Settle()
	return id
}

func TestStoredReportIsAssessedOnScreenAndPaper(t *testing.T) {
	s := newScene(t)
	id := s.storeUnassessed(s.blood("L1", 1, diagnosticreport.Final, "d77",
		diagnosticreport.Item{Code: "a", Name: "甲", Value: "45", Range: "男9-50 女7-40"},
		diagnosticreport.Item{Code: "b", Name: "乙", Value: "附件未传送，请向医院索取"},
		diagnosticreport.Item{Code: "c", Name: "丙", Status: diagnosticreport.Cancelled}))
	caretest.PagesOf(t, Service()).Says("report/read", "", s.read(id),
		[]string{"1 项要留意：甲", "有 1 项系统未评估", "已取消"}, []string{"Not assessed"})
	saved := s.station.Do(resident(grandma), "report.save", Want{Report: id}).About.ID
	paper := caretest.Show[Paper](s.station, resident(grandma), File, printInput{saved})
	for _, want := range []string{"45 偏高", "索取 未评估", "丙 已取消", "有 1 项系统未评估"} {
		if got := fmt.Sprint(paper.Rows, paper.Sections); !strings.Contains(got, want) {
			t.Errorf("the paper lacks %q: %s", want, got)
		}
	}
}

func TestRecentStoredDangerAlertsOnce(t *testing.T) {
	s := newScene(t)
	old := s.storeUnassessed(s.blood("old", 1, diagnosticreport.Final, "d77", potassium(">9", diagnosticreport.High)))
	s.Advance(40 * 24 * time.Hour)
	missed := s.storeUnassessed(s.blood("missed", 1, diagnosticreport.Final, "d77", potassium(">9", diagnosticreport.High)))
	fine := s.storeUnassessed(s.blood("fine", 1, diagnosticreport.Final, "d77"))
	s.Advance(50 * time.Hour)
	var due []care.Request
	for range 6 {
		s.County().Look(func(r protocol.Reader) (err error) { due, err = recheckDue(r); return err })
		for _, q := range due {
			if _, err := s.County().Engine.Do(t.Context(), q); err != nil {
				t.Fatal(err)
			}
		}
	}
	if s.Settle(); len(due) > 0 {
		t.Error("the pass does not end")
	}
	for id, want := range map[care.ID]string{old: "", missed: "open", fine: ""} {
		if got := task(s.station, criticalTask(id, 1)).State; got != want {
			t.Errorf("%s: task %q, want %q", id, got, want)
		}
	}
	s.station.Do(doctor, "report.handle", Handle{missed, 1, "已复查", reached})
}

func TestPanelUpdatesAReportStoredWithoutPanels(t *testing.T) {
	s := newScene(t)
	joined := s.blood("L1", 1, diagnosticreport.Final, "d77", diagnosticreport.Item{Code: "a", Name: "甲", Value: "1"}, diagnosticreport.Item{Code: "b", Name: "乙", Value: "2"})
	joined.Title = "a、b"
	id := s.storeUnassessed(joined)
	for _, item := range []diagnosticreport.Item{{Code: "b", Name: "乙", Value: "20"}, {Code: "a", Name: "甲", Value: "10"}} {
		in := s.blood("L1", 2, diagnosticreport.Corrected, "d77", item)
		in.Service, in.Title = item.Code, item.Code
		in.Panels = []diagnosticreport.Panel{in.AsPanel()}
		s.County().Do(connector, Receive, in)
	}
	s.Settle()
	if got := s.read(id).Lines; len(got) != 2 || got[0].Value != "20" || got[1].Value != "10" {
		t.Errorf("%+v", got)
	}
}

func TestFurtherVersionKeepsTheTaskAgeAndFollowsTheResident(t *testing.T) {
	s := newScene(t)
	id, opened := s.receive(s.blood("K1", 1, diagnosticreport.Final, "d77", potassium("6.8", diagnosticreport.VeryHigh))), s.Now()
	s.Advance(10 * time.Minute)
	s.other.Do(care.Machine("clerk"), "village.settle", villager{grandma, care.Person{Name: "石大妹", Home: "v02"}, true})
	s.Settle()
	s.receive(s.blood("K1", 2, diagnosticreport.Amended, "d77", potassium("6.8", diagnosticreport.VeryHigh)))
	if got := task(s.other, criticalTask(id, 2)); got.Site != "v02" || got.State != "open" || got.Opened.After(opened) {
		t.Errorf("%+v", got)
	}
}
