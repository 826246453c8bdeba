package sms

import (
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"xiangyi/cloud/connect"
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
var olderStationsOnly []string

// Rewording a notice would silently replace it with the generic message.
func TestTemplatesFollowTheServicesWording(t *testing.T) {
	files, err := filepath.Glob("../../../protocol/care/*/*.go")
	if err != nil {
		t.Fatal(err)
	}
	literal, written := regexp.MustCompile(`"([^"\n]*。)"`), map[string]bool{genericTemplate: true}
	for _, file := range slices.DeleteFunc(files, func(f string) bool { return strings.HasSuffix(f, "_test.go") }) {
		source, err := os.ReadFile(file)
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

func TestShortFormsFitBothProviders(t *testing.T) {
	fill := strings.NewReplacer("${time}", "11月26日（周二）下午2:05", "${number}", "V01-261226-20417",
		"${place}", "示范县人民医院", "${fee}", "10.00 元", "${minutes}", "7")
	want := map[string]string{"month": "11", "day": "26", "time": "14:05", "number": "20417", "minutes": "7"}
	shortened := 0
	for i, template := range Recommended() {
		if regexp.MustCompile(`\}\pP*\$\{`).MatchString(template.Text) {
			t.Errorf("%s has adjacent variables", template.Name)
		}
		if template.IsCode() {
			continue
		}
		if strings.Contains(template.Text, "验证码") {
			t.Errorf("%s is a notification that mentions a code", template.Name)
		}
		if strings.HasSuffix(template.Name, shortSuffix) {
			shortened++
		}
		_, full := match(fill.Replace(catalogue()[i].Text))
		params, ok := shorten(template, full)
		if !ok || slices.ContainsFunc(params, func(p param) bool { return p.value != want[p.name] }) {
			t.Errorf("%s: %v, %v; give a template with variables a short form", template.Name, params, ok)
		}
	}
	if shortened != len(shortForms()) {
		t.Errorf("%d of %d short forms belong to a template", shortened, len(shortForms()))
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
		err := tencentError(code)
		if _, refused := errors.AsType[*Refused](err); refused != (want == nil) || !refused && !errors.Is(err, want) {
			t.Errorf("%s: %v", code, err)
		}
	}
}
