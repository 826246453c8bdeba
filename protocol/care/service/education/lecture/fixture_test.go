package lecture

import (
	"os"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/records/vitalsigns"
)

var (
	author   = caretest.Staff("cd01", care.CountyDoctor)
	reviewer = caretest.Staff("q01", care.Supervisor)
	doctor   = caretest.Staff("vd01", care.Doctor)
	visitor  = care.Actor{Role: care.Visitor}
)

const testCaptions = "WEBVTT\n\n00:01.000 --> 00:04.000\n少吃盐\n"

// hall is a county with one published lecture, and a station.
type hall struct {
	*caretest.World
	t               *testing.T
	county, station *caretest.Site
	salt            care.ID
}

func newHall(t *testing.T) *hall {
	people := caretest.People()
	people.Kinds[0].Indexes = []protocol.Index{{Name: "home", Fields: []string{"home"}}}
	others := []care.Service{people, record.Service(), vitalsigns.Service()}
	w := caretest.New(t, append(others, Service(others))...)
	h := &hall{World: w, t: t, county: w.County(), station: w.Station("v01")}
	h.salt = h.approve(h.draft(saltForm(), 100))
	return h
}

func saltForm() draftForm {
	return draftForm{Title: "少吃盐", Category: "habits", Author: "县医院", Source: "膳食指南", Keywords: "高血压，收缩压偏高",
		Q1: questionForm{Text: "每天几克？", Options: "5 克\r\n\r\n10 克", Answer: 1}}
}

// draft names the video's only segment after the title.
func (h *hall) draft(form draftForm, size int64) care.ID {
	h.Advance(time.Second)
	id := h.county.Do(author, "lecture.save", form).About.ID
	h.county.Do(author, Attach, Upload{Lecture: id, Video: Video{Segments: []string{form.Title}, Size: size, Seconds: 30}, Captions: testCaptions})
	return id
}

func (h *hall) current(id care.ID) decision {
	return decision{id, caretest.Show[draftPage](h.county, author, "lecture.draft", Named{id}).Edit, "过时"}
}

func (h *hall) approve(id care.ID) care.ID {
	h.county.Do(author, "lecture.submit", h.current(id))
	h.county.Do(reviewer, "lecture.publish", h.current(id))
	h.Settle()
	return id
}

func (h *hall) resident(id care.ID, push bool) care.Actor {
	p := care.Person{Name: "石大妹", Sex: "2", Birth: "1958-03-02", Notices: care.NoticeWishes{Lectures: push}}
	return h.station.Register(id, p, care.ConsentBasic, care.ConsentHealth)
}

func count(s *caretest.Site, kind protocol.Kind, index string, match ...string) (n int) {
	s.Look(func(r protocol.Reader) (err error) {
		n, err = care.Tally(r, protocol.Query{Kind: kind, Index: index, Match: match, Latest: true})
		return err
	})
	return n
}

func openTasks(s *caretest.Site, role care.Role) int {
	return count(s, care.KindTask, "for", string(role), "open")
}

func equal[T comparable](t *testing.T, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Fatalf("%s: got %v, want %v", what, got, want)
	}
}

func TestScreensHaveEnglish(t *testing.T) {
	caretest.SoundScreens(t, screens, os.DirFS("."), "高", "低")
}
