package mobile_test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/mobile"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
)

func TestTheContactPageNamesTheDoctorAndTheNumber(t *testing.T) {
	c := newCounty(t, mobile.Options{})
	c.County().Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "青石村卫生站", Site: "v01", Phone: "0000-5550301"})
	c.County().Seed(care.StaffKind.Ref("n9"), "", &care.StaffMember{Name: "区村医", Roles: []care.Role{care.Doctor}, Organisation: "v01"})
	c.phone().signIn(c.mother).get("/identity/calling").says("区村医").says("0000-5550301").says("tel:00005550301")
}

func TestPhoneServesOnlyResidentsPages(t *testing.T) {
	c := newCounty(t, mobile.Options{})
	p := c.phone().signIn(c.mother)
	const more = "/?group=more"
	p.get("/").says(`href="` + more + `"`)
	for path, menu := range map[string]string{
		"/appointment": "/", "/report": "/", "/exam/mine": more, "/prescription": more, "/taking": more, "/appointment/notices": more,
	} {
		p.get(menu).says(`href="` + path + `"`)
		if html := p.get(path).at(path).html; strings.Contains(html, `href="/exam"`) || strings.Contains(html, "idle-timer") {
			t.Errorf("%s has a part of the kiosk", path)
		}
	}
	p.get("/exam/measure/pressure").says("station-only")
	p.post("/do/report.print").says("station-only")
	p.post(screen.CallPath).at("/identity/calling").says("tel:120")
	for _, path := range []string{"/identity/find", "/identity/staff", "/status", "/h/short"} {
		if status := p.get(path).StatusCode; status != http.StatusNotFound {
			t.Errorf("%s: status %d", path, status)
		}
	}
}

func TestRateLimits(t *testing.T) {
	c := newCounty(t, mobile.Options{Rate: 5})
	resident, p := c.phone().signIn(c.son), c.phone()
	for _, limit := range []struct {
		burst   int
		request func() page
	}{
		{20, func() page { return p.post(identity.CodePath, "phone", "1") }},
		{30, func() page { return p.post(identity.EnterPath, "secret", "1") }},
		{50, func() page { return p.get("/") }},
	} {
		c.Advance(5 * time.Minute)
		for i := range limit.burst + 1 {
			p.header.Set("X-Forwarded-For", fmt.Sprintf("198.51.100.%d", i)) // not believed from a phone
			got := limit.request()
			if refused := got.StatusCode == 429 && got.Header.Get("Retry-After") != ""; refused != (i == limit.burst) {
				t.Fatalf("request %d of a burst of %d: status %d", i+1, limit.burst, got.StatusCode)
			}
		}
	}
	resident.get("/").at("/") // at the same address
	p.address = "127.0.0.1:1000"
	p.get("/").at("/")
	p.header.Set("X-Forwarded-For", "198.51.100.7, 192.0.2.1")
	p.get("/").says("Too many requests")
	c.Advance(time.Second)
	p.get("/").at("/")
}

func TestEveryTextHasEnglish(t *testing.T) {
	words := newCounty(t, mobile.Options{}).server.Words
	files, _ := filepath.Glob("*.go")
	for _, file := range append(files, "screens/mobile.html") {
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range regexp.MustCompile(`"([^"\n/]*\p{Han}[^"\n/]*)"`).FindAllStringSubmatch(string(source), -1) {
			if !strings.HasSuffix(file, "_test.go") && words.Text(screen.English, m[1]) == m[1] {
				t.Errorf("%s: no English for %q", file, m[1])
			}
		}
	}
}
