package rx

import (
	"fmt"
	"hash/crc32"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// PickupNumber is the four digits that a person says at the counter, derived from the pick-up code. They are neither
// secret nor unique: they find the patient among those who wait at one counter, and hand out nothing by themselves.
func PickupNumber(code string) string {
	if code == "" {
		return ""
	}
	return fmt.Sprintf("%04d", crc32.ChecksumIEEE([]byte(code))%10000)
}

// Headline names a prescription where others may read along: its first medicine, and how many it has if there are
// several. A protected prescription has no name.
func Headline(r protocol.Reader, c *Case) (name string, count int, err error) {
	if locked, err := care.LockedRef(r, chart.PrescriptionKind.Ref(c.ID)); locked || err != nil || len(c.Lines) == 0 {
		return "", 0, err
	}
	if len(c.Lines) > 1 {
		count = len(c.Lines)
	}
	return c.Lines[0].Name, count, nil
}
