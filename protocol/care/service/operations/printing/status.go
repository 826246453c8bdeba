package printing

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// statusPeriod is how long a record's page shows a job that has ended.
const statusPeriod = 10 * time.Minute

// status is a parts.PrintStatus, for the doctor who printed from a record's page and stayed there.
func status(l *care.Look, about protocol.Ref) (*screen.Notice, error) {
	_, j, found, err := NewestAbout(l, about)
	if err != nil {
		return nil, err
	}
	endedEarlier := !j.State.Open() && l.Now().Sub(j.At) > statusPeriod
	if !found || endedEarlier {
		return nil, nil
	}
	mark := j.mark()
	notice := &screen.Notice{Kind: mark.Kind, Title: mark.Text, Text: j.note()}
	if j.unhappy() || j.State.Waiting() {
		notice.Action = &screen.Button{Label: "打印队列", Icon: "printer", Href: "/printing"}
	}
	return notice, nil
}
