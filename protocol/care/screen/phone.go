package screen

import "regexp"

// Phone is a resident's own phone. It shows the kiosk's templates in a frame of its own.
const Phone Channel = "phone"

// typingOrPaying matches a text field, or the ways to pay.
var typingOrPaying = regexp.MustCompile(`<textarea|<input [^>]*type="(text|search|tel)"|class="methods[" ]`)

// TypesOrPays reports whether the rendered body asks for what is easier on a phone than at a kiosk.
func (p Page) TypesOrPays() bool { return typingOrPaying.MatchString(string(p.main)) }
