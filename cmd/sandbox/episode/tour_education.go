package episode

import (
	"bytes"
	"fmt"
	"regexp"

	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/cmd/sandbox/scripted"
)

func (j *journey) advice() string {
	const question, reply = "感冒了怎么办", "多休息，三天不见好就来卫生站"
	j.fill("advice.ask", fields{"text": question})
	j.show(j.user.DenyDanger(j.page))
	j.sees("多休息，喝温水或汤", "按这个情况", "资料来源")
	j.press("advice.escalate", "请村医回答")
	inquiry, desk := "/advice/inquiry/"+j.page.ID(), j.As(j.Doctor)
	desk.Links("/", inquiry, 1)
	desk.Sees(inquiry, question)
	desk.Do(inquiry, "advice.reply", fields{"text": reply})
	answer := j.address
	j.open("/appointment/notices", "健康咨询有医生回复了")
	j.open(answer, "医生的回复", reply)
	return "a sourced answer with personal notes, then the village doctor's own reply, with a notice"
}

var lectureMedia = regexp.MustCompile(`src="(/lecture/media/[^"]+)"`)

// loadVideo fetches the video and the captions of the open page's player.
func (j *journey) loadVideo() {
	sources, signatures := lectureMedia.FindAllSubmatch(j.page.Body, -1), []string{"mdat", "WEBVTT"}
	scripted.Expect("media files of "+j.address, len(sources), len(signatures))
	for i, signature := range signatures {
		j.user.Await(string(sources[i][1]), func(p scripted.Page) {
			scripted.Expect(p.URL.Path+" has "+signature, bytes.Contains(p.Body, []byte(signature)), true)
		})
	}
}

// finishViewing reports the end of the video, as the player's script does. The dashboard shows whether it counted.
func (j *journey) finishViewing() {
	f := j.form("lecture.track", "")
	f.Fields = append(f.Fields, formclient.Field{Name: "finished", Value: "true", Sent: true})
	j.user.Submit(f, nil)
}

func (j *journey) lecture() string {
	j.click("生活习惯", "少吃盐，稳血压")
	watch := j.address
	j.loadVideo()
	j.finishViewing()
	j.click("考考自己")
	j.press("lecture.answer", "5 克")
	j.sees("答对了")
	j.open(watch)
	j.click("给讲座打分")
	j.press("lecture.rate", "5 分")
	j.As("supervisor").Sees("/lecture/dashboard", fmt.Sprintf("100%% n=%[1]d 100%% n=%[1]d 5.0 n=%[1]d", j.viewer))
	const detail = "video and captions load; the county has counted the viewing, the quiz answer and the rating"
	if j.channel == television {
		return detail
	}
	const answer = "算，要一起减"
	j.click("提问或留言")
	j.fill("lecture.post", fields{"text": "酱油算盐吗"})
	j.As(internist).Do("/lecture/moderation", "lecture.moderate", fields{"answer": answer, "publish": "false"})
	j.sees(answer)
	return detail + "; a doctor has answered a question"
}
