package bulkimport_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/service/records/followup"
)

func TestOnlyAListedDiagnosisIsProposedForFollowUp(t *testing.T) {
	for cell, want := range map[string]int{
		"高血压": 1, "高血压病": 1, "糖尿病": 1, "高血压3级（极高危）": 1, "2型糖尿病10年": 1,
		"排除糖尿病": 0, "糖尿病待排": 0, "高血压？": 0, "高血压（母亲）": 0, "妊娠期糖尿病已愈": 0, "高血压前期": 0,
		"高血压、糖尿病": 2, "高血压（I10）": 1, "I10": 1, "1型糖尿病": 0, "妊娠期糖尿病": 0, "排除糖尿病 E11": 0,
		"疑似 高血压": 0, "高血压，糖尿病（均为其父）": 0, "高血压、糖尿病 待排": 0,
	} {
		c := newCounty(t)
		c.bring(historyHeads, "何示福|"+number(1)+"|||"+cell+"|")
		c.consent(c.id(1))
		page := caretest.Show[followup.ProposedPage](c.station, doctor, "followup.proposed", form{})
		if got := len(page.Table.Rows); got != want {
			t.Errorf("%s gives %d proposals from %+v", cell, got, summaryAt(c.station, c.id(1)).Conditions)
		}
	}
}

func TestEndedMedicineStaysInItsOwnWords(t *testing.T) {
	for cell, name := range map[string]string{
		"已停华法林":        "未识别的原文「已停华法林」",
		"未服用华法林":       "未识别的原文「未服用华法林」",
		"曾服华法林":        "未识别的原文「曾服华法林」",
		"华法林（2023年停用）": "华法林（2023年停用）", // the checks know it by this name
	} {
		c := newCounty(t)
		c.bring(historyHeads, "何示福|"+number(1)+"||||"+cell)
		got := summaryAt(c.station, c.id(1)).Medicines
		if len(got) != 1 || got[0].Name != name || !got[0].Unread {
			t.Errorf("%s is listed as %+v", cell, got)
		}
	}
}

func TestQualifiedMedicineWarnsAndIsNotConfirmedWithTheRest(t *testing.T) {
	for _, cell := range []string{
		"偶尔吃华法林", "华法林（不能停）", "医生说可以不吃华法林", "华法林，已停", "停用华法林会血栓", "已停用阿莫西林、华法林",
	} {
		c := newCounty(t)
		c.bring(historyHeads, "何示福|"+number(1)+"|||高血压|"+cell)
		man := c.id(1)
		if serious, _ := c.findings(man, "ibuprofen"); len(serious) == 0 {
			t.Errorf("%s draws no warning", cell)
		}
		c.consent(man)
		c.note(man)
		prompts, _ := c.summaryPage(man)
		c.press(prompts, "roll.confirm-history")
		confirmed := func(e summary.Entry) bool { return !e.Reported() && strings.Contains(e.Name, "华法林") }
		if got := summaryAt(c.station, man).Medicines; slices.ContainsFunc(got, confirmed) {
			t.Errorf("%s is confirmed as %+v", cell, got)
		}
	}
}

func TestACodeDoesNotVouchForOtherWords(t *testing.T) {
	for words, want := range map[string]int{"2型糖尿病": 1, "排除糖尿病": 0, "糖尿病（母亲）": 0} {
		c := newCounty(t)
		c.bring("姓名|身份证号", "何示福|"+number(1))
		c.bringAt(c.County(), operator, "histories",
			"姓名|身份证号|类别|内容|ICD编码", "何示福|"+number(1)+"|慢性病|"+words+"|E11")
		c.consent(c.id(1))
		page := caretest.Show[followup.ProposedPage](c.station, doctor, "followup.proposed", form{})
		equal(t, words+": proposals", len(page.Table.Rows), want)
		prompts, _ := c.summaryPage(c.id(1))
		equal(t, words+": confirmed with the rest", strings.Contains(fmt.Sprint(prompts), "roll.confirm-history"), want == 1)
	}
}
