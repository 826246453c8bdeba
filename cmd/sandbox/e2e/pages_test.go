package e2e

import (
	"maps"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/medicine"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/round"
	"xiangyi/protocol/host/web/webtest"
)

// services assembles the roster once: that takes milliseconds, and the walk consults it for every link and form.
var services = sync.OnceValue(serviceregistry.Services)

// unseen lists pages that no walk comes to, with the reason.
var unseen = map[care.Channel]map[string]string{
	care.Kiosk: {
		"/appointment/walk-in/{session}": onTheDay,
	},
	care.Desk: {
		"/appointment/walk-in/{session}": onTheDay,
		"/away/answer/{ask}":             alone,
		"/media/picture/{media}":         "the bytes of a photo, seen on its own page",
		"/prescription/queue":            "this station has no pharmacist; the portal has the same page",
		"/prescription/refills":          "likewise",
		"/report/held/{held}":            "what waits there came in at this station, where nothing makes reports yet",
	},
	care.Portal: {
		"/appointment/walk-in/{session}": onTheDay,
		"/away/answer/{ask}":             alone,
		"/away/neighbours/{county}":      alone,
		"/media/picture/{media}":         "the bytes of a photo, seen on its own page",
		"/prescription/back/{handout}":   "a hospital's counter would have to hand something out; the desk has the same page",
		"/quarantine/{id}":               "a station would have to send what the county cannot take; the ledger's and the service's own tests do",
		"/conflict/{id}":                 "two stations would have to write one record differently while apart; the service's own tests do",
	},
}

const alone = "this county knows no other; cmd/sandbox/meeting has two"

const onTheDay = "there are walk-in numbers on the day of a clinic alone, and a county is opened at any hour; the service's own tests show the page"

// codePages are where somebody is led who wants a code by SMS: by a button, since it needs a line.
var codePages = []string{"/identity/signin/sms", "/identity/signin/code"}

// everyPage walks through every screen as everybody who works or stands there, the three of them at once.
func everyPage(t *testing.T, w *world) {
	// Something to mend, by the time that staff look: nothing is printed any more.
	w.tell(t, w.a.Paper.Admin, "/condition", map[string]any{"printer": "slip", "paper": "out"})
	w.lift(t)
	for name, through := range map[string]func(*testing.T, *world){"the kiosk": kioskPages, "the desk": deskPages, "the portal": portalPages} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			through(t, w)
		})
	}
}

func kioskPages(t *testing.T, w *world) {
	kiosk := newWalk(w, w.kiosk, care.Kiosk)
	t.Run("for a visitor", func(t *testing.T) {
		w.kiosk.open(t, "/")
		kiosk.through(t, webtest.Standard, "visitor", codePages...)
	})
	t.Run("for a resident", func(t *testing.T) {
		w.signIn(t, granny)
		w.kiosk.say(t, "标准版") // the simple mode starts by itself at her age
		kiosk.again()
		kiosk.through(t, webtest.Standard, "resident", w.landed[care.Kiosk]...)
	})
	t.Run("in simple mode", func(t *testing.T) {
		w.signIn(t, granny)
		if !see[bool](t, w.kiosk, "document.documentElement.classList.contains('elder')") {
			t.Error("the simple mode does not start by itself at her age; somebody before her left it")
			w.kiosk.say(t, "长辈版")
		}
		skipUnlessSelected(t, "elder")
		kiosk.again()
		kiosk.through(t, webtest.Elder, "simple", append(codePages, w.landed[care.Kiosk]...)...)
	})
	t.Run("in English", func(t *testing.T) { kiosk.english(t) })
	kiosk.complete(t)
}

func deskPages(t *testing.T, w *world) {
	desk := newWalk(w, w.desk, care.Desk)
	t.Run("for nobody", func(t *testing.T) {
		w.staffOut(t, w.desk)
		desk.through(t, officeLimits, "nobody")
	})
	t.Run("for the doctor", func(t *testing.T) {
		w.staffIn(t, w.desk, "doctor1")
		desk.through(t, officeLimits, "doctor1", append(w.landed[care.Desk], "/identity/find?q="+w.lastFour(granny))...)
	})
	t.Run("in English", func(t *testing.T) { desk.english(t) })
	desk.complete(t)
}

func portalPages(t *testing.T, w *world) {
	portal := newWalk(w, w.portal, care.Portal)
	t.Run("for nobody", func(t *testing.T) {
		w.staffOut(t, w.portal)
		portal.through(t, officeLimits, "nobody")
	})
	for _, login := range []string{"scheduler", "county1", "operator", "security", "auditor", "supervisor", "doctor1", "pharmacist1", "finance"} {
		t.Run("for "+login, func(t *testing.T) {
			w.staffIn(t, w.portal, login)
			portal.through(t, officeLimits, login, append(w.landed[care.Portal], "/identity/find?q="+w.lastFour(granny))...)
			t.Run("in English", func(t *testing.T) { portal.english(t) })
		})
	}
	portal.complete(t)
}

// officeLimits: desk and portal are worked at with mouse and keyboard.
var officeLimits = webtest.Limits{TargetPx: 44, FontMM: 14 * 25.4 / 96}

func (w *world) lastFour(who int) string {
	n := w.cards[who].Number
	return n[len(n)-4:]
}

// walk goes through the pages of a channel, each pattern of addresses once.
type walk struct {
	w       *world
	tab     *tab
	channel care.Channel
	mux     *http.ServeMux
	pages   []string
	judged  map[string]bool   // in this mode
	refused map[string]bool   // a link led there, and the page said no
	opened  map[string]string // by anybody in any mode: the address by which a pattern was reached
	spoken  map[string]bool   // patterns that were read in English
	call    string            // where the call button stands
}

func newWalk(w *world, b *tab, c care.Channel) *walk {
	k := &walk{w: w, tab: b, channel: c, mux: http.NewServeMux(), judged: map[string]bool{}, refused: map[string]bool{}, opened: map[string]string{}, spoken: map[string]bool{}}
	k.add("/{$}")
	for _, s := range services() {
		for _, p := range s.Pages {
			if p.Channels.Has(c) && p.Template != "" && p.Path != "/" { // else it gives a file, or is there
				k.add(p.Path)
			}
		}
	}
	return k
}

func (k *walk) add(path string) {
	k.mux.Handle("GET "+path, http.NotFoundHandler())
	k.pages = append(k.pages, path)
}

// again starts another mode: every pattern is looked at once more.
func (k *walk) again() { k.judged, k.call = map[string]bool{}, "" }

// deviceSetup is the station's own page, although its address looks like a device's.
const deviceSetup = "/equipment/setup"

// pattern is the roster's name for an address, or "" when no page has it.
func (k *walk) pattern(address string) string {
	u, err := url.Parse(address)
	if err != nil {
		return ""
	}
	if u.Path == deviceSetup {
		return ""
	}
	_, p := k.mux.Handler(&http.Request{Method: http.MethodGet, URL: u, Host: "x"})
	return strings.TrimPrefix(p, "GET ")
}

// through walks breadth first from the home page and from where forms lead. Lists are followed to their ends, so that
// what stands on their last page is found.
func (k *walk) through(t *testing.T, limits webtest.Limits, who string, also ...string) {
	t.Helper()
	queue, known := append([]string{"/"}, also...), map[string]bool{}
	followed := map[string]int{} // addresses of one pattern of which only the links were taken
	for len(queue) > 0 {
		address := queue[0]
		queue = queue[1:]
		p := k.pattern(address)
		if known[address] || p == "" {
			continue
		}
		known[address] = true
		var found []link
		if !k.judged[p] {
			if k.refused[p] && k.refuses(t, address) {
				continue
			}
			found = k.visit(t, address, p, limits, who)
		} else if followed[p]++; followed[p] <= mostFollowed {
			found = k.links(t, address)
		}
		for _, l := range found {
			queue = append(queue, l.To)
			hostsOwn := l.To == "/help" || l.To == deviceSetup || strings.HasPrefix(l.To, round.Path+"?") ||
				k.channel == care.Phone && l.To == "/identity/signin" // tested in their packages
			if k.pattern(l.To) == "" && !download(l.To) && !hostsOwn {
				t.Errorf("%s: %q leads to %s, where no page is", address, l.Words, l.To)
			}
		}
	}
}

// mostFollowed bounds how many addresses of one pattern are searched for links to patterns not yet seen.
const mostFollowed = 20

// download tells whether an address gives a file instead of a page, or leads to another system.
func download(address string) bool {
	for _, s := range services() {
		if slices.ContainsFunc(s.Pages, func(p care.Page) bool { return p.Template == "" && p.Matches(address) }) {
			return true
		}
	}
	return slices.ContainsFunc([]string{"/identity/outside", "/report/file/", "/payment/file/", "/signature/file/", "/identity/portrait/", "/safety/export", "/privacy/file/", "/privacy/pdf/"}, func(p string) bool { return strings.HasPrefix(address, p) }) || strings.HasSuffix(address, "/model") || strings.HasSuffix(address, "/file")
}

// visit opens a page and judges it. A page that sends this person elsewhere is not theirs.
func (k *walk) visit(t *testing.T, address, pattern string, limits webtest.Limits, who string) []link {
	t.Helper()
	k.tab.openPaced(t, address)
	if now := k.tab.path(t); k.pattern(now) != pattern {
		t.Logf("%s leads to %s", address, now)
		return []link{{now, "a redirect"}}
	}
	if s := k.tab.status(t); s != http.StatusOK {
		// Whether the resident has booked a department's earliest clinic depends on the hour of the run.
		if pattern == "/appointment/earliest" && strings.Contains(k.tab.short(t), "您已经约过了") {
			return nil
		}
		if s != http.StatusForbidden && !k.refused[pattern] {
			t.Errorf("%s answers %d: %s", address, s, k.tab.short(t))
		}
		k.refused[pattern] = true // once is enough to know
		return nil
	}
	k.judged[pattern], k.opened[pattern] = true, address
	k.judge(t, address, limits)
	k.tab.picture(t, strings.Join([]string{string(k.channel), who, strings.Trim(pattern, "/{}$")}, "-"))
	if (k.channel == care.Desk || k.channel == care.Portal) && slices.Contains(dailyPages, pattern) {
		k.tab.checkScaledLayout(t, address)
	}
	return see[[]link](t, k.tab, "("+linksOf+")(document)")
}

// refuses reports whether an address answers with an error. A fetch costs a tenth of what opening the error page does.
func (k *walk) refuses(t *testing.T, address string) bool {
	t.Helper()
	return webtest.Eval[bool](t, k.tab.ctx, fetchPaced(address)+".then((r) => !r.ok && !r.redirected)")
}

// link is a way on from a page.
type link struct{ To, Words string }

const linksOf = `(doc) => [...doc.querySelectorAll('nav a[href], main a[href], header a[href]')].filter((a) => !a.closest('noscript') && !a.hasAttribute('download')).map((a) => {
	const u = new URL(a.getAttribute('href'), location.href);
	return u.origin === location.origin ? {To: u.pathname + u.search, Words: a.textContent.trim().replace(/\s+/g, ' ').slice(0, 40)} : null;
}).filter((l) => l)`

// links takes the links of a page without opening it.
func (k *walk) links(t *testing.T, address string) []link {
	t.Helper()
	return webtest.Eval[[]link](t, k.tab.ctx, `(async () => {
	const doc = new DOMParser().parseFromString(await (await `+fetchPaced(address)+`).text(), 'text/html');
	return (`+strings.ReplaceAll(linksOf, "location.href", "location.origin + "+quote(address))+`)(doc); })()`)
}

// sight is what a script reads of a page beside axe's findings.
type sight struct {
	Title, Lang, Call string
	Heads             []string
	Broken            []string // signs of a template that went wrong
	Actions           []string // where forms are posted to
	Why               bool     // it says why something sensitive is needed
	Whole             []string // numbers of identity cards, telephones and bank cards that are not masked
	Nameless          int      // ids that occur twice
	Squeezed          []string // what is wider than its box, or broken into a column of letters
}

const readPage = `(() => {
	const ids = [...document.querySelectorAll('[id]')].map((e) => e.id), text = document.body.innerText;
	const help = document.querySelector('.help'), r = help ? help.getBoundingClientRect() : null;
	return {Title: document.title, Lang: document.documentElement.lang, Call: r ? [r.right, r.bottom].map(Math.round).join(' ') : '',
		Heads: [...document.querySelectorAll('h1')].map((h) => h.textContent.trim()),
		Broken: (text.match(/ZgotmplZ|<no value>|<nil>|%!.{0,9}|\{about\}|0001-01-01|undefined|NaN/g) || []),
		Actions: [...document.querySelectorAll('form[method=post]')].map((f) => f.getAttribute('action')), Why: !!document.querySelector('main .why'),
		Whole: (document.querySelector('main').innerText.match(/(?<![0-9A-Za-z])([1-9][0-9]{16}[0-9X]|1[3-9][0-9]{9}|62[0-9]{14,17})(?![0-9A-Za-z])/g) || []).filter((n) => ![...document.querySelectorAll("td[data-label='版本号']")].some((td) => td.innerText.trim() === n)),
		Nameless: ids.length - new Set(ids).size, Squeezed: [...document.querySelectorAll('main *')].filter((e) => {
			const s = getComputedStyle(e), r = e.getBoundingClientRect(), em = parseFloat(s.fontSize);
			if (s.display === 'inline' || s.opacity === '0' || r.width < 2 || e.closest('.spoken,svg,select,thead')) return false;
			const own = [...e.childNodes].filter((n) => n.nodeType === 3).map((n) => n.data.trim()).join('');
			return e.scrollWidth > e.clientWidth + 2 || own.length > 3 && r.width < 3 * em && r.height > 4 * em;
		}).map((e) => e.outerHTML.slice(0, 80).replace(/\s+/g, ' '))}; })()`

func (k *walk) judge(t *testing.T, address string, limits webtest.Limits) {
	t.Helper()
	if selected("accessibility") {
		for _, v := range webtest.Axe(t, k.tab.ctx) {
			t.Errorf("%s: axe %s: %s: %s", address, v.ID, v.Help, strings.Join(v.Places, " | "))
		}
	}
	for _, b := range webtest.Blocked(t, k.tab.ctx) {
		t.Errorf("%s: blocked: %s", address, b)
	}
	see[bool](t, k.tab, unfold)
	for _, broken := range webtest.Measure(t, k.tab.ctx, k.tab.mm).Against(limits) {
		t.Errorf("%s: %s", address, broken)
	}
	k.tab.checkLayout(t, address)
	p := see[sight](t, k.tab, readPage)
	if p.Title == "" || len(p.Heads) != 1 || p.Heads[0] == "" || p.Lang != "zh-CN" {
		t.Errorf("%s: title %q, headings %q, language %q", address, p.Title, p.Heads, p.Lang)
	}
	if len(p.Broken) > 0 || p.Nameless > 0 {
		t.Errorf("%s: shows %q; %d ids occur twice", address, p.Broken, p.Nameless)
	}
	for _, s := range p.Squeezed {
		t.Errorf("%s: squeezed: %s", address, s)
	}
	for _, a := range p.Actions {
		if !postable(a) {
			t.Errorf("%s: a form is posted to %s, which nobody answers", address, a)
		}
		if k.channel == care.Kiosk && asksSensitive(a) && !p.Why {
			t.Errorf("%s: asks for something sensitive, and does not say why (ui/why)", address)
		}
	}
	if len(p.Whole) > 0 {
		t.Errorf("%s: shows whole numbers: %q", address, p.Whole)
	}
	k.callStays(t, address, p.Call)
}

// callStays checks that 呼叫村医 fills the same corner of every kiosk page. Its width is that of the bar's equal cells.
func (k *walk) callStays(t *testing.T, address, place string) {
	t.Helper()
	switch {
	case k.channel != care.Kiosk:
	case place == "":
		t.Errorf("%s: nobody can be called", address)
	case k.call == "":
		k.call = place
	case k.call != place:
		t.Errorf("%s: the call button stands at %s, elsewhere at %s", address, place, k.call)
	}
}

// postable tells whether a form's address is one that hosts answer.
func postable(action string) bool {
	name, deed := strings.CutPrefix(action, "/do/")
	if !deed {
		return slices.Contains([]string{"/look", "/leave", screen.SeekPath, screen.SearchPath, screen.MenuPath, screen.DiscardDraftPath, "/call", "/identity/enter", "/identity/verify", "/identity/act-for", "/identity/code", "/stations/code", medicine.RulesUploadPath, visit.ListPath, "/payment/codes"}, action) || strings.HasPrefix(action, "/roll/")
	}
	return slices.ContainsFunc(services(), func(s care.Service) bool {
		return slices.ContainsFunc(s.Actions, func(a care.Action) bool { return string(a.Name) == name })
	})
}

// asksSensitive reports whether a form takes what can hurt people when it gets about.
func asksSensitive(action string) bool {
	return slices.ContainsFunc(services(), func(s care.Service) bool {
		return slices.ContainsFunc(s.Actions, func(a care.Action) bool { return "/do/"+string(a.Name) == action && a.Asks != "" })
	})
}

// complete fails for pages that nobody came to and that have no reason not to be seen.
func (k *walk) complete(t *testing.T) {
	covered := caretest.CoveredElsewhere(t, os.DirFS("../../.."))
	for _, p := range k.pages {
		reason := unseen[k.channel][p]
		switch {
		case covered[p]:
		case k.opened[p] == "" && reason == "":
			t.Errorf("nobody came to %s", p)
		case k.opened[p] == "":
			t.Logf("not seen: %s: %s", p, reason)
		case reason != "":
			t.Errorf("%s was seen after all: take it off the list", p)
		}
	}
	t.Logf("%d pages seen", len(slices.Collect(maps.Keys(k.opened))))
}
