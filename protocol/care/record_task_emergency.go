package care

import "xiangyi/protocol"

// OpenEmergency opens an urgent task about t.Person for the village doctor where they are. Raised in the county, as
// from a phone, it goes to their home station and any that they are visiting, and the county's doctors list it at once:
// a station may be offline. What a resident can repeat uses RaiseAlarm instead.
func (t Task) OpenEmergency(d *Deed, id ID) error {
	if err := t.routeEmergency(d); err != nil {
		return err
	}
	return t.Open(d, id, t.StationScopes()...)
}

func (t *Task) routeEmergency(d *Deed) error {
	d.Hurry()
	t.For, t.Site, t.Now = Doctor, d.Site(), true
	if t.Site != protocol.County {
		return nil
	}
	stations, err := UrgentStations(d, t.Person)
	if err != nil {
		return err
	}
	if len(stations) == 0 {
		t.For = CountyDoctor
		return nil
	}
	t.Site, t.Remote = stations[0], true
	if !t.IsDoubt() {
		t.Also = stations[1:]
	}
	return nil
}

// CloseDoubt ends a screening's call-back when an alarm takes its place, unless it also stands for earlier doubts.
func CloseDoubt(d *Deed, screening ID) error {
	t, err := ReadOrNone(d, TaskKind, "doubt-"+screening)
	if err != nil {
		return err
	}
	if t.State != "open" || t.Opened.Before(t.Raised) {
		return nil
	}
	return t.writeJoined(d, "doubt-"+screening)
}

const (
	// DoubtWords marks the task of a doubt, which is urgent too. Stored tasks are recognised by these words.
	DoubtWords    = "居民的描述不能排除急症，确认问题没有答完或答不准，请马上联系本人。"
	SignLeftWords = "居民提到危险征象后没有答完确认问题，请马上联系本人。"
)

func gradeOfRedFlag(t Task) TaskGrade {
	if t.IsDoubt() {
		return GradeCallBack
	}
	return GradeAlarm
}

// IsDoubt reports whether the task stands for a doubt alone. It closes no service to the resident.
func (t Task) IsDoubt() bool { return t.Words == DoubtWords }

// AlarmAbout is the task of an alarm that has no page of its own.
func AlarmAbout(person ID, words string) Task {
	return Task{Reason: AlarmReason, About: ResidentKind.Ref(person), Person: person, Path: AlarmPath(person), Words: words}
}
