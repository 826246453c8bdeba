package stations

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

var unlockMethods = map[UnlockMethod]string{
	ByCounty:     "县中心自动解锁",
	BySignIn:     "医务人员登录",
	ByPassphrase: "开机口令",
	ByKey:        "钥匙盘或 TPM",
}

// UnlockSection is a site's history of unlocks, and what an operator can allow.
type UnlockSection struct {
	Unlocks, Refusals screen.Table
	Network           string // from which a host waits for permission; empty: none does
	Allowed           string // until when it has it
	May               bool   // an operator looks
}

func (r *unlockRefusal) reason() string {
	if reason := unlockRefusals[r.Code].reason; reason != "" {
		return reason
	}
	return "不是已登记的主机"
}

func (u *Unlock) method() string {
	if method, known := unlockMethods[u.Method]; known {
		return method
	}
	return "方式不详"
}

func (u *Unlock) staff(r protocol.Reader) string {
	if u.Staff == "" {
		return ""
	}
	return care.StaffLabel(r, u.Staff)
}

func unlockSection(l *care.Look, a *care.Admission) (UnlockSection, error) {
	section := UnlockSection{
		May: l.Actor.Role == care.Operator,
		Unlocks: screen.Table{
			Caption: "最近解锁",
			Columns: []screen.Column{{Label: "时间"}, {Label: "解锁方式"}, {Label: "来源地址"}},
			Empty:   &screen.Empty{Icon: "clock", Title: "暂无解锁记录", Text: "离线时的解锁，在主机连上县中心后才会列出"},
		},
		Refusals: screen.Table{
			Caption: "被拒绝的解锁请求",
			Columns: []screen.Column{{Label: "时间"}, {Label: "原因"}, {Label: "来源地址"}, {Label: "机器指纹"}},
		},
	}
	s, err := readUnlocks(l, a.Site)
	if err != nil {
		return section, err
	}
	for _, u := range s.Unlocks {
		section.Unlocks.Rows = append(section.Unlocks.Rows, screen.Row{Cells: []screen.Cell{
			{Text: screen.Stamp(u.At)},
			{Text: u.method(), Note: u.staff(l), NoteRecorded: true},
			{Text: u.From},
		}})
	}
	for _, r := range s.Refusals {
		section.Refusals.Rows = append(section.Refusals.Rows, screen.Row{Cells: []screen.Cell{
			{Text: screen.Stamp(r.At)}, {Text: r.reason()}, {Text: r.From}, {Text: Machine(r.Box)},
		}})
	}
	if r, ok := s.allowable(a); ok {
		section.Network = r.Network
		if s.Allowed.Network == r.Network && l.Now().Before(s.Allowed.Until) {
			section.Allowed = screen.Stamp(s.Allowed.Until)
		}
	}
	return section, nil
}

// refusalNotice is how long the list of stations marks a refusal.
const refusalNotice = 7 * 24 * time.Hour

// lastUnlockCell is a site's in the list of stations.
func lastUnlockCell(l *care.Look, site protocol.Site) (cell screen.Cell, err error) {
	s, err := readUnlocks(l, site)
	if err != nil {
		return cell, err
	}
	if len(s.Unlocks) > 0 {
		cell.Text, cell.Note = screen.Stamp(s.Unlocks[0].At), s.Unlocks[0].method()
	}
	if len(s.Refusals) > 0 && l.Now().Sub(s.Refusals[0].At) < refusalNotice {
		cell.More = []screen.Cell{{Label: "拒绝解锁", Text: screen.Stamp(s.Refusals[0].At)}}
	}
	return cell, nil
}
