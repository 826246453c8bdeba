package connecttest

import (
	"crypto/tls"
	"net"
	"testing"
	"time"

	"xiangyi/cmd/sandbox/county/pki"
	"xiangyi/cmd/sandbox/peer/hospital"
	"xiangyi/protocol/codec/hl7"
)

func TestTheStandInAnswersInClearAndUnderTLS(t *testing.T) {
	trust, err := pki.New()
	if err != nil {
		t.Fatal(err)
	}
	its, err := trust.Issue("hospital", "hospital")
	if err != nil {
		t.Fatal(err)
	}
	ours, err := trust.Issue("n1", "node")
	if err != nil {
		t.Fatal(err)
	}
	h, err := hospital.Open(hospital.Options{Addr: "127.0.0.1:0", TLS: its})
	if err != nil {
		t.Fatal(err)
	}
	defer h.Close()
	for name, dial := range map[string]func() (net.Conn, error){
		"in clear":  func() (net.Conn, error) { return net.Dial("tcp", h.Addr()) },
		"under TLS": func() (net.Conn, error) { return tls.Dial("tcp", h.Addr(), ours) },
	} {
		conn, err := dial()
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		_ = conn.SetDeadline(time.Now().Add(10 * time.Second))
		if _, err := conn.Write(hl7.FrameMLLP([]byte("MSH|^~\\&|XIANGYI|COUNTY|HIS|H|20300107||SQM^S25^SQM_S25|1|P|2.5.1\rQRD||||1\rARQ|a1\r"))); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		if in := hl7.NewScanner(conn); !in.Scan() {
			t.Errorf("%s nothing is answered: %v", name, in.Err())
		}
		_ = conn.Close()
	}
}
