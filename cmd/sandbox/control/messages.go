package control

import (
	"net/http"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

const messagesShown = 20

// messages are everybody's telephones: codes for signing in arrive here.
func (p *Page) messages(*http.Request) (shown, error) {
	t := screen.Table{Caption: "最近的短信", Columns: []screen.Column{{Label: "时间"}, {Label: "手机号"}, {Label: "内容"}},
		Empty: &screen.Empty{Icon: "message-circle", Title: "还没有短信", Text: "在自助机上选“短信验证码”，验证码会出现在这里"}}
	all, err := p.county.Messages()
	for i := len(all) - 1; i >= max(0, len(all)-messagesShown); i-- {
		m := all[i]
		t.Rows = append(t.Rows, screen.Row{Cells: []screen.Cell{{Text: m.At.In(care.Zone).Format("15:04:05")}, {Text: m.To}, {Text: m.Text}}})
	}
	return shown{title: "短信", lead: "县里发出的短信都到这里，不到真的手机。", template: "sandbox/messages", body: t,
		regions: []region{{"messages", "sandbox/table-live", t}}}, err
}
