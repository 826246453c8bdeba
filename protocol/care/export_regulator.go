package care

import (
	"context"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
)

// Oversight is what those who watch over the county may fetch. The rules for online care name ten classes (互联网诊疗监管细则); each
// is rows without residents, and of staff what stands on their public papers.

// Class is one of them.
type Class struct {
	Name  string // in addresses, and of its Account
	Title string // zh-CN
}

// Classes lists them in the order of the rules.
var Classes = []Class{
	{"institutions", "机构资质"}, {"staff", "人员资质"}, {"subjects", "诊疗科目"}, {"diseases", "诊疗病种"}, {"records", "电子病历"},
	{"prescriptions", "电子处方"}, {"medication", "用药"}, {"satisfaction", "满意度"}, {"complaints", "投诉"}, {"events", "质量安全不良事件"},
}

// ClassColumn is a column of a class. Receivers depend on its key and its position, so neither changes, and a new
// column goes last. docs/contracts/data.openapi.yaml lists them.
type ClassColumn struct {
	Key     string
	Heading string // zh-CN
}

// NewAccount is an account with these columns and no rows.
func NewAccount(name string, columns []ClassColumn) Account {
	a := Account{Name: name}
	for _, c := range columns {
		a.Keys, a.Columns = append(a.Keys, c.Key), append(a.Columns, c.Heading)
	}
	return a
}

// Sum adds up the rows of an aggregate that differ only in the Summed columns, and sorts them. round keeps two
// decimals, and is for the last call: rounded parts would not add up to the whole.
func (a *Account) Sum(round bool) {
	if a.Summed == nil {
		return
	}
	number := func(cell string) float64 {
		n, _ := strconv.ParseFloat(cell, 64) // its source has formatted it
		return n
	}
	sums := map[string][]string{}
	for _, row := range a.Rows {
		key := slices.Clone(row)
		for _, i := range a.Summed {
			key[i] = "0"
		}
		id := strings.Join(key, "\x00")
		if sums[id] == nil {
			sums[id] = key
		}
		for _, i := range a.Summed {
			sums[id][i] = strconv.FormatFloat(number(sums[id][i])+number(row[i]), 'f', -1, 64)
		}
	}
	a.Rows = slices.SortedFunc(maps.Values(sums), slices.Compare)
	for n := 0; round && n < len(a.Rows); n++ {
		for _, i := range a.Summed {
			a.Rows[n][i] = strconv.FormatFloat(math.Round(100*number(a.Rows[n][i]))/100, 'f', -1, 64)
		}
	}
}

// ShowPages is Show of a Personal view for more than one short read should hold. next is given each page, and returns
// the input of the following one, or nil. One audit entry counts them all; nothing may leave before it is written.
func (e *Engine) ShowPages(ctx context.Context, r Request, next func(page any) ([]byte, error)) error {
	for count := uint32(0); ; {
		s, err := e.look(ctx, r)
		if err != nil {
			return err
		}
		if r.Input, err = next(s.body); err != nil {
			return err
		}
		if count += s.order.Count; r.Input == nil {
			s.order.Count = count
			return e.note(ctx, *s.order, protocol.Seen, "")
		}
	}
}
