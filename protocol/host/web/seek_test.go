package web_test

import (
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"
)

// Browsers keep addresses, and proxies log them.
func TestWhomSomebodyLooksForStandsInNoAddress(t *testing.T) {
	d := open(t)
	d.post("/enter", nil)
	found := regexp.MustCompile(`id="found">([^<]*)<`)
	_, _, head := d.post("/seek", url.Values{"q": {"王样例"}, "key": {"k"}, "_from": {"/notebook/find?page=7"}})
	to := head.Get("Location")
	if !strings.HasPrefix(to, "/notebook/find?sealed=") || strings.Contains(to, "%E7%8E%8B") {
		t.Fatalf("it leads to %s", to)
	}
	status, page, _ := d.get(to)
	if m := found.FindStringSubmatch(page); status != http.StatusOK || m == nil || m[1] != "王样例0" {
		t.Fatalf("%d: looked for is %q", status, m)
	}
	link := regexp.MustCompile(`id="next" href="([^"]*)"`).FindStringSubmatch(page)
	if link == nil || strings.Contains(link[1], "q=") || strings.Contains(link[1], "王") {
		t.Fatalf("the next page is at %q", link)
	}
	if _, page, _ := d.get(link[1]); found.FindStringSubmatch(page)[1] != "王样例02" {
		t.Errorf("the next page looks for %q", found.FindStringSubmatch(page)[1])
	}
	if status, page, _ := d.get("/notebook/find?sealed=AAAA"); status != http.StatusOK || found.FindStringSubmatch(page)[1] != "0" {
		t.Errorf("an address that was tampered with is answered %d", status)
	}
}

// Nothing is in anybody's way: it needs another person's word.
func TestWhoLooksAtVeryManyIsForbiddenNotInConflict(t *testing.T) {
	d := open(t)
	d.post("/enter", nil)
	if status, page, _ := d.get("/notebook/find?q=everybody"); status != http.StatusForbidden || !strings.Contains(page, "要先经另一个人批准") {
		t.Errorf("answered %d", status)
	}
}

func TestSealedQueryEndsWithTheTurnAtAKiosk(t *testing.T) {
	d := open(t)
	_, _, head := d.post("/seek", url.Values{"q": {"梅毒"}, "_from": {"/notebook/find"}})
	for _, want := range []bool{true, false} {
		d.post("/enter", nil)
		if _, page, _ := d.get(head.Get("Location")); strings.Contains(page, "梅毒") != want {
			t.Errorf("query shown: %v, want %v", !want, want)
		}
		d.post("/leave", nil)
		d.get("/")
	}
}

func TestOverlongSearchIsRefusedWithTheCause(t *testing.T) {
	d := open(t)
	d.post("/enter", nil)
	for name, form := range map[string]url.Values{
		"too many characters":     {"q": {strings.Repeat("a", 2001)}},
		"too long for an address": {"form": {strings.Repeat("a", 30<<10)}},
		"too long for a form":     {"q": {strings.Repeat("王", 30000)}},
	} {
		form.Set("_from", "/notebook/find")
		status, page, _ := d.post("/seek", form)
		if status < http.StatusBadRequest || !strings.Contains(page, "填写的内容太长") || !strings.Contains(page, `href="/notebook/find"`) {
			t.Errorf("%s: answered %d", name, status)
		}
	}
}
