package phonetest

import (
	"testing"

	"xiangyi/protocol/host/web/webtest"
)

func TestAComplaintThatCannotMoveIsMarkedAsAnothers(t *testing.T) {
	p := &phone{county: newCounty(t), Engine: webtest.Chromium{Tab: webtest.Browser(t, width, height)}}
	p.entrust()
	p.open(askPath)
	p.signIn(p.son)
	p.write("text", "胸口疼得厉害，喘不上气") // closes consultations to him
	p.tap("下一步")
	p.says("可能是急症")
	p.actForMother()
	p.open(askPath)
	p.write("text", "我这两天腰疼")
	p.agree()
	p.says("是谁不舒服")
	question := p.value("location.pathname")
	p.press(`document.querySelector('[data-answer=relative] button')`)
	p.says("不能在网上看")
	p.open(question)
	p.says("不舒服的人是哪一种")
}
