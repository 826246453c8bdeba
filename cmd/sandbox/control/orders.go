package control

import (
	"net/http"
	"slices"

	"xiangyi/cmd/sandbox/peer/hospital"
	"xiangyi/protocol/care/screen"
)

var orderStatuses = map[string]string{"SC": "等待采样", "IP": "等待报告", "CM": "报告已发出", "CA": "已取消"}

// orderTable lists the simulated hospital's newest orders, with the buttons that move them on.
func orderTable(all []hospital.Order) screen.Table {
	t := screen.Table{
		Caption: "医院收到的检查申请",
		Columns: []screen.Column{{Label: "县里的编号"}, {Label: "内容"}, {Label: "状态"}},
		Empty:   &screen.Empty{Icon: "flask-conical", Title: "医院还没有收到检查申请"},
	}
	for _, o := range slices.Backward(all[max(0, len(all)-heardMost):]) {
		status := screen.Cell{Text: orderStatuses[o.Status]}
		if label := map[string]string{"SC": "模拟采样", "IP": "模拟出报告"}[o.Status]; label != "" {
			status.Buttons = []screen.Button{{Label: label, Action: "/do/order", Fields: []screen.Hidden{
				{Name: "placer", Value: o.Placer}, {Name: "status", Value: o.Status}, {Name: "back", Value: "/hospital"},
			}}}
		}
		t.Rows = append(t.Rows, screen.Row{Cells: []screen.Cell{{Text: o.Placer}, {Text: o.Service.Name}, status}})
	}
	return t
}

func (p *Page) advanceOrder(r *http.Request) (string, error) {
	path := map[string]string{"SC": "/sample", "IP": "/complete"}[r.PostFormValue("status")]
	if path == "" {
		return "", errForm
	}
	return "order", tell(r, p.county.Plan.Hospital.Admin, path, map[string]string{"placer": r.PostFormValue("placer")})
}
