package report

// storedPanels splits a filed report, and limits the future times that release 0.6 stored as the hospital sent them.
func storedPanels(r *Report) []section {
	all := split(&r.Content, r.Panels)
	for i := range all {
		all[i].limitTimes(r.Received)
	}
	return all
}
