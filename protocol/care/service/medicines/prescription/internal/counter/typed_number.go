package counter

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/codec/normal"
)

// typedNumber narrows the counter's list to a pick-up number, or to the digits of a 病历号. The empty one fits all.
type typedNumber string

// readNumber reports false for any other text, such as a whole pick-up code.
func readNumber(typed string) (typedNumber, bool) {
	if n := typedNumber(care.NumberDigits(typed)); n.isVisit() {
		return n, true
	}
	text := strings.TrimSpace(normal.Text(typed))
	return typedNumber(text), text == "" || len(text) == len(rx.PickupNumber("-"))
}

func (n typedNumber) isVisit() bool { return len(n) == care.VisitNumberDigits }

func (n typedNumber) fitsCode(code string) bool {
	return n == "" || n.isVisit() || rx.PickupNumber(code) == string(n)
}

// fitsVisit needs no access to the note. A station that lacks it cannot check the day with which the number begins.
func (n typedNumber) fitsVisit(r protocol.Reader, note care.ID) (bool, error) {
	if !n.isVisit() {
		return true, nil
	}
	at, err := care.VisitTime(r, note)
	if err != nil {
		return false, err
	}
	day, serial, _ := strings.Cut(care.VisitNumber(note, at), "-")
	if at.IsZero() {
		day = string(n[:len(day)])
	}
	return string(n) == day+care.NumberDigits(serial), nil
}
