package administration

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationadministration"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// The lists find unused doses by reading recent prescriptions, which cannot go back for ever. A task keeps the few that
// are not returned soon.

const actAskReturn protocol.ActionName = "prescription.ask-return"

// returnTaskDays is the age of a prescription from which its unused doses get a task.
const returnTaskDays = 14

func returnTask() care.TaskType {
	return care.TaskType{
		Reason:     "unused-doses",
		Label:      returnWords,
		For:        care.Roles(care.Doctor),
		Paths:      []string{paths.Sale("{id}")},
		OpensChart: true,
		OpenWhile: care.TaskRule{
			Reads:  append(rx.UseKinds(), billing.KindSale, chart.KindSkinTest, medicationdispense.KindHandout, medicationadministration.KindDose),
			Result: dosesReturned,
		},
		OutlivesWithdrawal: true,
	}
}

// nextReturnTask names a prescription's next task, or is empty while one is open. An earlier one may have ended because
// the county lacked the stop.
func nextReturnTask(r protocol.Reader, prescription care.ID) (care.ID, error) {
	for n := 1; ; n++ {
		id := care.ID(fmt.Sprintf("unused-doses-%s-%d", prescription, n))
		t, err := care.ReadOrNone(r, care.TaskKind, id)
		if err != nil {
			return "", err
		}
		switch t.State {
		case "":
			return id, nil
		case "open":
			return "", nil
		}
	}
}

func dosesReturned(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	_, regimens, err := findRegimens(care.Unmasked(r), t.About.ID)
	if err != nil {
		return "", err
	}
	if slices.ContainsFunc(regimens, func(g Regimen) bool { return g.unused != "" }) {
		return "", nil
	}
	return "done", nil
}

// withReturnTasks adds the station's chore that opens a returnTask.
func withReturnTasks(s care.Service) care.Service {
	a := forms.ClinicalAction(actAskReturn, returnWords, care.System)
	a.Place = care.AtStation
	s.Actions, s.Contributes = append(s.Actions, care.Do(a, askReturn)), append(s.Contributes, returnTask())
	others := s.Chores
	s.Chores = func(r protocol.Reader) ([]care.Request, error) {
		due, err := others(r)
		if err != nil {
			return due, err
		}
		more, err := returnChores(r)
		return append(due, more...), err
	}
	return s
}

func returnChores(r protocol.Reader) (out []care.Request, _ error) {
	wanted := func(f *care.Found[chart.Prescription]) (bool, error) {
		if mayBeListed(&rx.Case{Prescription: f.Value}, r.Now()) {
			return true, nil
		}
		c, err := rx.Read(r, f.Ref.ID) // after a long outage, a rejection can come when the lists no longer look
		return revoked(&c), forms.UnlessRefusal(err)
	}
	rows, err := unreturned(r, r.Now().AddDate(0, 0, -returnTaskDays), wanted)
	if err != nil {
		return nil, fmt.Errorf("list unused doses: %w", err)
	}
	for _, row := range rows {
		id, err := nextReturnTask(r, row.About.ID)
		if err != nil {
			return nil, err
		}
		if id == "" {
			continue
		}
		in, err := protocol.Encode(forms.Coded{Prescription: row.About.ID})
		if err != nil {
			return nil, err
		}
		out = append(out, care.Request{Actor: care.Machine("prescription"), Name: actAskReturn, Input: in})
	}
	return out, nil
}

func askReturn(d *care.Deed, in forms.Coded) error {
	c, err := rx.Read(d, in.Prescription)
	if err != nil {
		return err
	}
	sale, err := firstSaleToReturn(d, c.ID)
	if err != nil {
		return err
	}
	id, err := nextReturnTask(d, c.ID)
	if err != nil {
		return err
	}
	if sale == "" || id == "" {
		return nil
	}
	return returnTask().Open(d, id, care.Task{
		Site:   d.Site(),
		Person: c.Person,
		About:  chart.PrescriptionKind.Ref(c.ID),
		Path:   paths.Sale(sale),
		Words:  "已停用的注射或输液药品还没有退回。请联系本人退药退费；药已配好或无法退回的，只退费",
	})
}
