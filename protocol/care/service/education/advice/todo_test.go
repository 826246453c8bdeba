package advice

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func TestAReplyIsAToDoForThreeDays(t *testing.T) {
	w := newWorld(t)
	expect := func(when string, want ...care.ToDo) {
		t.Helper()
		w.station.Look(func(r protocol.Reader) error {
			got, err := care.Contributions[care.ToDoList]([]care.Service{w.service})[0](r, w.old.ID)
			if !slices.Equal(got, want) {
				t.Errorf("%s: got %+v, want %+v", when, got, want)
			}
			return err
		})
	}
	id := w.ask(w.old, "腰疼").ID
	w.station.Do(w.old, "advice.escalate", OneInquiry{id})
	expect("before the reply")

	w.Advance(4 * 24 * time.Hour) // the three days count from the reply
	w.station.Do(doctor, "advice.reply", Reply{OneInquiry{id}, "明天上午来卫生站我看看腰"})
	w.Advance(71 * time.Hour)
	expect("after the reply", care.ToDo{
		Label: "看医生的回复", Icon: "message-circle", Path: "/advice/answer/" + string(id), Subject: "健康咨询",
	})
	w.Advance(2 * time.Hour)
	expect("after three days")
}
