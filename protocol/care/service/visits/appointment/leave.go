package appointment

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// kindLeave is a doctor's absence. It stays in the county; stations receive the stopped sessions.
const kindLeave protocol.Kind = "doctor-leave"

// doctorOnLeave is what residents read about a session that a leave stopped. The leave's own reason may be an illness.
const doctorOnLeave = "医生请假"

// doctorLeave suppresses the doctor's sessions at every campus, whatever the patterns say.
type doctorLeave struct {
	Doctor    care.ID       `json:"doctor"`
	From      string        `json:"from"` // first day
	To        string        `json:"to"`   // last day
	Reason    string        `json:"reason"`
	Cancelled bool          `json:"cancelled,omitzero"`
	Rest      protocol.Rest `json:",unknown"`
}

var (
	leaveKind = care.Declare[doctorLeave](kindLeave, protocol.ClassInternal, protocol.RetainOperational,
		care.Kind{Edits: care.MergeRules{Together: [][]string{{"from", "to"}}}, Decider: care.Scheduler})
	allLeaves = leaveKind.Index(protocol.Index{Name: "all", Time: "to"})
)

func (v *doctorLeave) covers(doctor care.ID, date string) bool {
	return !v.Cancelled && v.Doctor == doctor && v.From <= date && date <= v.To
}

// period is from the first day's midnight to the one after the last day.
func (v *doctorLeave) period() (from, to time.Time) {
	from, _ = onDay(v.From, "00:00") // leaveInput.Check has parsed both
	last, _ := onDay(v.To, "00:00")
	return from, last.AddDate(0, 0, 1)
}

type leaveInput struct {
	Doctor care.ID `json:"doctor"`
	From   string  `json:"from" form:"day"`
	To     string  `json:"to" form:"day"`
	Reason string  `json:"reason"`
}

// Check implements care.Checked.
func (in leaveInput) Check() error {
	if !in.Doctor.Valid() {
		return protocol.Refuse("doctor-missing", "请选择医生").OnField("doctor")
	}
	from, err := time.Parse(time.DateOnly, in.From)
	if err != nil {
		return protocol.Refuse("from-wrong", "请填写开始日期").OnField("from")
	}
	to, err := time.Parse(time.DateOnly, in.To)
	if err != nil {
		return protocol.Refuse("to-wrong", "请填写请假的最后一天").OnField("to")
	}
	if to.Before(from) || to.After(from.AddDate(1, 0, 0)) {
		return protocol.Refuse("to-wrong", "结束日期不能早于开始日期，最长一年").OnField("to")
	}
	if strings.TrimSpace(in.Reason) == "" {
		return protocol.Refuse("reason-missing", "请填写请假事由").OnField("reason")
	}
	return nil
}

var addLeave = care.Do(care.Action{
	Name: "appointment.add-leave", Title: "登记请假", Roles: planners,
	Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty,
}, func(d *care.Deed, in leaveInput) error {
	if in.To < day(d.Now()) {
		return protocol.Refuse("to-wrong", "最后一天不能早于今天").OnField("to")
	}
	known, err := care.Exists(d, care.StaffKind.Ref(in.Doctor))
	if err != nil {
		return err
	}
	if !known {
		return protocol.Refuse("no-doctor", "没有找到这位医生").OnField("doctor")
	}
	v := doctorLeave{Doctor: in.Doctor, From: in.From, To: in.To, Reason: in.Reason}
	return care.Put(d, leaveKind, d.NewID(), &v)
})

var cancelLeave = care.Do(care.Action{
	Name: "appointment.cancel-leave", Title: "销假", Roles: planners,
	Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty,
}, func(d *care.Deed, in ByID) error {
	v, err := readLeave(d, in.ID)
	if err != nil {
		return err
	}
	v.Cancelled = true
	return care.Put(d, leaveKind, in.ID, &v)
})

func readLeave(r protocol.Reader, id care.ID) (doctorLeave, error) {
	v, _, err := find(r, leaveKind, id, "no-leave", "没有找到这条请假记录", leavePath)
	return v, err
}

type leaves []care.Found[doctorLeave]

// currentLeaves are those whose last day has not passed. The index reads a date as UTC, hence the extra day.
func currentLeaves(r protocol.Reader) (leaves, error) {
	q := allLeaves.Since(care.StartOfDay(r.Now()).AddDate(0, 0, -1))
	all, err := care.All(r, leaveKind, q)
	return slices.DeleteFunc(all, func(v care.Found[doctorLeave]) bool { return v.Value.To < day(r.Now()) }), err
}

func (all leaves) cover(doctor care.ID, date string) bool {
	return slices.ContainsFunc(all, func(v care.Found[doctorLeave]) bool { return v.Value.covers(doctor, date) })
}

// needDoctorNotOnLeave guards each way in which a session comes to be open for a doctor.
func (s *Session) needDoctorNotOnLeave(r protocol.Reader) error {
	all, err := currentLeaves(r)
	if err != nil {
		return err
	}
	if all.cover(s.Doctor, s.Date) {
		return protocol.Refuse("doctor-on-leave", "这位医生这一天请假。已经回来的，请先销假").Offer(leavePath)
	}
	return nil
}

// applyLeave stops the open sessions of a leave. Once it is cancelled, it reopens those that the roster still has.
func applyLeave(r protocol.Reader, c protocol.Change) (out []care.Request, _ error) {
	v, err := readLeave(r, c.About().ID)
	if err != nil {
		return nil, err
	}
	from, to := v.period()
	sessions, err := sessionsIn(r, SessionsByDoctor.For(v.Doctor).Since(from).Before(to))
	if err != nil {
		return nil, err
	}
	plan, err := readRoster(r)
	if err != nil {
		return nil, err
	}
	for _, f := range sessions {
		s := &f.Value
		if !r.Now().Before(s.To) {
			continue
		}
		// A pattern that named a removed half day again during the leave could not reopen it.
		resumable := s.State == SessionStopped && s.Reason == doctorOnLeave || s.removedByPattern()
		switch {
		case !v.Cancelled && s.State == SessionOpen:
			out = append(out, ask("appointment.stop", StopInput{Session: f.Ref.ID, Reason: doctorOnLeave}))
		case v.Cancelled && resumable && plan.has(f.Ref.ID, s):
			out = append(out, ask("appointment.reopen", BySession{Session: f.Ref.ID}))
		}
	}
	return out, nil
}
