package prescription

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/usealert"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// One danger has one task. The task to contact a patient gives way while the medication list has an urgent task about
// the same medicines, and opens again if that one ends while they are still in use.

const mergedResult = "已并入在用药品复核"

// coveredByList reports whether the list's open tasks concern every medicine of the prescription that is in use.
func coveredByList(r protocol.Reader, c *rx.Case, use rx.Use) (bool, error) {
	uncovered := slices.Clone(use.Medicines)
	if len(uncovered) == 0 || c.Stop.Why == withdrawnWhy {
		return false, nil
	}
	for _, list := range care.Contributions[usealert.Handled](care.RosterOf(r)) {
		alerts, err := list.List(r, c.Person)
		if err != nil {
			return false, err
		}
		for _, a := range alerts {
			uncovered = slices.DeleteFunc(uncovered, func(medicine care.ID) bool { return a.Open && a.Medicine == medicine })
		}
	}
	return len(uncovered) == 0, nil
}

// mergedContacts names the prescriptions whose task may be due again, because an urgent task of their patient has ended.
func mergedContacts(r protocol.Reader, written protocol.Ref) (out []care.ID, _ error) {
	if written.Kind != care.KindTask {
		return nil, nil
	}
	ended, err := care.ReadOrNone(r, care.TaskKind, written.ID)
	if !ended.Now || ended.State != "done" || ended.Person == "" || ended.Reason == contactType.Reason {
		return nil, err
	}
	q := care.TasksByPerson.Where(string(ended.Person), "done")
	tasks, err := care.All(r, care.TaskKind, q)
	for _, f := range tasks {
		if f.Value.Reason == contactType.Reason && f.Value.Result == mergedResult {
			out = append(out, f.Value.About.ID)
		}
	}
	return out, err
}

// toldOfStop is what came of telling the patient that the prescription's medicine is stopped. It is empty if nobody
// had to, as after a stop within a visit.
func toldOfStop(r protocol.Reader, c *rx.Case) (outcome string, typed bool, _ error) {
	use, err := rx.ReadUse(r, c)
	if err != nil {
		return "", false, err
	}
	for _, stop := range use.Stops {
		t, err := care.ReadOrNone(r, care.TaskKind, usealert.TellTask(stop))
		if err != nil {
			return "", false, err
		}
		if t.State == "open" {
			return "尚未告知本人", false, nil
		}
		if t.State != "" && !t.ByRule {
			outcome = t.Result
		}
	}
	return outcome, true, nil
}
