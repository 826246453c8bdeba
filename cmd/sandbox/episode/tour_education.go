package episode

import (
	"bytes"
	"fmt"
	"regexp"

	"xiangyi/cmd/sandbox/outsider"
)

func (j *journey) advice() string {
	const question, reply = "感冒了怎么办", "多休息，三天不见好就来卫生站"
	j.fill("advice.ask", fields{"text": question})
	j.denyDanger()
	j.sees("多休息，喝温水或汤", "按这个情况", "资料来源")
	j.press("advice.escalate", "请村医回答")
	inquiry := "/advice/inquiry/" + j.id()
	j.then(func() error { _, err := j.e.links(j.ctx, j.doctor, "/", inquiry, 1); return err })
	j.staffSees(j.doctor, inquiry, question)
	j.staffDoes(j.doctor, inquiry, "advice.reply", fields{"text": reply})
	answer := j.address
	j.open("/appointment/notices", "健康咨询有医生回复了")
	j.open(answer, "医生的回复", reply)
	return "a sourced answer with personal notes, then the village doctor's own reply, with a notice"
}

var lectureMedia = regexp.MustCompile(`src="(/lecture/media/[^"]+)"`)

// loadVideo fetches the video and the captions of the open page's player.
func (j *journey) loadVideo() error {
	sources := lectureMedia.FindAllSubmatch(j.page.Body, -1)
	signatures := []string{"mdat", "WEBVTT"}
	if len(sources) != len(signatures) {
		return fmt.Errorf("%s has %d media files, want video and captions", j.address, len(sources))
	}
	for i, signature := range signatures {
		if _, err := j.browser.Await(j.ctx, string(sources[i][1]), func(p *outsider.Page) error {
			if !bytes.Contains(p.Body, []byte(signature)) {
				return fmt.Errorf("%s lacks %s", p.URL.Path, signature)
			}
			return nil
		}); err != nil {
			return err
		}
	}
	return nil
}

// finishViewing reports the end of the video, as the player's script does. The dashboard shows whether it counted.
func (j *journey) finishViewing() {
	f := j.form("lecture.track", "")
	f.Fields = append(f.Fields, outsider.Field{Name: "finished", Value: "true", Sent: true})
	j.then(func() error { _, err := j.browser.Submit(j.ctx, f, nil); return err })
}

func (j *journey) lecture() string {
	j.click("生活习惯", "少吃盐，稳血压")
	watch := j.address
	j.then(j.loadVideo)
	j.finishViewing()
	j.click("考考自己")
	j.press("lecture.answer", "5 克")
	j.sees("答对了")
	j.open(watch)
	j.click("给讲座打分")
	j.press("lecture.rate", "5 分")
	j.staffSees("supervisor", "/lecture/dashboard", fmt.Sprintf("100%% n=%[1]d 100%% n=%[1]d 5.0 n=%[1]d", j.viewer))
	const detail = "video and captions load; the county has counted the viewing, the quiz answer and the rating"
	if j.channel == television {
		return detail
	}
	const answer = "算，要一起减"
	j.click("提问或留言")
	j.fill("lecture.post", fields{"text": "酱油算盐吗"})
	j.staffDoes(internist, "/lecture/moderation", "lecture.moderate", fields{"answer": answer, "publish": "false"})
	j.sees(answer)
	return detail + "; a doctor has answered a question"
}
