package hospital

import (
	"net"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/codec/hl7"
)

// A charge cannot be queried, so it would be left in doubt for following a message that was acknowledged twice.
func TestRepeatedAcknowledgementDoesNotLoseTheNextAnswer(t *testing.T) {
	near, far := net.Pipe()
	h := New(Config{Now: time.Now})
	h.line.conn, h.line.in = near, hl7.NewScanner(near)
	defer h.Close()
	messages := []*hl7.Message{h.header("DFT", "P03", "", protocol.Rev{}), h.header("DFT", "P03", "", protocol.Rev{})}
	go func() {
		for i, in := 0, hl7.NewScanner(far); in.Scan(); i++ {
			var acks []byte
			for _, code := range []string{"CA", "CA", "AA", "AA"} {
				ack := msh("ACK", "x", "") + "MSA|" + code + "|" + messages[i].ControlID() + "\r"
				acks = append(acks, hl7.FrameMLLP([]byte(ack))...)
			}
			_, _ = far.Write(acks)
		}
	}()
	for _, m := range messages {
		answer, err := h.line.callMLLP(t.Context(), m)
		if err != nil || onlyReceipt(answer) || answer.First("MSA").Text(2) != m.ControlID() {
			t.Fatalf("answer %v, %v", answer, err)
		}
	}
}
