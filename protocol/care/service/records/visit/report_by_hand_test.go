package visit_test

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/records/notifiable"
)

// cardOf is the form as the page posts it.
func (c *clinic) cardOf(note care.ID, diseases ...string) notifiable.ReportInput {
	in := c.reportCard(note)
	in.Diseases, in.Residence = append(diseases, ""), "本县区"
	return in
}

func (c *clinic) correct(note care.ID, diagnosis string) {
	c.Advance(time.Minute)
	in := noteOf(diagnosis, "")
	in["note"], in["why"] = note, "诊断有变"
	c.station.Do(doctor, "record.correct", in)
}

func cardPage(note care.ID) string { return "/notifiable/card/" + string(note) }

func TestADoctorReportsWhatNoWordSuggests(t *testing.T) {
	for _, tt := range []struct {
		diseases []string
		deadline string
	}{
		{[]string{"不明原因肺炎"}, "2 小时内网络直报 urgent=true"},
		{[]string{"不明原因传染病"}, "2 小时内网络直报 urgent=true"},
		{[]string{"新发传染病"}, "2 小时内网络直报 urgent=true"},
		{[]string{"其他感染性腹泻病", "聚集性疫情"}, "2 小时内网络直报 urgent=true"},
		{[]string{"其他传染病"}, "24 小时内网络直报 urgent=false"},
		{[]string{"疟疾（恶性疟）"}, "24 小时内网络直报 urgent=false"},
	} {
		t.Run(tt.diseases[0], func(t *testing.T) {
			c := newClinic(t)
			c.station.Cut()
			note := c.diagnose("p1", "发热", "R50.9")
			shows(t, c.get(care.Desk, doctor, "/visit/note/"+string(note)), "报传染病", cardPage(note), "!确认或排除")
			shows(t, c.get(care.Desk, doctor, cardPage(note)), "暂无报告卡")
			shows(t, c.get(care.Desk, doctor, "/notifiable"), "!王样例")
			in := c.cardOf(note, tt.diseases...)
			in.Remark = "一组五人"
			c.station.Do(doctor, "notifiable.complete", in)
			c.correct(note, "咳嗽")
			c.wantReportTasks(c.station, care.Doctor)

			c.station.Restore()
			c.wantReportTasks(c.County(), care.CountyDoctor, tt.deadline)
			shows(t, c.get(care.Portal, township, cardPage(note)), "<dd>"+tt.diseases[0], "<dd>本县区", "<dd>一组五人")
			c.County().Do(township, "notifiable.file", notifiable.FilingInput{Note: note, Outcome: "reported", Number: "K-1"})
			c.wantReportTasks(c.County(), care.CountyDoctor)

			c.station.Do(doctor, "notifiable.complete", notifiable.ReportInput{Note: note, Dismiss: true, Details: in.Details})
			c.wantReportTasks(c.County(), care.CountyDoctor, "订正或删除")
		})
	}
}

func TestACardIsRefusedWithoutItsStatutoryItems(t *testing.T) {
	c := newClinic(t)
	note := c.diagnose("p1", "发热", "")
	for _, tt := range []struct {
		want     protocol.Code
		diseases []string
	}{
		{"disease-missing", nil},
		{"disease-missing", []string{"乙类"}},
		{"disease-missing", []string{"麻疹（急性）"}},
		{"disease-twice", []string{"疟疾（间日疟）", "疟疾（恶性疟）"}},
		{"subtype-missing", []string{"乙型肝炎"}},
		{"subtype-missing", []string{"肺结核"}},
		{"subtype-missing", []string{"梅毒"}},
		{"subtype-missing", []string{"细菌性和阿米巴性痢疾"}},
		{"subtype-missing", []string{"疟疾"}},
		{"description-missing", []string{"其他传染病"}},
		{"description-missing", []string{"流行性感冒", "聚集性疫情"}},
	} {
		c.station.Refused(tt.want, doctor, "notifiable.complete", c.cardOf(note, tt.diseases...))
	}
	in := c.cardOf(note, "疟疾")
	in.Certainty, in.Residence = "疑似病例", ""
	c.station.Refused("residence-missing", doctor, "notifiable.complete", in)

	in.Residence = "外省"
	c.station.Refused("not-notifiable", caretest.Staff("vd02", care.Doctor), "notifiable.complete", in)
	c.County().Refused("not-notifiable", township, "notifiable.complete", in)
	c.County().ShowRefused("not-notifiable", township, "notifiable.card", map[string]any{"note": note})
	c.station.Do(doctor, "notifiable.complete", in) // a suspicion needs no subtype
}

func TestASuggestionWaitsUntilItIsAnswered(t *testing.T) {
	c := newClinic(t)
	note := c.diagnose("p1", "流感？", "")
	c.Advance(40 * day)
	c.Chores()
	c.wantReportTasks(c.station, care.Doctor, "24 小时")
	c.wantReportTasks(c.County(), care.CountyDoctor, "24 小时")
	shows(t, c.get(care.Desk, doctor, "/visit/note/"+string(note)), "确认或排除")
	c.station.Refused("reason-missing", doctor, "notifiable.complete", dismissal(note, " "))
	c.station.Do(doctor, "notifiable.complete", dismissal(note, "抗原阴性"))
	c.wantReportTasks(c.station, care.Doctor)
	c.wantReportTasks(c.County(), care.CountyDoctor)
	shows(t, c.get(care.Desk, doctor, "/notifiable"), "医生已排除")

	note = c.diagnose("p1", "手足口病", "")
	other := c.cardOf(note, "麻疹")
	c.station.Refused("reason-missing", doctor, "notifiable.complete", other)
	other.Remark = "见柯氏斑"
	c.station.Do(doctor, "notifiable.complete", other)
	c.wantReportTasks(c.station, care.Doctor)
	shows(t, c.get(care.Portal, township, cardPage(note)), "<dd>麻疹", "已排除的提示</dt><dd>手足口病")
	c.diagnose("p1", "麻疹复诊", "") // the card that was made by hand covers it
	c.wantReportTasks(c.station, care.Doctor)
	c.correct(note, "手足口病；猩红热")
	c.wantReportTasks(c.station, care.Doctor, "24 小时")
	c.withdraw(note)

	note = c.diagnose("p1", "疑似霍乱", "")
	c.station.Do(doctor, "notifiable.complete", dismissal(note, "动力试验阴性"))
	c.wantReportTasks(c.County(), care.CountyDoctor, "2 小时内网络直报", "24 小时") // and the measles, now without a card
}

func TestACardMadeByHandProtectsItsDisease(t *testing.T) {
	for name, card := range map[string][2]string{
		"结核":   {"肺结核（病原学阳性）", ""},
		"艾滋":   {"艾滋病（HIV感染者）", ""},
		"尖锐湿疣": {"其他传染病", "尖锐湿疣"},
	} {
		c := newClinic(t)
		note := c.diagnose("p1", "发热", "")
		in := c.cardOf(note, card[0])
		in.Remark = card[1]
		c.station.Do(doctor, "notifiable.complete", in)
		c.wantReportTasks(c.County(), care.CountyDoctor, "24 小时")
		for _, list := range []string{c.get(care.Desk, doctor, "/notifiable"), c.get(care.Portal, township, "/notifiable")} {
			shows(t, list, cardPage(note), "!王样例", "!"+name)
		}
		shows(t, c.get(care.Desk, doctor, "/visit/note/"+string(note)), "待卫生院报出", "!"+card[0])
		c.County().ShowRefused("special", township, "notifiable.card", map[string]any{"note": note})
		refused := httptest.NewRecorder()
		c.serve(care.Desk, doctor)(refused, httptest.NewRequest(http.MethodGet, cardPage(note), nil))
		shows(t, refused.Body.String(), "报告卡已保存", "/privacy/special/p1", "!"+name)
	}
	c := newClinic(t)
	for _, diagnosis := range []string{"HIV阳性", "艾滋病病毒携带者", "抑郁症"} {
		note := c.diagnose("p1", diagnosis, "")
		c.station.ShowRefused("special", doctor, "notifiable.card", map[string]any{"note": note})
	}
	shows(t, c.get(care.Portal, township, "/notifiable"), "/notifiable/card/", "!王样例", "!艾滋")
}

// A released station lists the diseases of its own words, and the township still has to deal with its card.
func TestTheCardOfAReleasedStationReachesTheTownship(t *testing.T) {
	c := newClinic(t)
	note := c.diagnose("p1", "狂犬病Ⅲ级暴露", "")
	c.wantReportTasks(c.County(), care.CountyDoctor)
	card := notifiable.Card{
		Person: "p1", Diseases: []string{"狂犬病"}, Diagnosed: c.Now(), By: doctor.ID, Site: "v01", At: c.Now(),
		Details: notifiable.Details{Certainty: "不属于报告病例", Remark: "只是暴露"},
	}
	c.station.Seed(protocol.Ref{Kind: notifiable.KindCard, ID: note}, "p1", &card)
	c.wantReportTasks(c.County(), care.CountyDoctor, "24 小时")
	c.correct(note, "犬咬伤")
	c.wantReportTasks(c.County(), care.CountyDoctor)
}

// An upgrade closes no task, so one that the older word list opened must stay answerable.
func TestATaskFromTheOlderWordListCanBeAnswered(t *testing.T) {
	for _, who := range []care.Actor{doctor, township} {
		c := newClinic(t)
		note := c.diagnose("p1", "狂犬病Ⅲ级暴露", "")
		for role, site := range map[care.Role]*caretest.Site{care.Doctor: c.station, care.CountyDoctor: c.County()} {
			site.Seed(protocol.Ref{Kind: care.KindTask, ID: "notifiable-" + care.ID(role) + "-" + note + "-0"}, "", &care.Task{
				Reason: "notifiable", For: role, Site: "v01", State: "open", Opened: c.Now(), Path: cardPage(note),
				About: protocol.Ref{Kind: notifiable.KindCard, ID: note}, Words: "24 小时",
			})
		}
		c.wantReportTasks(c.station, care.Doctor, "24 小时")
		if who.Role == care.Doctor {
			shows(t, c.get(care.Desk, doctor, cardPage(note)), "请核实后排除", `name="dismiss"`)
			in := notifiable.ReportInput{Note: note, Dismiss: true, Details: notifiable.Details{Remark: "只是暴露"}}
			c.station.Do(doctor, "notifiable.complete", in)
			shows(t, c.get(care.Desk, doctor, cardPage(note)), "医生已排除")
		} else {
			shows(t, c.get(care.Portal, township, cardPage(note)), "请核实后排除", "/do/notifiable.file")
			c.County().Do(township, "notifiable.file", notifiable.FilingInput{Note: note, Outcome: "not-required", Why: "只是暴露"})
		}
		c.wantReportTasks(c.station, care.Doctor)
		c.wantReportTasks(c.County(), care.CountyDoctor)
	}
}
