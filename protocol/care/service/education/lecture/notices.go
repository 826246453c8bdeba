package lecture

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Only a resident's home station sends lecture notices, so that two sites never send the same one.

type noticeRequest struct {
	Person  care.ID `json:"person"`
	Lecture care.ID `json:"lecture"` // the recommended one; empty announces new lectures
}

// about is what the notice is deduplicated by: the lecture or the day. The hash keeps the topic out of its ID.
func (in noticeRequest) about(r protocol.Reader) protocol.Ref {
	cause := string(in.Lecture)
	if cause == "" {
		cause = r.Now().In(care.Zone).Format(time.DateOnly)
	}
	return preferenceKind.Ref(r.PersonID("lecture-notice", string(in.Person)+"/"+cause))
}

func notify() care.Action {
	a := action("lecture.notify", "发送讲座消息", care.AtStation, system)
	a.Purpose = care.ForNotice
	return care.Do(a, func(d *care.Deed, in noticeRequest) error {
		if ok, err := subscribed(d, in.Person); !ok {
			return err
		}
		n := care.Notice{Text: "健康讲堂有新的讲座，欢迎收看。", Path: "/lecture"}
		if in.Lecture != "" {
			n = care.Notice{Text: "健康讲堂为您推荐了讲座，欢迎收看。", Path: "/lecture/recommended"}
		}
		n.Person, n.About, n.Reason, n.Stale = in.Person, in.about(d), Name, d.Now().AddDate(0, 0, 14)
		n.Routine, n.Reminder = true, true
		return care.Notify(d, n)
	})
}

func subscribed(r protocol.Reader, person care.ID) (bool, error) {
	if person == "" {
		return false, nil
	}
	p, err := care.ReadOrNone(r, care.ResidentKind, person)
	return err == nil && p.Notices.Lectures && p.Home == r.Site(), err
}

// afterCare pushes the best recommendation after a visit, reading or report, once for each lecture.
func (rec recommender) afterCare() care.Reaction {
	do := func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
		if len(c.Writes) == 0 {
			return nil, nil
		}
		person := c.Writes[0].Subject
		if ok, err := subscribed(r, person); !ok {
			return nil, err
		}
		list, err := rec.recommend(r, person)
		if len(list) == 0 || err != nil {
			return nil, err
		}
		in := noticeRequest{person, list[0].ID}
		if sent, err := care.Exists(r, care.NoticeRef(in.about(r), Name)); sent || err != nil {
			return nil, err
		}
		return request("lecture.notify", in)
	}
	return care.Reaction{Name: "lecture-recommend", Place: care.AtStation, Unread: true, Do: do, On: []protocol.ActionName{
		"record.write", "consult.note", "exam.record", "exam.enter", "exam.assign", "report.receive", "report.attach",
	}}
}

// announce tells subscribers of a new lecture, at most once a day.
func announce() care.Reaction {
	do := func(r protocol.Reader, c protocol.Change) (out []care.Request, err error) {
		lec, err := care.ReadOrNone(r, lectureKind, c.About().ID)
		if err != nil || lec.State != published || lec.Version > 1 || r.Now().Sub(lec.At) > 14*24*time.Hour {
			return nil, err
		}
		for rec, err := range care.Each(r, care.ResidentKind, care.ResidentsByHome.Where(string(r.Site())).NewestFirst()) {
			if err != nil {
				return nil, err
			}
			if !rec.Value.Notices.Lectures {
				continue
			}
			one, err := request("lecture.notify", noticeRequest{Person: rec.Ref.ID})
			if err != nil {
				return nil, err
			}
			one[0].Key = "lecture-announce:" + string(r.PersonID("lecture-notice", c.Position.String()+string(rec.Ref.ID)))
			out = append(out, one...)
		}
		return out, nil
	}
	return care.Reaction{Name: "lecture-announce", Place: care.AtStation, Unread: true, Do: do,
		On: []protocol.ActionName{"lecture.publish"}}
}
