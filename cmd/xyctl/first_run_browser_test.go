package main

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol/host/web/webtest"
)

const ownPassword = "Chosen-by-me-1"

// newcomer is the one browser of a new county's staff. It counts what they have to enter.
type newcomer struct {
	*installation
	tab           webtest.Tab
	login, origin string
	passwords     map[string]string

	forms, accounts int // sign-ins and first password changes are not among the forms
}

func (n *newcomer) open(path string) { webtest.Open(n, n.tab, n.origin+path) }

func (n *newcomer) text() string {
	return webtest.Eval[string](n, n.tab, `document.querySelector('main').innerText`)
}

func (n *newcomer) holds(script string) bool { return webtest.Eval[bool](n, n.tab, "!!("+script+")") }

func element(selector string) string {
	return fmt.Sprintf("document.querySelector(%q)", "main "+selector)
}

func saying(words string) string { return fmt.Sprintf("%s.innerText.includes(%q)", element(""), words) }

func (n *newcomer) need(script string) {
	n.Helper()
	if !n.holds(script) {
		n.Fatalf("%s does not find %s in: %s", n.login, script, n.text())
	}
}

// await reloads the page while the other site catches up.
func (n *newcomer) await(script string) {
	n.Helper()
	for deadline := time.Now().Add(time.Minute); !n.holds(script) && time.Now().Before(deadline); {
		time.Sleep(500 * time.Millisecond)
		webtest.Follow(n, n.tab, "location.reload()")
	}
	n.need(script)
}

func (n *newcomer) follow(selector string) {
	n.Helper()
	n.await(element(selector))
	webtest.Follow(n, n.tab, element(selector)+".click()")
}

// fillScript sets a form's fields, and gives the names of those that it lacks.
const fillScript = `((form, pairs) => pairs.filter((pair) => {
	const [name, value] = pair.split('='), all = [...form.elements].filter((e) => e.name === name && e.type !== 'hidden');
	const e = all.find((e) => !/checkbox|radio/.test(e.type) || e.value.split('@')[0] === value);
	if (!e) return true;
	if (/checkbox|radio/.test(e.type)) e.checked = true; else e.value = value;
}))(%s.form, %s)`

const accepted = `performance.getEntriesByType('navigation')[0].responseStatus === 200`

// fill sets "name=value" pairs in a button's form.
func (n *newcomer) fill(button, pairs string) {
	n.Helper()
	n.await(element(button))
	values, err := json.Marshal(strings.Fields(pairs))
	n.check(err)
	n.need(fmt.Sprintf(fillScript, element(button), values) + ".length === 0")
}

func (n *newcomer) press(button, pairs string) {
	n.Helper()
	n.fill(button, pairs)
	n.follow(button)
	n.need(accepted)
	n.forms++
}

func (n *newcomer) send(action, pairs string) {
	n.Helper()
	n.press(fmt.Sprintf(`form[action$=%q] button:not([type=button])`, action), pairs)
}

func (n *newcomer) tickAll(name string) {
	n.Helper()
	n.need(fmt.Sprintf(`(document.querySelectorAll('[type=checkbox][name=%s]').forEach((box) => box.checked = true), true)`, name))
}

const uploadButton = "form:has([type=file]) button"

func (n *newcomer) upload(file []byte) {
	n.Helper()
	n.chooseFile(file)
	n.press(uploadButton, "")
}

func (n *newcomer) chooseFile(file []byte) {
	n.Helper()
	const script = `((d) => (d.items.add(new File([Uint8Array.from(atob(%q), (c) => c.charCodeAt(0))], 'list')), %s.files = d.files))(
		new DataTransfer())`
	n.need(fmt.Sprintf(script, base64.StdEncoding.EncodeToString(file), element("[type=file]")))
}

// importAll uploads a list, of which no row may be refused, and confirms it with its unsure rows. It must be asked about
// exactly the unknown columns, and leaves them out.
func (n *newcomer) importAll(file []byte, unknown ...string) {
	n.Helper()
	if len(unknown) == 0 {
		n.upload(file)
	} else {
		n.chooseFile(file)
		n.follow(uploadButton) // the answer is the question, with the status of a refusal
		n.forms++
		const undecided = `[...document.querySelectorAll('details[open] select')].filter((list) => list.value === '')`
		n.need(fmt.Sprintf(`%s.map((list) => list.labels[0].innerText.slice(1, -1)).join() === %q`, undecided, strings.Join(unknown, ",")))
		n.need(undecided + `.every((list) => list.value = [...list.options].find((o) => o.text === '不导入这一列').value)`)
		n.press("details[open] form button", "")
	}
	n.need("!" + saying("条有问题"))
	n.tickAll("confirm")
	n.send("/run", "")
	n.need("!" + saying("条有问题"))
}

func (n *newcomer) notePasswords(printed string) {
	for _, m := range regexp.MustCompile(`([a-z0-9]+)\s+(A7\S+)`).FindAllStringSubmatch(printed, -1) {
		n.passwords[m[1]] = m[2]
	}
	n.noteEnrolmentCodes(printed)
}

// as signs somebody in: the village doctor at the desk, everybody else at the portal.
func (n *newcomer) as(login string) {
	n.Helper()
	if n.login == login {
		return
	}
	defer func(forms int) { n.forms = forms }(n.forms)
	if n.login != "" {
		webtest.Follow(n, n.tab, `document.querySelector('form[action="/leave"]').submit()`)
	}
	if n.login, n.origin = login, "http://"+n.address("n1", 0); login == villageDoctor {
		n.origin = "http://" + n.address("v01", 1)
	}
	n.eventually("sign in "+login, func() error { // a new station has yet to fetch its accounts
		const button = `form[action="/identity/enter"] .primary`
		n.open("/identity/signin")
		n.fill(button, "login="+login+" password="+n.passwords[login])
		if n.follow(button); !n.holds(accepted) {
			return errors.New(n.text())
		}
		return nil
	})
	if n.passwords[login] != ownPassword {
		n.open("/identity/password")
		n.send("/do/identity.set-password", "secret.text="+ownPassword+" secret.again="+ownPassword)
		n.passwords[login] = ownPassword
		n.accounts++
	}
	n.passFactor()
}

// passFactor enrols or gives the second factor, if the page asks for it.
func (n *newcomer) passFactor() {
	n.Helper()
	eval := func(script string) string { return webtest.Eval[string](n, n.tab, script) }
	n.check(formclient.PassFactorInTab(n.enrolmentCodes[n.login], eval, func(script string) { webtest.Follow(n, n.tab, script) }))
}

// step opens the checklist's link for a step, or only finds the step if it is done elsewhere.
func (n *newcomer) step(login, title string) {
	n.Helper()
	n.Log(login, title)
	n.as(login)
	n.open("/setup")
	cell := fmt.Sprintf(`[...document.querySelectorAll('main td:first-child')].find((e) => e.innerText.trim() === %q)`, title)
	if n.need(cell); n.holds(cell + ".querySelector('a')") {
		webtest.Follow(n, n.tab, cell+".querySelector('a').click()")
	}
}

// menu follows a link by its words, as a step's instructions name it.
func (n *newcomer) menu(labels ...string) {
	n.Helper()
	for _, label := range labels {
		link := fmt.Sprintf(`[...document.links].find((a) => a.textContent.trim().startsWith(%q))`, label)
		n.need(link)
		webtest.Follow(n, n.tab, link+".click()")
	}
}

// inspect runs axe, and saves a screenshot if PICTURES names a folder.
func (n *newcomer) inspect(name string) {
	n.Helper()
	if dir := os.Getenv("PICTURES"); dir != "" {
		webtest.Shot(n, n.tab, filepath.Join(dir, "first-run-"+name+".png"))
	}
	webtest.Clean(n, n.tab)
}
