package care

import (
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol"
)

// CodeMask stands for a one-time code in a notice's text. A notice replicates with its resident and is part of their
// copy, so the code stays in the level 5 record that the notice is about, until SMSText puts it in.
const CodeMask = "******"

// codeInText also matches a notice that was stored with its digits.
var codeInText = regexp.MustCompile(`验证码 [0-9*]{6}`)

// CarriesCode reports whether the message delivers a one-time code.
func (n *Notice) CarriesCode() bool { return codeInText.MatchString(n.Text) }

// withoutCode masks a one-time code in a notice's text.
func withoutCode(text string) string {
	return codeInText.ReplaceAllLiteralString(text, "验证码 "+CodeMask)
}

// SMSText is the text to send. Only the SMS connector may use it: it holds the one-time code, if there is one.
func (n *Notice) SMSText(r protocol.Reader) (string, error) {
	if !n.CarriesCode() || !strings.Contains(n.Text, CodeMask) {
		return n.Text, nil
	}
	history, err := r.History(n.About)
	if err != nil {
		return "", err
	}
	for _, h := range slices.Backward(history) {
		var drawn PhoneCode
		if err := h.Decode(&drawn); err != nil {
			return "", err
		}
		if drawn.Code != "" && drawn.At.Equal(n.At) {
			return strings.Replace(n.Text, CodeMask, drawn.Code, 1), nil
		}
	}
	return "", protocol.Refuse("code-over", "验证码已经失效，请重新获取")
}

// NotifyNumber writes a notice that goes by SMS to n.Phone, whatever number and wishes the person has. It is for the
// security of their account, and the caller limits how often. Writing it twice is one notice.
func NotifyNumber(d *Deed, n Notice) error {
	n.SMS = n.Phone != ""
	return n.writeOnce(d, NoticeRef(n.About, n.Reason))
}
