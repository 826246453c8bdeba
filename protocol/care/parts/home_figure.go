package parts

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// maxHomeFigure ends a count, which the home page then shows as "1000+". Each record costs a read.
const maxHomeFigure = 1000

// HomeFigure puts the number of records that a query finds on the home page of the roles that may open path.
func HomeFigure(label, icon, path string, query func(*care.Look) protocol.Query) care.WorkCounts {
	return HomeFigureOf(label, icon, path, func(l *care.Look, limit int) (int, error) {
		n, _, err := care.TallyUpTo(l, query(l), limit) // the page marks a count that reaches it
		return n, err
	})
}

// HomeFigureOf is HomeFigure with any count, which stops at limit.
func HomeFigureOf(label, icon, path string, count func(l *care.Look, limit int) (int, error)) care.WorkCounts {
	return care.WorkCounts{HomeOnly: true, Count: func(l *care.Look) ([]care.Count, error) {
		if !l.MayOpen(path) {
			return nil, nil
		}
		n, err := count(l, maxHomeFigure)
		return []care.Count{{Label: label, Icon: icon, Path: path, Count: n, Figure: true}}, err
	}}
}
