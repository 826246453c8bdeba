package ending

import (
	"cmp"
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

var storedEndingsPass = care.MigrationNamed("ending.stored")

// Swept reports whether the county has looked for stored endings, as 18ac8cba does when it starts. In an unfinished
// upgrade, false means that the county comes from an earlier release.
func Swept(r protocol.Reader) (bool, error) { return care.Exists(r, scanRef) }

// awaitsFinish reports whether the endings that an earlier release stored are still to be left alone.
func awaitsFinish(r protocol.Reader) (bool, error) {
	finished, err := storedEndingsPass.Reached(r)
	if err != nil {
		return false, err
	}
	if finished {
		return false, nil
	}
	swept, err := Swept(r)
	return !swept, err
}

// postponed reports whether settling a commitment needs somebody's decision first: the security officer's on a
// suspension that may be no departure, or the operator's to finish the upgrade.
func (s *sweep) postponed(about protocol.Ref) (bool, error) {
	next, _, err := s.plan(s.r, s.byKind[about.Kind], about)
	if err != nil {
		return false, err
	}
	if next.Cause == "" {
		return false, nil
	}
	last, err := care.ReadOrNone(s.r, StepKind, StepRef(about).ID)
	if err != nil {
		return false, err
	}
	if last.State == Handed && last.Cause == next.Cause { // a hand-over that has begun runs to its end
		return false, nil
	}
	if next.Staff != "" {
		member, err := care.ReadOrNone(s.r, care.StaffKind, next.Staff)
		if err != nil {
			return false, err
		}
		if member.Departed() {
			return false, nil
		}
		if member.MayHaveLeft() {
			return true, nil
		}
	}
	waits, err := awaitsFinish(s.r)
	if err != nil {
		return false, err
	}
	if s.finishing || !waits {
		return false, nil
	}
	began, err := storedEndingsPass.StartAt(s.r, protocol.County)
	if began.Level == 0 { // this program has not led yet
		began.At = s.r.Now()
	}
	return next.Since.Before(began.At), err
}

func (g *registry) upgradePasses() []care.Contribution {
	return []care.Contribution{
		care.UpgradePass{
			Name: storedEndingsPass.Name,
			Effect: "Open commitments after a death, a closed account or a lost role are cancelled and refunded, or handed over. " +
				"The resident and the hospital are told",
			Pending: g.storedEndings,
		},
		care.UpgradePass{
			Name: "ending.suspensions",
			Effect: "These accounts were suspended without saying whether the holder left, so nothing more is cancelled for them. " +
				"Have the security officer press 登记离岗 or 恢复账号 for each",
			Pending: unexplainedSuspensions,
		},
		care.UpgradePass{
			Name: "ending.cancelled",
			Effect: "Release 0.3 took a suspension for a departure, and cancelled these. If the holder still works here, " +
				"恢复账号 restores schedules and sessions; the rest must be made again (离岗交接)",
			Pending: g.cancelledForSuspensions,
		},
	}
}

func (g *registry) storedEndings(r protocol.Reader) ([]care.UpgradeItem, error) {
	staff, err := care.IDs(r, care.AllStaff)
	if err != nil {
		return nil, err
	}
	s := sweep{registry: g, r: r, finishing: true}
	for _, id := range staff {
		s.staff(id)
	}
	for after, more := "", true; more; more = after != "" {
		var page []care.Found[care.Person]
		page, after, err = care.List(r, care.ResidentKind, care.ResidentsByRecent, residentsAtOnce, after)
		if err != nil {
			return nil, err
		}
		for i := range page {
			s.patient(page[i].Ref.ID)
		}
	}
	if s.err != nil {
		return nil, s.err
	}
	var items []care.UpgradeItem
	for _, q := range s.out {
		var in settleInput
		if err := protocol.Decode(q.Input, &in); err != nil {
			return nil, err
		}
		step, with, err := g.plan(r, g.byKind[in.About.Kind], in.About)
		if err != nil {
			return nil, err
		}
		if step.Cause == "" {
			continue
		}
		outcome := "cancelled"
		if with.Cancel == nil {
			outcome = "handed to " + string(with.To)
		}
		note := fmt.Sprintf("%s: %s (%s)", g.label(&step), outcome, step.Cause)
		items = append(items, care.UpgradeItem{About: in.About, Note: note, Request: q})
	}
	return items, nil
}

func unexplainedSuspensions(r protocol.Reader) (items []care.UpgradeItem, _ error) {
	staff, err := care.All(r, care.StaffKind, care.AllStaff)
	for i := range staff {
		if member := &staff[i].Value; member.MayHaveLeft() {
			items = append(items, care.UpgradeItem{About: staff[i].Ref, Note: cmp.Or(member.Login, member.Name)})
		}
	}
	return items, err
}

// cancelledForSuspensions includes accounts that were reopened since, because reopening restores no booking.
func (g *registry) cancelledForSuspensions(r protocol.Reader) (items []care.UpgradeItem, _ error) {
	steps, err := care.All(r, StepKind, StepsByCause.Where(string(care.EndedByDeparture)))
	if err != nil {
		return nil, err
	}
	for i := range steps {
		step := &steps[i].Value
		if step.State != Cancelled && step.State != Lapsed {
			continue
		}
		unexplained, err := step.followsUnexplainedSuspension(r)
		if err != nil {
			return nil, err
		}
		if unexplained {
			note := fmt.Sprintf("%s of %s, suspended on %s", g.label(step), step.Staff, step.Since.In(care.Zone).Format("2006-01-02"))
			items = append(items, care.UpgradeItem{About: step.About, Note: note})
		}
	}
	return items, nil
}

func (s *Step) followsUnexplainedSuspension(r protocol.Reader) (bool, error) {
	history, err := r.History(care.StaffKind.Ref(s.Staff))
	if err != nil {
		return false, err
	}
	unexplained := false
	for _, h := range history {
		var was care.StaffMember
		if err := h.Decode(&was); err != nil {
			return false, err
		}
		switch {
		case was.Departed():
			unexplained = false
		case was.MayHaveLeft() && care.DateOf(&h).Equal(s.Since):
			unexplained = true
		}
	}
	return unexplained, nil
}
