package vitalsigns

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care/parts"
)

// Excerpt is a parts.ExcerptSource for measured and self-reported readings. One that was handled has no RedFlag.
func Excerpt(r protocol.Reader, rec *protocol.Record) (*parts.Excerpt, error) {
	o, err := current(rec)
	if err != nil || !o.Counts() {
		return nil, err
	}
	out := &parts.Excerpt{Ref: rec.Ref, Person: o.Person, Device: o.Device, StaffPath: "/exam/reading/" + string(rec.Ref.ID)}
	if out.Told, err = toldOf(r, &o); err != nil {
		return nil, err
	}
	if rec.Ref.Kind == kindHome {
		out.Title, out.Where, out.StaffPath = selfReported, "", "/exam/person/"+string(o.Person)
	}
	if len(o.Alarms) == 0 {
		return out, nil
	}
	done, err := handled(r, rec.Ref.ID)
	if err != nil {
		return nil, err
	}
	if !done {
		out.RedFlag = o.Alarms[0]
	}
	return out, nil
}
