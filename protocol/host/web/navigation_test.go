package web

import (
	"net/http"
	"testing"

	"xiangyi/protocol/care"
)

func TestForbiddenLinksAreDropped(t *testing.T) {
	h := &Host{Config: Config{Channel: care.Portal}, mux: http.NewServeMux()}
	h.pages = map[string]servedPage{"/note/{id}": {view: care.View{Roles: care.Clinicians}}}
	h.mux.Handle("GET /note/{id}", http.NotFoundHandler())
	const page = `<a class="button quiet" href="/note/1">Open</a><p><a href="/note/2?x=1#y">Li</a> <a href="/other">On</a>`
	for role, want := range map[care.Role]string{care.Doctor: page, care.Pharmacist: `<p>Li <a href="/other">On</a>`} {
		if got := h.dropForbiddenLinks([]byte(page), Session{Actor: care.Actor{ID: "x", Role: role}}); string(got) != want {
			t.Errorf("%s sees %s, want %s", role, got, want)
		}
	}
}
