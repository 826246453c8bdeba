package identity

import (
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
//
// Each day has its own code, derived from the stored one, so the officer's pages always show a fresh code and nobody
// has to issue it.
type EnrolmentCode struct {
	Code   string    `json:"code,omitempty"`
	Issued time.Time `json:"issued,omitzero"` // when Code itself was shown; zero if it never was
}

// EnrolmentDays is for how many days a code is accepted, after the day on which it was shown.
const EnrolmentDays = 7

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
	return protocol.Refuse("enrolment-code", "开通码有误，或已超过 %d 天。请向安全管理员索取新的开通码", EnrolmentDays).OnField("enrolment")
}

// enrolmentCode is the code of one day. It is empty once the holder has enrolled.
func (c *Credential) enrolmentCode(r protocol.Reader, at time.Time) string {
	if c.Factor.on() {
		return ""
	}
	if c.Enrolment.issuedOn(at) {
		return c.Enrolment.Code
	}
	return c.dailyEnrolmentCode(r, at)
}

func (e EnrolmentCode) issuedOn(at time.Time) bool {
	return care.StartOfDay(at).Equal(care.StartOfDay(e.Issued))
}

func (c *Credential) dailyEnrolmentCode(r protocol.Reader, at time.Time) string {
	keyed := r.PersonID("enrolment code", c.enrolmentSeed(r)+" "+at.In(care.Zone).Format(time.DateOnly))
	return formatEnrolmentCode(seal.Sum([]byte(keyed)))
}

// enrolmentSeed is the stored code. Until one is stored it is derived, so that every account has one.
func (c *Credential) enrolmentSeed(r protocol.Reader) string {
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
func (c *Credential) keepEnrolmentCode(r protocol.Reader) {
	if !c.Factor.on() {
		c.Enrolment.Code = c.enrolmentSeed(r)
	}
}

// startFoundingCode lets a code from a county's founding count from its holder's first sign-in, when they change the
// password that was printed with it. That can be weeks later, and no security officer can sign in before.
func (c *Credential) startFoundingCode(now time.Time) {
	if c.First && c.Factor.Since.IsZero() && c.Enrolment.Issued.Equal(c.Set) {
		c.Enrolment.Issued = now
	}
}

// removeFactor leaves the account without codes and computers, and with a new enrolment code: the given one, if any.
func (c *Credential) removeFactor(d *care.Deed, code string) {
	c.Factor.endComputers(d.Now())
	c.Factor = Factor{Since: d.Now(), Computers: c.Factor.Computers}
	if code == "" {
		code = c.deriveEnrolmentCode(d, d.NewID())
	}
	c.Enrolment = EnrolmentCode{Code: code, Issued: d.Now()}
}

// needEnrolmentCode refuses a first enrolment without a recent code of the account. Tomorrow's counts, since a
// station's clock can be behind the county's.
func (c *Credential) needEnrolmentCode(r protocol.Reader, typed string) error {
	if c.Factor.on() {
		return nil
	}
	matches := func(code string) bool { return equalSecret(digits(typed), digits(code)) }
	for age := -1; age <= EnrolmentDays; age++ {
		day := r.Now().AddDate(0, 0, -age)
		if matches(c.dailyEnrolmentCode(r, day)) || c.Enrolment.issuedOn(day) && matches(c.Enrolment.Code) {
			return nil
		}
	}
	return errEnrolmentCode()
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
