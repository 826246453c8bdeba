package prescription_test

import (
	"strings"
	"testing"

	"xiangyi/protocol/care/chart"
	. "xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paper"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

func TestTypedRanges(t *testing.T) {
	m := importedProduct("阿莫西林片", "0.25g*24片")
	for want, texts := range map[string]string{
		"0.25～0.5 g（1～2 片）":    "1-2片 1～2片 １－２片 1片-2片 一至两片 每次1到2片 1-2片/次 0.25-0.5g 250-500mg 250mg~0.5g 0.25～0.5",
		"0.125～0.25 g（半片～1 片）": "半片-1片 半-1片 1/2-1片",
		refused:                "2-1片 1-1片 0-2片 -2片 1-片 1-2-3片 1片-2 1-2ml 1-1/2片 250-0.5g 1一2片 5-10mg/kg 1-适量",
	} {
		for _, text := range strings.Fields(texts) {
			l, got := rx.NewLine(&m, chart.Dosage{Route: "1"}), refused
			if IsDose(text) && SetDose(&l, &m, text) == nil {
				got = rx.DoseWords(&l, &m)
			}
			if got != want {
				t.Errorf("%s reads %s, want %s", text, got, want)
			}
		}
	}
}

func TestChecksAndSupplyUseTheUpperEndAndEveryDose(t *testing.T) {
	v := SearchableClinic(t)
	note := v.Note()
	for row, want := range map[string]string{
		"dose=1-6片&route=1&often=bid&days=3":             "一天用到 120 mg",
		"dose=2片&route=1&often=q4h&days=3":               "一天用到 120 mg",
		"dose=1-2片&route=1&often=bid&days=3&quantity=6片": "需要 12 片",
		"dose=1片&route=1&often=tiw&days=10&quantity=2片":  "需要 5 片",
		"dose=1-2片&route=403&often=qd&days=3":            "不能写范围",
		"dose=10&doseMin=20&route=1&often=qd&days=3":     "从小到大",
	} {
		if got := alertsOf(v, v.OrderOf(note, "medicine=示例片&"+row)); !strings.Contains(got, want) {
			t.Errorf("%s: the form shows %q, want %s", row, got, want)
		}
	}
}

func TestWeeklyDosesKeepTheirWeekdays(t *testing.T) {
	l := chart.PrescriptionLine{Dosage: chart.Dosage{Often: TypedChoice("often", "每周三次", "")}}
	for i, days := range []float64{2, 2, 3, 2} {
		if got := rx.GapAfter(&l, i+1); got.Hours() != 24*days {
			t.Errorf("dose %d is followed after %v", i+1, got)
		}
	}
}

func TestARangeAndAWeeklyFrequencyAreWordedOnce(t *testing.T) {
	v := SearchableClinic(t)
	id := v.MustSubmit("prescription.compose", v.OrderOf(v.Note(), "medicine=示例片&dose=1-2片&route=1&often=tiw&days=7&heed=饭后"))
	l := v.CaseOf(id).Lines[0]
	if got := paper.LineInWords(&l); !strings.HasSuffix(got, "每次 10～20 mg，每周 3 次，7 天；饭后") {
		t.Errorf("the line reads %s", got)
	}
	if TypedChoice("often", "q4h prn", "") != "prn-q4h" {
		t.Error("q4h is not taken as the limit of a dose when needed")
	}
}
