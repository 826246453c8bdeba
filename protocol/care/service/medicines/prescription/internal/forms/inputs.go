package forms

import (
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Coded is the input of prescription.pass.
type Coded struct {
	Prescription care.ID `json:"prescription"`
}

// OrderField is the prefix of an Order's fields in a form.
const OrderField = "rx."

// MaxTypedCount limits a number of packs or pieces in a form.
const MaxTypedCount = 100000

// CountAt reads a quantity of a form's column. given is false if it is empty or missing.
func CountAt(column []string, i int) (n int, given, ok bool) {
	if i >= len(column) || strings.TrimSpace(column[i]) == "" {
		return 0, false, true
	}
	n, err := strconv.Atoi(strings.TrimSpace(column[i]))
	return n, true, err == nil && n >= 0 && n <= MaxTypedCount
}

// TooLong refuses a field's text, and names its limit in characters.
func TooLong(field string, most int) error {
	return protocol.Refuse("text-long", "这一项最多写 %d 个字", most).OnField(field)
}

// PrescriptionInput names one prescription.
type PrescriptionInput struct {
	Prescription care.ID `json:"prescription"`
}

// CountText leaves a field empty for zero.
func CountText(n int) string {
	if n == 0 {
		return ""
	}
	return strconv.Itoa(n)
}

// UnlessRefusal drops a refusal, and keeps any other error.
func UnlessRefusal(err error) error {
	if _, refused := protocol.AsRefusal(err); refused {
		return nil
	}
	return err
}

// FromNote names one visit by its note.
type FromNote struct {
	Note care.ID `json:"note"`
}

// Reason is the input of what is done with a reason.
type Reason struct {
	Prescription care.ID `json:"prescription"`
	Why          string  `json:"why"`
}

// Check implements care.Checked.
func (in Reason) Check() error {
	if n := len([]rune(strings.TrimSpace(in.Why))); n < 2 || n > 200 {
		return protocol.Refuse("reason-missing", "请用 2 到 200 个字写明原因").OnField("why")
	}
	return nil
}
