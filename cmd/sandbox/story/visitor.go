package story

import (
	"xiangyi/cmd/internal/democlock"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/scripted"
)

var visitorCard = county.Card{Name: "林示甲", Number: "990101195203091226"}

const (
	visitorPhone      = "13800138071"
	visitorHostPhone  = "13800138072" // of the relative with whom she stays
	visitorOldAddress = "示例县桥头3组"
	visitorAddress    = "示例县桥头三组9号"
	visitorDiagnosis  = "急性胃肠炎"
)

func (t *tale) visitorChart() string { return "/identity/person/" + t.visitor.ID }

func (t *tale) registerVisitor(desk *scripted.User, phone, address string) {
	values := fields{"name": visitorCard.Name, "number": visitorCard.Number, "phone": phone, "address": address}
	t.visitor.ID = desk.Press("/identity/register", "identity.register", values).IDUnder("/identity/person/")
	for _, purpose := range []string{"basic", "health"} {
		desk.Press(t.visitorChart()+"/consent/"+purpose, "identity.consent", nil)
	}
}

// visitOffline needs A's uplink cut, so that A cannot know her.
func (t *tale) visitOffline() string {
	a, b := openDesk(t.A), openDesk(t.B)
	t.registerVisitor(b, visitorPhone, visitorOldAddress)
	t.B.CaughtUp()
	t.registerVisitor(a, visitorHostPhone, visitorAddress)
	a.Press("/record/new/"+t.visitor.ID, "record.write", fields{
		"complaint": "腹泻", "illness": "一天", "allergies": "无", "findings": "腹软", "diagnosis": visitorDiagnosis, "plan": "补液",
	})
	return "she is treated at once"
}

func (t *tale) visitorAtHome() string {
	openDesk(t.B).Sees(t.visitorChart(), visitorDiagnosis, "外站提交了不同的资料") // only the home station is offered the review
	openDesk(t.A).Sees(t.visitorChart(), "这是外站居民")
	t.RequestCode(t.node.Phone, visitorHostPhone) // first, so that a message to it would be sent before hers
	phone := t.visitor.PhoneSignIn(t.node.Phone)
	if _, err := t.County.SignInCode(visitorHostPhone); err == nil {
		scripted.Failf("a sign-in code went to the number that the other station entered")
	}
	phone.Sees("/identity/me", scripted.LastFour(visitorPhone))
	return "the number that A entered gets no code"
}

func (t *tale) visitorReviewed() string {
	now := democlock.Now()
	sendResult(t.visitor, now, orderSegment("LAB-V", "CA^血钙", now), "OBX|1|NM|CA^钙||3.9|mmol/l|2.1~2.6|HH|||F")
	a, b := openDesk(t.A), openDesk(t.B)
	for _, desk := range []*scripted.User{a, b} {
		desk.Sees(desk.Sees("/", "危急值").Link("/report/staff/"), "3.9")
	}
	acceptLastDetail(b)
	b.Await(t.visitorChart()+"/edit", func(p scripted.Page) {
		form := p.Form("identity.edit")
		scripted.Expect("her number", form.Get("phone"), visitorPhone)
		scripted.Expect("her address", form.Get("address"), visitorAddress)
	})
	return "both doctors can open the result"
}

// acceptLastDetail accepts the address, which the review lists after the number.
func acceptLastDetail(desk *scripted.User) {
	review := desk.Sees("/identity/changes", visitorCard.Name).Link("/identity/change/")
	form, values := desk.Sees(review, visitorHostPhone, visitorAddress).Form("identity.review-change"), fields{}
	for _, field := range form.Fields {
		if field.Name == "shown" {
			values["accept"] = field.Value
		}
	}
	desk.Send(form, values)
}
