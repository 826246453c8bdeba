package main

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol/care/service/operations/fleet"
)

// ofFleet passes on what a node knows of the machines that were not asked themselves, worst first.
func ofFleet(all []answer) (out []finding) {
	var source *nodeapi.Status
	asked := map[string]bool{}
	for i := range all {
		a := &all[i]
		if a.err != nil {
			continue
		}
		asked[fmt.Sprint(a.name(), a.node != nil)] = true
		if a.node != nil && a.node.Fleet != nil && (source == nil || a.node.Leader) {
			source = a.node
		}
	}
	if source == nil {
		return nil
	}
	if why := source.Fleet.Error; why != "" {
		return []finding{{source.Node, "fleet-unknown", false, "it cannot say how the other machines are: " + why,
			"ask another node, or this one again", "它现在不知道其他机器的情况：" + why, "问另一个节点，或稍后再问"}}
	}
	var unreported, behind []string
	for _, m := range source.Fleet.Troubled {
		for _, p := range m.Problems {
			// These a machine's own status does not show.
			secondHand := slices.Contains([]fleet.Problem{fleet.NodeDown, fleet.Silent, fleet.SettingsFailed, fleet.SettingsLocal}, p)
			secondHand = secondHand || p == fleet.DiskCopied || p.NeedsDecision()
			toldByLeader := m.Node && source.PeerStorage[m.Name] != "" && (p == fleet.Damaged || p == fleet.Repaired)
			switch {
			case p == fleet.Behind:
				behind = append(behind, m.Name)
			case p == fleet.NotInstalled, toldByLeader, asked[fmt.Sprint(m.Name, m.Node)] && !secondHand:
			case p != fleet.Unreported:
				out = append(out, fleetFinding(&m, p))
			case len(m.Problems) == 1 && !m.FirstReportDue:
				unreported = append(unreported, m.Name)
			}
		}
	}
	if len(behind) > 0 { // after an upgrade of the county, that is every station
		slices.Sort(behind)
		out = append(out, fleetFinding(&fleet.Machine{Name: strings.Join(behind, ", ")}, fleet.Behind))
	}
	if len(unreported) > 0 {
		out = append(out, fleetFinding(&fleet.Machine{Name: strings.Join(unreported, ", ")}, fleet.Unreported))
	}
	devices := maps.Clone(source.Fleet.Devices)
	maps.DeleteFunc(devices, func(site string, _ []fleet.DeviceState) bool { return asked[fmt.Sprint(site, false)] })
	return append(out, ofFleetDevices(devices)...)
}

func fleetFinding(m *fleet.Machine, p fleet.Problem) finding {
	var en, zh string
	switch h := m.Contact.Health; {
	case p == fleet.Silent || p == fleet.Offline || p == fleet.NodeDown:
		en, zh = " (no contact is known)", "（没有联系过）"
		if at := m.Contact.At; !at.IsZero() {
			en, zh = " (last contact "+chinaStamp(at)+")", "（最近联系 "+chinaStamp(at)+"）"
		}
	case h == nil:
	case p == fleet.DiskFull || p == fleet.DiskLow:
		en, zh = " ("+inGiB(h.DiskFree)+" free)", "（剩余 "+inGiB(h.DiskFree)+"）"
	case p == fleet.Stuck:
		en, zh = fmt.Sprintf(" (%d changes wait)", h.Waiting), fmt.Sprintf("（%d 条等待上传）", h.Waiting)
	case p == fleet.ClockWrong:
		en, zh = clockOffsetWords(m.Contact.ClockOffset())
	}
	return finding{
		Where:  m.Name,
		Code:   string(p),
		Grave:  p.Severity() == fleet.Failing,
		What:   inEnglish(p.Words()) + en,
		Do:     inEnglish(p.Advice()),
		WhatZH: p.Words() + zh,
		DoZH:   p.Advice(),
	}
}

// graveFirst keeps the order within each half.
func graveFirst(found []finding) (out []finding) {
	for _, grave := range []bool{true, false} {
		for _, f := range found {
			if f.Grave == grave {
				out = append(out, f)
			}
		}
	}
	return out
}
