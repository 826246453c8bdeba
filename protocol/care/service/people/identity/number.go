package identity

import (
	"strings"
	"unicode"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/normal"
)

// phoneNumber reads a mobile number; empty stays empty.
func phoneNumber(text, field string) (string, error) {
	if normal.Blank(text) {
		return "", nil
	}
	p, err := normal.Phone(text)
	if err != nil || !p.Mobile {
		return "", protocol.Refuse("phone-form", "手机号应该是 1 开头的 11 位数字").OnField(field)
	}
	return p.Digits, nil
}

// name tidies a name: no space around it, none doubled within, and none between Chinese characters, which lists set apart to fill a column.
func name(text string) string {
	text = normal.FromPrivateUse(text)
	between := ""
	if strings.ContainsFunc(text, func(r rune) bool { return !unicode.Is(unicode.Han, r) && !unicode.IsSpace(r) }) {
		between = " "
	}
	return strings.Join(strings.Fields(text), between)
}

func checkName(text string) error {
	if n := len([]rune(name(text))); n < 1 || n > 50 {
		return protocol.Refuse("name-missing", "请填写姓名").OnField("name")
	}
	return nil
}

// sexOf reads what card readers and forms give: a code or the word.
func sexOf(text string) (string, bool) {
	for _, s := range care.Sexes {
		if text == s.Code || text == s.Label {
			return s.Code, true
		}
	}
	return "", false
}
