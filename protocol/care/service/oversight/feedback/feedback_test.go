package feedback

import (
	"os"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/records/record"
)

const granny care.ID = "p-granny"

var (
	doctor     = caretest.Staff("vd01", care.Doctor)
	supervisor = caretest.Staff("q01", care.Supervisor)
	herself    = caretest.Resident(granny)
)

// visited has a village doctor write down a visit.
func visited(t *testing.T) (w *caretest.World, v01 *caretest.Site, survey care.ID) {
	t.Helper()
	w = caretest.New(t, caretest.People(), record.Service(), Service())
	v01 = w.Station("v01")
	v01.Register(granny, care.Person{Name: "石大妹", Sex: "2", Birth: "1958-03-02"})
	v01.Cut()
	survey = v01.Do(doctor, "record.write", record.Written{Person: granny, Words: record.Words{Complaint: "cough", Illness: "cold", Allergies: "none", Findings: "clear", Diagnosis: "cold", Plan: "rest"}}).About.ID
	w.Settle()
	return w, v01, survey
}

// She is asked three things, one a page, without a line; what she says reaches the county and nobody who treated her.
func TestAVillagerSaysHowTheVisitWasWithThreeTouches(t *testing.T) {
	w, v01, survey := visited(t)
	list := caretest.Show[screen.Pick](v01, herself, "feedback.mine", nil).Shown(4).Items
	if len(list) != 1 || list[0].Href != "/feedback/visit/"+string(survey) {
		t.Fatalf("she is offered %+v", list)
	}
	neighbour := herself
	neighbour.ID = "p-other"
	v01.ShowRefused("not-yours", neighbour, "feedback.ask", surveyInput{survey})
	v01.Refused("not-yours", neighbour, "feedback.answer", Reply{survey, "whole", poor})
	touches := 0
	for {
		page := caretest.Show[Ask](v01, herself, "feedback.ask", surveyInput{survey})
		if len(page.Answers) == 0 {
			if !page.Unhappy {
				t.Error("nobody offers to listen to her")
			}
			break
		}
		in := map[string]string{}
		for _, f := range page.Answers[2].Fields {
			if f.Name != "next" {
				in[f.Name] = f.Value
			}
		}
		v01.Do(herself, "feedback.answer", in)
		touches++
	}
	if touches != 3 || len(caretest.Show[screen.Pick](v01, herself, "feedback.mine", nil).Shown(4).Items) != 0 {
		t.Errorf("it took %d touches", touches)
	}
	v01.Restore()
	w.Settle()
	w.County().Look(func(r protocol.Reader) error {
		told, err := watched(r, w.Now().AddDate(0, 0, -1), w.Now().Add(time.Hour))
		if len(told[0].Rows) != 1 || told[0].Rows[0][6] != "1" {
			t.Errorf("a regulator reads %+v", told)
		}
		return err
	})
	v01.ShowRefused("role", doctor, "feedback.ask", surveyInput{survey})
}

func TestCommentOffline(t *testing.T) {
	w, v01, survey := visited(t)
	for _, q := range questions {
		v01.Do(herself, "feedback.answer", Reply{survey, q.name, fair})
	}
	for _, words := range []string{" ", strings.Repeat("长", maxComment+1)} {
		v01.Refused("words-missing", herself, "feedback.comment", commentInput{survey, words})
	}
	in := commentInput{survey, "回家以后胸口疼得厉害"}
	v01.Do(herself, "feedback.comment", in)
	v01.Refused("done-already", herself, "feedback.comment", in)
	if page := caretest.Show[Ask](v01, herself, "feedback.ask", surveyInput{survey}); page.Flag == "" {
		t.Error("no emergency advice")
	}
	v01.Look(func(r protocol.Reader) error {
		n, err := care.Tally(r, care.TasksByNow.Where(string(care.Doctor), "true", "open"))
		if n != 1 {
			t.Errorf("%d urgent tasks", n)
		}
		return err
	})
	v01.Restore()
	w.Settle()
	rows := caretest.Show[screen.Table](w.County(), supervisor, "feedback.comments", nil).Rows
	if len(rows) != 1 || rows[0].Cells[3].Text != "还行" || rows[0].Cells[4].Text != in.Words {
		t.Errorf("the supervisor sees %+v", rows)
	}
}

func TestEveryPageIsThereInBothLanguages(t *testing.T) {
	caretest.SoundScreens(t, screens, os.DirFS("."), "watched.go")
	w, v01, survey := visited(t)
	v01.Restore()
	w.Settle()
	pages := caretest.PagesOf(t, Service())
	for template, body := range map[string]any{
		"feedback/mine": caretest.Show[screen.Pick](v01, herself, "feedback.mine", nil),
		"feedback/ask":  caretest.Show[Ask](v01, herself, "feedback.ask", surveyInput{survey}),
	} {
		for _, mode := range []screen.Mode{{}, {Elder: true}} {
			pages.Show(template, body, screen.Chinese, mode)
			caretest.OnlyEnglish(t, template, pages.Show(template, body, screen.English, mode), "石大妹")
		}
	}
}
