package exam

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care/parts"
)

// Excerpt is a parts.ExcerptSource.
func Excerpt(r protocol.Reader, rec *protocol.Record) (*parts.Excerpt, error) {
	o, err := current(rec)
	if err != nil || !o.Counts() {
		return nil, err
	}
	out := &parts.Excerpt{Ref: rec.Ref, Person: o.Person, Device: o.Device, StaffPath: "/exam/reading/" + string(rec.Ref.ID)}
	if len(o.Alarms) > 0 {
		out.RedFlag = o.Alarms[0]
	}
	out.Told, err = o.told(r)
	return out, err
}
