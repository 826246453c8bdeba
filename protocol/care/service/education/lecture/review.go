package lecture

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/captions"
)

type decision struct {
	Lecture care.ID `json:"lecture"`
	Edit    int     `json:"edit"`
	Reason  string  `json:"reason"`
}

type reviewStep func(d *care.Deed, in decision, dr *draft) error

// decide makes an action on a draft that is as the actor saw it, and in the state from unless that is empty.
func decide(name protocol.ActionName, title, from string, step reviewStep) care.Action {
	return care.Do(action(name, title, care.InCounty, editors), func(d *care.Deed, in decision) error {
		dr, err := find(d, draftKind, in.Lecture)
		if err != nil {
			return err
		}
		if from != "" && (dr.Edit != in.Edit || dr.State != from) {
			return stale()
		}
		if err := step(d, in, &dr); err != nil {
			return err
		}
		dr.At = d.Now()
		return care.Put(d, draftKind, in.Lecture, &dr)
	})
}

// complete refuses a draft that cannot go to review yet.
func (dr *draft) complete(d *care.Deed) error {
	text, err := dr.track().text(d)
	if err != nil {
		return err
	}
	cues, err := captions.Parse([]byte(text))
	switch video := dr.Content.Video; {
	case video.Size == 0:
		return protocol.Refuse("no-video", "请先上传视频")
	case err != nil:
		return protocol.Refuse("no-captions", "请先上传字幕")
	case int(cues[len(cues)-1].Start.Seconds()) > video.Seconds:
		return protocol.Refuse("captions-mismatch", "字幕比视频长，请核对两个文件是否配套、完整")
	case dr.Content.Generated && !video.AIGC:
		return protocol.Refuse("no-aigc-label", "AI 生成的视频须带 AIGC 元数据标识。请上传带标识的文件；启用转码后重新上传会自动添加")
	}
	return nil
}

func submit() care.Action {
	return decide("lecture.submit", "提交讲座审核", editing, func(d *care.Deed, _ decision, dr *draft) error {
		if err := dr.complete(d); err != nil {
			return err
		}
		dr.State = pending
		return nil
	})
}

func publish() care.Action {
	return decide("lecture.publish", "审核通过并发布", pending, func(d *care.Deed, in decision, dr *draft) error {
		if slices.Contains(dr.Editors, d.Actor.ID) {
			return protocol.Refuse("own-draft", "您参与了这一版的编辑，须由另一位同事审核")
		}
		reviewer, err := staffName(d)
		if err != nil {
			return err
		}
		dr.State, dr.Editors, dr.Reason = published, nil, ""
		return release(d, in.Lecture, dr, reviewer)
	})
}

func staffName(d *care.Deed) (string, error) {
	member, err := care.ReadOrNone(d, care.StaffKind, d.Actor.ID)
	return cmp.Or(member.Name, string(d.Actor.ID)), err
}

// release replaces the published version with the draft.
func release(d *care.Deed, id care.ID, dr *draft, reviewer string) error {
	old, err := care.ReadOrNone(d, lectureKind, id)
	if err == nil && old.State != published {
		err = needRoom(d, publishedQuery(), maxPublished)
	}
	if err != nil {
		return err
	}
	next := Lecture{Content: dr.Content, Version: old.Version + 1, State: published, Reviewer: reviewer, At: d.Now()}
	if err := putIn(d, lectureKind, id, &next, everyStation...); err != nil {
		return err
	}
	return publishCaptions(d, id, dr.track())
}

func sendBack() care.Action {
	return decide("lecture.return", "退回讲座", pending, func(_ *care.Deed, in decision, dr *draft) error {
		dr.State, dr.Reason = editing, in.Reason
		return required("reason", in.Reason, 200)
	})
}

func withdraw() care.Action {
	return decide("lecture.withdraw", "下架讲座", "", func(d *care.Deed, in decision, dr *draft) error {
		lec, err := findPublished(d, in.Lecture)
		if err := cmp.Or(err, required("reason", in.Reason, 200)); err != nil {
			return err
		}
		lec.State, dr.State, dr.Reason = withdrawn, editing, in.Reason
		return care.Put(d, lectureKind, in.Lecture, &lec)
	})
}

// Sample is the input of InstallSample.
type Sample struct {
	Lecture  care.ID `json:"lecture"`
	Content  Content `json:"content"`
	Captions string  `json:"captions"`
}

// installSample publishes a lecture that is marked as unreviewed, and queues it for review.
func installSample() care.Action {
	return care.Do(action(InstallSample, "安装示例讲座", care.InCounty, system), func(d *care.Deed, in Sample) error {
		if !in.Lecture.Valid() {
			return notFound()
		}
		if there, err := care.Exists(d, draftKind.Ref(in.Lecture)); there || err != nil {
			return err
		}
		dr := draft{Content: in.Content, Captions: in.Captions, State: pending, At: d.Now()}
		return cmp.Or(release(d, in.Lecture, &dr, ""), care.Put(d, draftKind, in.Lecture, &dr))
	})
}
