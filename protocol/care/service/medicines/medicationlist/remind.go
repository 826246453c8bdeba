package medicationlist

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
)

const clockForm = "15:04"

type shift struct {
	name, label, icon string
	by                int // hours
}

// shifts are what people can choose: who rises early has an early first dose.
var shifts = []shift{{"usual", "平常的时间", "clock", 0}, {"early", "早一个小时", "clock", -1}, {"late", "晚一个小时", "clock", 1}}

// scheduled reports whether a medicine has times of day. One that is taken when needed has none.
func scheduled(t *chart.MedicationStatement) bool { return t.DoseTimes(0) != nil }

// onDay reports whether something is taken on a day: every other day, or some days a week, from the first one on.
func onDay(t *chart.MedicationStatement, day string) bool {
	from, err1 := time.Parse(time.DateOnly, cmp.Or(t.Cycle, t.From))
	at, err2 := time.Parse(time.DateOnly, day)
	if err1 != nil || err2 != nil || day < t.From || day > lastReminder(t) {
		return false
	}
	since := int(at.Sub(from).Hours()) / 24
	often, _ := chart.FrequencyOf(t.Often)
	for dose := range often.Times {
		if often.DoseDay(dose) == since%often.Days {
			return true
		}
	}
	return often.Times == 0
}

// Wish is the input of taking.remind.
type Wish struct {
	Taking care.ID `json:"taking"`
	Shift  string  `json:"shift,omitzero"` // see shifts; empty: no reminders
}

func remind() care.Action {
	return care.Do(care.Action{
		Name: "taking.remind", Title: "设置用药提醒", Roles: care.Roles(care.Resident, care.Clinicians),
		Purpose: care.ForCare, Errand: care.ErrandConsult, Lane: protocol.Administrative,
	}, func(d *care.Deed, in Wish) error {
		t, err := find(d, in.Taking)
		if err != nil {
			return err
		}
		if err := d.Own(t.Person); err != nil {
			return err
		}
		if err := needOpening(d, in.Taking); err != nil {
			return err
		}
		t.Times, t.Since = nil, d.Now()
		if at := slices.IndexFunc(shifts, func(s shift) bool { return s.name == in.Shift }); at >= 0 && scheduled(&t) {
			t.Times = t.DoseTimes(shifts[at].by)
		}
		if in.Shift != "" && t.Times == nil {
			return protocol.Refuse("no-times", "这种药没有固定的时间，不能提醒，请按医生说的用").Offer(path(in.Taking))
		}
		_, err = care.Write(d, chart.MedicationStatementKind, protocol.Draft{Ref: chart.MedicationStatementKind.Ref(in.Taking)}, &t)
		return err
	})
}

// counts is for how long a reminder is worth sending.
const counts = time.Hour

// chores are what the people hear whom this station looks after.
func chores(r protocol.Reader) ([]care.Request, error) {
	if r.Site() == protocol.County {
		return nil, nil
	}
	now, err := reminders(r)
	if err != nil {
		return nil, err
	}
	more, err := recalls(r)
	return append(now, more...), err
}

func reminders(r protocol.Reader) (out []care.Request, err error) {
	now := r.Now().In(care.Zone)
	told := map[care.ID]bool{}
	for slot := now.Truncate(time.Hour); slot.After(now.Add(-counts)); slot = slot.Add(-time.Hour) {
		takes, err := care.All(r, chart.MedicationStatementKind, chart.MedicationStatementsByTime.Where(slot.Format(clockForm)).Since(care.Today(r)))
		if err != nil {
			return nil, err
		}
		for i := range takes {
			t := &takes[i].Value
			if !slices.Contains(t.Reminders(), slot.Format(clockForm)) {
				continue
			}
			if told[t.Person] || !onDay(t, slot.Format(time.DateOnly)) || before(t, slot.Format(time.DateOnly), slot.Format(clockForm)) {
				continue
			}
			q, err := reminder(r, t, slot)
			if err != nil {
				return nil, err
			}
			out, told[t.Person] = append(out, q...), len(q) > 0
		}
	}
	return out, nil
}

// reminder is for who wants messages; the others find what is due at the kiosk. A medicine that one doctor has stopped
// sends none.
func reminder(r protocol.Reader, t *chart.MedicationStatement, slot time.Time) ([]care.Request, error) {
	person := t.Person
	p, err := care.ReadOrNone(r, care.ResidentKind, person)
	if err != nil || p.Home != r.Site() {
		return nil, err // another station sees to them
	}
	if wanted, err := remindedBySMS(r, person, &p); !wanted || err != nil {
		return nil, err
	}
	if may, err := care.MayRemind(r, person); !may || err != nil {
		return nil, err
	}
	in := Due{person, slot}
	there, err := care.Exists(r, care.NoticeRef(in.about()))
	if there || err != nil {
		return nil, err
	}
	s, err := chart.SummaryOf(r, person, summary.Medicine)
	if err != nil {
		return nil, err
	}
	order, err := chart.MedicineUse(r, t)
	if err != nil {
		return nil, err
	}
	if e, _ := s.Find(summary.Medicine, order.Key); e.InDoubt() || stopDisputed(&s, &order) {
		return nil, nil
	}
	input, err := protocol.Encode(&in)
	return []care.Request{{Actor: care.Machine("taking"), Name: "taking.due", Input: input}}, err
}

func texted(p *care.Person) bool { return p.Phone != "" && p.Notices.SMS }

// remindedBySMS reports whether the person or a guardian of theirs has SMS on.
func remindedBySMS(r protocol.Reader, id care.ID, p *care.Person) (bool, error) {
	if texted(p) {
		return true, nil
	}
	related, err := care.All(r, care.RelationKind, care.RelationsByWard.For(id))
	if err != nil {
		return false, err
	}
	for _, rel := range related {
		err := care.MayActFor(r, rel.Value.Guardian, id, care.ErrandWhole)
		if _, refused := protocol.AsRefusal(err); refused {
			continue
		}
		if err != nil {
			return false, err
		}
		guardian, err := care.ReadOrNone(r, care.ResidentKind, rel.Value.Guardian)
		if err != nil || texted(&guardian) {
			return err == nil, err
		}
	}
	return false, nil
}

// Due is the input of taking.due: somebody's medicines of one hour.
type Due struct {
	Person care.ID   `json:"person"`
	Slot   time.Time `json:"slot"`
}

// Subject implements care.Subjected.
func (in Due) Subject() care.ID { return in.Person }

func (in Due) about() (protocol.Ref, string) {
	at := in.Slot.In(care.Zone)
	return dayRef(in.Person, at.Format(time.DateOnly)), "dose-" + at.Format("1504")
}

// tell says to somebody that it is time. Neighbours may read it too: it names no medicine.
func tell() care.Action {
	return care.Do(care.Action{Name: "taking.due", Title: "提醒吃药", Roles: []care.Role{care.System}, Purpose: care.ForNotice, Lane: protocol.Administrative, Place: care.AtStation,
		DespiteClockDoubt: true}, func(d *care.Deed, in Due) error {
		about, reason := in.about()
		n := care.Notice{Person: in.Person, About: about, Reason: reason, Path: "/taking", Stale: in.Slot.Add(counts),
			Reminder: true,
			Errand:   care.ErrandWhole, // its hour could tell a delegate of a protected medicine
			Text:     "到吃药的时间了，请按医生说的用。吃过以后，来卫生站时在自助机上点一下。"}
		s, err := chart.SummaryOf(d, in.Person, summary.Medicine)
		if err != nil {
			return err
		}
		if len(disputesIn(&s)) > 0 {
			n.Text = "到吃药的时间了。有一种药的用法还要核实，请先问村医。"
		}
		return care.Notify(d, n)
	})
}

// lastReminder leaves out the rest of the pack after a short prescription, since the doctor may have meant a course.
func lastReminder(t *chart.MedicationStatement) string {
	last, err := time.Parse(time.DateOnly, t.Until)
	if err != nil || t.Days >= longCourseDays {
		return t.Until
	}
	prescribed := t.At.In(care.Zone).AddDate(0, 0, t.Days-1).Format(time.DateOnly)
	return min(t.Until, max(prescribed, last.AddDate(0, 0, -t.Surplus).Format(time.DateOnly)))
}
