// Package region simulates a regional health information platform that speaks WS/T 790 and WS/T 846, with faults on
// demand. It shares no code with the connector.
package region

import (
	"cmp"
	"fmt"
	"html"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"
)

// Fault is a way to misbehave.
type Fault string

// The faults.
const (
	None       Fault = ""
	Down       Fault = "down"       // HTTP 503; nothing is filed
	Slow       Fault = "slow"       // files, and answers after Delay
	Wrong      Fault = "wrong"      // answers with a web page; nothing is filed
	Repetitive Fault = "repetitive" // files, but first repeats an acknowledgement of another message
	Lossy      Fault = "lossy"      // files, but first hangs up without an answer
	Refusing   Fault = "refusing"   // SOAP Sender fault with RefusalReason
)

// RefusalReason is what a Refusing platform says.
const RefusalReason = "数据校验不通过"

// Platform is an http.Handler. Its zero value is ready.
type Platform struct {
	Delay time.Duration // of a Slow answer; zero is 2 s

	mu      sync.Mutex
	fault   Fault
	patient string
	filed   []Message
}

// Set makes it misbehave from now on: for one patient ID, or for everything if that is empty.
func (p *Platform) Set(f Fault, patient string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.fault, p.patient = f, patient
}

// Filed lists what it accepted, in order. A repeat with the same identifier only counts in Copies.
func (p *Platform) Filed() []Message {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.filed)
}

func (p *Platform) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	raw, readErr := io.ReadAll(http.MaxBytesReader(w, r.Body, 8<<20))
	m, err := parse(raw)
	if err = cmp.Or(readErr, err); err != nil {
		refuse(w, err.Error())
		return
	}
	fault, refusal := p.file(m)
	switch fault {
	case Down:
		http.Error(w, "maintenance", http.StatusServiceUnavailable)
	case Wrong:
		fmt.Fprint(w, "<html><br>请登录")
	case Refusing:
		refuse(w, cmp.Or(refusal, RefusalReason))
	case Lossy:
		panic(http.ErrAbortHandler)
	case Repetitive:
		respond(w, http.StatusOK, m.acknowledgement("an-earlier-message"))
	case Slow:
		select {
		case <-time.After(cmp.Or(p.Delay, 2*time.Second)):
		case <-r.Context().Done():
		}
		fallthrough
	default:
		respond(w, http.StatusOK, m.acknowledgement(m.ID))
	}
}

// file stores a message if the fault and the registry's rules allow, and says how to answer.
func (p *Platform) file(m Message) (f Fault, refusal string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.patient == "" || p.patient == m.Patient {
		f = p.fault
	}
	if f == Down || f == Wrong || f == Refusing {
		return f, ""
	}
	known, parent := false, m.Replaces == ""
	for i := range p.filed {
		old := &p.filed[i]
		if old.ID == m.ID {
			if old.Copies++; f != Slow {
				f = None
			}
			return f, ""
		}
		known, parent = known || old.key == m.key, parent || old.ID == m.Replaces
	}
	switch {
	case !parent:
		return Refusing, "被替换的文档不存在"
	case known && strings.HasSuffix(m.Service, "InfoRegister"):
		return Refusing, "记录已存在"
	case !known && strings.HasSuffix(m.Service, "InfoUpdate"):
		return Refusing, "尚未注册"
	}
	p.filed = append(p.filed, m)
	return f, ""
}

func refuse(w http.ResponseWriter, reason string) {
	respond(w, http.StatusBadRequest, `<s:Fault><s:Code><s:Value>s:Sender</s:Value></s:Code><s:Reason><s:Text xml:lang="zh">`+
		html.EscapeString(reason)+`</s:Text></s:Reason></s:Fault>`)
}

func respond(w http.ResponseWriter, status int, body string) {
	w.Header().Set("Content-Type", "application/soap+xml; charset=utf-8")
	w.WriteHeader(status)
	fmt.Fprintf(w, `<s:Envelope xmlns:s="http://www.w3.org/2003/05/soap-envelope"><s:Body>%s</s:Body></s:Envelope>`, body)
}
