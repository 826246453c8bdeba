package payment

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
)

const kindTally protocol.Kind = "pay-tally"

// tally is one row of a report beside the month's table, or what one entry adds to that row.
type tally struct {
	Report string     `json:"report"`
	Row    string     `json:"row,omitempty"`
	Name   string     `json:"name,omitempty"`
	Sums   []care.Fen `json:"sums"` // by the report's columns; some are counts
}

func (t *tally) sum(column int) care.Fen {
	if column >= len(t.Sums) {
		return 0
	}
	return t.Sums[column]
}

// tallies is ordered, and has no row that is all zero.
type tallies []tally

func (s *tallies) add(t tally, sign care.Fen) {
	i, found := slices.BinarySearchFunc(*s, t, func(a, b tally) int {
		return cmp.Or(cmp.Compare(a.Report, b.Report), cmp.Compare(a.Row, b.Row), cmp.Compare(a.Name, b.Name))
	})
	if !found {
		*s = slices.Insert(*s, i, tally{Report: t.Report, Row: t.Row, Name: t.Name})
	}
	row := &(*s)[i]
	sums := make([]care.Fen, max(len(row.Sums), len(t.Sums)))
	for n := range sums {
		sums[n] = row.sum(n) + sign*t.sum(n)
	}
	if row.Sums = sums; !slices.ContainsFunc(sums, func(fen care.Fen) bool { return fen != 0 }) {
		*s = slices.Delete(*s, i, i+1)
	}
}

// tallyTotal sums the entries' tallies of one Report and Row. Rows with the same checksum share it.
type tallyTotal struct {
	Report  string        `json:"report"`
	Tallies tallies       `json:"tallies,omitempty"`
	Rest    protocol.Rest `json:",unknown"`
}

var (
	tallyKind = care.Declare[tallyTotal](kindTally, protocol.ClassInternal, protocol.RetainClinical,
		care.Kind{Decider: care.Finance})
	talliesByReport = tallyKind.Index(protocol.Index{Name: "report", Fields: []string{"report"}})
)

func (u *monthUpdate) addTally(t tally) error {
	id := care.ID(fmt.Sprintf("%s.%x", t.Report, crc32.ChecksumIEEE([]byte(t.Row))))
	total, err := care.ReadOrNone(u.tx, tallyKind, id)
	if err != nil {
		return err
	}
	total.Report = t.Report
	total.Tallies.add(t, 1)
	return putCounted(u, tallyKind, id, &total)
}

// eachTally visits a report's rows within the viewer's reach, in no order.
func eachTally(r protocol.Reader, report string, visit func(tally) error) error {
	q := talliesByReport.Where(report)
	return each(r, tallyKind, q, func(_ care.ID, total *tallyTotal) error {
		for _, t := range total.Tallies {
			reached, err := reachesTally(r, &t)
			if err != nil {
				return err
			}
			if !reached {
				continue
			}
			if err := visit(t); err != nil {
				return err
			}
		}
		return nil
	})
}

// amountColumn is the sum of some of a report's columns.
func amountColumn(label string, columns ...int) list.Column[tally] {
	return list.Column[tally]{Label: label, Total: true, Value: func(t *tally) any {
		var fen care.Fen
		for _, n := range columns {
			fen += t.sum(n)
		}
		return fen
	}}
}
