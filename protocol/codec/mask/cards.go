package mask

import (
	"bytes"
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol/codec/idnumber"
)

// Numbers of bank cards and insurance cards are of no use to care. Where people write one into a text, or a text comes with
// one from elsewhere, its last four digits are enough to talk about it.

// The fewest digits of each kind of card, as in the patterns below.
const (
	minBankDigits    = 15
	minInsuredDigits = 7
)

var (
	// cardWords begin every match of insured.
	cardWords = []string{"医保", "社保", "医疗保险", "社会保障", "参保", "新农合", "健康卡"}
	// long is a run of 15 to 19 digits, in groups as they stand on a card, or without.
	long = regexp.MustCompile(`[0-9](?:[ -]?[0-9]){14,18}`)
	// insured is a number behind the word for such a card. What stands between is kept.
	insured = regexp.MustCompile(`((?:(?:医保|社保|医疗保险|社会保障|参保|新农合)(?:卡|证|电子凭证)?|健康卡)(?:号码|编号|账号|帐号|号)?(?:是|为)?[:： ]{0,3})([A-Za-z]{0,3}[0-9](?:[ -]?[0-9]){6,19}[0-9Xx]?)`)
)

// MayHoldCards reports false if Cards would change no text within b, which may be canonical JSON. It does not allocate.
func MayHoldCards(b []byte) bool {
	n := longestNumber(b)
	if n >= minBankDigits {
		return true
	}
	mentioned := func(word string) bool { return bytes.Contains(b, []byte(word)) }
	return n >= minInsuredDigits && slices.ContainsFunc(cardWords, mentioned)
}

// longestNumber counts the digits of the longest run. Spaces and hyphens do not end a run.
func longestNumber(b []byte) (longest int) {
	run := 0
	for _, c := range b {
		switch {
		case c >= '0' && c <= '9':
			run++
			longest = max(longest, run)
		case c != ' ' && c != '-':
			run = 0
		}
	}
	return longest
}

// Cards masks the numbers of bank cards and insurance cards in a text, and leaves all else as it is.
func Cards(text string) string {
	text = insured.ReplaceAllStringFunc(text, func(found string) string {
		part := insured.FindStringSubmatch(found)
		return part[1] + HealthCard(part[2])
	})
	out, at := "", 0
	for _, m := range long.FindAllStringIndex(text, -1) {
		number := digits(text[m[0]:m[1]])
		if alone(text, m[0], m[1]) && isBankCard(number) {
			out += text[at:m[0]] + BankCard(number)
			at = m[1]
		}
	}
	return out + text[at:]
}

// alone reports whether no further letter or digit belongs to the number.
func alone(text string, from, to int) bool {
	word := func(c byte) bool {
		return c >= '0' && c <= '9' || c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z'
	}
	return (from == 0 || !word(text[from-1])) && (to == len(text) || !word(text[to]))
}

func digits(s string) string { return strings.NewReplacer(" ", "", "-", "").Replace(s) }

// isBankCard goes by the first digit, that of a bank, and the check digit (ISO/IEC 7812). An identity number is none, even
// where its digits happen to add up.
func isBankCard(number string) bool {
	if !strings.Contains("3456", number[:1]) {
		return false
	}
	if _, err := idnumber.Parse(number); err == nil {
		return false
	}
	sum := 0
	for i := range len(number) {
		n := int(number[len(number)-1-i] - '0')
		if i%2 == 1 {
			if n *= 2; n > 9 {
				n -= 9
			}
		}
		sum += n
	}
	return sum%10 == 0
}
