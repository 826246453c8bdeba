package delivery

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// OpenPage lists what did not arrive, what needs somebody first.
type OpenPage struct {
	Stopped []Stopped
	Table   screen.Table
	Failing []Status // systems whose backlog may have no receipts yet
}

// Stopped is a far side that is told nothing now, and why: what is for it waits.
type Stopped struct{ To, Why string }

type system struct {
	name  care.ID
	title string
}

// farSides are those whose deliveries are listed, in this order.
var farSides = []system{{care.Hospital, "县医院"}, {care.HospitalRecords, "县医院病历"}, {care.Platform, "省平台"}, {care.Messenger, "短信"}, {"neighbour", "外县"}}

// open states, in the order in which they are listed.
var open = []struct {
	state care.DeliveryState
	mark  screen.Mark
	again bool // a person may let it be tried once more
}{
	{care.DeliveryParked, screen.Mark{Kind: screen.Warn, Text: "传送失败"}, true}, // refused there, or never sent
	{care.DeliveryInDoubt, screen.Mark{Kind: screen.Warn, Text: "不确定对方是否收到"}, true},
	{care.DeliverySent, screen.Mark{Kind: screen.Calm, Text: "已发出，等回执"}, false},
	{Accepted, screen.Mark{Kind: screen.Calm, Text: "短信平台已受理，等送达报告"}, false},
	{care.DeliveryPending, screen.Mark{Kind: screen.Calm, Text: "等待传送"}, false},
}

// mostOpen bounds the rows of one far side and state.
const mostOpen = 200

// lookers see to what did not arrive.
var lookers = []care.Role{care.Operator, care.Scheduler, care.Supervisor, care.CountyDoctor}

// waits counts what did not arrive.
func waits(l *care.Look) ([]care.Count, error) {
	out := care.Count{Label: "未送达消息", Icon: "send", Path: "/delivery"}
	if !slices.Contains(lookers, l.Actor.Role) || l.Site() != protocol.County {
		return nil, nil
	}
	all, err := systems(l)
	if err != nil {
		return nil, err
	}
	for n := range open {
		for _, to := range all {
			if !open[n].again {
				continue // it is on its way
			}
			found, err := care.Tally(l, inState(to.name, open[n].state))
			if err != nil {
				return nil, err
			}
			out.Count += found
		}
	}
	return []care.Count{out}, nil
}

func undelivered() care.View {
	return care.Show(care.View{
		Name: "delivery.open", Purpose: care.ForOperations, Roles: lookers,
	}, func(l *care.Look, _ struct{}) (OpenPage, error) {
		stopped, err := stoppedNow(l)
		if err != nil {
			return OpenPage{}, err
		}
		page := OpenPage{Stopped: stopped, Table: screen.Table{
			Caption: "未送达消息",
			Empty:   &screen.Empty{Icon: "check-check", Title: "都送到了", Text: "传送失败或未确认送达的消息列在这里"},
			Columns: []screen.Column{{Label: "时间"}, {Label: "接收系统"}, {Label: "事项"}, {Label: "传送状态"}, {Label: "原因"},
				{Label: "次数", Numeric: true}, {Label: "重发", Hidden: true}},
		}}
		if page.Failing, err = statuses(l); err != nil {
			return OpenPage{}, err
		}
		page.Failing = slices.DeleteFunc(page.Failing, func(s Status) bool {
			return s.Problems == nil || slices.ContainsFunc(stopped, func(x Stopped) bool { return x.To == s.Title })
		})
		all, err := systems(l)
		if err != nil {
			return OpenPage{}, err
		}
		may := mayRetry(l.Actor.Role)
		for n := range open {
			for _, to := range all {
				found, next, err := care.List[care.Delivery](l, inState(to.name, open[n].state), mostOpen, "")
				if err != nil {
					return OpenPage{}, err
				}
				page.Table.Capped = page.Table.Capped || next != ""
				for i := range found {
					page.Table.Rows = append(page.Table.Rows, row(&found[i], to.title, n, may))
				}
			}
		}
		return page, nil
	})
}

func stoppedNow(r protocol.Reader) (out []Stopped, err error) {
	all, err := partners(r)
	for i := 0; i < len(all) && err == nil; i++ {
		err = care.MayGive(r, all[i].Name)
		if refusal, refused := protocol.AsRefusal(err); refused {
			out, err = append(out, Stopped{all[i].Title, refusal.Words}), nil
		}
	}
	return out, err
}

func row(f *care.Found[care.Delivery], to string, n int, may bool) screen.Row {
	v, s := &f.Value, &open[n]
	cells := []screen.Cell{
		{Text: v.At.In(screen.China).Format("2006-01-02 15:04")}, {Text: to},
		{Text: care.KindLabelOf(v.About.Kind).Name, Note: string(v.About.ID)},
		{Mark: &s.mark}, {Text: v.Reason}, {Text: fmt.Sprint(v.Tries)}, {},
	}
	if s.again && may {
		cells[6].Buttons = []screen.Button{{Label: "重新发送", Action: "/do/" + string(Retry), Icon: "refresh-cw",
			Fields: []screen.Hidden{{Name: "id", Value: string(f.Ref.ID)}}}}
	}
	return screen.Row{Cells: cells}
}
