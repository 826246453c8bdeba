package identity

import (
	"strconv"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// offerSMS makes one button of whatever is missing: the number, the consent or the wish.
func offerSMS(l *care.Look, person care.ID, back string) (*care.SMSOffer, error) {
	p, _, err := resident(l, person)
	if err != nil {
		return nil, err
	}
	on := p.Phone != "" && p.Notices.SMS
	if on || !l.MayOpen("/identity/consent/notice") {
		return nil, nil
	}
	b := screen.Button{Icon: "smartphone", Look: screen.Primary}
	if p.Phone == "" {
		b.Label, b.Href = "登记手机号", myPhonePath
		return &care.SMSOffer{NoNumber: true, Button: b}, nil
	}
	given, err := care.Consented(l, person, care.ConsentNotice)
	if err != nil {
		return nil, err
	}
	field := func(name, value string) { b.Fields = append(b.Fields, screen.Hidden{Name: name, Value: value}) }
	field("person", string(person))
	field("next", back)
	if given {
		b.Label, b.Action = "用短信提醒", "/do/identity.wishes"
		field("sms", "true")
		field("lectures", strconv.FormatBool(p.Notices.Lectures))
		return &care.SMSOffer{Button: b}, nil
	}
	form, err := currentForm(l, care.ConsentNotice)
	b.Label, b.Action = "同意，用短信提醒", "/do/identity.consent"
	field("purpose", string(form.Purpose))
	field("version", form.Version)
	text := map[screen.Lang][]string{screen.Chinese: form.lines(screen.Chinese), screen.English: form.lines(screen.English)}
	return &care.SMSOffer{Consent: text, Button: b}, err
}

// lines is all that the consent's own page shows before a yes.
func (f *ConsentForm) lines(lang screen.Lang) []string {
	out := []string{f.Lead.In(lang)}
	for _, point := range f.Points {
		out = append(out, point.Label.In(lang)+" · "+point.Text.In(lang))
	}
	return append(out, f.Refuse.In(lang))
}
