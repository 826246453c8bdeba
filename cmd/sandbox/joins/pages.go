package joins

import (
	"net/http"

	"xiangyi/cmd/sandbox/scripted"
)

// Who uses a page: the first patient at the kiosk, or staff by login.
const (
	kiosk      = scripted.Kiosk
	doctor     = "doctor1"
	operator   = "operator"
	supervisor = "supervisor"
)

// What the console says.
const (
	refusesConnections = "对方拒绝连接"
	timedOut           = "对方应答超时"
	backlog            = "条，系统会自动重试"
	invalidResponse    = "没有得到有效的应答"
)

type fields = scripted.Fields

// checks reloads a page, whatever its status, until it passes a check.
func (r *run) checks(who, path string, check func(scripted.Page)) (p scripted.Page) {
	r.Eventually(func() {
		if p = r.As(who).Open(path); p.URL.Path == "/identity/signin" {
			r.ForgetSessions() // this one has timed out
		}
		check(p)
	})
	return p
}

func (r *run) sees(who, path string, words ...string) {
	r.checks(who, path, func(p scripted.Page) { p.Expect(words...) })
}

// shows is the action of waiting for words on a system's page of the console.
func (r *run) shows(system string, words ...string) func() {
	return func() { r.sees(operator, "/delivery/system/"+system, words...) }
}

// submit waits until a page offers an action, and submits its form. It retries through an election, in which the
// form's key prevents a repeat.
func (r *run) submit(who, path, action string, values fields) (p scripted.Page) {
	f := r.checks(who, path, func(p scripted.Page) { p.Form(action) }).Form(action)
	u := r.As(who)
	r.Eventually(func() {
		if p = u.Submit(f, values); p.Status >= http.StatusInternalServerError {
			scripted.Check(p.OK())
		}
	})
	return p.Accepted()
}

// parked is the action of waiting until the operator sees why a message is parked.
func (r *run) parked(reason string) func() { return func() { r.sees(operator, "/delivery", reason) } }

// retry has the operator send the parked message again.
func (r *run) retry() { r.submit(operator, "/delivery", "delivery.retry", nil) }
