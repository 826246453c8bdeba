package platform_test

import (
	"encoding/binary"
	"errors"
	"html"
	"io"
	"net/http"
	"strings"
	"testing"
	"unicode/utf16"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/internal/soapcall"
	"xiangyi/protocol/codec/gb18030"
	"xiangyi/protocol/codec/hip"
	"xiangyi/protocol/codec/soap"
)

func TestResponsesAreClassified(t *testing.T) {
	ack := func(code, to string) string {
		return `<v3:MCCI_IN000002UV01 xmlns:v3="urn:hl7-org:v3"><v3:acknowledgement typeCode="` + code + `"><v3:targetMessage>` +
			`<v3:id extension="` + to + `"/></v3:targetMessage><v3:text value="未备案"/></v3:acknowledgement></v3:MCCI_IN000002UV01>`
	}
	wrap := func(s string) string { return `<s:Envelope xmlns:s="urn:s"><s:Body>` + s + `</s:Body></s:Envelope>` }
	declared := func(charset, s string) string { return `<?xml version="1.0" encoding="` + charset + `"?>` + s }
	fault := func(code string) string {
		return wrap(`<s:Fault><faultcode>s:` + code + `</faultcode><faultstring>未备案</faultstring></s:Fault>`)
	}
	gbk, _ := gb18030.Encode(declared("GBK", wrap(ack("AE", "M1"))))
	wide, _ := binary.Append(nil, binary.LittleEndian, utf16.Encode([]rune("\ufeff"+wrap(ack("AE", "M1")))))
	for name, c := range map[string]struct {
		status        int
		body, refusal string
		err           error
	}{
		"inner utf-16":    {200, wrap(html.EscapeString(declared("utf-16", ack("AA", "M1")))), "", nil},
		"GBK":             {200, string(gbk), "未备案", nil},
		"falsely GBK":     {200, declared("gb2312", ack("AE", "M1")), "未备案", nil},
		"UTF-16":          {200, string(wide), "未备案", nil},
		"byte order mark": {200, "\ufeff" + declared("UTF-8", ack("AA", "M1")), "", nil},
		"another message": {200, wrap(ack("AA", "M0")), "", connect.ErrUnreadable},
		"unknown code":    {200, wrap(ack("OK", "M1")), "", connect.ErrUnreadable},
		"cut off":         {200, wrap(ack("AA", "M1"))[:200], "", connect.ErrUnreadable},
		"empty":           {202, "", "", connect.ErrUnreadable},
		"not now":         {200, wrap(ack("AR", "M1")), "", connect.ErrLater},
		"client fault":    {500, fault("Client.Data"), "未备案", nil},
		"server fault":    {500, fault("Server"), "", connect.ErrLost},
		"too large":       {413, "<html/>", "HTTP 413 Request Entity Too Large", nil},
		"proxy time-out":  {504, "", "", connect.ErrLost},
		"not admitted":    {401, "", "", connect.ErrAway},
	} {
		peer := http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.WriteHeader(c.status)
			_, _ = io.WriteString(w, c.body)
		})
		_, a, err := soapcall.New(inMemory{peer}, 0, &hip.Binding{}).HIP(t.Context(), "http://127.0.0.1/", "M1", hip.Request{})
		if a.Refusal != c.refusal || !errors.Is(err, c.err) {
			t.Errorf("%s: %+v, %v", name, a, err)
		}
	}
}

func TestVendorBinding(t *testing.T) {
	b := &hip.Binding{Version: soap.V11, Namespace: "urn:vendor", Operation: "Call", ActionParameter: "input1",
		MessageParameter: "input2", Qualified: true, SOAPAction: "urn:call", Actions: map[string]string{"DocumentRegister": "S0026"}}
	var got string
	peer := http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var all strings.Builder
		_ = r.Write(&all)
		got = all.String()
	})
	_, _, _ = soapcall.New(inMemory{peer}, 0, b).HIP(t.Context(), "http://127.0.0.1/", "M1", hip.Request{Action: "DocumentRegister"})
	for _, want := range []string{`SOAPAction: "urn:call"`, "text/xml", "schemas.xmlsoap.org", `<Call xmlns="urn:vendor"><input1>S0026</input1><input2/>`} {
		if !strings.Contains(got, want) {
			t.Errorf("no %s in %s", want, got)
		}
	}
}
