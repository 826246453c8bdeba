package alarm

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/outcome"
	"xiangyi/protocol/care/internal/reception"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/codec/mask"
)

const (
	askFor       = 7 * 24 * time.Hour // for which the closer is asked whether an alarm was real
	toldAsClosed = time.Hour          // for which the resident reads who dealt with it
)

// board reads as the system, so that no consent, protection or bulk limit hides an alarm. It has no full name.
func (s service) board(l *care.Look, _ struct{}) ([]care.AlarmItem, error) {
	open, err := s.openAlarms(l, s.types.Rings)
	if err != nil {
		return nil, err
	}
	var items []care.AlarmItem
	for _, t := range open {
		held, err := care.HeldForVillage(l, t.Head())
		if err != nil {
			return nil, err
		}
		if held {
			continue
		}
		if l.Site() == protocol.County || t.Value.For == care.Doctor && t.Value.ListedAt(l.Site()) {
			items = append(items, care.AlarmItem{ID: t.Ref.ID, Task: t.Value, Relayed: t.Head().Site != l.Site()})
		}
	}
	// Damaged storage may cost the closed alarms and the details, but not the ringing.
	_, err = l.Section(func() error {
		closed, err := latelyClosed(l)
		items = append(items, closed...)
		return err
	})
	if err != nil {
		return nil, err
	}
	for i := range items {
		if _, err := l.Section(func() error { return s.describe(l, &items[i]) }); err != nil {
			return nil, err
		}
	}
	sorting.SortStableFunc(items, func(a, b care.AlarmItem) int {
		return cmp.Or(rank(a.Task, l.Now())-rank(b.Task, l.Now()), b.Task.LastRaised().Compare(a.Task.LastRaised()))
	})
	return items, nil
}

// rank puts what rings first, and a known danger above a call.
func rank(t care.Task, now time.Time) int {
	switch {
	case !t.AlarmAt(now).Pages:
		return 2
	case t.Reason == care.CallReason:
		return 1
	}
	return 0
}

func (s service) describe(r protocol.Reader, item *care.AlarmItem) (err error) {
	t := item.Task
	item.Label, item.Sign, item.Since = s.types.Of(t).Label, t.Sign(), waitingSince(t, r.Now())
	if len(s.types.Outcomes(t)) > 0 {
		item.OutcomePath = outcome.Path(item.ID)
	}
	if !t.IsAlarm() && t.Reason != kioskTask.Reason { // the name of a test can point to a protected condition
		item.Sign = cmp.Or(care.Nameable(item.Sign), t.Words)
	}
	item.Escalation, err = care.ReadOrNone(r, care.EscalationKind, t.EscalationAt(r.Now()).ID)
	if err != nil {
		return err
	}
	if r.Site() == protocol.County && t.State == "open" {
		item.Since = cmp.Or(item.Escalation.Since, item.Since)
		item.Clinicians, err = s.responsible(r, t, item.Escalation)
		if err != nil {
			return err
		}
	}
	item.Place, err = placeOf(r, t)
	if err != nil {
		return err
	}
	if len(t.Stations()) > 0 {
		_, station, err := care.OrganisationAt(r, t.Site)
		if err != nil {
			return err
		}
		item.Phone = station.Phone
	}
	item.Answerer, err = staffName(r, cmp.Or(t.By, t.TakenBy), "医生")
	if err != nil {
		return err
	}
	item.Attendant, err = staffName(r, t.Attended.By, "护士")
	if err != nil {
		return err
	}
	if t.Person == "" {
		return nil
	}
	item.People, err = care.Names(r, t.Person)
	if err != nil {
		return err
	}
	if t.Subject == "" && t.IsAlarm() {
		item.Sign, err = reportedSign(r, t)
		if err != nil {
			return err
		}
	}
	if err := placeInQueue(r, item); err != nil {
		return err
	}
	return describeReport(r, item)
}

// describeReport says where the patient of a report's alarm was tested, since they are often not at the station.
func describeReport(r protocol.Reader, item *care.AlarmItem) error {
	if item.Task.About.Kind != diagnosticreport.KindReport {
		return nil
	}
	report, rec, err := care.Read(r, diagnosticreport.ReportKind, item.Task.About.ID)
	if errors.Is(err, protocol.ErrNotFound) { // an alarm may overtake its report
		return nil
	}
	if err != nil {
		return err
	}
	if care.Protected(rec.Head()) {
		return nil
	}
	if report.Issuer != item.Place {
		item.Issuer = care.Nameable(report.Issuer)
	}
	if !item.Unqueued {
		return nil
	}
	return addMaskedName(r, item)
}

// addMaskedName stands in for a queue number. Patients can see a desk, so the name is masked as on the call screen.
func addMaskedName(r protocol.Reader, item *care.AlarmItem) error {
	consented, err := care.Consented(r, item.Task.Person, care.ConsentHealth)
	if err != nil {
		return err
	}
	if !consented {
		return nil
	}
	p, err := care.PersonOf(r, item.Task.Person)
	if err != nil {
		return err
	}
	item.Sign = strings.TrimSpace(mask.Call(p.Name) + " " + item.Sign)
	return nil
}

// placeInQueue tells staff whom an alarm is for, without a name. After the visit the room is somebody else's.
func placeInQueue(r protocol.Reader, item *care.AlarmItem) error {
	if r.Site() == protocol.County {
		return nil
	}
	arrival, err := reception.Of(r, item.Task.Person)
	if err != nil {
		return err
	}
	if arrival.State == reception.Cancelled || arrival.Number == 0 {
		item.Unqueued = true
		return nil
	}
	seen, err := arrival.Seen(r)
	if err != nil {
		return err
	}
	item.Number, item.Waiting = arrival.Number, arrival.State == reception.Waiting
	if arrival.State == reception.Called && !seen {
		item.Room = arrival.Room
	}
	return nil
}

// staffName is empty for nobody, and unknown for somebody whose record this site lacks.
func staffName(r protocol.Reader, id care.ID, unknown string) (string, error) {
	if id == "" {
		return "", nil
	}
	member, err := care.ReadOrNone(r, care.StaffKind, id)
	return cmp.Or(member.Name, unknown), err
}

// responsible lists for whom an alarm rings in the portal: the station's doctors, then the duty list, and from its
// first repeat every county doctor who has the task in their list.
func (s service) responsible(r protocol.Reader, t care.Task, e care.Escalation) ([]care.ID, error) {
	if !t.AlarmAt(r.Now()).Pages && e.Doctor.Rounds == 0 { // nobody was sent a link
		return nil, nil
	}
	doctors, err := villageDoctors(r, t)
	if err != nil {
		return nil, err
	}
	if len(doctors) > 0 && e.Duty.Rounds == 0 {
		return doctors, nil
	}
	settings, err := care.ReadAlarmSettings(r)
	if err != nil {
		return nil, err
	}
	county, err := care.CountyAddressees(r, s.types, t, e)
	if err != nil {
		return nil, err
	}
	duty, err := phonesOf(r, settings.Duty)
	if err != nil {
		return nil, err
	}
	if dutyListAlone := len(doctors) > 0 && e.Duty.Rounds == 1 && len(duty) > 0; dutyListAlone {
		county = slices.DeleteFunc(county, func(id care.ID) bool { return !slices.Contains(settings.Duty, id) })
	}
	return append(doctors, county...), nil
}
