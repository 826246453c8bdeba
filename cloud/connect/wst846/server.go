package wst846

import (
	"cmp"
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"time"

	"xiangyi/cloud/connect/hospital"
	"xiangyi/cloud/connect/internal/soapcall"
	"xiangyi/protocol/codec/hip"
	"xiangyi/protocol/codec/hl7"
	"xiangyi/protocol/codec/markup"
	"xiangyi/protocol/codec/soap"
)

const maxCalls = 16 // at once

type server struct {
	*Config
	inbox *hospital.Inbox
	calls chan struct{}
}

// Handler serves HIPMessageServer on any path. It acknowledges a message after the commit.
func Handler(c *Config, inbox hospital.InboxConfig) http.Handler {
	return &server{c, hospital.NewInbox(inbox), make(chan struct{}, maxCalls)}
}

func (s *server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	binding := s.SOAP
	if binding.Version = soap.V12; strings.HasPrefix(r.Header.Get("Content-Type"), "text/xml") {
		binding.Version = soap.V11
	}
	w.Header().Set("Content-Type", binding.Version.ContentType())
	status, a := s.serve(w, r)
	w.WriteHeader(status)
	if status != http.StatusOK {
		_, _ = w.Write((&soap.Fault{Sender: status < 500, Reason: a.Text}).Envelope(binding.Version))
		return
	}
	_, _ = w.Write(binding.Respond(s.envelope("ack "+a.To, s.inbox.Now()).Acknowledge(a)))
}

var (
	busy     = hip.Answer{Text: "县里暂时不能保存，请稍后用原消息重发"}
	tooLarge = hip.Answer{Text: "消息不能超过 4 MiB"}
)

func (s *server) serve(w http.ResponseWriter, r *http.Request) (status int, a hip.Answer) {
	switch {
	case !s.admits(r):
		s.inbox.Log.Warn("WS/T 846 caller refused; if it is the hospital, list it in hospital.from", "from", r.RemoteAddr)
		return http.StatusForbidden, hip.Answer{Text: "这个地址没有登记"}
	case r.Method != http.MethodPost:
		w.Header().Set("Allow", http.MethodPost)
		return http.StatusMethodNotAllowed, hip.Answer{Text: "请用 POST 调用 HIPMessageServer"}
	case !strings.Contains(r.Header.Get("Content-Type"), "xml"):
		return http.StatusUnsupportedMediaType, hip.Answer{Text: "Content-Type 应为 application/soap+xml 或 text/xml"}
	case r.ContentLength > soapcall.MaxBody:
		return http.StatusRequestEntityTooLarge, tooLarge
	}
	select {
	case s.calls <- struct{}{}:
		defer func() { <-s.calls }()
	default:
		return http.StatusServiceUnavailable, busy
	}
	raw, err := io.ReadAll(http.MaxBytesReader(w, r.Body, soapcall.MaxBody))
	if _, large := errors.AsType[*http.MaxBytesError](err); large {
		return http.StatusRequestEntityTooLarge, tooLarge
	}
	envelope, _ := soap.Open(raw) // nil if it is malformed or cut off
	for _, e := range envelope.All("*") {
		if e.At("controlActProcess") != nil {
			return s.commit(r.Context(), e)
		}
	}
	s.inbox.Hear(r.Context(), []byte("unreadable WS/T 846 request")) // lists it for staff
	return http.StatusBadRequest, hip.Answer{Text: "请求不是格式正确的 XML，或其中没有 HL7 v3 消息"}
}

// admits applies hospital.from, which defaults to the host that the county calls. A browser on such a machine is not
// the hospital.
func (s *server) admits(r *http.Request) bool {
	peer, err := netip.ParseAddrPort(r.RemoteAddr)
	if err != nil || r.Header.Get("Origin") != "" {
		return false
	}
	from := peer.Addr().Unmap()
	u, err := url.Parse(s.URL)
	if listed := s.inbox.From.Answers(from); listed || len(s.inbox.From) > 0 || err != nil || u.Host == "" {
		return listed
	}
	ctx, cancel := context.WithTimeout(r.Context(), 2*time.Second)
	defer cancel()
	addresses, _ := net.DefaultResolver.LookupNetIP(ctx, "ip", u.Hostname())
	return slices.ContainsFunc(addresses, func(a netip.Addr) bool { return a.Unmap() == from })
}

// commit passes on every part of a message, and answers with the first refusal.
func (s *server) commit(ctx context.Context, message *markup.Element) (status int, a hip.Answer) {
	parts, refusal := translate(message)
	notFiled := ""
	for _, m := range parts {
		raw, err := m.Encode()
		if err != nil {
			refusal = cmp.Or(refusal, "消息内容太长或含有不能保存的字符")
			continue
		}
		acks := s.inbox.Hear(ctx, raw)
		if len(acks) == 0 {
			return http.StatusServiceUnavailable, hip.Answer{Text: "这个系统的映射配置关闭了应答，不能用于 WS/T 846"}
		}
		msa := acks[len(acks)-1].First("MSA")
		if code := hl7.AckCode(msa.Text(1)); code == hl7.Rejected || code == hl7.CommitRejected {
			return http.StatusServiceUnavailable, busy
		} else if !code.OK() {
			refusal = cmp.Or(refusal, msa.Text(3), string(code))
		} else {
			notFiled = cmp.Or(notFiled, msa.Text(3))
		}
	}
	return http.StatusOK, hip.Answer{Accepted: refusal == "", To: idOf(message), Text: cmp.Or(refusal, notFiled, "成功")}
}
