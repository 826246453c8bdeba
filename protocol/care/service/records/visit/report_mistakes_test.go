package visit_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/records/notifiable"
)

func dismissal(note care.ID, why string) notifiable.ReportInput {
	return notifiable.ReportInput{Note: note, Dismiss: true, Details: notifiable.Details{Remark: why}}
}

func TestDismissingANewSuggestionKeepsTheSavedCard(t *testing.T) {
	for _, diagnosis := range []string{"皮疹", "麻疹"} {
		c := newClinic(t)
		note := c.diagnose("p1", diagnosis, "")
		in := c.cardOf(note, "麻疹")
		in.Remark = "见柯氏斑"
		c.station.Do(doctor, "notifiable.complete", in)
		c.correct(note, diagnosis+"；流感？")
		shows(t, c.get(care.Desk, doctor, cardPage(note)), "只排除新的提示")
		c.station.Refused("reason-missing", doctor, "notifiable.complete", dismissal(note, in.Remark))
		c.station.Do(doctor, "notifiable.complete", dismissal(note, "抗原阴性"))
		c.wantReportTasks(c.station, care.Doctor)
		c.wantReportTasks(c.County(), care.CountyDoctor, "24 小时")
		shows(t, c.get(care.Portal, township, cardPage(note)),
			"疾病名称</dt><dd>麻疹", "<dd>临床诊断病例", "已排除的提示</dt><dd>流行性感冒", "<dd>见柯氏斑；抗原阴性")
	}
}

func TestWithdrawingANoteRecallsACardMadeByHand(t *testing.T) {
	for _, tt := range []struct {
		name, diagnosis, disease string
		dismissed                bool
		want                     string
	}{
		{name: "urgent", diagnosis: "发热", disease: "不明原因肺炎", want: "urgent=true"},
		{name: "protected", diagnosis: "发热", disease: "梅毒（隐性）", want: "urgent=false"},
		{name: "suggested", diagnosis: "麻疹", disease: "麻疹"},
		{name: "ruled out", diagnosis: "发热", disease: "麻疹", dismissed: true},
	} {
		t.Run(tt.name, func(t *testing.T) {
			c := newClinic(t)
			c.station.Cut()
			note := c.diagnose("p1", tt.diagnosis, "")
			c.station.Do(doctor, "notifiable.complete", c.cardOf(note, tt.disease))
			if tt.dismissed {
				c.station.Do(doctor, "notifiable.complete", dismissal(note, "选错了"))
			}
			c.withdraw(note)
			c.station.Restore()
			c.Settle()
			var open []string
			c.station.Look(func(r protocol.Reader) error {
				found, err := care.All(r, care.TaskKind, care.OpenTasksOf(care.Doctor, "v01"))
				for _, f := range found {
					if f.Value.Reason == "notifiable-withdrawn" {
						open = append(open, fmt.Sprint("urgent=", f.Value.Now))
					}
				}
				return err
			})
			if got := strings.Join(open, " "); got != tt.want {
				t.Fatalf("the tasks are %q, want %q", got, tt.want)
			}
			if tt.want != "" {
				shows(t, c.get(care.Desk, doctor, "/"), "重新按“报传染病”", "!梅毒")
			}
		})
	}
}

func TestTheCardSaysWhatTheTownshipHasToDo(t *testing.T) {
	for want, undo := range map[string]func(*clinic, care.ID){
		"已经作废。请乡镇卫生院在直报系统删除": (*clinic).withdraw,
		"医生已排除这种病": func(c *clinic, note care.ID) {
			c.station.Do(doctor, "notifiable.complete", dismissal(note, "已确诊为肺炎链球菌肺炎"))
		},
	} {
		c := newClinic(t)
		c.station.Cut()
		note := c.diagnose("p1", "发热", "")
		c.station.Do(doctor, "notifiable.complete", c.cardOf(note, "不明原因肺炎"))
		shows(t, c.get(care.Desk, doctor, cardPage(note)), "尚未传到县里", "2 小时内报出")
		c.station.Restore()
		c.Settle()
		c.County().Do(township, "notifiable.file", notifiable.FilingInput{Note: note, Outcome: "reported", Number: "K-1"})
		c.Settle()
		c.Advance(time.Minute)
		undo(c, note)
		c.Settle()
		shows(t, c.get(care.Portal, township, cardPage(note)), want, "!2 小时内报出")
	}
}
