package identity

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// checkSMSRoute is the care.LaunchCheck of what residents can use on their phones. They may report an emergency there
// at an hour when nobody is at a desk, and only an SMS then reaches a doctor.
func checkSMSRoute(r protocol.Reader, item care.Item) error {
	o, err := offered(r)
	if err != nil {
		return err
	}
	if onPhones := o.Phone != "" && len(item.Needs) == 0; !onPhones {
		return nil
	}
	if !o.SMS {
		return protocol.Refuse("no-sms-route", "配置短信平台，否则居民在手机上报告的急症通知不到医生")
	}
	err = care.MayGive(r, care.Messenger)
	if _, refused := protocol.AsRefusal(err); refused {
		return protocol.Refuse("no-sms-route", "登记并批准短信平台为合作方，否则居民在手机上报告的急症通知不到医生").Offer("/privacy/register")
	}
	return err
}
