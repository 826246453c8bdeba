package sample

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// backlog is the number of open tasks or debts that a list should pass over.
const backlog = 10

// readsOf counts the reads of one view in the county, without copies.
func (c *clinic) readsOf(role care.Role, view protocol.ActionName, input string) map[string]int {
	c.sync(c.stations...)
	check(c.t, c.err)
	engine, counting := c.counted(c.county.site)
	_, err := engine.Show(c.ctx, care.Request{Actor: firstOf(role), Name: view, Input: []byte(input)})
	check(c.t, err)
	return counting.reads
}

func TestListsReadNoOpenTasksOfOtherTypes(t *testing.T) {
	c := openClinic(t)
	order := protocol.Order{Actor: care.Machine("test"), Action: "test.seed", Purpose: care.ForOperations}
	for n := range backlog {
		_, err := c.county.store.Do(c.ctx, order, func(tx protocol.Tx) error {
			task := care.Task{Reason: "other", For: care.Doctor, Site: protocol.County, State: "open", Opened: c.now}
			_, err := care.Write(tx, care.TaskKind, protocol.Draft{Ref: protocol.Ref{Kind: care.KindTask, ID: care.ID(fmt.Sprint("t", n))}}, &task)
			return err
		})
		check(t, err)
	}
	for _, view := range []protocol.ActionName{"notifiable.list", "exam.readings"} {
		for kind, n := range c.readsOf(care.CountyDoctor, view, `{}`) {
			if strings.HasPrefix(kind, string(care.KindTask)) && n >= backlog {
				t.Errorf("%s reads %s %d times", view, kind, n)
			}
		}
	}
}

func TestOrdersPriceOnlyTheDebtsThatTheyShow(t *testing.T) {
	c := openClinic(t)
	c.now = c.first.Add(8 * time.Hour)
	var billsRead []int
	for _, p := range c.waiting[c.stations[0]][:backlog] {
		c.review(p, c.visit(p, acuteCases[0]))
		c.do(p.home.site, p.home.doctor, "prescription.checkout", form{"note": p.lastNote, "paid": billing.SoldCash, "amount": "1"})
		billsRead = append(billsRead, c.readsOf(care.Finance, "payment.orders", `{"perPage":1}`)[string(billing.KindBill)])
	}
	if full := billsRead[1]; full == 0 || billsRead[backlog-1] > full {
		t.Errorf("bills read for one row, after each part payment: %v", billsRead)
	}
	for input, want := range map[string]int{`{}`: backlog, `{"to":"2020-01-01"}`: 0} {
		if got := c.readsOf(care.Finance, "payment.orders", input)["pay-debt by open"]; got != want {
			t.Errorf("%s reads %d debts, want %d", input, got, want)
		}
	}
}
