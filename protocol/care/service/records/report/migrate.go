package report

import "xiangyi/protocol/care/records/diagnosticreport"

// storedPanels splits a filed report, and limits the future times that release 0.6 stored as the hospital sent them.
func storedPanels(r *diagnosticreport.Report) []section {
	all := split(&r.Content, r.Panels)
	for i := range all {
		all[i].LimitTimes(r.Received)
	}
	return all
}
