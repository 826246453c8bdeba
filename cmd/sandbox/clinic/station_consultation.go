package clinic

import (
	"context"
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
)

// Ask has a patient put a question to a county doctor at the kiosk, and pay the village doctor for it. It returns the
// case, which is then in that doctor's queue.
func (s *Station) Ask(ctx context.Context, p Patient, doctor care.ID) (care.ID, error) {
	id, err := s.do(ctx, p.Actor, "consult.ask", input{
		"person":    p.ID,
		"doctor":    doctor,
		"text":      "家里做菜口味重，常吃咸菜，平时吃饭要注意什么？",
		"allergies": "无",
		"agreed":    true,
	})
	if err != nil {
		return "", err
	}
	c, err := readAt(ctx, s, consultation.CaseKind, id)
	if err != nil {
		return "", err
	}
	if c.Fen == 0 {
		return id, nil
	}
	_, err = s.do(ctx, s.Doctor, "payment.cash", input{"order": care.OrderID(consultation.CaseKind.Ref(id)), "shown": c.Fen})
	return id, err
}

// AwaitAnswer returns when the note that closes a case has reached the station.
func (s *Station) AwaitAnswer(ctx context.Context, id care.ID) error {
	err := s.await(ctx, func(r protocol.Reader) (bool, error) { return care.Exists(r, chart.VisitNoteKind.Ref(id)) })
	if err != nil {
		return fmt.Errorf("await the answer to a consultation at %s: %w", s.Site, err)
	}
	return nil
}
