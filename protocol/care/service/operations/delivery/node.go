package delivery

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// BodyRetention is how long a node keeps the content of a successful exchange. The console's texts name it.
const BodyRetention = 7 * 24 * time.Hour

// Node is what the console reads outside the ledger. A county node contributes it as a care.HostState.
type Node interface {
	// Gauges returns the leader's queues as last heard, without I/O. It is nil if they are unknown.
	Gauges() []Queue
	// Body returns the content that a node keeps of a message. The error is protocol.ErrNotFound if it is gone, and
	// ErrOtherNode if that is another node.
	Body(node string, id care.ID) (Content, error)
}

// ErrOtherNode means that only another node has a message's content.
var ErrOtherNode = errors.New("the content is on another node")

func nodeOf(l *care.Look) Node {
	for _, state := range care.Contributions[care.HostState[Node]](l.Roster()) {
		return state.Value
	}
	return nil
}

// currentQueues lists the stored queues with the leader's present counts.
func currentQueues(l *care.Look) ([]Queue, error) {
	queues, err := Queues(l)
	node := nodeOf(l)
	if err != nil || node == nil {
		return queues, err
	}
	gauges := node.Gauges()
	if gauges == nil {
		return queues, nil
	}
	for i, q := range queues {
		var gauge Queue
		if at := slices.IndexFunc(gauges, func(g Queue) bool { return g.ID == q.ID }); at >= 0 {
			gauge = gauges[at]
		}
		queues[i].Waiting, queues[i].More, queues[i].Oldest = gauge.Waiting, gauge.More, gauge.Oldest
	}
	return queues, nil
}

func (m *Message) bodyExpired(now time.Time) bool {
	return m.Kept == 0 && m.Node != "" && now.Sub(m.At) > BodyRetention
}

// contentOf reads a message's content from the ledger, or else from the node that keeps it.
func contentOf(l *care.Look, id care.ID, m *Message) (Content, error) {
	if m.Kept > 0 {
		return ReadContent(l, id, min(m.Kept, maxShown))
	}
	back, node := messagePath+string(id), nodeOf(l)
	if m.Node == "" || node == nil {
		return Content{}, protocol.Refuse("no-content", "这条消息没有保存原文").Offer(back)
	}
	if m.bodyExpired(l.Now()) {
		return Content{}, protocol.Refuse("content-expired", "成功消息的原文只保存 7 天，这一条已过期。").Offer(back)
	}
	c, err := node.Body(m.Node, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return c, protocol.Refuse("content-gone", "原文已不在节点 %s 上：已随患者资料删除，或该节点已重装。", m.Node).Offer(back)
	}
	return c, err
}
