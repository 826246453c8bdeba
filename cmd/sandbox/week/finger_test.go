package week

import (
	"net"
	"strings"
	"time"

	"xiangyi/devices"
	"xiangyi/devices/fingerprint"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/identity"
)

// glass is the kiosk's fingerprint reader. What it knows outlives a power cut.
func (w *world) glass() map[protocol.Method]devices.Recogniser {
	near, far := net.Pipe()
	go func() { _ = w.finger.Serve(far) }() // until the kiosk closes its line
	return map[protocol.Method]devices.Recogniser{care.ByFinger: fingerprint.Open(near)}
}

// byFinger is somebody who has a finger enrolled, comes in by it, and has it
// deleted again.
func (w *world) byFinger(c identity.Card) {
	w.t.Helper()
	enrols := func(p *person) {
		p.do(p.open("/identity/consent/fingerprint?back=/identity/me/traits"), "identity.consent", nil)
		w.finger.Lay(c.Name)
		if p.do(p.open("/identity/me/traits"), "identity.enrol-trait", nil) == nil {
			w.t.Errorf("no finger can be enrolled: %s", p.open("/identity/me/traits").Short())
		}
		w.sleep(3 * time.Second)
	}
	w.byCard(c, enrols)
	p := w.person(c.Name, care.Resident, theKiosk)
	p.role = string(care.Visitor)
	p.open(identity.TraitPath(care.ByFinger))
	w.sleep(3 * time.Second)
	p.role = string(care.Resident)
	if page := p.open("/arrived"); strings.HasPrefix(page.URL.Path, "/identity/signin") || p.do(p.open("/identity/me/traits"), "identity.drop-trait", nil) == nil {
		w.t.Errorf("the finger opens nothing: %s", page.Short())
	}
	p.open(identity.TraitPath(care.ByFinger))
	p.open("/")
	p.leaves()
	w.finger.Lay("")
	w.sleep(3 * time.Second)
	if known := w.finger.Knows(); len(known) != 0 {
		w.t.Errorf("the reader still knows %v", known)
	}
}
