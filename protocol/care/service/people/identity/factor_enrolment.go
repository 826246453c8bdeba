package identity

import (
	"crypto/subtle"
	"encoding/binary"
	"fmt"
	"io"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/seal"
)

// EnrolmentCode lets the holder of an account without a second factor enrol one. The operator hands over the password
// and the security officer this code, so neither can use the account alone.
type EnrolmentCode struct {
	Code   string    `json:"code,omitempty"`
	Issued time.Time `json:"issued,omitzero"` // zero for the code that the account began with
}

// enrolmentDigits are too many to guess through a form, so wrong codes are not counted.
const enrolmentDigits = 12

// NewEnrolmentCode draws a code for a tool that prints it.
func NewEnrolmentCode(rand io.Reader) (string, error) {
	var random seal.Digest
	if _, err := io.ReadFull(rand, random[:]); err != nil {
		return "", fmt.Errorf("draw an enrolment code: %w", err)
	}
	return formatEnrolmentCode(random), nil
}

func formatEnrolmentCode(random seal.Digest) string {
	text := fmt.Sprintf("%012d", binary.BigEndian.Uint64(random[:8])%1e12)
	return text[:4] + "-" + text[4:8] + "-" + text[8:]
}

// checkEnrolmentCode accepts no code, which leaves it to the county.
func checkEnrolmentCode(code string) error {
	if code != "" && len(digits(code)) != enrolmentDigits {
		return errEnrolmentCode()
	}
	return nil
}

func errEnrolmentCode() *protocol.Refusal {
	return protocol.Refuse("enrolment-code", "开通码有误。请向安全管理员索取 12 位数字的开通码").OnField("enrolment")
}

// enrolmentCode is empty once the holder has enrolled. Until one is stored it is derived, so that every account has a
// code without anybody issuing it.
func (c *Credential) enrolmentCode(r protocol.Reader) string {
	if c.Factor.on() {
		return ""
	}
	if c.Enrolment.Code != "" {
		return c.Enrolment.Code
	}
	return c.deriveEnrolmentCode(r, "")
}

// deriveEnrolmentCode takes both the county's identity key and the salted hash of the password.
func (c *Credential) deriveEnrolmentCode(r protocol.Reader, nonce care.ID) string {
	hash := seal.Sum([]byte(c.Hash), []byte(nonce))
	return formatEnrolmentCode(seal.Sum([]byte(r.PersonID("enrolment code", hash.String()))))
}

// keepEnrolmentCode stores a derived code, so that it outlasts a change of password.
func (c *Credential) keepEnrolmentCode(r protocol.Reader) { c.Enrolment.Code = c.enrolmentCode(r) }

// removeFactor leaves the account without codes and computers, and with a new enrolment code: the given one, if any.
func (c *Credential) removeFactor(d *care.Deed, code string) {
	c.Factor.endComputers(d.Now())
	c.Factor = Factor{Since: d.Now(), Computers: c.Factor.Computers}
	if code == "" {
		code = c.deriveEnrolmentCode(d, d.NewID())
	}
	c.Enrolment = EnrolmentCode{Code: code, Issued: d.Now()}
}

// needEnrolmentCode refuses a first enrolment without the account's code.
func (c *Credential) needEnrolmentCode(r protocol.Reader, typed string) error {
	if c.Factor.on() {
		return nil
	}
	if subtle.ConstantTimeCompare([]byte(digits(typed)), []byte(digits(c.enrolmentCode(r)))) != 1 {
		return errEnrolmentCode()
	}
	return nil
}

// dropUnfinishedEnrolment runs at each sign-in, since a password alone would otherwise show the pending secret.
func dropUnfinishedEnrolment(d *care.Deed, ref protocol.Ref, c *Credential) error {
	if c.Factor.on() || c.Factor.Next == "" {
		return nil
	}
	c.Factor.Next = ""
	return care.Put(d, CredentialKind, ref.ID, c)
}

// mergeEnrolmentCode keeps the code that was issued last.
func mergeEnrolmentCode(a, b EnrolmentCode) EnrolmentCode {
	if b.Issued.After(a.Issued) || b.Issued.Equal(a.Issued) && b.Code > a.Code {
		return b
	}
	return a
}
