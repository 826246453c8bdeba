package report

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
)

// storedPanels splits a filed report, and limits the future times that release 0.6 stored as the hospital sent them.
func storedPanels(r *diagnosticreport.Report) []section {
	all := split(&r.Content, r.Panels)
	for i := range all {
		all[i].LimitTimes(r.Received)
	}
	return all
}

// heldNames is for the reports that release 0.7 held for a differing name, without the resident whose number they have.
var heldNames = care.UpgradePass{
	Name: "report.held-names",
	Effect: "These reports have a resident's number and another name. They stay held, and count as unconfirmed in that " +
		"resident's prescribing checks.",
	Pending: pendingHeldNames,
}

func pendingHeldNames(r protocol.Reader) (items []care.UpgradeItem, _ error) {
	waiting := diagnosticreport.HeldRecordsByState.Where(string(diagnosticreport.Waiting))
	for f, err := range care.Each(r, diagnosticreport.HeldKind, waiting) {
		if err != nil {
			return nil, err
		}
		h := &f.Value
		if h.Wanted == "" || !namesNobodyYet(h) {
			continue
		}
		name, err := nameOf(r, h.Wanted)
		if err != nil {
			return nil, err
		}
		if name == "" || sameName(name, h.Paper.Name) {
			continue
		}
		attach, err := requests("report.attach", Attach{Held: f.Ref.ID, Person: h.Wanted})
		if err != nil {
			return nil, err
		}
		items = append(items, care.UpgradeItem{About: f.Ref, Note: "held since " + h.Held.In(care.Zone).Format(time.DateOnly), Request: attach[0]})
	}
	return items, nil
}
