package e2e

import (
	"bytes"
	"encoding/binary"
	"errors"
	"math/rand/v2"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/county/countytest"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/cmd/sandbox/peer/line"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/education/lecture"
	"xiangyi/protocol/codec/mp4"
	"xiangyi/protocol/host/web/webtest"
)

// lectureHall is a county of its own, since the test cuts a station's uplink.
type lectureHall struct {
	*world
	uploaded string // the lecture's ID
}

func (h *lectureHall) cacheDir() string {
	return filepath.Join(h.county.Dir, string(h.a.Site), "lectures")
}

func TestLectures(t *testing.T) {
	skipUnlessSelected(t, "lectures")
	c := countytest.Launch(t, county.Options{})
	w := &world{county: c, a: c.Plan.Stations[0], cards: county.Cards(),
		staff: map[string]*formclient.Browser{}, people: map[int]string{}}
	first := webtest.Browser(t, panel.WidthPx, panelHeight)
	w.kiosk = &tab{first, base("kiosk-"+w.a.Site, w.a.Kiosk), panel.PxPerMM()}
	w.portal = &tab{webtest.Window(t, first, officeWidth, officeHeight), base("portal-n1", c.Plan.Nodes[0].Portal), office.PxPerMM()}
	w.atKiosk = guest(t, w.a.Kiosk)
	television := guest(t, c.Plan.Nodes[0].TV)
	eventually(t, "the lecture hall is online", func() bool {
		status, _, _, _ := television.Bytes(t.Context(), "/lecture")
		return status == http.StatusOK
	})
	h := &lectureHall{world: w}
	t.Run("upload and review", h.publish)
	t.Run("kiosk offline", h.kioskOffline)
	t.Run("phone", h.phone)
	t.Run("moderation", h.moderate)
	t.Run("reply on the phone", h.phoneReply)
	t.Run("TV", h.television)
	t.Run("dashboard and withdrawal", h.withdraw)
	t.Run("a folder", h.uploadFolder)
}

func (b *tab) waitFor(t testing.TB, condition string) {
	t.Helper()
	eventually(t, condition, func() bool {
		ok, err := ask[bool](b, condition)
		return err == nil && ok
	})
}

// playsVideo waits for decoded pictures and sound, and a caption on screen.
func (b *tab) playsVideo(t testing.TB) {
	t.Helper()
	b.waitFor(t, `(v => !v.paused && v.currentTime > 0.4 && v.webkitDecodedFrameCount > 0 && v.webkitAudioDecodedByteCount > 0
		&& v.textTracks[0].mode === 'showing' && v.textTracks[0].activeCues.length > 0)(document.querySelector('video'))`)
}

func (b *tab) finishVideo(t testing.TB) {
	t.Helper()
	see[float64](t, b, `document.querySelector('video').playbackRate = 16`)
	b.waitFor(t, `document.querySelector('video').ended && performance.getEntriesByName(origin + '/do/lecture.track').length === 2`)
}

func (h *lectureHall) judge(t *testing.T, b *tab, name string) {
	t.Helper()
	channel, limits := care.Portal, officeLimits
	if b == h.kiosk {
		channel, limits = care.Kiosk, webtest.Elder
	}
	b.picture(t, "lecture-"+string(channel)+"-"+name)
	newWalk(h.world, b, channel).judge(t, b.path(t), limits)
}

func (h *lectureHall) upload(t *testing.T, files map[string][]byte) {
	t.Helper()
	for field, data := range files {
		name := filepath.Join(t.TempDir(), "讲座 "+field)
		err := os.WriteFile(name, data, 0o600)
		if err == nil {
			err = chromedp.Do(h.portal.ctx, chromedp.SetUploadFiles("#f-"+field, []string{name}))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	h.portal.say(t, "上传视频和字幕")
}

func (h *lectureHall) publish(t *testing.T) {
	p := h.portal
	h.staffIn(t, p, "county1")
	p.open(t, "/lecture/library")
	h.judge(t, p, "library")
	p.say(t, "新建讲座")
	for name, value := range map[string]string{
		"title": "减盐<第二课>", "author": "县医院内科", "source": "膳食指南", "keywords": "高血压",
		"q1.text": "每天几克盐？", "q1.options": "五克\n十克", "q1.answer": "１",
	} {
		p.fill(t, name, value)
	}
	h.judge(t, p, "edit")
	p.say(t, "保存讲座")
	h.uploaded = path.Base(p.path(t))

	video, err := os.ReadFile("../../../cloud/lectures/samples/salt.mp4")
	if err != nil {
		t.Fatal(err)
	}
	h.upload(t, map[string][]byte{"video": video[:len(video)/2]})
	p.says(t, "不是完整的视频")
	padding := make([]byte, lecture.SegmentSize) // more media data, so that the file has two segments
	_, _ = rand.NewChaCha8([32]byte{}).Read(padding)
	copy(padding, append(binary.BigEndian.AppendUint32(nil, lecture.SegmentSize), "mdat"...))
	video = append(video, padding...)
	h.upload(t, map[string][]byte{"video": video, "captions": []byte("1\n零秒到二十秒\n少吃盐")})
	p.says(t, "字幕第 1 行")
	h.upload(t, map[string][]byte{"video": video, "captions": []byte("1\r\n00:00:00,000 --> 00:00:20,000\r\n盐要少放\r\n")})
	p.say(t, "提交讲座审核")
	p.says(t, "须由另一位同事审核")

	h.staffIn(t, p, "supervisor")
	p.say(t, "待审核的讲座")
	p.say(t, "减盐<第二课>")
	p.click(t, p.aim(t, worded("播放")), 1)
	p.playsVideo(t)
	h.judge(t, p, "draft")
	p.say(t, "审核通过并发布")
	hosts := []county.Address{h.a.Kiosk}
	for _, n := range h.county.Plan.Nodes {
		hosts = append(hosts, n.TV)
	}
	video = stripped(t, video)
	for _, address := range hosts {
		b := guest(t, address)
		eventually(t, "the video reaches "+string(address), func() bool {
			_, _, got, _ := b.Bytes(t.Context(), "/lecture/media/"+h.uploaded+"/video.mp4")
			return bytes.Equal(got, video)
		})
	}
}

// stripped is a video as it is published: without its tags.
func stripped(t *testing.T, video []byte) []byte {
	t.Helper()
	f, err := os.Create(filepath.Join(t.TempDir(), "video"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if _, err := f.Write(video); err != nil {
		t.Fatal(err)
	}
	if err := mp4.Strip(f, int64(len(video))); err != nil {
		t.Fatal(err)
	}
	out, err := os.ReadFile(f.Name())
	if err != nil || bytes.Equal(out, video) {
		t.Fatalf("nothing was stripped: %v", err)
	}
	return out
}

func (h *lectureHall) kioskOffline(t *testing.T) {
	h.tell(t, h.a.Line.Admin, "/line", line.Settings{Down: true})
	defer h.tell(t, h.a.Line.Admin, "/line", line.Settings{})
	h.welcome(t, granny)
	doctor, k := h.enter(t, "doctor1"), h.kiosk
	submit(t, doctor, at(t, doctor, "/record/new/"+h.people[granny]), "/do/record.write", map[string]string{
		"complaint": "复诊", "illness": "平稳", "allergies": "无", "findings": "血压 150/95", "diagnosis": "高血压", "plan": "随访",
	})
	step := func(button, name string, words ...string) {
		t.Helper()
		k.find(t, button)
		k.says(t, words...)
		h.judge(t, k, name)
	}
	h.signIn(t, granny)
	k.say(t, "更多服务")
	step("健康讲堂", "home")
	step("为您推荐", "recommended", "少吃盐，稳血压", "门诊病历里有“高血压”")
	k.say(t, "不要按我的记录推荐")
	if strings.Contains(k.text(t), "因为您") {
		t.Error("the opt-out is not obeyed")
	}
	k.say(t, "返回")
	step("生活习惯", "category")
	step("减盐<第二课>", "watch", "县医院内科", "覃质控", "含 AI 生成内容")
	k.click(t, k.aim(t, worded("播放")), 1)
	k.playsVideo(t)
	k.finishVideo(t)
	step("文字版", "transcript", "盐要少放")
	k.say(t, "返回")
	step("大家的留言", "discussion")
	k.say(t, "返回")
	step("考考自己", "quiz")
	step("十克", "answer", "正确答案：五克")
	step("给讲座打分", "rating")
	k.say(t, "1 分")
	step("提问或留言", "write")
	k.fill(t, "text", "酱油<b>算盐吗")
	k.choose(t, "审核后给大家看")
	step("提交留言", "mine", "等工作人员查看")
	k.waitFor(t, `!!document.querySelector('.sync.waiting')`)

	if err := os.RemoveAll(h.cacheDir()); err != nil {
		t.Fatal(err)
	}
	k.open(t, "/lecture/watch/stroke")
	k.until(t, "可以先看文字版")
}

func (h *lectureHall) moderate(t *testing.T) {
	p := h.portal
	arrived := func() bool {
		return strings.Contains(at(t, h.enter(t, "county1"), "/lecture/moderation").Text, "酱油")
	}
	// After an outage, a station waits up to a minute before it dials again.
	for redial := time.Now().Add(time.Minute); !arrived() && time.Now().Before(redial); {
		time.Sleep(time.Second)
	}
	eventually(t, "the post reaches the county", arrived)
	p.open(t, "/lecture/moderation")
	p.fill(t, "answer", "算，要一起减")
	h.judge(t, p, "moderation")
	p.say(t, "公开留言和答复")
	p.says(t, "没有待审核的留言")
}

func (h *lectureHall) phone(t *testing.T) {
	p := h.newPhone(t)
	for _, button := range []string{"更多服务", "健康讲堂", "生活习惯", "减盐<第二课>"} {
		p.say(t, button)
	}
	p.click(t, p.aim(t, worded("播放")), 1)
	p.playsVideo(t)
	fitsPhone(t, p, "lecture-watch")
	p.finishVideo(t)
}

func (h *lectureHall) phoneReply(t *testing.T) {
	p := h.newPhone(t)
	p.open(t, "/lecture/watch/"+h.uploaded)
	p.say(t, "大家的留言")
	p.says(t, "酱油<b>算盐吗", "要一起减")
	fitsPhone(t, p, "lecture-discussion")
	reply := see[string](t, p, `document.querySelector('article a').getAttribute('href')`)
	p.say(t, "回复这条")
	h.phoneIn(t, p, demo.PhoneUser().Phone, demo.PhoneUser().Number)
	p.open(t, reply)
	p.fill(t, "text", "我家用限盐勺")
	p.say(t, "提交留言")
	p.say(t, "English")
	p.says(t, "Waiting for staff")
	p.open(t, "/lecture/watch/falls")
	p.says(t, "Preventing falls", "not reviewed by a doctor")
	fitsPhone(t, p, "lecture-english")
}

func (h *lectureHall) withdraw(t *testing.T) {
	p := h.portal
	p.open(t, "/lecture/dashboard")
	p.says(t, "100% n=3", "50% n=2", "3.0 n=2")
	p.say(t, "发起修订")
	h.judge(t, p, "dashboard")
	p.open(t, "/")
	p.says(t, "建议修订")
	p.press(t, leading("/lecture/draft/"))
	p.fill(t, "reason", "重录")
	p.say(t, "下架讲座")
	eventually(t, "the station fetches the samples again, and not the withdrawn video", func() bool {
		files, _ := os.ReadDir(h.cacheDir())
		return len(files) == 4
	})
}

func (h *lectureHall) uploadFolder(t *testing.T) {
	p, dir := h.portal, filepath.Join(t.TempDir(), "讲座")
	write := func(name string, data []byte) {
		if err := errors.Join(os.MkdirAll(dir, 0o700), os.WriteFile(filepath.Join(dir, name), data, 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	copySample := func(from, to string) {
		data, err := os.ReadFile("../../../cloud/lectures/samples/" + from)
		if err != nil {
			t.Fatal(err)
		}
		write(to, data)
	}
	upload := func() {
		p.open(t, "/lecture/folder")
		p.fill(t, "author", "县医院内科")
		p.fill(t, "source", "膳食指南")
		h.judge(t, p, "folder")
		if err := chromedp.Do(p.ctx, chromedp.SetUploadFiles("#f-files", []string{dir})); err != nil {
			t.Fatal(err)
		}
		// The browser lists a folder in the background. Until it has, the required field is empty and blocks the form.
		p.waitFor(t, `document.querySelector('#f-files').files.length > 0`)
		p.say(t, "上传并提交审核")
	}
	for from, to := range map[string]string{
		"salt.mp4": "第一讲.MP4", "salt.vtt": "第一讲.vtt", "falls.jpg": "第一讲.jpg", "stroke.mp4": "第二讲.mp4",
	} {
		copySample(from, to)
	}
	write("坏的.mp4", []byte("not a video"))
	upload()
	p.says(t, "已上传 2 个讲座", "坏的.mp4", "第二讲 (没有字幕")
	copySample("stroke.vtt", "第二讲.vtt")
	if err := os.Remove(filepath.Join(dir, "坏的.mp4")); err != nil {
		t.Fatal(err)
	}
	upload()
	p.waitFor(t, `(rows => rows.length === 2 && rows.every(r => r.innerText.includes('待审核')))(
		Array.from(document.querySelectorAll('tbody tr')).filter(r => /第.讲/.test(r.innerText)))`)
}
