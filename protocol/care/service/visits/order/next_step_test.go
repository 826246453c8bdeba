package order_test

import (
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/order"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/care/service/visits/triage"
)

func TestTheDoctorsInstructionComesFirstEverywhere(t *testing.T) {
	const said = "抽血那天早上先别吃二甲双胍"
	f := setUp(t)
	id := f.order(f.station, anna, glucose, "fasting=yes")
	f.county.Do(doctor, "order.assess", form{"id": id, "text": said})
	f.Settle()
	if f.sheet(id).Instruction != "" {
		t.Error("an unsigned instruction is shown")
	}
	f.must(f.sign(doctor, id))
	f.Settle()
	f.must(f.pay(id))
	f.Settle()
	if got := f.sheet(id).Instruction; got != said {
		t.Errorf("page: %q", got)
	}
	f.station.Look(func(r protocol.Reader) error {
		slip, err := order.SlipOf(r, id)
		if slip.Notes[0] != "医生交代："+said {
			t.Errorf("slip: %q", slip.Notes)
		}
		return err
	})
	step := caretest.Show[triage.ToDoPage](f.station, anna, "triage.todo", form{}).Steps[0]
	if step.Instruction != said || strings.Contains(strings.Join(step.Notes, ""), "先问医生") {
		t.Errorf("to-do: %+v", step)
	}
	rows := caretest.Show[appointment.Notices](f.station, anna, "appointment.notices", form{}).List.Items
	if !slices.ContainsFunc(rows, func(n appointment.NoticeRow) bool {
		return n.Next != nil && n.Next.Instruction == said && n.About.Name == "空腹血糖"
	}) {
		t.Errorf("notices: %+v", rows)
	}
}

func TestAnOrderSaysWhenToPayAndWhereToGo(t *testing.T) {
	const way = "门诊楼二楼，出电梯左转"
	f := setUp(t)
	f.county.Do(caretest.Staff("s1", care.Scheduler), "triage.set-route", form{"org": "c1", "stage": "laboratory", "route": way})
	id := f.order(f.station, anna, glucose)
	step := caretest.Show[triage.ToDoPage](f.station, anna, "triage.todo", form{}).Steps[0]
	if step.Label != "缴费后再去做检查" || !slices.Contains(step.Route, way) {
		t.Errorf("to-do: %+v", step)
	}
	f.must(f.pay(id))
	f.Settle()
	next := caretest.Show[payment.OrderPage](f.station, anna, "payment.order", form{"order": f.invoice(id).ID}).Next
	if next == nil || next.Label == step.Label || next.Route != way {
		t.Errorf("payment result: %+v", next)
	}
	f.station.Look(func(r protocol.Reader) error {
		slip, err := order.SlipOf(r, id)
		if !slices.Contains(slip.Facts, [2]string{"地点", way}) {
			t.Errorf("slip: %q", slip.Facts)
		}
		return err
	})
}

func TestAFreeCheckUpAsksForNoMoney(t *testing.T) {
	f := setUp(t)
	id := f.order(f.station, bo, elder, "fasting=yes")
	if n := caretest.Show[order.Sheet](f.station, bo, "order.sheet", form{"id": id}).Notice; strings.Contains(n.Text, "费") {
		t.Error(n.Text)
	}
}
