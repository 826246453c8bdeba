package ending

import (
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// transferTask is opened even if the county knows of nothing open, since the former station may be offline.
var transferTask = care.TaskType{
	Reason:       "staff-transfer",
	Label:        "调动交接",
	For:          care.Roles(care.Supervisor),
	Paths:        []string{"/ending"},
	Within:       handoverPeriod,
	ClosedByHand: true,
}

// transfer asks a supervisor to have a clinician's unfinished work handed over. It cancels nothing: they are still in office.
func (s *sweep) transfer(id care.ID, change protocol.Position) {
	if s.err != nil {
		return
	}
	var from care.ID
	if from, s.err = formerOrganisation(s.r, id, change); from == "" || s.err != nil {
		return
	}
	in := settleInput{About: care.StaffKind.Ref(id)}
	if in.Transfer, s.err = s.describeTransfer(id, from); s.err != nil {
		return
	}
	q := care.Request{Actor: care.Machine("ending"), Name: care.SettleAction, Key: "ending:" + digest(s.key+" transfer "+string(id))}
	q.Input, s.err = protocol.Encode(in)
	s.out = append(s.out, q)
}

// formerOrganisation is empty unless the Change moved a clinician in office to another organisation.
func formerOrganisation(r protocol.Reader, id care.ID, change protocol.Position) (care.ID, error) {
	history, err := r.History(care.StaffKind.Ref(id))
	if err != nil {
		return "", fmt.Errorf("read a member's employment: %w", err)
	}
	at := slices.IndexFunc(history, func(h protocol.Head) bool { return h.Position == change })
	if at < 1 {
		return "", nil
	}
	var before, after care.StaffMember
	if err := history[at-1].Decode(&before); err != nil {
		return "", err
	}
	if err := history[at].Decode(&after); err != nil {
		return "", err
	}
	treats := slices.ContainsFunc(before.Roles, func(role care.Role) bool { return slices.Contains(care.Clinicians, role) })
	if !treats || before.Departed() || before.Organisation == after.Organisation {
		return "", nil
	}
	return before.Organisation, nil
}

// describeTransfer names the member and the former organisation, and counts what a departure would settle.
func (s *sweep) describeTransfer(id, from care.ID) (string, error) {
	former, err := care.ReadOrNone(s.r, care.OrganisationKind, from)
	if err != nil {
		return "", err
	}
	parts := []string{care.StaffLabel(s.r, id), former.Name}
	for i := range s.commitments {
		n, err := countUnfinished(s.r, &s.commitments[i], id)
		if err != nil {
			return "", err
		}
		if n > 0 {
			parts = append(parts, fmt.Sprintf("%s %d", s.commitments[i].Label, n))
		}
	}
	return strings.Join(parts, " · "), nil
}

func countUnfinished(r protocol.Reader, kind *care.Commitments, staff care.ID) (n int, _ error) {
	if kind.OfStaff == nil {
		return 0, nil
	}
	leaving := care.Ending{Cause: care.EndedByDeparture, Subject: staff, At: r.Now()}
	ids, err := kind.OfStaff(r, leaving)
	if err != nil {
		return 0, err
	}
	for _, id := range ids {
		withdrawn, err := care.Retracted(r, protocol.Ref{Kind: kind.Kind, ID: id})
		if err != nil {
			return 0, err
		}
		c, err := kind.Open(r, id)
		if err != nil {
			return 0, err
		}
		if withdrawn || c == nil || c.Staff != staff {
			continue
		}
		if s := c.Settle(leaving); s.Cancel != nil || s.To != "" {
			n++
		}
	}
	return n, nil
}

func openTransferTask(d *care.Deed, in settleInput) error {
	return transferTask.Open(d, d.NewID(), care.Task{
		Site:    protocol.County,
		About:   in.About,
		Words:   "医生已调离原机构，请安排交接未完成的工作，包括原站点尚未上传的",
		Subject: in.Transfer,
	})
}
