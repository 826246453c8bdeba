package mobile_test

import (
	"regexp"
	"strings"
	"testing"

	"xiangyi/cloud/mobile"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/education/advice"
	"xiangyi/protocol/care/service/people/identity"
)

func TestRefusedDangerAnswerIsStillAnEmergency(t *testing.T) {
	c := newCounty(t, mobile.Options{})
	phones := map[string]*phone{"还没能通知医生": c.phone(), "已经记下": c.phone().signIn(c.son)}
	for _, tt := range []struct {
		question, value string
		emergency       bool
	}{
		{"who", "yes", false},
		{"signs", "no", false},
		{"signs", "yes", true},
		{"signs:now", "no", false},
		{"signs:now", "unsure", true},
		{"now:RF02", "yes", true},
	} {
		for _, action := range []string{"triage.confirm", "triage.answer"} {
			for status, p := range phones {
				got := p.post("/do/"+action, "id", "unreadable", "question", tt.question, "value", tt.value)
				if strings.Contains(got.html, status) != tt.emergency {
					t.Errorf("%s %+v: %s", action, tt, got.main())
				}
			}
		}
	}
}

func TestAQuestionAboutARelativeWithoutTheErrandIsAnswered(t *testing.T) {
	c := newCounty(t, mobile.Options{})
	c.County().MayActFor(c.son.ID, c.mother.ID, care.ErrandBooking)
	c.County().Seed(care.ItemRef(advice.Item), "", &care.Item{State: care.ItemOnline})
	p := c.phone().signIn(c.son)
	const question = "我妈头疼，能吃布洛芬吗"
	asked := p.post("/do/advice.ask", "person", string(c.son.ID), "text", question, "next", "/advice/answer/{about}")
	screening := regexp.MustCompile(`name="screening" value="([^"]+)"`).FindStringSubmatch(asked.html)
	if screening == nil {
		t.Fatalf("nobody asks who is ill: %s", asked.main())
	}
	got := p.post(identity.ActForPath, "ward", string(c.mother.ID), "screening", screening[1])
	next := regexp.MustCompile(`/advice/answer/[^"]+`).FindString(got.says("不舒服的人是哪一种").html)
	p.post("/do/triage.confirm", "id", screening[1], "question", "who", "value", "yes", "choice", "adult", "next", next)
	p.post("/do/triage.confirm", "id", screening[1], "question", "signs", "value", "no", "next", next)
	p.get(next).says(question).says("布洛芬")
}
