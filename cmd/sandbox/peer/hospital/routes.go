package hospital

import (
	"context"
	"encoding/json"
	"time"

	"xiangyi/cmd/sandbox/peer/admin"
)

type slotBody struct {
	Slot SlotID `json:"slot"`
}

type awayBody struct {
	Away   bool  `json:"away"`
	SlowMs int64 `json:"slowMs"`
}

func (h *Hospital) routes() map[string]admin.Route {
	get := func(f func() any) admin.Route {
		return func(context.Context, json.RawMessage) (any, error) { return f(), nil }
	}
	at := func(act func(SlotID) error) admin.Route {
		return func(_ context.Context, in json.RawMessage) (any, error) {
			b, err := admin.Read[slotBody](in)
			if err != nil {
				return nil, err
			}
			return nil, act(b.Slot)
		}
	}
	return map[string]admin.Route{
		"GET /bookings":       get(func() any { return h.Bookings() }),
		"GET /slots":          get(func() any { return h.Slots() }),
		"GET /documents":      get(func() any { return h.Documents() }),
		"GET /messages":       get(func() any { return h.Messages() }),
		"GET /outbox":         get(func() any { return h.Outbox() }),
		"POST /lose-next-ack": get(func() any { h.LoseNextAck(); return nil }),
		"GET /orders":         get(func() any { return h.Orders() }),
		"GET /dicom-web/":     pacs(),
		"POST /sample":        orderRoute(h.Sample),
		"POST /complete":      orderRoute(h.Complete),
		"POST /sell":          at(h.SellOwn),
		"POST /block":         at(h.Block),
		"POST /unblock":       at(h.Unblock),
		"POST /slots":         h.routeAdd,
		"POST /report":        h.routeReport,
		"POST /message":       h.routeMessage,
		"POST /away":          h.routeAway,
	}
}

func (h *Hospital) routeAdd(_ context.Context, in json.RawMessage) (any, error) {
	s, err := admin.Read[Slot](in)
	if err != nil {
		return nil, err
	}
	return nil, h.Add(s)
}

func (h *Hospital) routeReport(_ context.Context, in json.RawMessage) (any, error) {
	r, err := admin.Read[Report](in)
	if err != nil {
		return nil, err
	}
	control, err := h.Report(r)
	return map[string]string{"control": control}, err
}

// routeMessage queues a message that the caller wrote, to try what another system would send.
func (h *Hospital) routeMessage(_ context.Context, in json.RawMessage) (any, error) {
	b, err := admin.Read[struct {
		Text string `json:"text"`
	}](in)
	if err != nil {
		return nil, err
	}
	m, err := parse([]byte(b.Text))
	if err != nil {
		return nil, err
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	msh := m.find("MSH")
	if err := h.post(msh.get(10, 1), msh.get(9, 1)+"^"+msh.get(9, 2), m); err != nil {
		return nil, err
	}
	return map[string]string{"control": msh.get(10, 1)}, h.save()
}

func (h *Hospital) routeAway(_ context.Context, in json.RawMessage) (any, error) {
	b, err := admin.Read[awayBody](in)
	if err != nil {
		return nil, err
	}
	h.Away(b.Away)
	h.Slow(time.Duration(b.SlowMs) * time.Millisecond)
	return nil, nil
}
