package counter_test

import (
	"slices"
	"testing"

	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

func TestTheProposalTakesOnlyCheckableOralMedicinesOfItsClasses(t *testing.T) {
	for name, want := range map[string]bool{
		"苯磺酸氨氯地平片": true, "盐酸二甲双胍片": true, "奥美拉唑肠溶胶囊": true,
		"华法林钠片": false, "阿莫西林胶囊": false, "布洛芬缓释胶囊": false, "地高辛片": false, "示例片": false,
	} {
		m := chart.Medicine{Generic: name, Usual: "1", Routes: []string{"1"}}
		if Proposed(&m) != want {
			t.Errorf("%s: want %v", name, want)
		}
		if m.Usual = ""; Proposed(&m) {
			t.Errorf("%s is proposed without a usual dose", name)
		}
	}
	if !Proposed(&chart.Medicine{Generic: "布洛芬混悬液", Form: "23", Usual: "10", Routes: []string{"1"}}) {
		t.Error("a child's antipyretic is not proposed")
	}
}

func TestDispensingBeforeReviewHasNoPreselectedAnswer(t *testing.T) {
	c := NewVillage(t).County
	page := caretest.Show[OfflinePolicyPage](c, Supervisor, "prescription.offline-rules", nil)
	if slices.ContainsFunc(page.Enabled.Options, func(o screen.Option) bool { return o.Checked }) || page.Days.Value != "7" {
		t.Errorf("a new county's form has %+v and %s days", page.Enabled.Options, page.Days.Value)
	}
	c.Refused("answer-missing", Supervisor, "prescription.offline-policy", map[string]any{"days": 7})
	c.Do(Supervisor, "prescription.offline-policy", OfflineRules{})
	if page = caretest.Show[OfflinePolicyPage](c, Supervisor, "prescription.offline-rules", nil); !page.Enabled.Options[0].Checked {
		t.Error("the saved no is not shown")
	}
}
