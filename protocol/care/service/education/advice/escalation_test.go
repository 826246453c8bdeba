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
		n, err := care.ReadOrNone(r, care.NoticeKind, care.NoticeRef(InquiryKind.Ref(id), "answered").ID)
		if n.Person != w.old.ID || n.Path != "/advice/answer/"+string(id) {
			t.Errorf("notice: %+v", n)
		}
		return err
	})
}

func TestSuspectedDangerOffersAPersonFirst(t *testing.T) {
	w := newWorld(t)
	for text, article := range map[string]string{
		"拉了十几次现在不哭不要水只是睡":    "",
		"几天没拉，肚子大得发亮，嘴里反出粪味": "",
		"娃把奶奶的降压片吃了":         "",
		"孩子身上红点按不褪色":         "",
		"攒了一瓶安眠药":            "",
		"刚出生的娃脸很黄":           "newborn",
		"老伴不在了我想跟他去":         "loneliness",
	} {
		if p := w.ask(w.young, text); p.Flag == "" && !p.Asking() && (!p.DoctorFirst() || p.Article != "" && p.Article != article) {
			t.Errorf("%s: article %q, person first: %t", text, p.Article, p.DoctorFirst())
		}
	}
	w.says(w.ask(w.young, "拉了十几次现在不哭不要水只是睡"), "120", "!可以这样做")
	for _, text := range []string{"感冒了怎么办", "血压高要注意什么", "晚上睡不着", "孩子发烧怎么办"} {
		w.says(w.ask(w.young, text), "可以这样做", "!危险信号</h2>")
	}
}
