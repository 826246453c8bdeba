package stations

import (
	"encoding/hex"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Arrival is the input of stations.admit: a machine showed that it has a code.
type Arrival struct {
	Code  string    `json:"code"` // enrol.Kept.Name
	Box   string    `json:"box"`
	Until time.Time `json:"until"` // end of the certificate that it gets

	// Uploaded is the time before which the county has all records of the site's former host; zero: unknown.
	Uploaded time.Time `json:"uploaded,omitzero"`
}

// Check implements care.Checked.
func (in Arrival) Check() error {
	if in.Code == "" || !fingerprint(in.Box) || in.Until.IsZero() {
		return protocol.Refuse("bad-report", "这一条的内容不完整")
	}
	return nil
}

func fingerprint(box string) bool {
	b, err := hex.DecodeString(box)
	return err == nil && len(b) == 32
}

// CodeNamed finds the site for which a code was made. The error is a refusal when
// there is none.
func CodeNamed(r protocol.Reader, name string) (care.Admission, error) {
	f, found, err := care.One(r, care.AdmissionKind, care.AdmissionsByCode.Where(name))
	if err == nil && !found {
		err = protocol.Refuse("code-unknown", "没有这个登记码。请核对后重新输入，或请县里的运维人员重新生成")
	}
	if err != nil {
		return care.Admission{}, err
	}
	return f.Value, nil
}

// admit lets the machine in that came with a code. The same machine may come again
// while the code lives, since the answer may have been lost.
func admit() care.Action {
	return care.Do(step(Admit, "机器登记成功", care.System), func(d *care.Deed, in Arrival) error {
		a, err := CodeNamed(d, in.Code)
		if err != nil {
			return err
		}
		if a, err = read(d, a.Site); err != nil { // by name: two machines with one code must not both come in
			return err
		}
		switch {
		case a.Code.Name != in.Code || a.Code.Used != "" && a.Code.Used != in.Box:
			return protocol.Refuse("code-used", "这个登记码已经用过。每个登记码只能用一次，请县里的运维人员重新生成")
		case !d.Now().Before(a.Code.Until):
			return protocol.Refuse("code-expired", "这个登记码已过期，请县里的运维人员重新生成")
		case a.Standing == care.Retired:
			return errClosed()
		}
		if err := noteReplacement(d, &a, &in); err != nil {
			return err
		}
		a.Take(in.Box, d.Now())
		if err := setRevoked(d, &a, false); err != nil {
			return err
		}
		a.Standing, a.Until, a.Reason, a.Code.Used = care.Admitted, in.Until, "", in.Box
		return write(d, &a)
	})
}

// Renewal is the input of stations.renew: a machine has its next certificate.
type Renewal struct {
	Site  protocol.Site `json:"site"`
	Box   string        `json:"box"`
	Until time.Time     `json:"until"`
}

// Check implements care.Checked.
func (in Renewal) Check() error {
	if !in.Site.Valid() || !fingerprint(in.Box) || in.Until.IsZero() {
		return protocol.Refuse("bad-report", "这一条的内容不完整")
	}
	return nil
}

func renew() care.Action {
	return care.Do(step(Renew, "机器换了新证书", care.System), func(d *care.Deed, in Renewal) error {
		if err := Renews(d, Claim{Site: in.Site, Box: in.Box}); err != nil {
			return err
		}
		a, err := read(d, in.Site)
		if err != nil {
			return err
		}
		a.Until = in.Until
		return write(d, &a)
	})
}
