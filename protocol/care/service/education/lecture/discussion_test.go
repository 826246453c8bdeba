package lecture

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func (h *hall) discussion() []shownComment {
	h.Settle()
	return caretest.Show[discussionPage](h.station, visitor, "lecture.discussion", Named{h.salt}).Comments.Items
}

func (h *hall) offline(who care.Actor, name protocol.ActionName, in any) care.ID {
	h.Advance(time.Second)
	h.station.Cut()
	id := h.station.Do(who, name, in).About.ID
	h.station.Restore()
	h.Settle()
	return id
}

func TestPostsAreModeratedAnsweredAndRetracted(t *testing.T) {
	h := newHall(t)
	her, neighbour := h.resident("p1", false), h.resident("p2", false)
	id := h.offline(her, "lecture.post", postForm{Lecture: h.salt, Text: "我是石大妹，酱油算盐吗", Public: true})
	equal(t, "comments before moderation", len(h.discussion()), 0)
	for _, text := range []string{"我是石 大妹", "打１３８ ００００ ０００１", "我有肺结核", "看 WWW.example.org"} {
		h.county.Refused("identifying", reviewer, "lecture.moderate", moderationForm{id, true, text, ""})
	}
	h.county.Refused("identifying", reviewer, "lecture.moderate", moderationForm{id, true, "酱油算盐吗", "石大妹您好"})
	h.county.Do(reviewer, "lecture.moderate", moderationForm{id, true, "酱油算盐吗", "算"})
	c := h.discussion()[0]
	equal(t, "comment", c.Author+c.Text+c.Answer, "石**酱油算盐吗算")
	equal(t, "notices", count(h.station, care.KindNotice, "person", "p1"), 1)

	reply := h.offline(neighbour, "lecture.post", postForm{h.salt, id, "我家用限盐勺", true})
	h.county.Do(reviewer, "lecture.moderate", moderationForm{reply, true, "我家用限盐勺", ""})
	equal(t, "quote", h.discussion()[0].Quote, "酱油算盐吗")
	h.offline(her, "lecture.retract", namedPost{id})
	equal(t, "comments after retraction", len(h.discussion()), 1)
	equal(t, "quote after retraction", h.discussion()[0].Quote, "")

	feedback := postForm{Lecture: h.salt, Text: "声音太小"}
	for range maxPostsPerDay - 1 {
		id = h.offline(her, "lecture.post", feedback)
	}
	h.station.Refused("too-many", her, "lecture.post", feedback)
	h.county.Refused("not-public", reviewer, "lecture.moderate", moderationForm{id, true, feedback.Text, ""})
}

func TestOfflineRetractionWinsOverPublication(t *testing.T) {
	h := newHall(t)
	her := h.resident("p1", false)
	id := h.offline(her, "lecture.post", postForm{Lecture: h.salt, Text: "好", Public: true})
	h.station.Do(her, "lecture.retract", namedPost{id})
	h.county.Do(reviewer, "lecture.moderate", moderationForm{id, true, "好", "谢谢"})
	equal(t, "comments", len(h.discussion()), 0)
	h.county.Look(func(r protocol.Reader) error {
		rec, err := r.Get(postKind.Ref(id))
		equal(t, "heads", len(rec.Heads), 2)
		ab, _ := mergePosts(rec.Heads[0].Value, rec.Heads[1].Value)
		ba, _ := mergePosts(rec.Heads[1].Value, rec.Heads[0].Value)
		equal(t, "merge in either order", string(ab), string(ba))
		var p residentPost
		equal(t, "decoding", protocol.Decode(ab, &p), nil)
		equal(t, "merged post", p.State+p.Answer, withdrawn+"谢谢")
		return err
	})
}

func TestEmergencyInPostAlertsDoctorOffline(t *testing.T) {
	h := newHall(t)
	her := h.resident("p1", false)
	h.station.Cut()
	id := h.station.Do(her, "lecture.post", postForm{Lecture: h.salt, Text: "我现在胸口痛，出冷汗"}).About.ID
	equal(t, "advice shown", caretest.Show[postsPage](h.station, her, "lecture.mine", nil).RedFlag != "", true)
	equal(t, "doctor's tasks", openTasks(h.station, care.Doctor), 1)
	h.offline(her, "lecture.retract", namedPost{id})
	h.county.Refused("answer-missing", author, "lecture.moderate", moderationForm{Post: id})
	h.county.Do(author, "lecture.moderate", moderationForm{Post: id, Answer: "已电话联系"})
	h.Settle()
	equal(t, "doctor's tasks after the answer", openTasks(h.station, care.Doctor), 0)
}
