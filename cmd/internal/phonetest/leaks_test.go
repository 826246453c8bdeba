package phonetest

import (
	"html"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/serviceregistry"
	phones "xiangyi/protocol/host/phone"
)

// crawler reads the phone channel without a browser.
type crawler struct {
	*county
	client http.Client
}

func (c *crawler) read(resp *http.Response, err error) string {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode >= http.StatusTooManyRequests {
		c.t.Fatalf("%s: status %d, %v", resp.Request.URL, resp.StatusCode, err)
	}
	return string(body)
}

func (c *crawler) get(path string) string { return c.read(c.client.Get(c.origin + path)) }

func (c *crawler) post(path string, form url.Values) string {
	return c.read(c.client.PostForm(c.origin+path, form))
}

func (c *county) crawlAs(who resident) *crawler {
	out := &crawler{county: c}
	out.client.Jar, _ = cookiejar.New(nil) // fails only on options
	out.post(identity.CodePath, url.Values{"phone": {who.phone}})
	out.post(identity.EnterPath, url.Values{"secret": {c.code(who)}, "proof": {who.card.Number[14:]}})
	return out
}

var localLink = regexp.MustCompile(`<a [^>]*href="(/[^"#]*)`)

const (
	maxVariants    = 3 // queries tried on one path
	publicArticles = "/advice/topic/"
)

// crawl gives every page of the roster that takes no ID, and all that they link to, by address.
func (c *crawler) crawl() map[string]string {
	queue, pages, variants := []string{"/", "/report/r1"}, map[string]string{}, map[string]int{}
	for _, s := range phones.Select(serviceregistry.Services()).Roster {
		for _, p := range s.Pages {
			if !strings.Contains(p.Path, "{") {
				queue = append(queue, p.Path)
			}
		}
	}
	for ; len(queue) > 0; queue = queue[1:] {
		address := queue[0]
		path, _, _ := strings.Cut(address, "?")
		if pages[address] != "" || variants[path] == maxVariants || strings.HasPrefix(path, publicArticles) {
			continue
		}
		variants[path]++
		pages[address] = c.get(address)
		for _, link := range localLink.FindAllStringSubmatch(pages[address], -1) {
			queue = append(queue, html.UnescapeString(link[1]))
		}
	}
	return pages
}

func (c *crawler) lacks(path, page string, texts ...string) {
	c.t.Helper()
	for _, text := range texts {
		if i := strings.Index(page, text); i >= 0 {
			c.t.Errorf("%s has %q: %s", path, text, page[max(0, i-100):min(len(page), i+100)])
		}
	}
}

// Nothing that the son can reach names his mother's protected records or shows that they exist, and nothing is left of
// her once she has withdrawn.
func TestSonNeverMeetsProtectedRecords(t *testing.T) {
	if testing.Short() {
		t.Skip("reads every page twice")
	}
	county := newCounty(t)
	county.entrust()
	hers := county.crawlAs(county.mother)
	if !strings.Contains(hers.get("/report"), "/r2") || !strings.Contains(hers.get("/taking"), secretMedicine) {
		t.Fatal("she does not see her own protected report and medicine")
	}
	c := county.crawlAs(county.son)
	c.lacks("his home page", c.get("/"), secretMedicine, secretDisease)
	c.post(identity.ActForPath, url.Values{"ward": {string(c.mother.ID)}})
	pages := c.crawl()
	if !strings.Contains(pages["/"], "回到我自己") {
		t.Error("her home page on his phone has no way back to himself")
	}
	t.Logf("%d pages", len(pages))
	for path, page := range pages {
		c.lacks(path, page, secretMedicine, secretDisease, "/r2", `"r2"`, "/t3", `"t3"`, care.Withheld)
	}
	for path, want := range map[string]string{"/report/r1": "血红蛋白", "/consult/renew/d1": "氨氯地平片"} {
		if _, main, _ := strings.Cut(pages[path], "<main"); !strings.Contains(main, want) {
			t.Errorf("%s lacks %s: %s", path, want, main)
		}
	}
	for _, path := range []string{"/report/r2", "/taking/one/t3", "/consult/interpret/d1?report=r2"} {
		c.lacks(path, c.get(path), secretMedicine, secretDisease)
	}
	attach := url.Values{"person": {string(c.mother.ID)}, "doctor": {"d1"}, "agreed": {"true"}, "reports": {"r2"}}
	if !strings.Contains(c.post("/do/consult.interpret", attach), "只有本人能看") {
		t.Error("he is not refused an interpretation of the protected report")
	}

	c.do(c.station, c.mother.Actor, "identity.end-relation", form{"guardian": c.son.ID, "ward": c.mother.ID})
	for path := range pages {
		c.lacks(path, c.get(path), "王样例", "血常规", "氨氯地平片", "有新报告可以看")
	}
	for _, path := range []string{"/", "/identity/wards"} {
		if !strings.Contains(c.get(path), "回到我自己") {
			t.Errorf("%s has no way back to himself", path)
		}
	}
	c.lacks("the home page", c.get("/"), "读不出来", `href="/consult/renewal"`)
	c.lacks("his home page", c.post(identity.ActForPath, nil), "王样例", "王*")
}
