package screen

import "regexp"

// Phone is a resident's own phone. It shows the kiosk's templates in a frame of its own.
const Phone Channel = "phone"

// Omit leaves every link and form whose target is unavailable out of the bodies that the set renders. It lets the
// phone share templates that also offer the station's printer and instruments. Call it before the first Render.
func (s *Set) Omit(unavailable func(path string) bool) { s.unavailable = unavailable }

// control matches a form or link with a local target. Neither element nests, and html/template has escaped every
// < and " in users' text, so a pattern is enough.
var control = regexp.MustCompile(
	`(?s)<form [^>]*action="(/[^"?#]*)[^>]*>.*?</form>|<a [^>]*href="(/[^"?#]*)[^>]*>.*?</a>`)

func (s *Set) available(html string) string {
	if s.unavailable == nil {
		return html
	}
	return control.ReplaceAllStringFunc(html, func(element string) string {
		if m := control.FindStringSubmatch(element); s.unavailable(m[1] + m[2]) {
			return ""
		}
		return element
	})
}

// typingOrPaying matches a text field, or the ways to pay.
var typingOrPaying = regexp.MustCompile(`<textarea|<input [^>]*type="(text|search|tel)"|class="methods[" ]`)

// TypesOrPays reports whether the rendered body asks for what is easier on a phone than at a kiosk.
func (p Page) TypesOrPays() bool { return typingOrPaying.MatchString(string(p.main)) }
