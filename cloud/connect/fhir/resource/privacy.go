package resource

import (
	"regexp"
	"strings"
	"unicode"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/care/service/oversight/subscribers"
	"xiangyi/protocol/codec/mask"
)

// consented asks the disclosure rule about the subject. Without a consent as the legal basis, it can only object to
// somebody who is flagged.
func (v *view) consented() bool {
	if v.identified() {
		return true
	}
	if v.Subject == "" || !v.Flagged && v.Ground.Consent() == "" {
		return true
	}
	if ok, known := v.allowed[v.Subject]; known {
		return ok
	}
	decision, err := disclosure.Decide(v.Reader, disclosure.Recipient{Basis: v.Ground}, disclosure.Record{Subject: v.Subject})
	if err != nil {
		v.err = err
		return false
	}
	if v.allowed == nil {
		v.allowed = map[care.ID]bool{}
	}
	v.allowed[v.Subject] = decision.Action == disclosure.Send
	return v.allowed[v.Subject]
}

func (v *view) isLocked(ref protocol.Ref) bool {
	record, err := v.Reader.Get(ref)
	v.fail(err)
	return v.withhold(care.Locked(&record))
}

// withhold reports whether something must be left out for its special protection. The county's own export has it, and
// labels the resource instead.
func (v *view) withhold(protected bool) bool {
	v.restricted = v.restricted || protected
	return protected && !v.identified()
}

// longNumber matches identity, card and telephone numbers, in one run or grouped as people write them.
var longNumber = regexp.MustCompile(
	`\p{Nd}{6}[ -]\p{Nd}{8}[ -]\p{Nd}{3}[\p{Nd}Xx]|\p{Nd}{11,}[XxＸ]?|[1１]\p{Nd}{2}[ -]\p{Nd}{4}[ -]\p{Nd}{4}|0\d{2,3}-\d{7,8}`)

// redact masks long numbers and the patient's own identifiers, of all linked records, in free text.
func (v *view) redact(text string) string {
	if text == "" || v.identified() {
		return text
	}
	if v.records == nil {
		var err error
		v.records, err = care.StoredRecords(v.Reader, v.Subject)
		v.fail(err)
	}
	for i := range v.records {
		p := &v.records[i].Value
		for _, known := range []string{p.Document.Number, p.Phone, p.Address, p.CardAddress} {
			if len(known) > 5 {
				text = strings.ReplaceAll(text, known, "****")
			}
		}
		if p.Name != "" {
			text = strings.ReplaceAll(text, p.Name, mask.Name(p.Name))
		}
	}
	if !strings.ContainsFunc(text, unicode.IsDigit) { // far cheaper than the pattern
		return text
	}
	return longNumber.ReplaceAllString(text, "****")
}

// text is clinical free text, which needs its own grant.
func (v *view) text(s string) string {
	if !v.granted(subscribers.GrantText) {
		return ""
	}
	return v.redact(s)
}
