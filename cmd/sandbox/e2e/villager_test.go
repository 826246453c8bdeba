package e2e

import (
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/cmd/sandbox/peer/paper"
	"xiangyi/protocol/host/web/webtest"
)

// villagers go through what a person comes to a kiosk for, once with scripts and once without.
func villagers(t *testing.T, w *world) {
	for _, mode := range []struct {
		name string
		off  bool
	}{{"with scripts", false}, {"without scripts", true}} {
		t.Run(mode.name, func(t *testing.T) {
			webtest.WithoutScript(t, w.kiosk.ctx, mode.off)
			defer webtest.WithoutScript(t, w.kiosk.ctx, false)
			who := mother
			if mode.off {
				who = neighbor
			}
			t.Run("lays a card down and agrees", func(t *testing.T) { w.arrives(t, who, mode.off) })
			t.Run("books by department and calls it off", func(t *testing.T) { w.booksByDepartment(t) })
			t.Run("books by the doctor's initials and answers questions", func(t *testing.T) { w.booksByDoctor(t, who) })
			t.Run("is measured", func(t *testing.T) { w.isMeasured(t, mode.off) })
			t.Run("reads and prints a report", func(t *testing.T) { w.reads(t, who, mode.off) })
			t.Run("leaves", func(t *testing.T) { w.leaves(t) })
		})
	}
}

// arrives signs in by card on the way to something, and takes a consent back and gives it again. With scripts the page
// turns by itself; without, a button says so.
func (w *world) arrives(t *testing.T, who int, byHand bool) {
	k := w.kiosk
	w.lift(t)
	k.open(t, "/")
	k.says(t, "请把身份证放在读卡器上")
	k.find(t, "更多服务")
	k.find(t, "资料和隐私")
	k.say(t, "我的资料")
	k.at(t, "/identity/signin?back=%2Fidentity%2Fme")
	k.says(t, "刷身份证", "请村医帮忙")
	k.say(t, "刷身份证")
	k.picture(t, "card")
	w.lay(t, who)
	if byHand {
		eventually(t, "the card is read", func() bool {
			if !strings.HasPrefix(k.path(t), "/identity/signin/card") {
				k.open(t, "/identity/signin/card?back=%2Fidentity%2Fme") // it was not read yet
			}
			k.say(t, "放好了，继续")
			return k.path(t) == "/identity/me"
		})
	}
	k.gone(t, "/identity/me")
	k.says(t, w.lastFour(who))

	k.open(t, "/identity/consent")
	k.say(t, "短信通知")
	k.says(t, "已同意", "撤回以后会怎样")
	k.say(t, "撤回同意")
	k.open(t, "/identity/consent/notice")
	k.says(t, "不同意也可以")
	if !byHand {
		k.click(t, k.aim(t, doing("identity.consent")), 1)
		k.until(t, "请先在框里写上您的名字")
		k.write(t)
	}
	k.picture(t, "consent")
	k.press(t, doing("identity.consent"))
	k.open(t, "/identity/consent/notice")
	k.says(t, "已同意")
	k.picture(t, "consent-given")
	if lines := see[int](t, k, "document.querySelectorAll('svg.hand polyline').length"); lines != map[bool]int{false: 2}[byHand] {
		t.Errorf("%d lines of the name are kept", lines)
	}
}

// localSlot picks a time that this site sells itself.
const localSlot = `(all, text) => all.find((el) => el.matches('a[href^="/appointment/slot/"]') && !text(el).includes('申请'))`

// pickLocalSlot pages through the times until it finds one.
func (b *tab) pickLocalSlot(t *testing.T) {
	t.Helper()
	for !see[bool](t, b, "!!("+localSlot+")([...document.links], (el) => el.textContent)") {
		b.press(t, next)
	}
	b.press(t, localSlot)
}

// chooseTime goes from a list of days to a time that can be booked, and gives the page of the offer.
func (w *world) chooseTime(t *testing.T) {
	k := w.kiosk
	if strings.HasPrefix(k.path(t), "/appointment/departments/") {
		k.press(t, "(all) => all.filter((el) => el.closest('main') && el.classList.contains('tile') && el.textContent.includes('还剩')).at(-1)")
	}
	if strings.HasPrefix(k.path(t), "/appointment/departments/") { // two clinics on that day
		k.press(t, "(all) => all.filter((el) => el.closest('main') && el.classList.contains('tile') && el.textContent.includes('还剩')).at(-1)")
	}
	k.at(t, "/appointment/session/")
	k.pickLocalSlot(t)
	k.at(t, "/appointment/slot/")
	k.says(t, "就诊时间", "挂号费", "打 120")
}

func (w *world) booksByDepartment(t *testing.T) {
	k, before := w.kiosk, len(w.slips(t))
	k.open(t, "/")
	k.say(t, "预约挂号")
	k.say(t, "按科室挂号")
	k.find(t, "中医科")
	w.chooseTime(t)
	k.say(t, "确认预约")
	k.at(t, "/appointment/done/")
	k.says(t, "预约成功", "预约号", "接下来")
	number := see[string](t, k, "document.querySelector('#number').textContent")
	eventually(t, "a slip with the number is printed", func() bool {
		all := w.slips(t)
		return len(all) > before && strings.Contains(all[len(all)-1].Text, number)
	})
	k.say(t, "查看这个预约")
	k.says(t, "已预约", number)
	k.say(t, "取消预约")
	k.says(t, "确定取消这个预约吗")
	k.choose(t, "有事去不了")
	k.picture(t, "cancel")
	k.say(t, "确定取消")
	k.says(t, "已取消", number)
}

func (w *world) slips(t testing.TB) []paper.Slip {
	t.Helper()
	all, err := formclient.Ask[[]paper.Slip](t.Context(), string(w.a.Paper.Admin), "/slips")
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// booksByDoctor finds a doctor by initials, books, and answers the questions before the visit. What the neighbor answers
// sounds like an emergency.
func (w *world) booksByDoctor(t *testing.T, who int) {
	k := w.kiosk
	k.open(t, "/appointment/doctors")
	k.say(t, "W") // 尉迟中医
	k.says(t, "正在找：w", "尉迟中医")
	k.say(t, "尉迟中医")
	k.press(t, leading("/appointment/doctor/"))
	k.says(t, "职称", "什么时候看诊")
	k.press(t, leading("/appointment/session/"))
	w.chooseTime(t)
	k.say(t, "确认预约")
	k.say(t, "回答就诊前问题")
	k.says(t, "有哪样就点哪样")
	if who != neighbor {
		k.say(t, "都没有")
		k.says(t, "这次主要")
		return
	}
	k.press(t, doing("appointment.answer"))
	k.says(t, "120", "现在请这样做")
	k.picture(t, "emergency")
	k.say(t, "我知道了，继续回答")
	k.says(t, "有哪样就点哪样")
}

// isMeasured presses start, is measured by the cuff, and reads the result: by itself within a second, or by pressing.
func (w *world) isMeasured(t *testing.T, byHand bool) {
	k := w.kiosk
	best := time.Hour
	for _, systolic := range []string{"131", "133", "135"} { // a busy machine gets three tries at the second
		k.open(t, "/")
		k.say(t, "测量身体指标")
		k.say(t, "血压和脉搏")
		k.says(t, "先坐着休息 5 分钟")
		k.say(t, "开始测量")
		k.at(t, "/exam/wait/")
		k.says(t, "正在等仪器的读数")
		w.measure(t, 0, systolic, "82")
		if byHand {
			eventually(t, "the result is there", func() bool {
				if !strings.Contains(k.text(t), systolic) {
					k.say(t, "看看结果")
				}
				return strings.Contains(k.text(t), systolic)
			})
			best = 0
		} else {
			best = min(best, k.until(t, "您的血压是 "+systolic+"/82"))
		}
		k.says(t, "在正常范围", "mmHg")
		if best < time.Second {
			break
		}
		time.Sleep(1100 * time.Millisecond) // no cuff is so quick
	}
	if best >= time.Second {
		t.Errorf("the result came after %s, want within a second", best)
	}
	k.picture(t, "result")
	k.say(t, "我的测量记录")
	k.says(t, "/82 mmHg")
}

// reads opens a new report, prints it, and follows the paper.
func (w *world) reads(t *testing.T, who int, byHand bool) {
	k := w.kiosk
	title := "血常规（" + map[bool]string{true: "无", false: "有"}[byHand] + "脚本）"
	w.lab(t, who, "E2E-S"+map[bool]string{true: "0", false: "1"}[byHand], title, time.Minute)
	eventually(t, "the report is in the list", func() bool {
		k.open(t, "/report")
		return strings.Contains(k.text(t), title)
	})
	k.find(t, title)
	k.at(t, "/report/")
	k.says(t, "5 项里有 2 项要留意", "白细胞计数", "偏高", "标本无溶血")
	k.say(t, "打印报告")
	k.at(t, "/report/print/")
	if byHand {
		eventually(t, "the paper is out", func() bool {
			if !strings.Contains(k.text(t), "请拿好您的报告") {
				k.say(t, "看看打印好了没有")
			}
			return strings.Contains(k.text(t), "请拿好您的报告")
		})
	} else {
		k.until(t, "请拿好您的报告")
	}
	k.says(t, "第 1 份")
	k.say(t, "回到报告列表")
	k.says(t, title)
}

// leaves ends the session; nothing of it can be reached again.
func (w *world) leaves(t *testing.T) {
	k := w.kiosk
	k.say(t, "结束")
	k.at(t, "/")
	k.open(t, "/identity/me")
	k.at(t, "/identity/signin")
}
