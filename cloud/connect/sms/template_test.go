package sms

import (
	"errors"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"xiangyi/cloud/connect"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestEveryTemplateMatchesItsOwnText(t *testing.T) {
	for _, template := range catalogue() {
		name, params := match(placeholder.ReplaceAllString(template.Text, "<$1>"))
		if name != template.Name || len(params) != len(template.Params) ||
			slices.ContainsFunc(params, func(p param) bool { return p.value != "<"+p.name+">" }) {
			t.Errorf("%s matched as %q with %v", template.Name, name, params)
		}
	}
	_, params := match("您的预约已取消：明天，" + strings.Repeat("院", 50) + "，预约号 A1。")
	if len(params) != 3 || params[1].value != strings.Repeat("院", maxParamRunes) {
		t.Errorf("a long name: %v", params)
	}
}

// olderStationsOnly names the templates whose text no service writes any more.
var olderStationsOnly = []string{
	"payment-received", "payment-failed", "payment-refunded", "cash-refund", "counter-refund", "order-payable",
}

// Rewording a notice would silently replace it with the generic message.
func TestTemplatesFollowTheServicesWording(t *testing.T) {
	services := os.DirFS("../../../protocol/care")
	files, err := caretest.Sources(services, "service/*/*")
	if err != nil {
		t.Fatal(err)
	}
	files = append(files, "record_notice_relay.go") // the engine writes the notices to relatives
	literal, written := regexp.MustCompile(`"([^"\n]*。)"`), map[string]bool{genericTemplate: true}
	for _, file := range files {
		source, err := fs.ReadFile(services, file)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range literal.FindAllStringSubmatch(string(source), -1) {
			name, _ := match(m[1])
			if written[name] = true; name == "" && strings.Contains(m[1], "验证码 %s") {
				t.Errorf("%s: a code cannot be sent without a line in templates.txt: %s", file, m[1])
			}
		}
	}
	for _, template := range catalogue() {
		if !written[template.Name] && !slices.Contains(olderStationsOnly, template.Name) {
			t.Errorf("no service writes %s: add the new wording to templates.txt, and this name to olderStationsOnly", template.Name)
		}
	}
}

var sampleValues = strings.NewReplacer("${time}", "11月26日（周二）下午2:05", "${number}", "V01-261226-20417",
	"${place}", "示范县人民医院", "${fee}", "10.00 元", "${minutes}", "7", "${amount}", "128.50")

// notificationTypes are the variable types of an Aliyun notification that are in use. 仅数字 is not among them.
var notificationTypes = map[string]*regexp.Regexp{
	"时间":   regexp.MustCompile(`^(\d{1,2}月\d{1,2}日|\d\d:\d\d)$`),
	"金额":   regexp.MustCompile(`^\d+\.\d\d$`),
	"其他号码": regexp.MustCompile(`^[0-9A-Za-z]{1,32}$`),
}

func TestRecommendedTemplatesFitBothProviders(t *testing.T) {
	adjacent := regexp.MustCompile(`\}\pP*\$\{`)
	banned := regexp.MustCompile(`验证码|逾期|还款|欠费|欠款|催`) // a code in a notification, and dunning
	for i, template := range Recommended() {
		if adjacent.MatchString(template.Text) {
			t.Errorf("%s has adjacent variables", template.Name)
		}
		if template.IsCode() {
			continue
		}
		if word := banned.FindString(template.Text); word != "" {
			t.Errorf("%s is a notification that says %s", template.Name, word)
		}
		_, full := match(sampleValues.Replace(catalogue()[i].Text))
		params, ok := shorten(template, full)
		if !ok {
			t.Errorf("%s has variables and no short form", template.Name)
		}
		for _, p := range params {
			rule := notificationTypes[VariableType(p.name)]
			if rule == nil || !rule.MatchString(p.value) || len([]rune(p.value)) > maxShortRunes {
				t.Errorf("%s: %q is no value of the type %s", template.Name, p.value, VariableType(p.name))
			}
		}
	}
}

func TestEveryShortFormGetsItsValues(t *testing.T) {
	want := map[string]string{"date": "11月26日", "month": "11", "day": "26", "time": "14:05", "number": "20417", "minutes": "7"}
	forms := 0
	for _, template := range catalogue() {
		_, full := match(sampleValues.Replace(template.Text))
		for _, short := range shortForms(template.Name) {
			forms++
			params, ok := shorten(short, full)
			if !ok || slices.ContainsFunc(params, func(p param) bool { return p.value != want[p.name] }) {
				t.Errorf("%s: %v, %v", short.Name, params, ok)
			}
		}
	}
	if forms != len(allShortForms()) {
		t.Errorf("%d of %d short forms belong to a template", forms, len(allShortForms()))
	}
}

func TestCountyWithReleasedTemplatesLacksOnlyThoseWithAmounts(t *testing.T) {
	released := map[string]string{}
	for _, template := range Templates() {
		isFullForm := !strings.Contains(template.Name, ".")
		if strings.HasSuffix(template.Name, shortSuffix) || isFullForm && (template.IsCode() || template.Params == nil) {
			released[template.Name] = "SMS_" + template.Name
		}
	}
	withAmounts := []string{
		"payment-received-amount", "payment-failed-amount", "payment-refunded-amount", "cash-refund-amount",
		"counter-refund-amount", "insurance-paid", "insurance-reversed", "order-payable-amount",
	}
	if missing := (Settings{Provider: "tencent", Templates: released}).MissingTemplates(); !slices.Equal(missing, withAmounts) {
		t.Errorf("missing: %v", missing)
	}
	refund := &care.Notice{Text: "您的退款 2.00 元已经原路退回，请留意到账。"}
	if got := (&Gateway{templates: released}).wordings(refund)[0]; got.template != "SMS_payment-refunded" || got.params != nil {
		t.Errorf("a refund is sent as %+v", got)
	}
	notice := &care.Notice{Text: sampleValues.Replace("您的预约已取消：${time}，${place}，预约号 ${number}。")}
	got := (&Gateway{templates: released}).wordings(notice)[0]
	want := []param{{"month", "11"}, {"day", "26"}, {"time", "14:05"}, {"number", "20417"}}
	if got.template != "SMS_booking-cancelled.short" || !slices.Equal(got.params, want) {
		t.Errorf("sent as %+v", got)
	}
}

func TestTencentCodesAreClassified(t *testing.T) {
	for code, want := range map[string]error{
		"LimitExceeded.PhoneNumberThirtySecondLimit": connect.ErrLater,
		"LimitExceeded.PhoneNumberDailyLimit":        nil, // a refusal
		"InternalError.RequestTimeException":         nil,
		"InternalError.SigVerificationFail":          nil,
		"InternalError.Timeout":                      connect.ErrLost,
	} {
		err := tencentError(code, "")
		if _, refused := errors.AsType[*Refused](err); refused != (want == nil) || !refused && !errors.Is(err, want) {
			t.Errorf("%s: %v", code, err)
		}
	}
}

func TestProviderTextIsShownWithoutWhatItQuotes(t *testing.T) {
	s := submission{phone: "13800138000"}
	s.params = []param{{name: "name", value: "石大妹"}, {name: "day", value: "8"}}
	got := s.explain(refusal("isv.X", "13800138000 石大妹 code%22%3A%22482913 变量不合法"))
	if want := "短信平台拒绝发送，错误码 isv.X (* * code** 变量不合法)"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
