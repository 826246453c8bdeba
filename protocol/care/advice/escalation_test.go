package advice

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func TestReplyNotifiesTheResident(t *testing.T) {
	w := newWorld(t)
	id := w.ask(w.old, "红斑狼疮能治好吗").ID
	w.station.Do(w.old, "advice.escalate", OneInquiry{id})
	w.station.Do(doctor, "advice.reply", Reply{OneInquiry{id}, "明天来卫生站"})
	w.sync()
	w.County().Look(func(r protocol.Reader) error {
		n, err := care.ReadOrNone[care.Notice](r, care.NoticeRef(ref(KindInquiry, id), "answered"))
		if n.Person != w.old.ID || n.Path != "/advice/answer/"+string(id) {
			t.Errorf("notice: %+v", n)
		}
		return err
	})
}
