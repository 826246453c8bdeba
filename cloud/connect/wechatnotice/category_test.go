package wechatnotice

import (
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/serviceregistry"
)

func TestNoticeUsesTheTemplateOfItsCategory(t *testing.T) {
	general := Template{"general", "thing1", "time2"}
	own := Templates{"booking": {"booking", "thing3", "time4"}, "reminder": {"reminder", "thing5", "time6"}}
	for _, c := range []struct {
		name      string
		templates Templates
		general   Template
		about     protocol.Kind
		want      Template // zero: nothing is sent
	}{
		{"own template", own, Template{}, "appointment", own["booking"]},
		{"own before general", own, general, "appointment", own["booking"]},
		{"no template", own, Template{}, "report", Template{}},
		{"no template for other notices", own, Template{}, "resident", Template{}},
		{"approved reminders", own, general, "taken", own["reminder"]},
		{"general for a report", nil, general, "report", general},
		{"general for the account", nil, general, "resident", general},
		{"general never for a dose", nil, general, "taken", Template{}},
		{"general never for a lecture", nil, general, "lecture-preference", Template{}},
		{"general never for a debt", nil, general, "pay-mandate", Template{}},
	} {
		t.Run(c.name, func(t *testing.T) {
			f := setUp(t)
			f.templates, f.template = c.templates, c.general
			sent, ok := f.letter(f.noticeAbout("anna", c.about)).(*letter)
			if ok != (c.want != Template{}) {
				t.Fatalf("a message is sent: %v", ok)
			}
			if !ok {
				return
			}
			m := sent.message
			if m.Template != c.want.ID || m.Values[c.want.Subject] == "" || m.Values[c.want.Time] == "" {
				t.Errorf("sent %+v", m)
			}
		})
	}
}

// A renamed kind would silently move its notices to the category other.
func TestCategoriesNameKindsOfTheRoster(t *testing.T) {
	known := care.Kinds(serviceregistry.Services())
	for _, c := range categories {
		for _, kind := range c.kinds {
			if !slices.ContainsFunc(known, func(k protocol.KindSpec) bool { return k.Kind == kind }) {
				t.Errorf("%s names the unknown kind %s", c.name, kind)
			}
		}
	}
}
