package identity

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// offerSMS says whether an SMS reaches a resident, and makes one button of whatever is missing: the number, the
// consent or the wish.
func offerSMS(r protocol.Reader, person care.ID, back string) (*care.SMSOffer, error) {
	sends, err := sendsSMS(r)
	if err != nil {
		return nil, err
	}
	if !sends {
		return &care.SMSOffer{NoRoute: true}, nil
	}
	p, err := care.ReadOrNone(r, care.ResidentKind, person)
	if err != nil {
		return nil, err
	}
	b := screen.Button{Icon: "smartphone"}
	if p.Phone == "" {
		b.Label, b.Href = "登记手机号", myPhonePath
		return &care.SMSOffer{NoNumber: true, Button: b}, nil
	}
	if p.Notices.SMS {
		return &care.SMSOffer{On: true}, nil
	}
	given, err := care.Consented(r, person, care.ConsentNotice)
	if err != nil {
		return nil, err
	}
	b.Label, b.Action, b.Fields = "用短信提醒", "/do/identity.turn-on-sms", []screen.Hidden{{Name: "next", Value: back}}
	if given {
		return &care.SMSOffer{Button: b}, nil
	}
	form, err := currentForm(r, care.ConsentNotice)
	b.Label, b.Fields = "同意，用短信提醒", append(b.Fields, screen.Hidden{Name: "version", Value: form.Version})
	text := map[screen.Lang][]string{screen.Chinese: form.lines(screen.Chinese), screen.English: form.lines(screen.English)}
	return &care.SMSOffer{Consent: text, Button: b}, err
}

// sendsSMS reports whether the county has an SMS provider, and may give it a number.
func sendsSMS(r protocol.Reader) (bool, error) {
	county, err := offered(r)
	if err != nil || !county.SMS {
		return false, err
	}
	err = care.MayGive(r, care.Messenger)
	if _, refused := protocol.AsRefusal(err); refused {
		return false, nil
	}
	return err == nil, err
}

type smsInput struct {
	Version string `json:"version,omitempty"` // of the consent's text that the page showed; empty if the consent stood
}

// turnOnSMS is about the resident who is signed in, also while they act for somebody.
func turnOnSMS() care.Action {
	return care.Do(care.Action{
		Name: "identity.turn-on-sms", Title: "开通短信通知", Roles: care.Roles(care.Resident),
		Purpose: care.ForIdentity, Errand: care.ErrandSelf, Lane: protocol.Administrative,
	}, func(d *care.Deed, in smsInput) error {
		p, _, err := resident(d, d.Actor.ID)
		if err != nil {
			return err
		}
		if p.Phone == "" {
			return protocol.Refuse("phone-missing", "要收短信，请先填写手机号").Offer("/identity/me")
		}
		given, err := care.Consented(d, d.Actor.ID, care.ConsentNotice)
		if err != nil {
			return err
		}
		if !given { // giving it turns SMS on
			return recordConsent(d, Agreement{Person: d.Actor.ID, Purpose: care.ConsentNotice, Version: in.Version})
		}
		p.Notices.SMS, p.Muted = true, false
		return put(d, d.Actor.ID, &p)
	})
}

// lines is all that the consent's own page shows before a yes.
func (f *ConsentForm) lines(lang screen.Lang) []string {
	out := []string{f.Lead.In(lang)}
	for _, point := range f.Points {
		out = append(out, point.Label.In(lang)+" · "+point.Text.In(lang))
	}
	return append(out, f.Refuse.In(lang))
}
