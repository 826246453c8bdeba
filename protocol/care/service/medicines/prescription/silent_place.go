package prescription

import (
	"cmp"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// The operator's alert tells the county that a station is offline. Other stations learn it from counter.Supply.

const fleetTaskPrefix = "fleet-" // of the reason and the ID of an operator's alert

var silentStation = care.TaskType{Reason: fleetTaskPrefix + "silent", For: []care.Role{care.Operator}}

// choiceUnheard reports that the chosen station has been offline since before the choice.
func choiceUnheard(r protocol.Reader, prescription care.ID, choice *medicationrequest.Choice) (bool, error) {
	switch {
	case choice.Site == "" || choice.Site == protocol.County || choice.Site == r.Site():
		return false, nil
	case r.Site() != protocol.County:
		supply, err := care.ReadOrNone(r, counter.SupplyKind, prescription)
		return supply.Silent == choice.Site, err
	}
	alerts, err := silentStation.List(r, choice.Site)
	if len(alerts) == 0 {
		return false, err
	}
	return choice.At.After(cmp.Or(alerts[0].Value.Since, alerts[0].Value.Opened)), nil
}

// silentPlace is what Supply.Silent should be, and whether that differs from what is stored.
func silentPlace(r protocol.Reader, prescription care.ID) (site protocol.Site, news bool, _ error) {
	choice, err := rx.ReadChoice(r, prescription)
	if err != nil {
		return "", false, err
	}
	unheard, err := choiceUnheard(r, prescription, &choice)
	if err != nil {
		return "", false, err
	}
	if unheard {
		site = choice.Site
	}
	supply, err := care.ReadOrNone(r, counter.SupplyKind, prescription)
	return site, supply.Silent != site, err
}

// silenceNews lists the prescriptions whose Supply.Silent is outdated by a written task or right.
func silenceNews(r protocol.Reader, written protocol.Ref) (out []care.ID, _ error) {
	rights, err := rightsConcerned(r, written)
	if err != nil {
		return nil, err
	}
	for _, right := range rights {
		if right.Used != "no" {
			continue
		}
		_, news, err := silentPlace(r, right.Prescription)
		if err != nil {
			return nil, err
		}
		if news {
			out = append(out, right.Prescription)
		}
	}
	return out, nil
}

func rightsConcerned(r protocol.Reader, written protocol.Ref) (out []rx.Right, _ error) {
	if written.Kind == rx.KindRight {
		right, _, err := rx.RightOf(r, string(written.ID))
		return []rx.Right{right}, err
	}
	if !strings.HasPrefix(string(written.ID), fleetTaskPrefix) {
		return nil, nil
	}
	task, err := care.ReadOrNone(r, care.TaskKind, written.ID)
	if task.Reason != silentStation.Reason {
		return nil, err
	}
	held, err := care.All(r, rx.RightKind, rx.RightsByHolder.Where(string(task.Site), "no").Since(r.Now()))
	for i := range held {
		out = append(out, held[i].Value)
	}
	return out, err
}
