package connecttest

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"xiangyi/protocol/care"
)

func subscription(criteria, endpoint, payload string) string {
	return fmt.Sprintf(`{"resourceType":"Subscription","status":"requested","reason":"test","criteria":%q,"channel":`+
		`{"type":"rest-hook","endpoint":%q,"payload":%q,"header":["Authorization: secret"]}}`, criteria, endpoint, payload)
}

// notifyUntil runs a leader's term until done.
func (f *fixture) notifyUntil(done func() bool) {
	f.t.Helper()
	var leader sync.WaitGroup
	defer leader.Wait()
	ctx, cancel := context.WithTimeout(f.t.Context(), 15*time.Second)
	defer cancel()
	leader.Go(func() { f.server.Load().Notify(ctx) })
	for ; !done(); time.Sleep(50 * time.Millisecond) {
		f.must(ctx.Err())
	}
}

func (f *fixture) testSubscriptions() {
	var up atomic.Bool
	received := make(chan string, 100)
	hook := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path, "/hook") && !up.Load() {
			http.Redirect(w, r, "/elsewhere", http.StatusTemporaryRedirect)
			return
		}
		body, _ := io.ReadAll(r.Body)
		received <- fmt.Sprint(r.Method, " ", r.URL.Path, " ", r.Header["Authorization"], string(body))
	}))
	defer hook.Close()
	endpoint := hook.URL + "/hook"
	c := f.approve(f.register("subscriber", endpoint+"\r\n"+hook.URL+"/ping", "diseases"), care.ByDuty)
	f.expect(c, 403, "POST Subscription "+subscription("Condition", endpoint+"/other", ""))
	f.expect(f.demo, 403, "POST Subscription "+subscription("Condition", endpoint, ""))
	f.expect(c, 403, "POST Subscription "+subscription("Patient", endpoint, ""))
	f.expect(c, 400, "POST Subscription "+subscription("Condition?severity=x", endpoint, ""))
	f.expect(c, 201, "POST Subscription "+subscription("Condition?code=R05,R51,E78.5", endpoint, "application/fhir+json"))
	path := f.search(c, 1, "Subscription")[0].path()
	f.expect(f.demo, 404, path)
	f.contains(f.expect(c, 200, path), "!secret")
	says := func(text string) func() bool {
		return func() bool { return strings.Contains(f.expect(c, 200, path), text) }
	}
	person := f.resident("notified")
	for _, code := range []string{"R05", "R42", "R51"} {
		f.note(person, "不适", code)
	}
	f.notifyUntil(says("HTTP 307"))
	up.Store(true)
	f.rotate()
	f.notifyUntil(func() bool { return len(received) >= 2 })
	f.contains(<-received, "PUT /hook/Condition/", "[secret]", "R05", "!Patient/")
	f.contains(<-received, "R51")

	f.register("subscriber", hook.URL+"/ping", "diseases")
	f.expect(f.signIn(c), 201, "POST Subscription "+subscription("Condition", hook.URL+"/ping", ""))
	f.note(person, "不适", "R05")
	f.notifyUntil(func() bool { return says("not registered")() && len(received) > 0 })
	if got := <-received; got != "POST /ping [secret]" || len(received) > 0 {
		f.t.Errorf("received %q and %d more", got, len(received))
	}
	off := `"id":"` + strings.TrimPrefix(path, "Subscription/") + `","status":"off"`
	update := strings.Replace(subscription("Condition", hook.URL+"/ping", ""), `"status":"requested"`, off, 1)
	f.contains(f.expect(c, 200, "PUT "+path+" "+update), off)
	f.expect(c, 204, "DELETE "+path)
	f.expect(c, 404, path)
}
