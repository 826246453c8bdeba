package sms

import (
	_ "embed"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
)

const shortSuffix = ".short"

// maxShortRunes is Tencent Cloud's limit for a variable of a notification.
const maxShortRunes = 6

//go:embed templates_short.txt
var shortFile string

var shortForms = sync.OnceValue(func() []Template { return parseTemplates(shortFile, shortSuffix) })

func shortForm(name string) (Template, bool) {
	i := slices.IndexFunc(shortForms(), func(t Template) bool { return t.Name == name+shortSuffix })
	if i < 0 {
		return Template{}, false
	}
	return shortForms()[i], true
}

// Recommended lists the templates to register: the short form of each that has one.
func Recommended() []Template {
	all := slices.Clone(catalogue())
	for i := range all {
		if short, ok := shortForm(all[i].Name); ok {
			all[i] = short
		}
	}
	return all
}

// IsCode reports whether providers file the template as a verification code rather than as a notification.
func (t Template) IsCode() bool { return slices.Contains(t.Params, "code") }

// VariableType is the type to choose for a variable of a recommended template, in the words of Aliyun's console.
func VariableType(name string) string {
	if name == "time" {
		return "时间"
	}
	return "仅数字"
}

var (
	spokenTime = regexp.MustCompile(`^(\d{1,2})月(\d{1,2})日（.+）(上午|中午|下午)(\d{1,2}):(\d\d)$`)
	lastDigits = regexp.MustCompile(fmt.Sprintf(`\d{1,%d}$`, maxShortRunes))
)

// shorten derives a short form's parameters from those of the full template. It fails if one cannot be derived.
func shorten(short Template, full []param) (params []param, ok bool) {
	values := map[string]string{}
	for _, p := range full {
		if m := spokenTime.FindStringSubmatch(p.value); m != nil && p.name == "time" {
			hour, _ := strconv.Atoi(m[4]) // the pattern admits only digits
			if m[3] == "下午" {
				hour += 12
			}
			values["month"], values["day"], values["time"] = m[1], m[2], fmt.Sprintf("%02d:%s", hour, m[5])
		} else if p.name == "number" || p.name == "minutes" {
			values[p.name] = lastDigits.FindString(p.value)
		}
	}
	for _, name := range short.Params {
		if values[name] == "" {
			return nil, false
		}
		params = append(params, param{name, values[name]})
	}
	return params, true
}

// refusesTemplate reports whether a provider's code faults the template or its values, and not the account or number.
func refusesTemplate(code string) bool {
	code = strings.ToUpper(code)
	return strings.Contains(code, "TEMPLATE") || strings.HasPrefix(code, "ISV.PARAM_")
}
